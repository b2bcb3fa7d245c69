package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.faults.fault.ArgumentChecks;

/// The distribution of the keys that clients access.
///
/// ```
/// uniform     all keys equally often
/// zipf 1.1    the n-th key with a frequency of 1/n^1.1
/// hot 90%     the first key with that probability, otherwise any
/// ```
public sealed interface KeyDistribution {

    record Uniform() implements KeyDistribution {}

    record Zipf(double exponent) implements KeyDistribution {
        public Zipf {
            if (!(exponent > 0 && exponent <= 10))
                throw new IllegalArgumentException(
                        "a zipf exponent must be above 0 and at most 10");
        }
    }

    record Hot(double fraction) implements KeyDistribution {
        public Hot {
            ArgumentChecks.requireProbability(fraction);
        }
    }
}
