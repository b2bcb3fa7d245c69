package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import hearsay.simulations.simulator.world.memory.MemoryUse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The effects of `maxmemory` and of a memory limit in a run.
///
/// @param evictedOrLost the missing writes for which an eviction cannot be told from a loss
/// @param peak empty without a limit, and after a kill, which has a sentence of its own
public record MemoryFindings(long evictedKeys, long evictedOrLost, Optional<Peak> peak) {

    /// The highest memory use of the node that came closest to its limit.
    public record Peak(String node, MemoryUse use, long limit) {

        public double share() {
            return (double) use.total() / limit;
        }

        String describe() {
            long added = use.copyOnWrite() + use.secondDataSet() + use.buffers();
            String fork =
                    added > use.buffers()
                            ? "the fork and the sync add %s to a container: "
                                    .formatted(ByteSizes.format(added))
                            : "";
            return "With these sizes and rates, %smemory peaks on %s at %s of its %s, with %s. The host's overcommit is not modelled."
                    .formatted(
                            fork,
                            node,
                            ByteSizes.format(use.total()),
                            ByteSizes.format(limit),
                            use.describe());
        }
    }

    public static final MemoryFindings NONE = new MemoryFindings(0, 0, Optional.empty());

    static MemoryFindings of(RunResult result) {

        return new MemoryFindings(
                result.history().evictions().count(),
                (long) MetricId.EVICTED_OR_LOST.find(result.metrics()).orElse(0),
                findPeak(result.memory()));
    }

    private static Optional<Peak> findPeak(MemoryReport memory) {
        return memory.fullestFirst().stream()
                .findFirst()
                .filter(node -> node.limit().isPresent() && memory.kills().isEmpty())
                .map(node -> new Peak(node.node(), node.peak(), node.limit().orElseThrow()));
    }

    /// Returns the greater of each count.
    MemoryFindings max(MemoryFindings other) {
        return new MemoryFindings(
                Math.max(evictedKeys, other.evictedKeys),
                Math.max(evictedOrLost, other.evictedOrLost),
                Stream.concat(peak.stream(), other.peak.stream())
                        .max(Comparator.comparingDouble(Peak::share)));
    }

    /// @param prefix precedes each count, such as `up to `
    List<String> sentences(String prefix) {
        List<String> sentences = new ArrayList<>();

        if (evictedKeys > 0)
            sentences.add(
                    prefix
                            + count(evictedKeys, "key")
                            + " evicted at maxmemory, which does not count as a loss.");
        if (evictedOrLost > 0)
            sentences.add(
                    prefix
                            + count(evictedOrLost, "acknowledged write")
                            + " either evicted or lost, and the check cannot tell which.");
        return sentences;
    }

    private static String count(long number, String noun) {
        return String.format(
                Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? " was" : "s were");
    }
}
