package hearsay.simulations.world;

/// The source of a setting. A later constant wins over an earlier one.
public enum Origin {
    /// The server's own default.
    STOCK,
    /// The example value of a built-in study.
    STUDY,
    /// The deployment that `like` copies.
    COPY,
    /// Another built-in scenario, whose faults and times fit only its own values.
    BUILT_IN,
    /// The user's file, `--set` or `--sweep`.
    USER;

    public boolean yieldsToCopy() {
        return compareTo(COPY) < 0;
    }
}
