package hearsay.simulations.faults.testbed;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// An entry that the nemesis writes to the event log.
///
/// @param port the node that it is about; empty for the whole world
public record FaultEvent(
        Optional<Integer> port, Type type, String text, Map<String, Object> details, Fact fact) {

    /// The name of the detail that lists the affected nodes.
    public static final String NODES = "nodes";

    /// The name of the detail that has an [Exchange].
    public static final String REPLY = "reply";

    /// The text of the entry with which a shutdown begins.
    public static final String SIGTERM = "got SIGTERM";

    /// A command and its whole reply, both without secrets.
    ///
    /// @param nanos the time until the reply came
    public record Exchange(String command, String reply, long nanos) {
        @Override
        public String toString() {
            return reply;
        }
    }

    /// The event types. The log has them in lower case, with hyphens.
    public enum Type {
        CRASH,
        POWER_CUT,
        START,
        PAUSE,
        RESUME,
        PARTITION,
        HEAL,
        FAULT,
        OPERATOR,
        UPGRADE,
        UPGRADE_STOPS;

        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public static FaultEvent of(int port, Type type, String text) {
        return new FaultEvent(Optional.of(port), type, text, Map.of(), Fact.Kind.NONE);
    }

    public static FaultEvent ofWorld(Type type, String text, List<Integer> nodes) {
        return new FaultEvent(
                Optional.empty(), type, text, Map.of(NODES, Target.names(nodes)), Fact.Kind.NONE);
    }

    /// Returns a copy whose only detail is the given one.
    public FaultEvent withDetail(String name, Object value) {
        return new FaultEvent(port, type, text, Map.of(name, value), fact);
    }

    public FaultEvent with(Fact newFact) {
        return new FaultEvent(port, type, text, details, newFact);
    }
}
