package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.dev.experiment.pods.PodSpec.Check;
import hearsay.simulations.dev.experiment.pods.PodSpec.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Writes a [PodSpec] as the manifest of a StatefulSet named `redis`.
final class PodManifest {

    /// Few keys with a long delay each make a server as slow as a large data set does, without the
    /// memory and the CPU time.
    static final int KEY_COUNT = 100;

    private static final String FAIL_OVER =
            """
            is_master() { redis-cli role | grep -q master; }
            is_master && redis-cli -h "$(redis-cli role | sed -n 3p)" cluster failover | grep -q OK || exit 0
            while is_master; do sleep 0.05; done
            """;

    /// A pod without data is at its first start, and the cluster is formed from outside.
    private static final String MEET_PEERS =
            """
            [ -f dump.rdb ] || exit 0
            until [ "$(redis-cli ping)" = PONG ]; do sleep 0.1; done
            for address in $(getent ahosts redis | grep STREAM | cut -d' ' -f1); do redis-cli cluster meet $address 6379; done
            """;

    private PodManifest() {}

    static String of(PodSpec spec) {
        List<String> fields = new ArrayList<>();
        spec.probes.forEach((kind, probe) ->
                fields.add(
                        "%sProbe: {%s, initialDelaySeconds: %s, periodSeconds: %s, failureThreshold: %s}"
                                .formatted(
                                        kind.name().toLowerCase(Locale.ROOT),
                                        exec(script(probe.check())),
                                        PodSpec.INITIAL_DELAY,
                                        probe.period(),
                                        probe.failures())));
        List<String> hooks = new ArrayList<>();
        if (spec.features.contains(Feature.FAILS_OVER))
            hooks.add("preStop: {%s}".formatted(exec(FAIL_OVER)));
        if (spec.features.contains(Feature.MEETS_PEERS))
            hooks.add("postStart: {%s}".formatted(exec(MEET_PEERS)));
        fields.add("lifecycle: {%s}".formatted(String.join(", ", hooks)));
        return """
        kind: StatefulSet
        metadata: {name: redis}
        spec:
          replicas: %s
          serviceName: redis
          podManagementPolicy: Parallel
          template:
            spec:
              terminationGracePeriodSeconds: %s
              initContainers: [{name: delay, image: redis, command: [sleep, "%s"]}]
              containers: [{name: server, image: redis, args: %s, volumeMounts: [{name: %s, mountPath: /data}], %s}]
              volumes: [{name: lost, emptyDir: {}}]
          volumeClaimTemplates: [{metadata: {name: kept}}]
        """
                .formatted(
                        PodSpec.POD_COUNT,
                        PodSpec.GRACE_PERIOD,
                        PodSpec.START_DELAY,
                        JsonObject.format(arguments(spec)),
                        spec.features.contains(Feature.LOSES_VOLUME) ? "lost" : "kept",
                        String.join(", ", fields));
    }

    private static List<String> arguments(PodSpec spec) {
        var text =
                new StringBuilder(
                        "--cluster-enabled yes --cluster-node-timeout %s --loading-process-events-interval-bytes 1024 --rdb-key-save-delay %s --key-load-delay %s"
                                .formatted(
                                        1000 * PodSpec.NODE_TIMEOUT,
                                        1_000_000L * spec.snapshotTime / KEY_COUNT,
                                        1_000_000L * spec.loadTime / KEY_COUNT));
        spec.directives.forEach((name, value) -> text.append(" --" + name + " " + value));
        return List.of(text.toString().split(" ", -1));
    }

    private static String script(Check check) {
        return switch (check) {
            case RESPONDS -> "redis-cli ping";
            case PING -> "redis-cli ping | grep -q PONG";
            case SYNCED ->
                    "[ $(redis-cli info persistence replication | grep -Ec '^(loading:0|role:master|master_link_status:up)') = 2 ]";
        };
    }

    private static String exec(String script) {
        return "exec: {command: %s}".formatted(JsonObject.format(List.of("sh", "-c", script)));
    }
}
