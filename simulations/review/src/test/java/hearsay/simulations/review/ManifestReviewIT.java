package hearsay.simulations.review;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.console.IndentedJson;
import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.launcher.deployment.places.PlacesFile;
import hearsay.simulations.review.kubernetes.DataProfile;
import hearsay.simulations.review.kubernetes.KubernetesAnswer;
import hearsay.simulations.review.kubernetes.KubernetesReviewer;
import hearsay.simulations.review.kubernetes.ManifestSettings;
import hearsay.simulations.review.kubernetes.Outcome;
import hearsay.simulations.review.kubernetes.Topic;
import hearsay.simulations.review.manifest.Assumptions;
import hearsay.simulations.review.manifest.ManifestReader;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/// Reviews `manifests/redis.yaml`, which is safe, with one change at a time. In the tables, `~`
/// stands for a line break.
@ComputeOnly
class ManifestReviewIT {

    private static final String RATES =
            "--rates=fork=20gb,snapshot=100mb,transfer=100mb,load=100mb,free=1gb";

    private static final String ONLY_ON_MASTER = "redis-cli role | grep -q master || exit 0;";

    private static final String INFO =
            """
            uptime_in_seconds:1000
            used_memory:2147483648
            role:master
            master_repl_offset:1048576000
            cmdstat_incr:calls=30000000,usec=1
            db0:keys=20000000,expires=0,avg_ttl=0
            """;

    @TempDir private Path directory;

    private record CommandResult(int exitCode, String text) {}

