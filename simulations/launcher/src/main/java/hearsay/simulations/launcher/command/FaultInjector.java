package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.nemesis.Injection;
import hearsay.simulations.faults.nemesis.Nemesis;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.launcher.process.ClusterOverview;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileLock;
import java.util.SplittableRandom;

/// Lets the [Nemesis] inject one fault into a launched cluster, for `hearsay fault`.
final class FaultInjector {

    private final LaunchedCluster cluster;
    private final PrintWriter out;
    private final ProcessTestbed testbed;
    private final Nemesis nemesis;

    FaultInjector(LaunchedCluster cluster, PrintWriter out) {
        if (cluster.hostedCluster().isPresent())
            throw CommandFailedException.usage(
                    "On several machines, fault takes only client faults. Use kill, pause, restart, partition or failover.");
        this.cluster = cluster;
        this.out = out;
        testbed =
                new ProcessTestbed(
                        cluster,
                        ProcessTestbed.Completion.AWAITED,
                        out,
                        warnings -> ClusterJson.warn(out, warnings));
        nemesis = new Nemesis(testbed);
    }

    /// Returns when the fault is in force.
    Injection inject(FaultRequest request) throws IOException, InterruptedException {
        Fault fault = request.fault();
        testbed.runtime().check(fault);
        TargetSelector selector = request.selector(testbed.ports().size());
        refuseTargetedHeal(fault, selector);
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            var rng = new SplittableRandom();
            Target target = nemesis.resolve(fault, selector, rng);
            prepare(fault, target);
            Injection injection = nemesis.inject(fault, target, rng);
            if (!(fault instanceof Fault.Heal) && injection.hits() == 0) {
                nemesis.end(injection);
                throw new CommandFailedException(
                        "%s had no effect, because %s."
                                .formatted(request.keyword(), injection.whyNoHits()));
            }
            return injection;
        }
    }

    void end(Injection injection) throws IOException {
        try (FileLock lock = cluster.lock()) {
            assert lock.isValid();
            var _ = cluster.updateFaultLedger();
            nemesis.end(injection);
        }
    }

    /// The cluster remembers which links are cut, but not by which fault, and so not its targets.
    private void refuseTargetedHeal(Fault fault, TargetSelector selector) {
        boolean needsTargets =
                fault instanceof Fault.Release
                        || (healsNetwork(fault) && !selector.equals(TargetSelector.EVERYONE));
        if (needsTargets)
            throw CommandFailedException.usage(
                    "The network faults of a launched cluster can only be ended all at once. Use %s fault heal%s, or inject a fault with --for."
                            .formatted(ProgramName.NAME, cluster.dirOption()));
    }

    private static boolean healsNetwork(Fault fault) {
        return fault instanceof Fault.Heal(var what)
                && (what == Fault.Heal.What.NETWORK || what == Fault.Heal.What.EVERYTHING);
    }

    private void prepare(Fault fault, Target target) throws IOException, InterruptedException {
        if (fault instanceof Fault.OnProcesses
                || fault instanceof Fault.Restart
                || fault instanceof Fault.RollingRestart)
            target.ports().forEach(testbed::requireOwnProcess);
        if (fault instanceof Fault.Heal) return;
        var _ = cluster.updateFaultLedger();
        ClusterOverview overview = testbed.overview();
        cluster.expectFailover(
                overview,
                overview.rows().stream()
                        .filter(row ->
                                fault instanceof Fault.ManualFailover
                                        || target.all().contains(row.member().port()))
                        .toList());
    }
}
