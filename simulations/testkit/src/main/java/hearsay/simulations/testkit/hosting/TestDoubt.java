package hearsay.simulations.testkit.hosting;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/// A reason why a test whose assertions have held may not have tested its application. It fails the
/// test, unless it is a warning or the test accepts its kind.
public record TestDoubt(Kind kind, String text) {

    /// The kinds of doubt. A kind is a warning only if a correct test and a mistaken one can leave
    /// the same evidence.
    public enum Kind {
        NO_APPLICATION,
        MISSED_FAULT,
        OTHER_SHARD,
        BETWEEN_NODES,
        NO_EFFECT,
        UNKNOWN_COMMAND,
        ZERO_COUNT,
        IGNORED_MODULE,
        OTHER_SERVER,

        UNSEEN_ATTEMPT,
        POSSIBLE_USE,
        IDLE_TARGET,
        SCRIPT_COUNT,
        UNFINISHED_THREAD,
        LATE_RECORDING;

        /// @throws IllegalArgumentException if no kind has this keyword
        public static Kind parse(String keyword) {
            for (Kind kind : values()) if (kind.keyword().equals(keyword)) return kind;
            throw new IllegalArgumentException(
                    "there is no doubt '%s'; expected one of %s"
                            .formatted(
                                    keyword,
                                    Arrays.stream(values())
                                            .map(Kind::keyword)
                                            .collect(Collectors.joining(", "))));
        }

        /// Returns the name by which a test accepts this kind.
        public String keyword() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        /// Returns whether this kind fails a test only in strict mode.
        public boolean isWarning() {
            return switch (this) {
                case UNSEEN_ATTEMPT, POSSIBLE_USE, IDLE_TARGET -> true;
                case SCRIPT_COUNT, UNFINISHED_THREAD, LATE_RECORDING -> true;
                default -> false;
            };
        }

        public TestDoubt because(String text) {
            return new TestDoubt(this, text);
        }
    }

    public boolean isWarning() {
        return kind.isWarning();
    }
}
