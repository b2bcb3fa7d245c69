package hearsay.simulations.review;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.command.CommandLines;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The review says "safe" only about directives, fields and objects that it has understood. Each
/// case changes `manifests/redis.yaml`; in the tables, `¶` stands for a line break.
@ComputeOnly
class UnderstoodManifestIT {

    /// The one doubt that remains for sound manifests without their servers.
    private static final String ONLY_SERVERS_MISSING =
            "(?s)Cannot tell: The manifests do not show which pods(?!.*Cannot tell:).*";

    @TempDir private Path directory;

    private record Result(int exitCode, String text) {}

    @ParameterizedTest
    @CsvSource({"allkeys-lru, false", "volatile-lru, true", "noeviction, true"})
    void only_a_cache_may_be_full(String policy, boolean isReported) throws IOException {
        Result result =
                review(
                        change(
                                "dir /data",
                                "dir /data¶    maxmemory 1gb¶    maxmemory-policy " + policy));

        assertThat(result.text().contains("no room for its backlog")).isEqualTo(isReported);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    appendfsync everysec # once a second ¦ 1 ¦ refuses to start with appendfsync (line 4 of /etc/redis/redis.conf)
                    dual-channel-replication-enabled yes ¦ 1 ¦ a server of redis-7.2 refuses to start
                    rename-command NOSUCH "" ¦ 1 ¦ No such command
                    include /etc/redis/more.conf ¦ 1 ¦ which its ConfigMap does not have
                    replicaof redis-0 6379 ¦ 1 ¦ not allowed in a cluster
                    masterauth s3cret ¦ 1 ¦ a replica cannot log in
                    user default on nopass ~* +@all -psync -sync ¦ 1 ¦ a replica cannot log in
                    user default on nopass ~* +@all -psync ¦ 4 ¦ can log in to each other
                    replica-announce-ip 10.0.0.1 ¦ 4 ¦ like every other pod
                    requirepass s3cret¶    masterauth s3cret ¦ 1 ¦ stops a master without a failover
                    bind 127.0.0.1 -::1 ¦ 1 ¦ the other pods cannot reach it
                    protected-mode yes ¦ 1 ¦ protected mode without a password
                    daemonize yes ¦ 1 ¦ its first process exits
                    cluster-announce-ip 10.0.0.1 ¦ 1 ¦ like every other pod
                    tls-replication yes ¦ 1 ¦ needs a tls-port
                    logfile /etc/redis/log ¦ 1 ¦ which is read-only
                    maxmemory 10mb ¦ 1 ¦ evicts keys or refuses writes
                    maxmemory 8gb ¦ 4 ¦ killed before it reaches maxmemory
                    logfile /var/log/redis/log ¦ 4 ¦ nothing in the input creates it
                    cluster-announce-bus-port 7 ¦ 4 ¦ does not listen there
                    future-option yes ¦ 4 ¦ unknown: the directive future-option
                    aof-load-truncated no ¦ 4 ¦ which is not the default
                    """)
    void directive_that_keeps_a_pod_from_working_is_never_safe(
            String line, int exitCode, String sentence) throws IOException {
        Result result = review(change("dir /data", "dir /data¶    " + line));

        assertThat(result.text()).contains(sentence).doesNotContain("s3cret");
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    [sh, /etc/redis/handover.sh] ¦ [/etc/redis/handover.sh] ¦ 1 ¦ has the mode 0644 and is not executable
                    [sh, /etc/redis/handover.sh] ¦ [sh, "$(DIR)/handover.sh"] ¦ 1 ¦ does not expand the variable
                    [sh, /etc/redis/handover.sh] ¦ [sh, /etc/redis/leave.sh] ¦ 1 ¦ does not provide /etc/redis/leave.sh
                    [sh, /etc/redis/handover.sh] ¦ [sh, -c, /etc/redis/handover.sh] ¦ 4 ¦ is not executable
                    [redis-cli, ping] ¦ [valkey-cli, ping] ¦ 1 ¦ never passes, because the image redis:7.2.11 has no valkey-cli
                    image: redis:7.2.11 ¦ image: cgr.dev/chainguard/redis:7.2.11 ¦ 4 ¦ has the programs that it uses
                    mountPath: /data} ¦ mountPath: /data, readOnly: true} ¦ 1 ¦ which is read-only
                    8Gi ¦ 400m ¦ 1 ¦ is too small
                    memory: 8Gi ¦ cpu: 1¶            requests: {cpu: 1500m} ¦ 1 ¦ is below the request
                    apps/v1 ¦ apps/v1beta2 ¦ 1 ¦ must be apps/v1
                    [redis-cli, ping] ¦ [redis-cli, -p, 6379, ping] ¦ 1 ¦ is not a string
                    periodSeconds: 5 ¦ tcpSocket: {port: 6379} ¦ 1 ¦ has more than one action
                    mountPath: /data} ¦ mountPath: /etc/redis} ¦ 1 ¦ repeats an earlier one
                    image: redis:7.2.11 ¦ image: redis:7.2.11¶          env: [{name: A, valueFrom: {fieldRef: {fieldPath: status.podIp}}}] ¦ 1 ¦ is no field
                    image: redis:7.2.11 ¦ image: redis:7.2.11¶          env: [{name: A, valueFrom: {configMapKeyRef: {name: redis, key: a}}}] ¦ 1 ¦ a key that its ConfigMap lacks
                    memory: 8Gi ¦ memory: 8Gi¶              ephemeral-storage: 500m ¦ 4 ¦ kubelet evicts
                    configMap: {name: redis} ¦ configMap: {name: redis, defaultMode: 755} ¦ 1 ¦ is above 0777
                    periodSeconds: 5 ¦ successThreshold: 2 ¦ 1 ¦ the API server rejects
                    containers: ¦ securityContext: {runAsNonRoot: true}¶      containers: ¦ 1 ¦ would run as root
                    maxUnavailable: 1 ¦ maxUnavailable: 5 ¦ 1 ¦ 5 of the 6 servers at once, and so a whole shard
                    maxUnavailable: 1 ¦ maxUnavailable: 2 ¦ 4 ¦ 2 of the 6 servers at once
                    containers: ¦ hostNetwork: true¶      containers: ¦ 4 ¦ hostNetwork
                    containers: ¦ future: {a: 1}¶      containers: ¦ 4 ¦ unknown: the field spec.template.spec.future
                    labels: *labels ¦ labels: *labels¶      annotations: {linkerd.io/inject: enabled} ¦ 4 ¦ that is injected
                    apiVersion: policy/v1 ¦ kind: PodChaos¶metadata: {name: kill}¶---¶apiVersion: policy/v1 ¦ 4 ¦ unknown: the PodChaos kill
                    apiVersion: policy/v1 ¦ kind: NetworkPolicy¶spec: {podSelector: {}, ingress: [{ports: [{port: 6379}]}]}¶---¶apiVersion: policy/v1 ¦ 4 ¦ on port 16379
                    data:¶  redis.conf ¦ data: &files¶  <<: *files¶  redis.conf ¦ 4 ¦ contains itself
                    """)
    void field_that_keeps_a_pod_from_working_is_never_safe(
            String original, String replacement, int exitCode, String sentence) throws IOException {
        Result result = review(change(original, replacement));

        assertThat(result.text()).contains(sentence);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    dir /data ¦ dir /data¶    loglevel debug¶    rename-command FLUSHALL ""¶    hz 50
                    serviceName: redis ¦ updateStrategy: {rollingUpdate: {maxUnavailable: 25%}}
                    8Gi ¦ .5Ti
                    8Gi ¦ 9e9
                    containers: ¦ hostNetwork: false¶      tolerations: [{operator: Exists}]¶      containers:
                    - name: redis¶ ¦ - <<: [{name: redis, image: other}]¶
                    serviceName: redis ¦ `serviceName: redis\t`
                    apiVersion: policy/v1 ¦ kind: ConfigMap¶data: {a: '{{ template "slack.title" . }}'}¶---¶apiVersion: policy/v1
                    apiVersion: policy/v1 ¦ kind: NetworkPolicy¶spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}]}]}¶---¶apiVersion: policy/v1
                    """)
    void harmless_change_adds_no_doubt(String original, String replacement) throws IOException {
        assertThat(review(change(original, replacement)).text()).matches(ONLY_SERVERS_MISSING);
    }

    @Test
    void hook_is_executable_with_an_octal_mode() throws IOException {
        String yaml =
                change("[sh, /etc/redis/handover.sh]", "[/etc/redis/handover.sh]")
                        .replace("{name: redis}", "{name: redis, defaultMode: 0755}");

        assertThat(review(yaml).text()).matches(ONLY_SERVERS_MISSING);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    nosave failover ¦ exec redis-server /etc/redis/redis.conf ¦ The manifests do not show which pods
                    failover ¦ exec redis-server /etc/redis/redis.conf ¦ writes its final snapshot before it hands over
                    nosave now failover ¦ exec redis-server /etc/redis/redis.conf ¦ only to a replica that has caught up
                    nosave safe failover ¦ exec redis-server /etc/redis/redis.conf ¦ Remove safe
                    nosave failover ¦ redis-server /etc/redis/redis.conf; echo stopped ¦ needs the server to be process 1
                    nosave failover ¦ redis-server /etc/redis/redis.conf ¦ needs the server to be process 1
                    """)
    void handover_at_sigterm_needs_the_signal_no_snapshot_and_a_current_replica(
            String options, String script, String sentence) throws IOException {
        String yaml =
                valkey(options)
                        .replace(
                                "[redis-server, /etc/redis/redis.conf]",
                                "[sh, -c, '%s']".formatted(script));

        assertThat(review(yaml).text().lines().findFirst().orElseThrow()).contains(sentence);
    }

    @Test
    void copy_hands_over_at_sigterm_with_the_users_directives() throws IOException {
        Path saved = directory.resolve("saved");

        Result result =
                execute(
                        write("nodes", ManifestReviewIT.read("nodes.txt")),
                        "--places=" + write("pods", ManifestReviewIT.read("pods.txt")),
                        write(
                                "redis.yaml",
                                valkey("nosave failover\n    rename-command KEYS s3cret")),
                        "--data=10mb",
                        "--save=" + saved);

        assertThat(result.text()).contains("Verdict: safe");
        assertThat(saved.resolve("rolling-update.conf"))
                .content()
                .contains(
                        "pre-stop = none",
                        "shutdown-on-sigterm = \"nosave failover\"",
                        "keys renamed-1")
                .doesNotContain("s3cret");
    }

    @Test
    void min_ready_seconds_is_not_relied_on_with_parallel_pods() throws IOException {
        String yaml =
                change("[sh, /etc/redis/ready.sh]", "[redis-cli, ping]")
                        .replace(
                                "serviceName: redis",
                                "minReadySeconds: 600\n  podManagementPolicy: Parallel");

        assertThat(review(yaml).text()).contains("only if it waits for minReadySeconds");
    }

    @Test
    void ordered_start_with_a_probe_that_waits_for_the_master_is_a_warning() throws IOException {
        assertThat(review(change("", "")).text()).contains("podManagementPolicy: OrderedReady");
        assertThat(review(change("serviceName: redis", "podManagementPolicy: Parallel")).text())
                .doesNotContain("OrderedReady");
    }

    @Test
    void servers_with_a_generated_file_are_not_called_standalone() throws IOException {
        String yaml =
                change("cluster-enabled yes", "")
                        .replace("[redis-server, /etc/redis/", "[redis-server, /data/")
                        .replaceAll("(?s) +lifecycle:.*?handover.sh]\n", "");

        assertThat(review(yaml).text())
                .contains("does not show whether redis is a cluster")
                .doesNotContain("Add Sentinels");
    }

    @Test
    void statefulsets_of_an_operator_share_their_findings_and_may_be_updated_in_turn()
            throws IOException {
        String[] objects = change("[sh, /etc/redis/ready.sh]", "[/opt/ready]").split("---\n", -1);
        String sets =
                IntStream.range(0, 6)
                        .mapToObj(i ->
                                objects[1]
                                        .replace("replicas: 6", "replicas: 1")
                                        .replaceFirst(
                                                "name: redis",
                                                "name: node%s\n  ownerReferences: [{kind: Cache, name: c}]"
                                                        .formatted(i)))
                        .collect(Collectors.joining("---\n"));

        Result result = review(String.join("---\n", objects[0], sets, objects[2]));

        assertThat(result.text())
                .containsOnlyOnce("cannot be interpreted")
                .containsOnlyOnce("the operator of the Cache c")
                .contains("Unless their operator takes them in turn");
        assertThat(result.exitCode()).isEqualTo(4);
    }

    @Test
    void files_and_directories_give_the_same_answer_as_one_file() throws IOException {
        String[] objects = change("", "").split("---\n", -1);
        Files.createDirectories(directory.resolve("chart/.git"));
        String first = write("chart/a.yml", objects[0]);
        String second = write("chart/b.yaml", objects[1]);
        String third = write("chart/c.YAML", objects[2]);
        write("chart/values.yaml", "replicas: {{");
        write("chart/.git/old.yaml", objects[1]);

        Result expected = review(change("", ""));

        assertThat(execute(first, second, third, "--data=1gb")).isEqualTo(expected);
        assertThat(execute(directory + "/chart", first, "--data=1gb")).isEqualTo(expected);
        assertThat(execute("--manifests=" + directory + "/chart", "--data=1gb"))
                .isEqualTo(expected);
    }

    @Test
    void many_keys_are_read_and_nested_aliases_are_refused() throws IOException {
        String keys =
                IntStream.range(0, 40_000)
                        .mapToObj("  k%s: v\n"::formatted)
                        .collect(Collectors.joining());
        String aliases =
                IntStream.range(1, 60)
                        .mapToObj(i -> "a%s: &a%1$s {<<: [*a%s, *a%2$s]}\n".formatted(i, i - 1))
                        .collect(Collectors.joining("", "a0: &a0 {x: y}\n", ""));

        assertThat(review(change("data:¶  redis", "data:¶" + keys + "  redis")).text())
                .matches(ONLY_SERVERS_MISSING);
        assertThat(review(aliases + change("", "")).text()).contains("expand to too much");
    }

    @Test
    void runtime_cannot_execute_a_script_without_an_interpreter_line() throws IOException {
        String manifest =
                change("[sh, /etc/redis/handover.sh]", "[/etc/redis/handover.sh]")
                        .replace(
                                "configMap: {name: redis",
                                "configMap: {defaultMode: 0755, name: redis");

        assertThat(review(manifest).text()).matches(ONLY_SERVERS_MISSING);
        Result result = review(manifest.replace("    #!/bin/sh\n", ""));
        assertThat(result.text()).contains("does not begin with #!/bin/sh");
        assertThat(result.exitCode()).isEqualTo(1);
    }

    private static String valkey(String options) throws IOException {
        return change("dir /data", "shutdown-on-sigterm " + options)
                .replace("redis:7.2.11", "valkey/valkey:9.0.3")
                .replaceAll("(?s) +lifecycle:.*?handover.sh]\n", "");
    }

    private static String change(String original, String replacement) throws IOException {
        String yaml = ManifestReviewIT.read("redis.yaml");
        assertThat(yaml).contains(original.replace('¶', '\n'));
        return yaml.replace(original.replace('¶', '\n'), replacement.replace('¶', '\n'));
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private Result review(String manifests) throws IOException {
        return execute(write("redis.yaml", manifests), "--data=1gb");
    }

    private static Result execute(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--writes=100kb");
        var text = new StringWriter();
        int exitCode =
                CommandLines.of(new ReviewCommand())
                        .setOut(new PrintWriter(text))
                        .setErr(new PrintWriter(text, true))
                        .execute(all.toArray(String[]::new));
        return new Result(exitCode, text.toString());
    }
}
