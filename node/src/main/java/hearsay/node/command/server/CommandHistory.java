package hearsay.node.command.server;

import hearsay.node.dispatch.Command;
import hearsay.node.resp.Replies;
import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The change history that COMMAND DOCS reports for a command. Changes up to Redis 7.2 come from
/// `command-history.tsv`, and later ones from the command table.
public final class CommandHistory {

    /// One entry of a command's history.
    ///
    /// @param version a Redis or Valkey version number, such as `7.0.0`
    /// @param description a one-sentence description
    public record Change(String version, String description) {}

    /// Loads the table lazily.
    private static final class HistoryHolder {
        static final Map<String, List<Change>> ALL = new LinkedHashMap<>();

        static {
            CommandDocs.readTsv(
                    "command-history.tsv",
                    fields ->
                            ALL.computeIfAbsent(fields[0], _ -> new ArrayList<>())
                                    .add(new Change(fields[1], fields[2])));
        }
    }

    private CommandHistory() {}

    /// Returns the changes up to this version, oldest first.
    public static List<Change> of(Command command, ServerVersion version) {
        var changes =
                new ArrayList<>(HistoryHolder.ALL.getOrDefault(command.fullName(), List.of()));
        var keywordsByVersion = new TreeMap<String, List<String>>();
        command.versionedKeywords()
                .forEach((keyword, since) -> {
                    if (!since.isSupportedBy(version)) return;
                    keywordsByVersion
                            .computeIfAbsent(since.introducedIn(version), _ -> new ArrayList<>())
                            .add(keyword);
                });
        keywordsByVersion.forEach((versionNumber, keywords) ->
                changes.add(
                        new Change(versionNumber, "Knows " + String.join(", ", keywords) + ".")));
        return changes;
    }

    /// Writes the `history` map entry.
    ///
    /// @return the number of entries written: 0 if there are no changes
    static int write(Replies reply, Command command, ServerVersion version) {
        var changes = of(command, version);
        if (changes.isEmpty()) return 0;
        reply.bulk("history");
        reply.set(changes.size());
        for (var change : changes) {
            reply.array(2);
            reply.bulk(change.version());
            reply.bulk(change.description());
        }
        return 1;
    }
}
