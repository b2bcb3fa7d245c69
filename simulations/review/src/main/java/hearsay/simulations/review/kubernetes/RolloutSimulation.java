package hearsay.simulations.review.kubernetes;

import com.typesafe.config.ConfigUtil;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.config.Configuration;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.manifest.PreStop;
import hearsay.simulations.review.manifest.ProbeSpec;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.ServerSpec.Volume;
import hearsay.simulations.review.manifest.StatefulSet;
import hearsay.simulations.review.trial.RolloutTrial;
import hearsay.simulations.review.trial.ScenarioWriter;
import hearsay.simulations.review.trial.TrialScenario;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Tries a rolling update and a drain on a copy of a cluster. A trial can add a problem to those of
/// the rules, but never removes one.
///
/// @param cluster a healthy deployment whose members are matched with pods
record RolloutSimulation(
        Manifests manifests,
        Deployment cluster,
        DataProfile data,
        Findings findings,
        Notices notices) {

    /// Upper bound on the simulated seconds times the number of nodes: eight hours of six nodes.
    private static final long WORK_LIMIT = 6 * 8 * 3600;

    /// The time for one pod's failover, shutdown, creation and probes, besides its sync.
    private static final int POD_OVERHEAD_SECONDS = 120;

    /// The directives whose default depends on the image, or differs in the simulator.
    private static final List<List<String>> DIRECTIVES =
            List.of(
                    List.of("save", "3600 1 300 100 60 10000"),
                    List.of("repl-diskless-sync", "yes"));

    /// A master that hands over at SIGTERM exits first, and its replica needs one round of votes.
    private static final long HANDOVER_MILLIS = 1000;

    List<TrialScenario> run() {
        StatefulSet set = manifests.serverSets().getFirst();
        ServerSpec server = set.server().orElseThrow();
        double podSeconds =
                2
                                * RecoveryCosts.of(server, data.rates())
                                        .sum(_ -> true)
                                        .seconds(data.size().orElse(0))
                        + POD_OVERHEAD_SECONDS
                        + server.gracePeriodSeconds()
                        + set.minReadySeconds()
                        + server.startup().map(RolloutSimulation::slowestSuccess).orElse(0L)
                        + server.readiness().map(RolloutSimulation::slowestSuccess).orElse(0L);
        long seconds = (long) podSeconds * set.pods().size();
        Optional<String> obstacle = findObstacle(server, seconds * set.pods().size());
        if (obstacle.isPresent()) {
            notices.assumption(
                    "Rolling updates and drains were judged by the rules alone, because %s.",
                    obstacle.get());
            return List.of();
        }
        long allowed = ConcurrencyLimits.ofDrain(manifests).maxStopped(set.pods());
        // A replaced pod has the manifest's directives, whatever the servers run with now.
        Configuration declared = server.config().configuration();
        var writer =
                new ScenarioWriter(
                        cluster.mapMembers(member -> member.with(member.settings().with(declared))),
                        Comparator.comparingInt(member -> set.pods().indexOf(member.podName())),
                        formatWorld(set, server, allowed));
        List<TrialScenario> scenarios = new ArrayList<>();
        try {
            if (set.updatesAtOnce() > 0)
                scenarios.add(
                        report(
                                Topic.ROLLING_UPDATE,
                                RolloutTrial.run(
                                        writer, "rolling-update", Duration.ofSeconds(seconds))));
            if (allowed > 0)
                scenarios.add(
                        report(
                                Topic.DRAIN,
                                RolloutTrial.run(writer, "drain", Duration.ofSeconds(seconds))));
        } catch (InvalidScenarioException e) {
            notices.doubt("The rolling update and the drain cannot be simulated. %s", e.text());
        }
        return scenarios;
    }

    private static long slowestSuccess(ProbeSpec probe) {
        return probe.initialDelay() + (long) probe.period() * probe.successThreshold();
    }

    private Optional<String> findObstacle(ServerSpec server, long work) {
        if (!cluster.isCluster())
            return Optional.of("Sentinels that share the servers' pods are not simulated");
        if (manifests.serverSets().size() > 1)
            return Optional.of("only one StatefulSet can be simulated");
        if (!manifests.showsAllOf(manifests.serverSets().getFirst()))
            return Optional.of("a script or an operator may change what the pods do");
        if (data.size().isEmpty()) return Optional.of("there is no --data");
        if (server.hasUnknownProbe()
                || !List.of(PreStop.FAILOVER, PreStop.FAILOVER_ON_SIGTERM, PreStop.NO_FAILOVER)
                        .contains(server.preStop()))
            return Optional.of("the simulator lacks this kind of probe or hook");
        return work > WORK_LIMIT
                ? Optional.of("simulating them would take too long")
                : Optional.empty();
    }

    private TrialScenario report(Topic topic, RolloutTrial trial) {
        String subject = topic == Topic.DRAIN ? "draining all nodes" : "the update";
        String duration = Cost.format(trial.durationMillis() / 1000.0);
        String outage = Cost.format(trial.outageMillis() / 1000.0);
        boolean handsOver =
                manifests.serverSets().getFirst().server().orElseThrow().preStop()
                        == PreStop.FAILOVER_ON_SIGTERM;
        if (trial.losesData())
            findings.add(
                    topic,
                    Outcome.LOSES_DATA,
                    "in a simulation, %s left a master without its data.".formatted(subject));
        else if (trial.longestOutageMillis() > (handsOver ? HANDOVER_MILLIS : 0))
            findings.add(
                    topic,
                    Outcome.LOSES_AVAILABILITY,
                    "in a simulation of %s, some slots refused writes for %s of %s."
                            .formatted(subject, outage, duration));
        else if (!trial.isFinished())
            findings.add(
                    topic,
                    Outcome.UNSUITABLE,
                    "in a simulation, %s had not finished after %s.".formatted(subject, duration));
        else
            findings.add(
                    topic,
                    Outcome.OK,
                    "in a simulation, %s took %s, and every slot had a master %s."
                            .formatted(
                                    subject,
                                    duration,
                                    trial.outageMillis() == 0
                                            ? "all the time"
                                            : "except for handovers of at most "
                                                    + Cost.format(
                                                            trial.longestOutageMillis() / 1000.0)));
        return trial.scenario();
    }

    private String formatWorld(StatefulSet set, ServerSpec server, long allowedEvictions) {
        DataRates rates = data.rates();
        var text =
                new StringBuilder(
                        """
                          data { size = %s, writes = %s, fork = %s, snapshot = %s, transfer = %s, load = %s, free = %s }
                          kubernetes {
                            name = %s, pod-management = %s, min-ready = %ss, grace-period = %ss
                            pre-stop = %s, volume = %s, budget { max-unavailable = %s }
                        """
                                .formatted(
                                        data.size().orElse(0),
                                        data.writes().orElse(0),
                                        rates.fork(),
                                        rates.snapshot(),
                                        rates.transfer(),
                                        rates.load(),
                                        rates.free(),
                                        ConfigUtil.quoteString(set.name()),
                                        set.isParallel() ? "parallel" : "ordered",
                                        set.minReadySeconds(),
                                        server.gracePeriodSeconds(),
                                        server.preStop() == PreStop.FAILOVER ? "failover" : "none",
                                        server.nodesConfVolume() == Volume.LOST ? "lost" : "kept",
                                        allowedEvictions));
        for (Optional<ProbeSpec> probe :
                List.of(server.startup(), server.liveness(), server.readiness()))
            probe.map(RolloutSimulation::formatProbe).ifPresent(text::append);
        text.append("  }\n");
        for (List<String> directive : DIRECTIVES) {
            // The scenario's writer copies the directives that the manifest declares.
            if (server.config().configuration().values().containsKey(directive.getFirst()))
                continue;
            server.config()
                    .get(directive.getFirst(), directive.getLast())
                    .ifPresent(value ->
                            text.append(
                                    formatDirective(
                                            directive.getFirst(),
                                            value.isEmpty() ? "\"\"" : value)));
        }
        return text.toString();
    }

    private static String formatProbe(ProbeSpec probe) {
        return "    %s { check = %s, initial-delay = %ss, period = %ss, timeout = %ss, failures = %s%s }\n"
                .formatted(
                        probe.field().replace("Probe", ""),
                        probe.check(),
                        probe.initialDelay(),
                        probe.period(),
                        probe.timeout(),
                        probe.failureThreshold(),
                        probe.successThreshold() == 1
                                ? ""
                                : ", successes = " + probe.successThreshold());
    }

    private static String formatDirective(String name, String value) {
        return "  redis-conf { %s = %s }\n".formatted(name, ConfigUtil.quoteString(value));
    }
}
