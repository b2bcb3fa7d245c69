package hearsay.simulations.answer;

import hearsay.simulations.memory.MemoryModel;
import hearsay.simulations.memory.MemoryPlan;
import hearsay.simulations.memory.MemoryReport;
import hearsay.simulations.memory.MemoryUse;
import hearsay.simulations.text.ByteSizes;
import java.util.List;
import java.util.Optional;

/// Explains the first kill at a memory limit, from which later ones often follow.
final class OutOfMemory {

    private OutOfMemory() {}

    static Optional<Mechanism> find(MemoryReport memory) {
        List<MemoryReport.Kill> kills = memory.kills();
        if (kills.isEmpty()) return Optional.empty();
        var first = kills.getFirst();
        String sentence =
                "%s %s is killed at its memory limit of %s%s, with %s."
                        .formatted(
                                first.victim() == MemoryPlan.Victim.CHILD
                                        ? "The child process of"
                                        : "Node",
                                first.node(),
                                ByteSizes.format(first.limit()),
                                first.work().isEmpty() ? "" : " during " + first.work(),
                                first.use().describe());
        if (kills.size() > 1) {
            var nodes = kills.stream().map(MemoryReport.Kill::node).distinct().sorted().toList();
            sentence +=
                    " Memory runs out %s in all, on %s."
                            .formatted(Words.times(kills.size()), Words.list(nodes));
        }
        return Optional.of(new Mechanism(Mechanism.Kind.OUT_OF_MEMORY, sentence, remedy(first)));
    }

    private static String remedy(MemoryReport.Kill kill) {
        String limit =
                kill.need().isPresent()
                        ? "a memory limit above "
                                + ByteSizes.format(MemoryModel.safeLimit(kill.need().getAsLong()))
                        : "a higher memory limit";
        MemoryUse use = kill.use();
        if (use.secondDataSet() > 0) return limit + ", or repl-diskless-load disabled";
        return limit + (kill.work().isEmpty() ? ", or a lower maxmemory" : ", or smaller shards");
    }
}
