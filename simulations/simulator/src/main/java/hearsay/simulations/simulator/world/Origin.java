package hearsay.simulations.simulator.world;

/// The source of a setting. A later constant wins over an earlier one.
public enum Origin {
    /// The server's own default.
    STOCK,
    /// The example value of a built-in study.
    STUDY,
    /// The value of another built-in scenario.
    BUILT_IN,
    /// The deployment that `like` copies.
    COPY,
    /// The user's file, `--set` or `--sweep`.
    USER;

    public boolean yieldsToCopy() {
        return compareTo(COPY) < 0;
    }
}
