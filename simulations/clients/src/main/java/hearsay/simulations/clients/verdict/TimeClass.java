package hearsay.simulations.clients.verdict;

/// The time to recover, coarse enough that a busy machine seldom changes it.
public enum TimeClass {
    UNDER_1S("<1 s"),
    UNDER_10S("<10 s"),
    OVER_10S(">10 s");

    private final String label;

    TimeClass(String label) {
        this.label = label;
    }

    public static TimeClass ofMillis(long millis) {
        if (millis < 1_000) return UNDER_1S;
        return millis < 10_000 ? UNDER_10S : OVER_10S;
    }

    public String label() {
        return label;
    }
}
