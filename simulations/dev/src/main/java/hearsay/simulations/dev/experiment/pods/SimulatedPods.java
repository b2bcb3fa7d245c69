package hearsay.simulations.dev.experiment.pods;

import hearsay.node.server.Conditions.Condition;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.claims.plain.ServerProcess;
import hearsay.simulations.dev.experiment.pods.PodSpec.Feature;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/// Runs a failure mode in virtual time.
final class SimulatedPods {

    private static final int FIRST_PORT = 7000;
    private static final int WARM_UP_SECONDS = 1;

    /// The default `repl-ping-replica-period`. A scenario starts 3 to 5 s after its servers, so one
    /// period later they are that far past a PING.
    private static final int PING_PERIOD_SECONDS = 10;

    /// Any size will do, because the rates are derived from the times of the [PodSpec].
    private static final long DATA_BYTES = 1L << 30;

    private SimulatedPods() {}

    static Timeline run(FailureMode mode, ServerVersion version, long seed) {
        return ScenarioRun.start(
                RunPlan.of(
                        ScenarioFile.read(
                                        scenario(mode, version),
                                        mode.name() + ".conf",
                                        new TreeMap<>())
                                .with(List.<String>of()),
                        seed),
                run -> observe(run.takeOver(), mode));
    }

    private static Timeline observe(World world, FailureMode mode) {
        world.runFor(TimeUnit.SECONDS.toNanos(warmUpSeconds(mode)));
        List<Timeline.Moment> moments = new ArrayList<>();
        for (long millis = Timeline.STEP_MILLIS;
                millis <= 1000L * mode.seconds();
                millis += Timeline.STEP_MILLIS) {
            world.runFor(TimeUnit.MILLISECONDS.toNanos(Timeline.STEP_MILLIS));
            moments.add(
                    new Timeline.Moment(
                            millis, world.hosts().stream().map(SimulatedPods::view).toList()));
        }
        return new Timeline(moments);
    }

    private static int warmUpSeconds(FailureMode mode) {
        return mode.spec().awaitsPing ? PING_PERIOD_SECONDS : WARM_UP_SECONDS;
    }

    private static PodView view(Host host) {
        var components = host.components();
        var member = host.member();
        if (components == null
                || member == null
                || host.isPaused()
                || components.server().conditions().isSet(Condition.LOADING))
            return PodView.notServing(host.startCount());
        var master = components.replication().master();
        return new PodView(
                host.startCount(),
                true,
                master == null,
                master != null && master.isUp(),
                member.isOk(),
                !components.server().keyspaces().isEmpty(),
                Integer.parseInt(
                        ServerProcess.fields(member.info())
                                .getOrDefault("cluster_known_nodes", "0")),
                components.server().statistics().fullSyncs);
    }

    /// The real servers have almost no data, so they fork, transfer and free it in no time.
    private static String scenario(FailureMode mode, ServerVersion version) {
        PodSpec spec = mode.spec();
        var text = new StringBuilder();
        text.append(
                """
                about = "%s"
                lasts = %ss
                workloads = []
                world {
                  age = young, masters = %s, replicas = 1, node-timeout = %ss, version = %s
                  data { size = %s, writes = %smb, snapshot = %s, load = %s, fork = 900gb, transfer = 900gb, free = 900gb }
                  kubernetes {
                    pod-management = parallel, start-delay = %ss, grace-period = %ss, address = new
                    volume = %s, pre-stop = %s, post-start = %s
                    budget { max-unavailable = %s }
                """
                        .formatted(
                                mode.title(),
                                warmUpSeconds(mode) + mode.seconds() + 1,
                                PodSpec.SHARD_COUNT,
                                PodSpec.NODE_TIMEOUT,
                                version.id(),
                                DATA_BYTES,
                                spec.writeMegabytes,
                                DATA_BYTES / spec.snapshotTime,
                                DATA_BYTES / spec.loadTime,
                                PodSpec.START_DELAY,
                                PodSpec.GRACE_PERIOD,
                                spec.features.contains(Feature.LOSES_VOLUME) ? "lost" : "kept",
                                spec.features.contains(Feature.FAILS_OVER) ? "failover" : "none",
                                spec.features.contains(Feature.MEETS_PEERS) ? "meet" : "none",
                                spec.maxUnavailable));
        spec.probes.forEach((kind, probe) ->
                text.append(
                        "    %s { check = %s, initial-delay = %ss, period = %ss, failures = %s }\n"
                                .formatted(
                                        keyword(kind),
                                        keyword(probe.check()),
                                        PodSpec.INITIAL_DELAY,
                                        probe.period(),
                                        probe.failures())));
        text.append("  }\n");
        spec.directives.forEach((name, value) ->
                text.append("  redis-conf { %s = \"%s\" }\n".formatted(name, value)));
        text.append("}\nfaults = [\n");
        for (int shard = 0; shard < PodSpec.SHARD_COUNT; shard++)
            text.append(
                    "  { at = 0s, send = %s, command = \"SET %s0 x\" }\n"
                            .formatted(FIRST_PORT + shard, PodSpec.tagOf(shard)));
        return text.append(
                        "  { at = %ss, %s }\n]\n"
                                .formatted(warmUpSeconds(mode), fault(mode.disruption())))
                .toString();
    }

    private static String fault(Disruption disruption) {
        return switch (disruption) {
            case Disruption.Delete(List<Integer> pods) -> "delete-pod = " + ports(pods);
            case Disruption.Drain(List<Integer> pods) ->
                    "drain = %s, parallel = %s".formatted(ports(pods), pods.size());
            case Disruption.RollingUpdate _ -> "rolling-update = all nodes";
        };
    }

    private static String ports(List<Integer> pods) {
        return pods.stream()
                .map(pod -> "" + (FIRST_PORT + pod))
                .collect(Collectors.joining(", ", "\"", "\""));
    }

    private static String keyword(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