    @Test
    void sound_manifests_are_safe_with_their_servers() throws IOException {
        CommandResult result =
                reviewWithServers(read("redis.yaml"), "--data=100mb", "--writes=1mb");

        assertThat(result.text())
                .startsWith("Neither a rolling update nor a drain loses")
                .contains("In a simulation, the update took", "process redis-0")
                .doesNotContain("cannot tell");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void replica_priority_has_no_effect_in_a_cluster() throws IOException {
        String yaml = change("dir /data", "dir /data~    replica-priority 0");

        assertThat(reviewWithServers(yaml, "--data=1mb", "--writes=1kb").exitCode()).isZero();
    }

    @Test
    void declared_directive_with_an_image_default_is_written_to_the_scenario_once()
            throws IOException {
        String yaml = change("dir /data", "dir /data~    repl-diskless-sync no~    save 900 1");

        assertThat(reviewWithServers(yaml, "--data=1mb", "--writes=1kb").text())
                .contains("In a simulation, the update took")
                .doesNotContain("cannot be simulated");
    }

    @Test
    void manifests_alone_are_never_safe() throws IOException {
        CommandResult result = review(read("redis.yaml"), "--data=1gb", "--writes=1mb");

        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(result.text()).startsWith("Cannot tell: The manifests do not show which pods");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    [sh, /etc/redis/ready.sh]        ¦ [redis-cli, ping]              ¦ A rolling update or a drain loses availability: a pod of redis counts as ready while it still loads
                    [sh, /etc/redis/ready.sh]        ¦ [redis-cli, -e, ping]          ¦ counts as ready while it still syncs
                    readinessProbe                   ¦ otherProbe                     ¦ counts as ready while it still loads
                    link_status:up'                  ¦ link_status:up' || true        ¦ counts as ready while it still syncs
                    PONG ] || exit 1                 ¦ PONG ]                         ¦ counts as ready while it still loads
                    dir /data                        ¦ dir /data~    requirepass x    ¦ stops a master without a failover
                    preStop                          ¦ postStart                      ¦ loses availability: redis stops a master without a failover
                    cluster failover                 ¦ cluster failover takeover      ¦ can lose data: the preStop hook of redis fails over while
                    -h "$(redis-cli role | sed -n 3p)" cluster failover~    until [ "$(role)" = slave ]; do sleep 1; done ¦ cluster failover ¦ without a failover
                    role() {                         ¦ sleep 30; role() {             ¦ without a failover
                    role() {                         ¦ redis-cli cluster failover; role() { ¦ on a replica's pod, which then stops as a master
                    master ] || exit 0               ¦ master ] || exit 0; redis-cli client pause 9000 write; sleep 9 ¦ pauses writes for more than 2 s
                    dir /data                        ¦ dir /var/redis                 ¦ can lose data: the nodes.conf of redis is not on a PersistentVolumeClaim
                    /etc/redis/redis.conf]           ¦ /etc/redis/redis.conf, --appendonly, "no", --save, ""] ¦ A container restart can lose data
                    appendonly yes                   ¦ appendonly no                  ¦ the replicas then copy its last snapshot
                    [redis-cli, ping]                ¦ [redis-cli, -e, ping]          ¦ kills a server that loads for more than 10 s at its start, and with 2.0 GB that takes 43 s
                    [redis-cli, ping]                ¦ [sh, -c, "redis-cli info | grep -q role:master || redis-cli info | grep -q status:up"] ¦ kills a server that syncs
                    [redis-cli, ping]                ¦ [sh, -c, "! redis-cli cluster info | grep -q state:fail"] ¦ fails on every pod while one shard is down
                    replica 1gb 0 0                  ¦ slave 32mb 0 0                 ¦ every sync starts again. Set client-output-buffer-limit replica 76mb 0 0
                    replica 1gb 0 0                  ¦ replica 1gb 16mb 10            ¦ every sync starts again
                    dir /data                        ¦ dir /var/redis                 ¦ A container restart can lose data: redis has no volume at the server's dir
                    dir /data                        ¦ repl-backlog-size 7gb          ¦ do not fit
                    8Gi                              ¦ 2G                             ¦ do not fit
                    maxUnavailable: 1                ¦ maxUnavailable: 100%           ¦ can stop all servers at once
                    maxUnavailable: 1                ¦ minAvailable: 6                ¦ A drain never finishes
                    matchLabels: {app: redis}        ¦ matchLabels: {app: cache}      ¦ no PodDisruptionBudget in the input selects these pods
                    """)
    void one_flaw_makes_manifests_unsafe(String original, String flaw, String sentence)
            throws IOException {
        CommandResult result = review(change(original, flaw), "--data=2gb", "--writes=1mb", RATES);

        assertThat(result.text()).contains(sentence);
        assertThat(result.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    replicas: 6               ¦ replicas: {{ .Values.nodes }}   ¦ not been rendered: line 28 (replicas) has {{ }}. Provide the output of helm template
                    replicas: 6               ¦ replicas: {{ nodes }}           ¦ line 28) has a template expression
                    replicas: 6               ¦ replicas: ${NODES}              ¦ line 28) must be a whole number
                    replicas: 6               ¦ replicas: 6~  replicas: 3       ¦ is given twice
                    replicas: 6               ¦ replicas: [6                    ¦ is not valid YAML or JSON
                    redis:7.2.11~          command: [redis-server, ¦ postgres:17~          command: [postgres, ¦ has no Redis or Valkey server
                    kind: StatefulSet         ¦ kind: Deployment                ¦ is Deployment, and only StatefulSets are reviewed
                    kind: StatefulSet         ¦ kind: RedisCluster              ¦ from which an operator creates the StatefulSets
                    [sh, /etc/redis/ready.sh] ¦ [python3, /check.py]            ¦ readinessProbe (
                    [sh, /etc/redis/ready.sh] ¦ [/check.sh]                     ¦ /check.sh is not in a ConfigMap. Provide what is missing, or state when it passes: --assume readinessProbe=
                    [redis-cli, ping]         ¦ [sh, -c, "[[ a = a ]]"]         ¦ it uses [[ without bash
                    [redis-cli, ping]         ¦ [sh, -uc, "redis-cli ping $X"]  ¦ set -u ends it unless the image sets $X
                    [redis-cli, ping]         ¦ [sh, -c, "test -z $HOME"]       ¦ does not show the value of $HOME
                    [redis-cli, ping]         ¦ [timeout, "0.5", redis-cli, ping] ¦ a timeout below one second
                    [redis-cli, ping]         ¦ [sh, -c, "redis-cli info | grep down_since"] ¦ how long a replica's link is down
                    [redis-cli, ping]         ¦ [redis-cli, -h, other, ping]    ¦ it asks another server
                    exec:~              command: [redis-cli, ping] ¦ httpGet: {port: 9121} ¦ it asks another program than Redis
                    link_status:up'           ¦ link_status:up$'                ¦ it would fail on a healthy server
                    configMap: {name: redis}  ¦ configMap: {name: scripts}      ¦ in the ConfigMap scripts, which is not in the input
                    ; do sleep 1; done        ¦ ; do break; done                ¦ the server may stop before it completes
                    serviceName: redis        ¦ updateStrategy: {type: OnDelete} ¦ is OnDelete
                    dir /data                 ¦ rename-command CLUSTER ""       ¦ it uses the renamed command cluster
                    name: redis~spec:~  maxU  ¦ name: redis~  namespace: x~spec:~  maxU ¦ so the budget may not apply
                    redis:7.2.11              ¦ redis:6.2                       ¦ A full sync of 2.0 GB takes 63 s
                    8Gi                       ¦ 3Gi                             ¦ fit only if a fork copies few pages
                    replica 1gb 0 0           ¦ replica 48mb 0 0                ¦ too close to call
                    [redis-server, /etc/redis/redis.conf] ¦ [sh, -c, "rm /data/nodes.conf; exec redis-server /etc/redis/redis.conf"] ¦ runs a script, which edits nodes.conf, deletes files
                    [redis-server, /etc/redis/redis.conf] ¦ [sh, -c, "echo \\"No cluster failover\\"\\nrm /x"] ¦ runs a script, which deletes files
                    """)
    void unclear_manifests_name_the_field_and_what_to_provide(
            String original, String change, String sentence) throws IOException {
        CommandResult result =
                review(change(original, change), "--data=2gb", "--writes=1mb", RATES);

        assertThat(result.text()).contains(sentence);
        assertThat(result.exitCode()).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            textBlock =
                    """
                    maxUnavailable: 1  ¦ minAvailable: 51%    ¦ DRAIN          ¦ a whole shard at once (redis-0, redis-3)
                    serviceName: redis ¦ updateStrategy: {rollingUpdate: {maxUnavailable: 2}} ¦ ROLLING_UPDATE ¦ a whole shard at once
                    dir /data          ¦ min-replicas-to-write 1 ¦ DRAIN       ¦ too few replicas for min-replicas-to-write 1
                    """)
    void concurrency_is_checked_against_the_shards(
            String original, String flaw, Topic topic, String sentence) throws IOException {
        KubernetesAnswer answer =
                answer(change(original, flaw), Assumptions.NONE, OptionalLong.empty());

        assertThat(answer.findings().outcomeOf(topic)).isEqualTo(Outcome.LOSES_AVAILABILITY);
        assertThat(answer.problems()).anyMatch(problem -> problem.contains(sentence));
    }

    @ParameterizedTest
    @CsvSource({
        "30000, shop, 10, OK",
        "3000,  shop, 10, LOSES_DATA",
        "30000, shp,  10, LOSES_AVAILABILITY",
        "30000, shop, 0,  UNKNOWN"
    })
    void sentinel_failover_needs_a_lasting_pause_the_right_name_and_a_running_sentinel(
            int pauseMillis, String name, int sentinelSleep, Outcome outcome) throws IOException {
        KubernetesAnswer answer =
                answerWithSentinels(sentinelHook(pauseMillis, name), sentinelSleep);

        if (outcome == Outcome.UNKNOWN)
            assertThat(answer.notices())
                    .anyMatch(notice -> notice.text().contains("stops during the failover"));
        else assertThat(answer.findings().outcomeOf(Topic.ROLLING_UPDATE)).isEqualTo(outcome);
        assertThat(answer.notices().stream().anyMatch(notice -> notice.kind() == Notice.Kind.DOUBT))
                .isEqualTo(outcome == Outcome.UNKNOWN);
    }

    @Test
    void sentinel_failover_does_not_help_a_cluster() throws IOException {
        String yaml =
                change(
                        "[sh, /etc/redis/handover.sh]",
                        sentinelHook(30_000, "shop").replace("-p", "-h other -p"));

        assertThat(answer(yaml, Assumptions.NONE, OptionalLong.empty()).problems())
                .anyMatch(problem -> problem.contains("These servers need CLUSTER FAILOVER"));
    }

    @Test
    void failover_on_sigterm_needs_a_grace_period() throws IOException {
        String yaml = failoverOnSigterm("valkey/valkey:9.0.3");
        String hurried =
                yaml.replace(
                        "      containers:",
                        "      terminationGracePeriodSeconds: 0\n      containers:");

        assertThat(
                        answer(yaml, Assumptions.NONE, OptionalLong.empty())
                                .findings()
                                .outcomeOf(Topic.DRAIN))
                .isEqualTo(Outcome.OK);
        assertThat(
                        answer(hurried, Assumptions.NONE, OptionalLong.empty())
                                .findings()
                                .outcomeOf(Topic.DRAIN))
                .isEqualTo(Outcome.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({
        "redis:7.2.11,         1, refuses to start with shutdown-on-sigterm",
        "valkey/valkey:8.1.7,  1, refuses to start with shutdown-on-sigterm",
        "valkey/valkey:latest, 4, does not show its version"
    })
    void failover_on_sigterm_needs_valkey_9(String image, int exitCode, String sentence)
            throws IOException {
        CommandResult result = review(failoverOnSigterm(image));

        assertThat(result.text()).contains(sentence);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void sentinel_failover_from_a_replica_finds_the_master_unpaused() throws IOException {
        String hook = sentinelHook(30_000, "shop").replace(ONLY_ON_MASTER, "");

        KubernetesAnswer answer = answerWithSentinels(hook, 10);

        assertThat(answer.findings().outcomeOf(Topic.DRAIN)).isEqualTo(Outcome.LOSES_DATA);
        assertThat(answer.problems()).anyMatch(problem -> problem.contains("on a replica's pod"));
    }

    @ParameterizedTest
    @CsvSource({"1, OK", "15, LOSES_AVAILABILITY"})
    void pause_long_before_the_failover_is_an_outage(int seconds, Outcome outcome)
            throws IOException {
        String hook =
                sentinelHook(30_000, "shop").replace("write;", "write; sleep " + seconds + ";");

        assertThat(answerWithSentinels(hook, 30).findings().outcomeOf(Topic.DRAIN))
                .isEqualTo(outcome);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            textBlock =
                    """
                    min-replicas-to-write 0 ¦ dir /data ¦ min-replicas-to-write 1 ¦ runs with min-replicas-to-write 0, but a replaced pod of redis starts with 1
                    cluster-replica-validity-factor 0 ¦ dir /data ¦ dir /data ¦ starts with the default, 10
                    min-replicas-to-write 0 ¦ cluster-enabled yes ¦ cluster-enabled no ¦ runs with cluster-enabled yes, but a replaced pod of redis starts with no
                    """)
    void running_settings_do_not_hide_those_of_the_manifest(
            String running, String original, String change, String sentence) throws IOException {
        KubernetesAnswer answer =
                answer(
                        change(original, change),
                        read("nodes.txt") + running + "\n",
                        Assumptions.NONE,
                        OptionalLong.empty());

        assertThat(doubts(answer)).anyMatch(doubt -> doubt.contains(sentence));
    }

    @ParameterizedTest
    @CsvSource({"6, false", "7, true"})
    void budget_may_count_pods_that_the_input_lacks(int expectedPods, boolean hasDoubt)
            throws IOException {
        String yaml =
                change("maxUnavailable: 1", "minAvailable: 5")
                        + "status: {expectedPods: %s}\n".formatted(expectedPods);

        assertThat(
                        doubts(answer(yaml, Assumptions.NONE, OptionalLong.empty())).stream()
                                .anyMatch(doubt -> doubt.contains("statefulset,deployment,pdb")))
                .isEqualTo(hasDoubt);
    }

    @Test
    void default_rates_among_calibrated_ones_keep_the_wide_margin() throws IOException {
        String yaml = change("replica 1gb 0 0", "replica 88mb 0 0");

        assertThat(review(yaml, "--data=2gb", "--writes=1mb", RATES).text())
                .doesNotContain("too close to call");
        assertThat(
                        review(yaml, "--data=2gb", "--writes=1mb", RATES.replace(",free=1gb", ""))
                                .text())
                .contains("too close to call");
    }

    @Test
    void replication_without_sentinels_has_one_problem_and_no_handover() throws IOException {
        String yaml = change("cluster-enabled yes", "").replaceAll("preStop|readinessProbe", "x$0");

        assertThat(review(yaml).text())
                .contains("neither Sentinels nor cluster-enabled yes")
                .doesNotContain("stops a master", "counts as ready");
    }

    @ParameterizedTest
    @CsvSource({
        "7.2.11-alpine, a != b, true",
        "7.2.11-alpine, a == a*, false",
        "7.2.11, 1 -eq 1, false"
    })
    void sh_of_alpine_has_double_brackets(String tag, String test, boolean isInterpreted)
            throws IOException {
        String yaml =
                change("[redis-cli, ping]", "[sh, -c, '[[ %s ]]']".formatted(test))
                        .replace("7.2.11", tag);

        assertThat(review(yaml).text().contains("without bash")).isNotEqualTo(isInterpreted);
    }

    @ParameterizedTest
    @CsvSource({"Memory, 4Gi, true", "Memory, 8Gi, false", "'', 4Gi, false"})
    void files_in_memory_count_against_the_limit(String medium, String limit, boolean isOpen)
            throws IOException {
        String yaml =
                change(
                                "  volumeClaimTemplates:\n    - metadata: {name: data}",
                                "        - {name: data, emptyDir: {medium: '%s'}}"
                                        .formatted(medium))
                        .replace("8Gi", limit);

        assertThat(
                        review(yaml, "--data=1gb", "--writes=1mb")
                                .text()
                                .contains("Its files add up to"))
                .isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource({"7.2.11, true", "8.4.0, false"})
    void replica_of_redis_8_buffers_writes_too(String version, boolean loops) throws IOException {
        String text =
                review(change("7.2.11", version), "--data=1gb", "--writes=70mb", RATES).text();

        assertThat(text.contains("every sync starts again")).isEqualTo(loops);
    }

    @Test
    void unlimited_buffer_without_a_write_rate_leaves_memory_open() throws IOException {
        assertThat(review(change("1gb 0 0", "0 0 0"), "--data=1gb").text())
                .containsPattern("memory +cannot tell");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            textBlock =
                    """
                    3Gi    ¦ 1mb  ¦ disabled ¦ UNSUITABLE ¦ which do not fit
                    4Gi    ¦ 1mb  ¦ disabled ¦ UNKNOWN    ¦ That is too close to tell
                    3Gi    ¦ 10kb ¦ disabled ¦ OK         ¦ of copy-on-write
                    3Gi    ¦ 10kb ¦ swapdb   ¦ UNSUITABLE ¦ loaded by swapdb
                    """)
    void info_decides_whether_a_fork_fits(
            String limit, String writes, String load, Outcome outcome, String sentence)
            throws IOException {
        String yaml =
                change("dir /data", "dir /data~    repl-diskless-load " + load)
                        .replace("8Gi", limit);

        CommandResult result = review(yaml, write("info", INFO), "--writes=" + writes, RATES);

        assertThat(result.text())
                .contains(
                        sentence,
                        "About the data:\n- Read from INFO: size 2.0 GB",
                        "spread evenly");
        assertThat(result.text().contains("Raise resources.limits.memory"))
                .isEqualTo(outcome != Outcome.OK);
        assertThat(result.exitCode() == 1).isEqualTo(outcome == Outcome.UNSUITABLE);
    }

    @ParameterizedTest
    @CsvSource({
        "maxmemory, may be killed before it reaches maxmemory",
        "repl_backlog_size, which do not fit"
    })
    void info_shows_a_size_that_the_manifests_do_not_set(String field, String sentence)
            throws IOException {
        String yaml = read("redis.yaml").replaceAll(" *(maxmemory|repl-backlog-size) .*\n", "");
        String info = write("info", INFO + field + ":10000000000\n");

        assertThat(review(yaml, info, "--writes=10kb", RATES).text()).contains(sentence);
    }

    @Test
    void swapdb_needs_both_data_sets_whatever_a_fork_copies() throws IOException {
        String yaml =
                change("dir /data", "dir /data~    repl-diskless-load swapdb")
                        .replace("8Gi", "3Gi");

        assertThat(review(yaml, "--data=2gb", "--writes=10kb", RATES).text())
                .contains("loaded by swapdb", "which do not fit");
    }

    @Test
    void writes_in_info_are_not_taken_for_the_peak() throws IOException {
        assertThat(review(read("redis.yaml"), write("info", INFO)).text())
                .contains("may be below your peak")
                .containsPattern("memory +cannot tell");
    }

    @Test
    void info_without_keys_does_not_lower_the_memory_needed() throws IOException {
        String info = write("info", INFO.replaceAll("db0.*", ""));

        assertThat(review(change("8Gi", "3Gi"), info, "--writes=10kb", RATES).text())
                .contains("fit only if a fork copies few pages");
    }

    @Test
    void min_ready_seconds_protects_an_update_but_not_a_drain() throws IOException {
        String manifests =
                change("[sh, /etc/redis/ready.sh]", "[redis-cli, ping]")
                        .replace("serviceName: redis", "minReadySeconds: 60");

        CommandResult result = review(manifests, "--data=1gb", "--writes=1mb", RATES);

        assertThat(result.text())
                .startsWith("A drain loses availability")
                .doesNotContain("A rolling update");
    }

    @Test
    void startup_probe_does_not_protect_a_later_full_sync() throws IOException {
        String manifests =
                change(
                        "livenessProbe:~            exec:~              command: [redis-cli, ping]",
                        "startupProbe: {exec: {command: [redis-cli, -e, ping]}, failureThreshold: 99}~"
                                + "          livenessProbe:~            exec: {command: [redis-cli, -e, ping]}");

        assertThat(review(manifests, "--data=2gb", "--writes=1mb", RATES).text())
                .contains("kills a server that loads for more than 10 s in a later full sync");
    }

    @Test
    void simulation_measures_the_outage_without_a_failover() throws IOException {
        KubernetesAnswer answer =
                answer(withoutHook(), Assumptions.NONE, OptionalLong.of(100 << 20));

        assertThat(answer.problems())
                .anyMatch(problem ->
                        problem.contains("of the update, some slots refused writes for"));
    }

    @Test
    void assumptions_replace_only_what_cannot_be_interpreted() throws IOException {
        var synced = new Assumptions(Map.of("readinessProbe", "synced"));
        String original = "[sh, /etc/redis/ready.sh]";

        KubernetesAnswer opaque =
                answer(change(original, "[/check]"), synced, OptionalLong.empty());
        KubernetesAnswer wrong =
                answer(change(original, "[redis-cli, ping]"), synced, OptionalLong.empty());

        assertThat(opaque.notices())
                .noneMatch(notice -> notice.text().contains("cannot be interpreted"));
        assertThat(opaque.isSafe()).isTrue();
        assertThat(wrong.isSafe()).isFalse();
    }

    @Test
    void members_outside_the_statefulset_prevent_safe() throws IOException {
        KubernetesAnswer answer =
                answer(
                        change("replicas: 6", "replicas: 5"),
                        Assumptions.NONE,
                        OptionalLong.empty());

        assertThat(answer.notices())
                .anyMatch(notice -> notice.text().contains("is known to run redis-5"));
    }

    @Test
    void json_list_gives_the_same_answer_as_yaml() throws IOException {
        String yaml = withoutHook();
        List<Object> items = new ArrayList<>();
        new Yaml().loadAll(yaml).forEach(items::add);
        String json = IndentedJson.of(Map.of("apiVersion", "v1", "kind", "List", "items", items));

        assertThat(review(json.replaceAll("(?m)^ +", "\t"), "--data=1gb", "--json"))
                .isEqualTo(review(yaml, "--data=1gb", "--json"));
    }

    @Test
    void pod_names_are_accepted_and_printed() throws IOException {
        String[] servers = {
            write("nodes", read("nodes.txt")), "--places", write("pods", read("pods.txt"))
        };

        assertThat(execute(List.of(servers), "--ok-to-stop=redis-3").text())
                .contains("whether replication works on redis-4, redis-5.");
        assertThat(execute(List.of(servers), "--ok-to-stop=pod/redis-0").text())
                .startsWith("No: redis-0 is a master");
        assertThat(execute(List.of(servers), "--ok-to-stop=redis-3", "--json").text())
                .contains(
                        "\"name\": \"10.4.0.13:6379\"",
                        "\"pod\": \"redis-3\"",
                        "\"master\": \"10.4.0.10:6379\"");
    }

    @ParameterizedTest
    @CsvSource({
        "--data=20, must be a size with a unit",
        "--rates=disk=1gb, was given disk",
        "--assume=preStop=yes, must be failover or none",
        "--assume=readyness=ping, is not startupProbe",
        "--plan=restart, but no manifests"
    })
    void wrong_options_are_usage_errors(String option, String message) throws IOException {
        CommandResult result = review(read("redis.yaml"), option);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.text()).contains(message);
    }

    private static KubernetesAnswer answerWithSentinels(String hook, int sentinelSleep)
            throws IOException {
        String yaml =
                change("cluster-enabled yes", "")
                        .replace("replicas: 6", "replicas: 3")
                        .replace("[sh, /etc/redis/handover.sh]", hook)
                        .replace(
                                "      volumes:",
                                """
                                        - name: sentinel
                                          command: [redis-sentinel, /sentinel.conf]
                                          lifecycle: {preStop: {sleep: {seconds: %s}}}
                                      volumes:\
                                """
                                        .formatted(sentinelSleep));
        String servers =
                """
                sentinel monitor shop 10.4.0.10 6379 2
                sentinel announce-ip 10.4.0.10
                sentinel known-replica shop 10.4.0.11 6379
                sentinel known-replica shop 10.4.0.12 6379
                sentinel known-sentinel shop 10.4.0.11 26379 1
                sentinel known-sentinel shop 10.4.0.12 26379 2
                """;

        return answer(
                yaml,
                servers,
                new Assumptions(Map.of("scripts", "harmless")),
                OptionalLong.of(1 << 20));
    }

    private static List<String> doubts(KubernetesAnswer answer) {
        return answer.notices().stream()
                .filter(notice -> notice.kind() == Notice.Kind.DOUBT)
                .map(Notice::text)
                .toList();
    }

    private static String withoutHook() throws IOException {
        return read("redis.yaml").replaceAll("(?s) +lifecycle:.*?handover.sh]\n", "");
    }

    private static String failoverOnSigterm(String image) throws IOException {
        return withoutHook()
                .replace("dir /data", "shutdown-on-sigterm nosave failover")
                .replace("redis:7.2.11", image);
    }

    private static String sentinelHook(int pauseMillis, String name) {
        return "[sh, -c, '%s redis-cli client pause %s write; redis-cli -p 26379 sentinel failover %s; sleep 10']"
                .formatted(ONLY_ON_MASTER, pauseMillis, name);
    }

    private static KubernetesAnswer answer(String yaml, Assumptions assumptions, OptionalLong size)
            throws IOException {
        return answer(yaml, read("nodes.txt"), assumptions, size);
    }

    private static KubernetesAnswer answer(
            String yaml, String servers, Assumptions assumptions, OptionalLong size)
            throws IOException {
        Manifests manifests = ManifestReader.read(Map.of("redis.yaml", yaml), assumptions);
        List<Deployment> deployments =
                InventoryReader.read(
                                servers,
                                "nodes",
                                Optional.of(PlacesFile.parse(read("pods.txt"), "pods")))
                        .mapDeployments(deployment -> ManifestSettings.apply(deployment, manifests))
                        .deployments();
        return KubernetesReviewer.review(
                manifests,
                deployments,
                new DataProfile(size, OptionalLong.of(0), DataRates.DEFAULT, false));
    }

    private static String change(String original, String replacement) throws IOException {
        String yaml = read("redis.yaml");
        assertThat(yaml).contains(original.replace('~', '\n'));
        return yaml.replace(original.replace('~', '\n'), replacement.replace('~', '\n'));
    }

    static String read(String name) throws IOException {
        try (var in = ManifestReviewIT.class.getResourceAsStream("/manifests/" + name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private CommandResult review(String manifests, String... options) throws IOException {
        return execute(List.of(write("redis.yaml", manifests)), options);
    }

    private CommandResult reviewWithServers(String manifests, String... options)
            throws IOException {
        return execute(
                List.of(
                        write("nodes", read("nodes.txt")),
                        "--places=" + write("pods", read("pods.txt")),
                        "--manifests=" + write("redis.yaml", manifests)),
                options);
    }

    private static CommandResult execute(List<String> inputs, String... options) {
        List<String> arguments = new ArrayList<>(inputs);
        arguments.addAll(List.of(options));
        var text = new StringWriter();
        int exitCode =
                CommandLines.of(new ReviewCommand())
                        .setOut(new PrintWriter(text))
                        .setErr(new PrintWriter(text, true))
                        .execute(arguments.toArray(String[]::new));
        return new CommandResult(exitCode, text.toString());
    }
}
