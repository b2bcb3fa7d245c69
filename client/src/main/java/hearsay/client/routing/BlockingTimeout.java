package hearsay.client.routing;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/// Determines from a command's arguments how long it may block its connection.
///
/// Source: Redis documentation of BLPOP, BLMOVE, BLMPOP, BZPOPMIN, BZMPOP, XREAD, XREADGROUP, WAIT.
final class BlockingTimeout {

    private BlockingTimeout() {}

    /// Returns the blocking time: 0 if the command does not block, [LoopClock#NEVER] if it blocks
    /// indefinitely. A command that the server will reject, such as one with a non-numeric timeout,
    /// does not block.
    static long millis(byte[]... args) {
        int lastIndex = args.length - 1;
        if (lastIndex < 2) return 0;
        return switch (toUpperCase(args[0])) {
            case "BLPOP", "BRPOP", "BRPOPLPUSH", "BLMOVE", "BZPOPMIN", "BZPOPMAX" ->
                    parseSeconds(args[lastIndex]);
            case "BLMPOP", "BZMPOP" -> parseSeconds(args[1]);
            case "XREAD", "XREADGROUP" -> parseBlockOption(args);
            case "WAIT" -> millis(args[lastIndex]);
            case "WAITAOF" -> lastIndex < 3 ? 0 : millis(args[lastIndex]);
            default -> 0;
        };
    }

    /// Parses the BLOCK option. The search stops at STREAMS, because the keys after it may have any
    /// name.
    private static long parseBlockOption(byte[][] args) {
        for (int i = 1; i + 1 < args.length; i++) {
            var arg = toUpperCase(args[i]);
            if (arg.equals("STREAMS")) return 0;
            if (arg.equals("BLOCK")) return millis(args[i + 1]);
        }
        return 0;
    }

    private static long parseSeconds(byte[] arg) {
        try {
            return zeroAsNever((long) Math.ceil(Double.parseDouble(toUpperCase(arg)) * 1_000));
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    private static long millis(byte[] arg) {
        try {
            return zeroAsNever(Long.parseLong(toUpperCase(arg)));
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    private static long zeroAsNever(long millis) {
        if (millis == 0) return LoopClock.NEVER;
        return Math.clamp(millis, 0, LoopClock.NEVER);
    }

    private static String toUpperCase(byte[] arg) {
        return new String(arg, StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
    }
}
