package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Entry;
import hearsay.client.demonstration.Worker;
import java.util.Optional;

/// A line of a [ScriptedSession] and its reply.
///
/// @param name the name of the metric that records the reply; empty for none
/// @param input the line as typed: `2> GET stock`
/// @param reply the reply as redis-cli shows it
public record SessionLine(String name, String input, String reply) {

    private static final String ANSWERED_LABEL = "is answered";
    private static final String REFUSED_LABEL = "is refused";
    private static final String ERROR_PREFIX = "(error) ";

    void recordTo(Worker worker, long number) {
        worker.notes(
                isError() ? REFUSED_LABEL : ANSWERED_LABEL,
                name + "\n" + input + "\n" + reply,
                number);
    }

    /// Parses a worker's entry, or returns empty if it is not a session line.
    public static Optional<SessionLine> of(Entry entry) {
        boolean isSessionEntry =
                entry.what().equals(ANSWERED_LABEL) || entry.what().equals(REFUSED_LABEL);
        String[] fields = entry.of().split("\n", 3);
        return isSessionEntry && fields.length == 3
                ? Optional.of(new SessionLine(fields[0], fields[1], fields[2]))
                : Optional.empty();
    }

    public boolean isError() {
        return reply.startsWith(ERROR_PREFIX);
    }

    /// Returns the error code, which is the first word of an error: `CROSSSLOT`.
    public String errorCode() {
        return isError() ? reply.substring(ERROR_PREFIX.length()).split("[ :]", 2)[0] : "";
    }
}
