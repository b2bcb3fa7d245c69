package hearsay.simulations.simulator.judge.metric;

/// Something that a run must have shown before a metric can rule out harm. Without it, the reading
/// is unbounded on its bad side; see `Readings`.
public enum Evidence {
    /// The run has reached its end, and completed its operations, such as a rolling restart.
    WHOLE_RUN("the run is not known to have completed its scenario"),

    /// Clients were still sending requests when the last fault came.
    REQUESTS("the clients had stopped before a fault"),

    /// Some writes were acknowledged, and so could have been lost.
    WRITES("no write was acknowledged"),

    /// Memory has stopped rising by itself.
    MEMORY_PEAK("a kill or the end of the run came before the peak");

    private final String whyMissing;

    Evidence(String whyMissing) {
        this.whyMissing = whyMissing;
    }

    public String whyMissing() {
        return whyMissing;
    }
}
