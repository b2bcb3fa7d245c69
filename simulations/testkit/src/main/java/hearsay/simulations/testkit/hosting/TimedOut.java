package hearsay.simulations.testkit.hosting;

/// Thrown when an awaited condition does not hold in time.
public final class TimedOut extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String state;
    private final String eventLog;

    /// @param state each node's view of itself, one line per node
    public TimedOut(String message, String state, String eventLog) {
        super(message);
        this.state = state;
        this.eventLog = eventLog;
    }

    /// Returns a copy whose message begins with the reason.
    public TimedOut withReason(String reason) {
        return new TimedOut(reason + "; " + getMessage(), state, eventLog);
    }

    public String state() {
        return state;
    }

    public String eventLog() {
        return eventLog;
    }
}
