package hearsay.simulations.simulator.answer;

import hearsay.gossip.version.Release;
import hearsay.gossip.version.SnapshotFormat;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.NodeOverrides;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.Optional;
import java.util.OptionalInt;

/// Judges a change of version that begins with a stand-in for the user's release. The run cannot
/// show whether the next version reads that release's snapshots, so their known format decides.
final class StandInLimit {
    private static final String LABEL = "readable snapshots";

    private StandInLimit() {}

    /// Returns empty if there is no such change, or all its versions read the format.
    static Optional<LimitResult> check(Scenario scenario) {
        WorldPlan world = scenario.world();
        String name = world.config().replaced().getOrDefault(NodeOverrides.VERSION_DIRECTIVE, "");
        Optional<Release> release = Release.find(name);
        if (release.isEmpty() || world.originOf(NodeOverrides.VERSION_DIRECTIVE) != Origin.COPY)
            return Optional.empty();
        OptionalInt format = SnapshotFormat.of(release.get());
        // The run itself shows what happens to the stand-in's format.
        if (format.equals(OptionalInt.of(world.stock().version().rdbVersion())))
            return Optional.empty();
        return scenario.faults().stream()
                .flatMap(scheduled -> versionOf(scheduled.fault()).stream())
                .filter(next -> format.isEmpty() || !next.canReadRdb(format.getAsInt()))
                .findFirst()
                .map(next ->
                        format.isEmpty()
                                ? result(
                                        Outcome.UNDECIDED,
                                        "the format of %s is unknown, so %s may refuse it"
                                                .formatted(name, next))
                                : result(
                                        Outcome.VIOLATED,
                                        "%s writes RDB version %s, which %s neither loads nor syncs from"
                                                .formatted(name, format.getAsInt(), next)));
    }

    private static Optional<ServerVersion> versionOf(Fault fault) {
        return switch (fault) {
            case Fault.RollingRestart rolling -> rolling.version();
            case Fault.Restart restart -> restart.replacement().version();
            default -> Optional.empty();
        };
    }

    private static LimitResult result(Outcome outcome, String detail) {
        return new LimitResult(
                LABEL, "maximum", outcome, detail, Optional.empty(), OptionalInt.empty(), false);
    }
}
