package hearsay.simulations.simulator.world.memory;

import hearsay.simulations.faults.text.ByteSizes;
import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.Collectors;

/// The resident bytes of a server and its child, by cause.
///
/// @param secondDataSet the data that a replica loads with `swapdb` while it keeps its old data
/// @param buffers the backlog and the output buffers
public record MemoryUse(
        long data, long secondDataSet, long fragmentation, long buffers, long copyOnWrite) {

    public static final MemoryUse NONE = new MemoryUse(0, 0, 0, 0, 0);

    /// A reason for which memory is in use.
    public enum Cause {
        DATA("data"),
        SECOND_DATA_SET("data being loaded by swapdb"),
        FRAGMENTATION("fragmentation"),
        BUFFERS("buffers"),
        COPY_ON_WRITE("copy-on-write");

        private final String label;

        Cause(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    public long total() {
        return data + secondDataSet + fragmentation + buffers + copyOnWrite;
    }

    /// Returns the total with only a share of the copy-on-write.
    public long totalWith(double copyShare) {
        return total() - Math.round(copyOnWrite * (1 - copyShare));
    }

    public long of(Cause cause) {
        return switch (cause) {
            case DATA -> data;
            case SECOND_DATA_SET -> secondDataSet;
            case FRAGMENTATION -> fragmentation;
            case BUFFERS -> buffers;
            case COPY_ON_WRITE -> copyOnWrite;
        };
    }

    /// Lists the causes, largest first, as in `3 GB of data, 900 MB of copy-on-write`.
    public String describe() {
        if (total() == 0) return "no data";
        return Arrays.stream(Cause.values())
                .filter(cause -> of(cause) > 0)
                .sorted(Comparator.comparingLong(this::of).reversed())
                .map(cause -> ByteSizes.format(of(cause)) + " of " + cause.label())
                .collect(Collectors.joining(", "));
    }
}
