package hearsay.simulations.claims.claim;

/// The scale at which a claim is run.
///
/// @param seeds maximum number of seeds per scenario
/// @param dataSetPercent size of a measurement's data set, as a percentage of the full size
record ClaimScale(int seeds, int dataSetPercent) {

    static final ClaimScale FULL = new ClaimScale(Integer.MAX_VALUE, 100);

    /// The scale used for `check claims --all`, where all claims must finish within 15 minutes.
    static final ClaimScale FULL_REPORT = new ClaimScale(100, 10);

    static final ClaimScale SMALLEST = new ClaimScale(1, 5);
}
