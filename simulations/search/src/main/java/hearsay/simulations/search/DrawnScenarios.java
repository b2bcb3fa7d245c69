package hearsay.simulations.search;

import hearsay.simulations.check.Invariants;
import hearsay.simulations.scenario.Scenario;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// Short scenarios from the search's generator, for comparing two runtimes.
public final class DrawnScenarios {
    private static final Set<StepKind> BY_SIGNALS_AND_COMMANDS =
            Set.of(
                    StepKind.CRASH,
                    StepKind.STOP,
                    StepKind.PAUSE,
                    StepKind.FAILOVER,
                    StepKind.FORCED_FAILOVER,
                    StepKind.TAKEOVER);

    private DrawnScenarios() {}

    /// @param isForPlainProcesses true for only those faults that need no simulated network or disk
    public static Scenario draw(long seed, boolean isForPlainProcesses) {
        Scenario scenario =
                new TrialGenerator(new SplittableRandom(seed))
                        .drawShort(kind ->
                                !isForPlainProcesses || BY_SIGNALS_AND_COMMANDS.contains(kind))
                        .toScenario("drawn-" + seed, "20s");
        var invariants = new LinkedHashSet<>(scenario.invariants());
        // The lists of members may need 60 s to agree.
        invariants.remove(Invariants.MEMBERS_AGREE.name());
        // This one ends the run as soon as the nodes agree.
        if (scenario.world().isCluster()) invariants.add("views-converge");
        // This one counts the lost writes, so it is needed also where an operator may violate it.
        invariants.add(Invariants.ACKNOWLEDGED_WRITES.name());
        return scenario.with(List.copyOf(invariants));
    }
}
