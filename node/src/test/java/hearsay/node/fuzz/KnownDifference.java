package hearsay.node.fuzz;

import java.util.Locale;

/// A tolerated difference between our node and the real server, with its reason. The data must
/// still be equal afterwards.
///
/// @param reason one sentence, for the report
public record KnownDifference(String reason, ReplyMatcher matcher) {

    /// Tests whether a mismatch is this known difference.
    @FunctionalInterface
    public interface ReplyMatcher {
        boolean of(String[] args, String actual, String expected);
    }

    /// Tolerates any difference in the replies to a command, identified by its leading arguments,
    /// such as `OBJECT HELP`.
    public static KnownDifference of(String command, String reason) {
        var prefix = command.split(" ");
        return new KnownDifference(
                reason,
                (args, _, _) -> {
                    if (args.length < prefix.length) return false;
                    for (int i = 0; i < prefix.length; i++) {
                        if (!args[i].toUpperCase(Locale.ROOT).equals(prefix[i])) return false;
                    }
                    return true;
                });
    }
}
