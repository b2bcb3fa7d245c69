package hearsay.node.keyspace;

import java.util.Arrays;

/// A bound of a lexicographic range.
public sealed interface LexBound {

    /// `-`: before all strings.
    record Lowest() implements LexBound {}

    /// `+`: after all strings.
    record Highest() implements LexBound {}

    /// `[a` and `(a`: an inclusive or exclusive bound at the given string.
    record Finite(byte[] bytes, boolean excluded) implements LexBound {}

    /// Returns whether the string satisfies this bound as a lower bound.
    default boolean acceptsAsMin(byte[] string) {
        return switch (this) {
            case Lowest _ -> true;
            case Highest _ -> false;
            case Finite(byte[] bytes, boolean excluded) ->
                    Arrays.compareUnsigned(string, bytes) >= (excluded ? 1 : 0);
        };
    }

    /// Returns whether the string satisfies this bound as an upper bound.
    default boolean acceptsAsMax(byte[] string) {
        return switch (this) {
            case Lowest _ -> false;
            case Highest _ -> true;
            case Finite(byte[] bytes, boolean excluded) ->
                    Arrays.compareUnsigned(string, bytes) <= (excluded ? -1 : 0);
        };
    }
}
