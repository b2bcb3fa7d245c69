package hearsay.simulations.review.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.review.manifest.Assumptions;
import hearsay.simulations.review.manifest.ManifestReader;
import hearsay.simulations.review.manifest.Observations;
import hearsay.simulations.review.manifest.PreStop;
import hearsay.simulations.review.manifest.ServerState.Phase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Runs hooks and probes on a master and its replica. The trials spend their time waiting.
@Execution(ExecutionMode.CONCURRENT)
class ScriptRunnerIT {

    private static final String FUNCTIONS =
            """
            is_master() { redis-cli role | grep -q master; }
            on_replica() { redis-cli -h "$(redis-cli role | sed -n 3p)" "$@"; }
            await_demotion() { while is_master; do sleep 0.1; done; sleep 1; }
            """;

    private static final String CLUSTER = "--cluster-enabled yes";

    @Test
    void hook_that_waits_for_a_coordinated_failover_hands_over() {
        assertThat(effectOf("is_master || exit 0; on_replica cluster failover; await_demotion"))
                .isEqualTo(PreStop.FAILOVER);
    }

    @Test
    void takeover_by_a_lagging_replica_is_lossy() {
        assertThat(effectOf("on_replica cluster failover takeover; await_demotion"))
                .isEqualTo(PreStop.LOSSY_FAILOVER);
    }

    @Test
    void hook_that_ends_before_the_promotion_is_unawaited() {
        assertThat(effectOf("on_replica cluster failover")).isEqualTo(PreStop.UNAWAITED_FAILOVER);
    }

    @Test
    void quick_promotion_without_a_cluster_does_not_hide_a_hook_that_does_not_wait() {
        String manifest =
                statefulSet(
                        "store",
                        2,
                        "$([ $HOSTNAME = store-0 ] || echo --replicaof store-0.store 6379)",
                        hook(
                                """
                                redis-cli client pause 3000 write
                                redis-cli -h store-1.store replicaof no one >/dev/null 2>&1 & sleep 0.1
                                """));

        assertThat(run(manifest, Map.of()).hooks()).doesNotContainEntry("store", PreStop.FAILOVER);
    }

    @Test
    void hook_that_also_promotes_a_stopping_replica_is_reported() {
        assertThat(
                        effectOf(
                                """
                                if is_master; then on_replica cluster failover; await_demotion
                                else redis-cli cluster failover; sleep 2; fi
                                """))
                .isEqualTo(PreStop.FAILOVER_ON_REPLICA);
    }

    @Test
    void hook_that_pauses_writes_long_before_the_promotion_is_stalled() {
        String manifest =
                statefulSet(
                        "store",
                        2,
                        "$([ $HOSTNAME = store-0 ] || echo --replicaof store-0.store 6379)",
                        hook(
                                """
                                redis-cli client pause 60000 write; sleep 8
                                on_replica replicaof no one; sleep 1
                                """));

        assertThat(run(manifest, Map.of()).hooks())
                .containsEntry("store", PreStop.STALLED_FAILOVER);
    }

    @Test
    void probes_of_separate_statefulsets_run_with_the_files_of_the_image(@TempDir Path files)
            throws IOException {
        Files.createDirectories(files.resolve("opt"));
        Files.writeString(files.resolve("opt/ping.sh"), "[ \"$(redis-cli -h $1 ping)\" = PONG ]\n");
        String probe =
                "livenessProbe: {exec: {command: [sh, /opt/ping.sh, %s]}, timeoutSeconds: 5, failureThreshold: 100}";
        String manifest =
                statefulSet("main", 1, "", probe.formatted("localhost"))
                        + statefulSet(
                                "copy",
                                1,
                                "--replicaof main-0.main 6379",
                                probe.formatted("main-0.main"));

        Observations seen = run(manifest, Map.of("redis", files));

        assertThat(seen.failingPhases())
                .containsEntry("main/livenessProbe", Set.of(Phase.LOADING, Phase.RELOADING))
                .containsEntry("copy/livenessProbe", Set.of());
        assertThat(doubts(seen))
                .singleElement()
                .asString()
                .contains("livenessProbe of copy failed while the master was gone");
        assertThatThrownBy(() -> run(manifest, Map.of("redis:7.2", files)))
                .hasMessageContaining("which no pod uses. The images are: redis.");
    }

    private static PreStop effectOf(String script) {
        Observations seen = run(statefulSet("store", 2, CLUSTER, hook(script)), Map.of());
        assertThat(doubts(seen)).isEmpty();
        return seen.hooks().getOrDefault("store", PreStop.UNKNOWN);
    }

    private static List<String> doubts(Observations seen) {
        return seen.notices().stream()
                .filter(notice -> notice.kind() == Notice.Kind.DOUBT)
                .map(Notice::text)
                .toList();
    }

    private static Observations run(String manifest, Map<String, Path> imageFiles) {
        Map<String, String> texts = Map.of("redis.yaml", manifest);
        return ScriptRunner.run(texts, ManifestReader.read(texts, Assumptions.NONE), imageFiles);
    }

    private static String hook(String script) {
        return "lifecycle: {preStop: {exec: {command: [sh, -c, '%s']}}}"
                .formatted((FUNCTIONS + script).strip().replace("\n", "; "));
    }

    private static String statefulSet(String name, int podCount, String options, String field) {
        return """
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: %1$s}
        spec:
          replicas: %2$s
          serviceName: %1$s
          podManagementPolicy: Parallel
          template:
            spec:
              containers:
                - name: server
                  image: redis:7.2
                  command: [sh, -c, 'exec redis-server --repl-diskless-sync-delay 0 --shutdown-timeout 0 %3$s']
                  volumeMounts: [{name: data, mountPath: /data}]
                  %4$s
          volumeClaimTemplates: [{metadata: {name: data}}]
        """
                .formatted(name, podCount, options, field);
    }
}
