package hearsay.simulations.testkit.group;

import hearsay.client.connection.Reply;
import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.faults.text.CommandRedactor;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Formats commands with their replies for the log of a failed test, one line each:
///
/// ```
/// is sent INCR counter -> 1, reply lost [connection 3, worker-1]
/// ```
public final class CommandLines {

    private static final int MAX_COMMAND_CHARS = 200;
    private static final int MAX_ARGUMENT_CHARS = 60;
    private static final int MAX_REPLY_CHARS = 120;

    /// The commands whose replies may contain a password although their arguments do not.
    private static final Set<String> WITH_SECRET_REPLIES = Set.of("ACL", "CONFIG", "SENTINEL");

    private CommandLines() {}

    /// Returns whether a command concerns no data, and met no fault.
    public static boolean isRoutine(LoggedCommand command) {
        return command.faultId() == 0 && CommandPurpose.of(command) != CommandPurpose.DATA;
    }

    /// Formats a client's command, which the command log has already redacted.
    public static String of(LoggedCommand command) {
        String client = command.client().isEmpty() ? "" : ", " + command.client();
        return line(
                command.args(), resultOf(command), "connection " + command.connection() + client);
    }

    /// Formats a command that the test has sent with `call`.
    ///
    /// @param reply null if there is none yet
    public static String ofCall(List<String> args, @Nullable Reply reply) {
        List<String> shown = CommandRedactor.redact(args);
        boolean isSecret =
                !shown.equals(args)
                        || (!args.isEmpty()
                                && WITH_SECRET_REPLIES.contains(
                                        args.getFirst().toUpperCase(Locale.ROOT)));
        String result =
                switch (reply) {
                    case null -> "no reply";
                    case Reply.Failure failure when isSecret ->
                            failure.code() + CommandRedactor.REDACTED;
                    case Reply any when isSecret && !summary(any).equals("OK") ->
                            CommandRedactor.REDACTED.strip();
                    default -> shorten(summary(reply), MAX_REPLY_CHARS);
                };
        return line(shown, result, "the test's call");
    }

    private static String summary(Reply reply) {
        return switch (reply) {
            case Reply.Nil _ -> "(nil)";
            case Reply.Array array ->
                    array.items().stream()
                            .limit(MAX_REPLY_CHARS)
                            .map(CommandLines::summary)
                            .toList()
                            .toString();
            default -> shorten(reply.text(), MAX_REPLY_CHARS);
        };
    }

    private static String resultOf(LoggedCommand command) {
        String reply =
                command.reply().isEmpty() ? "\"\"" : shorten(command.reply(), MAX_REPLY_CHARS);
        boolean hasReply = command.delivery() != LoggedCommand.Delivery.NONE;
        return switch (command.outcome()) {
            case PENDING -> "no reply yet";
            case UNKNOWN -> "no reply, may have been executed";
            case NOT_EXECUTED ->
                    command.reply().isEmpty() ? "not executed" : reply + ", not executed";
            case EXECUTED, REJECTED ->
                    (hasReply || !command.reply().isEmpty()
                            ? reply + deliveryOf(command)
                            : command.outcome().name().toLowerCase(Locale.ROOT) + ", no reply");
        };
    }

    private static String deliveryOf(LoggedCommand command) {
        return switch (command.delivery()) {
            case DELIVERED -> "";
            case PENDING -> ", reply not sent yet";
            case CUT -> ", reply cut";
            case LOST -> ", reply lost";
            case NONE -> ", reply not sent";
        };
    }

    private static String line(List<String> args, String result, String sender) {
        String command =
                args.stream()
                        .limit(MAX_COMMAND_CHARS)
                        .map(CommandLines::word)
                        .collect(Collectors.joining(" "));
        return printable(
                "is sent %s -> %s [%s]"
                        .formatted(shorten(command, MAX_COMMAND_CHARS), result, sender));
    }

    private static String word(String arg) {
        String shown = shorten(arg, MAX_ARGUMENT_CHARS);
        return shown.isEmpty() || shown.contains(" ") ? '"' + shown + '"' : shown;
    }

    private static String shorten(String text, int maxChars) {
        return text.length() <= maxChars ? text : text.substring(0, maxChars) + "…";
    }

    /// Escapes the characters that could move a terminal's cursor, or break or reorder a line.
    public static String printable(String text) {
        if (text.codePoints().noneMatch(CommandLines::needsEscape)) return text;
        var result = new StringBuilder();
        text.codePoints()
                .forEach(c -> result.append(needsEscape(c) ? escape(c) : Character.toString(c)));
        return result.toString();
    }

    private static boolean needsEscape(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE ->
                    true;
            default -> false;
        };
    }

    private static String escape(int c) {
        return switch (c) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> String.format(Locale.ROOT, c < 0x80 ? "\\x%02x" : "\\u{%x}", c);
        };
    }
}
