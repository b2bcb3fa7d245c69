package hearsay.simulations.junit;

/// Carries the nodes' event log as a suppressed exception on a test failure. It is not a failure
/// itself.
public final class AttachedEventLog extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int MAX_LINES = 60;

    AttachedEventLog(String text) {
        super(text, null, true, false);
    }

    /// Formats the end of the event log, preceded by the earlier events that changed the cluster.
    static String text(String eventLog) {
        return "the nodes' event log, in seconds since the start of the test:\n"
                + FailureLogExcerpt.of(eventLog, MAX_LINES);
    }
}
