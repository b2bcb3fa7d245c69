package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A line of `history.txt`. Times are in seconds.
///
/// @param end infinite without a reply
/// @param node the node that replied, or ""
record Call(
        double start,
        double end,
        String client,
        String command,
        String key,
        String argument,
        String reply,
        String node) {

    private static final Pattern LINE =
            Pattern.compile(" *(\\S+) +(\\S+) +(\\S+) +(\\w+) (\\S+) ?(\\S*) → (.*)");
    private static final Set<String> WRITES =
            Set.of("SET", "GETSET", "INCR", "RPUSH", "SADD", "TRANSFER", "XADD");
    private static final Set<String> OTHER_REQUESTS =
            Set.of("GET", "LRANGE", "SMEMBERS", "MGET", "XRANGE", "PUBLISH");

    static Call parse(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches())
            throw new IllegalStateException("history.txt has an unreadable line: " + line);
        String reply = parts.group(7);
        int suffix = isError(reply) ? -1 : reply.lastIndexOf(" (");
        return new Call(
                Double.parseDouble(parts.group(1)),
                parts.group(2).equals("never")
                        ? POSITIVE_INFINITY
                        : Double.parseDouble(parts.group(2)),
                parts.group(3),
                parts.group(4),
                parts.group(5),
                parts.group(6),
                suffix < 0 ? reply : reply.substring(0, suffix),
                suffix < 0 ? "" : reply.substring(suffix + 2, reply.length() - 1));
    }

    boolean isFinalRead() {
        return client.equals("after");
    }

    /// Returns false for WAIT, polls, deliveries, a workload's setup and the final reads.
    boolean isRequest() {
        return !isFinalRead() && (isWrite() || OTHER_REQUESTS.contains(command));
    }

    boolean isWrite() {
        return WRITES.contains(command);
    }

    boolean isOk() {
        return !isError(reply);
    }

    /// Returns whether the server did its part, as it does for a transaction that loses its race.
    boolean isServed() {
        return isOk() || reply.contains("another client was faster");
    }

    boolean isRefused() {
        return reply.startsWith("refused") && !isServed();
    }

    Set<String> elements() {
        return Set.copyOf(List.of(reply.substring(1, reply.length() - 1).split(", ")));
    }

    private static boolean isError(String reply) {
        return reply.startsWith("refused") || reply.startsWith("unknown");
    }
}
