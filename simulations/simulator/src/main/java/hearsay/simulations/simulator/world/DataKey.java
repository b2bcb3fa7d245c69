package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.faults.text.Durations;
import java.util.Locale;

/// The keys of a scenario's section `data`.
public enum DataKey {
    SIZE,
    KEYS,
    WRITTEN_KEYS,
    WRITES,
    WRITE_RATE,
    PAGES_PER_WRITE,
    FRAGMENTATION,
    COPY_ON_WRITE,
    FORK,
    SNAPSHOT,
    TRANSFER,
    LOAD,
    FREE;

    public String keyword() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns whether this is one of the [DataRates], which describe a machine and not its data.
    public boolean isSpeed() {
        return compareTo(FORK) >= 0;
    }

    /// Returns the keyword with a value, as in `writes 5 MB/s`.
    String describe(double value) {
        String text =
                switch (this) {
                    case SIZE, COPY_ON_WRITE -> ByteSizes.format(value);
                    case KEYS, WRITTEN_KEYS -> String.format(Locale.ROOT, "%,.0f", value);
                    case WRITE_RATE -> String.format(Locale.ROOT, "%,.0f/s", Math.ceil(value));
                    case FRAGMENTATION, PAGES_PER_WRITE -> Durations.formatDecimal(value, 2);
                    case WRITES, FORK, SNAPSHOT, TRANSFER, LOAD, FREE ->
                            ByteSizes.format(value) + "/s";
                };
        return keyword() + " " + text;
    }
}
