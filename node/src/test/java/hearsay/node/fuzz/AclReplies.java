package hearsay.node.fuzz;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Reply comparisons for ACL commands.
final class AclReplies {

    /// ACL LOG fields that depend on the clock, or on connections and denials before this script.
    private static final List<String> IGNORED_FIELDS =
            List.of(
                    "age-seconds",
                    "client-info",
                    "entry-id",
                    "timestamp-created",
                    "timestamp-last-updated");

    /// Requires the same denials, newest first.
    private static final ReplyComparison LOG_COMPARISON =
            (_, actual, expected) -> {
                var actualItems = RawReply.items(actual);
                var expectedItems = RawReply.items(expected);
                if (actualItems.isEmpty() || actualItems.size() != expectedItems.size())
                    return false;
                for (int i = 0; i < actualItems.size(); i++) {
                    if (!parseLogEntry(actualItems.get(i))
                            .equals(parseLogEntry(expectedItems.get(i)))) return false;
                }
                return true;
            };

    /// Tolerates replacement characters: our errors are text, so invalid UTF-8 in them is replaced.
    private static final ReplyComparison ERRORS_AS_TEXT =
            (_, actual, expected) ->
                    actual.startsWith("-ERR unknown command ")
                            && expected.startsWith("-ERR unknown command ")
                            && actual.contains("\u00ef\u00bf\u00bd");

    /// Requires the same commands in any order.
    private static final ReplyComparison COMMAND_LIST_COMPARISON =
            (_, actual, expected) -> {
                var actualItems = new HashSet<>(RawReply.items(actual));
                var expectedItems = new HashSet<>(RawReply.items(expected));
                return !actualItems.isEmpty() && actualItems.equals(expectedItems);
            };

    private AclReplies() {}

    static ReplyComparison comparison(String[] args) {
        return switch (args[0].toUpperCase(Locale.ROOT)) {
            // Versions and client IDs differ between the servers.
            case "HELLO" -> ReplyComparison.SAME_OUTCOME;
            case "ACL" -> args.length < 2 ? ReplyComparison.EXACT : forSubcommand(args[1]);
            case "NOSUCH" -> ERRORS_AS_TEXT;
            default -> ReplyComparison.EXACT;
        };
    }

    private static ReplyComparison forSubcommand(String subcommand) {
        return switch (subcommand.toUpperCase(Locale.ROOT)) {
            case "CAT" -> COMMAND_LIST_COMPARISON;
            case "GENPASS" -> ReplyComparison.SHAPE;
            case "LOG" -> LOG_COMPARISON;
            default -> ReplyComparison.EXACT;
        };
    }

    private static Map<String, String> parseLogEntry(String entry) {
        var fields = new LinkedHashMap<String, String>();
        var items = RawReply.items(entry);
        for (int i = 0; i + 1 < items.size(); i += 2) {
            var name = RawReply.bulkContent(items.get(i));
            if (!IGNORED_FIELDS.contains(name)) fields.put(name, items.get(i + 1));
        }
        return fields;
    }
}
