package hearsay.simulations.simulator.load.workload;

/// Generates values that are unique within a run: 1, 2, 3 …
final class UniqueValues {

    private long last;

    long next() {
        return ++last;
    }
}
