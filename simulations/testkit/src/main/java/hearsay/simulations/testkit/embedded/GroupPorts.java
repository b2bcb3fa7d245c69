package hearsay.simulations.testkit.embedded;

import hearsay.node.host.FreePorts;
import java.util.List;
import java.util.stream.IntStream;

/// Reserves the ports of a group until it releases them, so that a killed node finds its port free
/// on restart, even if tests run in several JVMs.
public final class GroupPorts {

    private GroupPorts() {}

    /// @param first the lowest allowed port, or 0 for any
    /// @param last the highest allowed port
    /// @return `count` consecutive ports, which must be [released][#release]
    /// @throws IllegalStateException if the range has too few free ports
    public static List<Integer> reserve(int count, int first, int last) {
        int firstPort =
                first == 0
                        ? FreePorts.reserveRange(count)
                        : FreePorts.reserveRangeBetween(first, last, count)
                                .orElseThrow(() -> noFreePorts(count, first, last));
        return IntStream.range(firstPort, firstPort + count).boxed().toList();
    }

    static void release(List<Integer> ports) {
        ports.forEach(FreePorts::release);
    }

    private static IllegalStateException noFreePorts(int count, int first, int last) {
        String subject =
                first + count - 1 == last
                        ? (count == 1
                                ? "port " + first + " is"
                                : "of the ports " + first + " to " + last + " one is")
                        : "between "
                                + first
                                + " and "
                                + last
                                + " there are no "
                                + count
                                + " free ports in a row: some are";
        return new IllegalStateException(
                subject
                        + " taken. Choose others (ports = \"7100-7199\"), or leave"
                        + " ports out to use any free ones.");
    }
}
