package hearsay.simulations.junit;

/// Thrown when a condition that a test waits for does not hold in time. The message begins with the
/// reason, if one is evident. The nodes' current state and event log are attached as a suppressed
/// [AttachedEventLog].
public final class ClusterTimeout extends AssertionError {

    private static final long serialVersionUID = 1L;

    ClusterTimeout(String message, String state, String eventLog) {
        super(message);
        addSuppressed(
                new AttachedEventLog(
                        "the state of each node now:\n"
                                + state
                                + "\n"
                                + AttachedEventLog.text(eventLog)));
    }
}
