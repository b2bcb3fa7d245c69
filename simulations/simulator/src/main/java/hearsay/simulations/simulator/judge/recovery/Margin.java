package hearsay.simulations.simulator.judge.recovery;

/// The share of its capacity that a service can lose and still recover.
///
/// @param percent the largest loss at which a run has recovered
/// @param failingPercent the smallest loss at which a run has stayed down; 100 if none has
public record Margin(int percent, int failingPercent) {

    /// The margin of a service that stays down with all its capacity.
    public static final Margin NONE = new Margin(0, 0);

    /// The smallest loss that is tried. No measurement of a capacity is more exact.
    public static final int NARROW_PERCENT = 10;

    /// Returns whether no run with less capacity has recovered.
    public boolean isNarrow() {
        return percent < NARROW_PERCENT;
    }
}
