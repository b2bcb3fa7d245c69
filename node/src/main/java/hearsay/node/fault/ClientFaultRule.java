package hearsay.node.fault;

import java.time.Duration;

/// A fault on client connections: the commands that it matches, how many of them it hits, and its
/// effect. The text of these records seeds the simulator's random choices and must stay stable.
///
/// @param skip number of matches to let pass first
/// @param times maximum number of hits, or [#UNLIMITED]
/// @param probability probability that a match after the skipped ones is hit
public record ClientFaultRule(
        Action action, CommandFilter filter, long skip, long times, double probability) {

    public static final long UNLIMITED = Long.MAX_VALUE;
    public static final Duration MAX_DELAY = Duration.ofHours(1);
    public static final int MAX_ERROR_LENGTH = 1024;

    public ClientFaultRule {
        require(skip >= 0, "skip", "0 or more", skip);
        require(times >= 1, "times", "1 or more", times);
        require(
                probability > 0 && probability <= 1,
                "probability",
                "more than 0 and at most 1",
                probability);
        if (action instanceof RefuseConnections && !filter.usesOnlyAddress()) {
            throw new IllegalArgumentException(
                    "refuse-connections: expected no matcher but address, because a new connection"
                            + " has sent nothing yet");
        }
    }

    /// Creates a rule that hits every match.
    public ClientFaultRule(Action action, CommandFilter filter) {
        this(action, filter, 0, UNLIMITED, 1);
    }

    boolean hitsEveryMatch() {
        return skip == 0 && times == UNLIMITED && probability == 1;
    }

    /// The effect of a rule.
    public sealed interface Action {

        /// Returns whether the action hits single commands or replies, and not whole connections.
        default boolean isOnCommands() {
            return !(this instanceof Silence || this instanceof RefuseConnections);
        }

        /// Returns the action's name in scenarios, on the command line and over HTTP.
        default String keyword() {
            return switch (this) {
                case RefuseConnections _ -> "refuse-connections";
                case ResetConnection _ -> "reset-connection";
                case ErrorReply _ -> "error-reply";
                case DelayCommand _ -> "delay-command";
                case Silence _ -> "silence";
                case DropReply _ -> "drop-reply";
                case CutReply _ -> "cut-reply";
                case DelayReply _ -> "delay-reply";
                case SlowReply _ -> "slow-reply";
            };
        }
    }

    /// An action that takes effect before the server sees the command.
    public sealed interface RequestAction extends Action {}

    /// An action on the reply to a command that the server has executed.
    public sealed interface ReplyAction extends Action {}

    /// Closes a new connection when its first bytes arrive. It cannot be closed earlier, because
    /// replicas and Sentinels use the same port.
    public record RefuseConnections() implements Action {}

    /// Closes the connection instead of executing the command.
    public record ResetConnection() implements RequestAction {}

    /// Replies with an error instead of executing the command. Aborts an open transaction.
    ///
    /// @param error the error with its code, such as `LOADING try again later`
    public record ErrorReply(String error) implements RequestAction {
        public ErrorReply {
            if (error.isBlank()
                    || error.length() > MAX_ERROR_LENGTH
                    || error.chars().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException(
                        "error: expected one line of 1 to %s characters, such as 'LOADING try later'"
                                .formatted(MAX_ERROR_LENGTH));
            }
        }
    }

    /// Executes the command late, even if the client has disconnected by then.
    public record DelayCommand(Duration by) implements RequestAction {
        public DelayCommand {
            requireDelay(by);
        }
    }

    /// Holds the connection's traffic in both directions until the rule is removed.
    public record Silence() implements RequestAction {}

    /// Loses the reply.
    ///
    /// @param keepOpen false to close the connection. If true, all later replies are lost too,
    ///   because TCP never skips bytes, and the connection is closed when the rule is removed
    public record DropReply(boolean keepOpen) implements ReplyAction {}

    /// Sends only the start of the reply.
    ///
    /// @param bytes number of bytes to send, or [#HALF]; the last byte is never sent
    /// @param keepOpen as in [DropReply]
    public record CutReply(long bytes, boolean keepOpen) implements ReplyAction {
        public static final long HALF = 0;

        public CutReply {
            require(bytes >= 0, "bytes", "1 or more", bytes);
        }

        int sentLength(int replyLength) {
            return bytes == HALF ? replyLength / 2 : (int) Math.min(bytes, replyLength - 1);
        }
    }

    /// Sends the reply late. Later replies wait behind it.
    public record DelayReply(Duration by) implements ReplyAction {
        public DelayReply {
            requireDelay(by);
        }
    }

    /// Sends the reply at a limited rate. Later replies wait behind it.
    public record SlowReply(long bytesPerSecond) implements ReplyAction {
        public SlowReply {
            require(bytesPerSecond >= 1, "bytes", "1 or more per second", bytesPerSecond);
        }
    }

    private static void requireDelay(Duration by) {
        boolean isValid = by.isPositive() && by.compareTo(MAX_DELAY) <= 0;
        require(isValid, "by", "more than 0s and at most 1h", by.toMillis() + "ms");
    }

    private static void require(boolean isValid, String field, String expected, Object given) {
        if (!isValid)
            throw new IllegalArgumentException(
                    "%s: expected %s, but was %s".formatted(field, expected, given));
    }
}
