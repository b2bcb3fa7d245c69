package hearsay.simulations.simulator.world;

import java.util.Locale;

/// The moment at which a node had more unread requests than its `queue-limit`.
public record QueueOverflow(String node, long nanos, long limit) {

    /// Thrown by a world that is asked to run on after an overflow.
    public static final class StoppedException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        StoppedException(QueueOverflow overflow) {
            super(overflow.describe());
        }
    }

    public String describe() {
        return String.format(
                Locale.ROOT,
                "The run was stopped, because node %s was overloaded: more than %,d commands were waiting for it. Lower the load or the retries, or raise capacity.queue-limit to see what follows.",
                node,
                limit);
    }
}
