package hearsay.simulations.rules;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.rules.CustomRules;
import hearsay.rules.ProtocolRules;
import hearsay.sentinel.rules.CustomSentinelRules;
import hearsay.simulations.simulator.load.usercode.UserClasses;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Changes one rule at a time, so that neither the protocol nor the simulator can bypass one.
@ComputeOnly
class EveryRuleIT {

    /// Has an epoch collision, a master in the minority, two failed masters, a replica without
    /// data, and late votes.
    private static final String CLUSTER =
            """
            world { masters = 5, replicas = 2, node-timeout = 1s }
            world.redis-conf.cluster-replica-validity-factor = 0
            faults = [
              { at = 0s, failover = "7005, 7006", kind = takeover }
              { at = 1s, isolate = "7004, 7009, 7014", for = 2500ms }
              { at = 6s, send = 7012, command = "CLUSTER REPLICATE id-of:7003" }
              { at = 5s, send = 7003, command = "CONFIG SET repl-diskless-sync-delay 60" }
              { at = 7s, crash = "7002, 7003" }
              { at = 7s, hold = all, type = auth-ack, for = 5s }
            ]
            """;

    /// Has an election without a majority, and an old master that returns.
    private static final String SENTINEL =
            """
            world { masters = 1, sentinels { count = 3, quorum = 1, down-after = 1s, failover-timeout = 2s } }
            faults = [
              { at = 1s, crash = "26380, 26381", for = 5s }
              { at = 1s, crash = 7000, for = 11s }
            ]
            """;

    private static final Map<String, Long> BASELINES = new ConcurrentHashMap<>();

    @TempDir static Path classes;
    private final ClassLoader originalLoader = Thread.currentThread().getContextClassLoader();

    @AfterEach
    void restoreLoader() {
        Thread.currentThread().setContextClassLoader(originalLoader);
    }

    @BeforeAll
    static void compile() throws IOException {
        Map<String, String> bodies = new TreeMap<>();
        for (Method rule : ProtocolRules.class.getMethods()) {
            String changed =
                    rule.getReturnType() == boolean.class
                            ? "!standard"
                            : "standard == 0 ? 1000 : standard / 20";
            // These delays have passed by the next INFO or vote request, so only longer ones show.
            if (rule.getName().matches("(sentinelDemotionDelay|delayBetweenVotes)Millis"))
                changed = "20 * standard";
            bodies.put(rule.getName(), override(rule, changed));
            bodies.merge("Unchanged", override(rule, "standard"), String::concat);
        }
        RulesCompiler.compile(classes, bodies);
    }

    private static String override(Method rule, String answer) {
        var parameters = new StringJoiner(", ");
        Class<?>[] types = rule.getParameterTypes();
        for (int i = 0; i < types.length; i++)
            parameters.add(types[i].getName() + (i == types.length - 1 ? " standard" : " p" + i));
        return "public %s %s(%s) { return %s; }"
                .formatted(rule.getReturnType(), rule.getName(), parameters, answer);
    }

    static Stream<String> rules() {
        return Stream.of(ProtocolRules.class.getMethods()).map(Method::getName).sorted();
    }

    @ParameterizedTest
    @MethodSource("rules")
    void another_answer_changes_the_run(String rule) {
        String scenario = rule.startsWith("sentinel") ? SENTINEL : CLUSTER;

        assertThat(hashOf(scenario, "my." + rule))
                .isNotEqualTo(BASELINES.computeIfAbsent(scenario, text -> hashOf(text, "redis")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "world.version = valkey-9.1",
                "world.redis-conf.hearsay-rules = three-nodes-told",
                "world.redis-conf.hearsay-rules = equal-ticks"
            })
    void standard_answers_keep_the_history(String line) {
        for (String scenario : List.of(CLUSTER + line, SENTINEL + line))
            assertThat(hashOf(scenario, "my.Unchanged")).isEqualTo(hashOf(scenario, "redis"));
    }

    @ParameterizedTest
    @ValueSource(classes = {CustomRules.class, CustomSentinelRules.class})
    void no_decision_of_a_built_in_variant_is_lost(Class<?> adapter) {
        assertThat(adapter.getMethods())
                .filteredOn(method -> method.getDeclaringClass() == adapter.getSuperclass())
                .allMatch(method ->
                        (method.getModifiers() & (Modifier.FINAL | Modifier.STATIC)) != 0);
    }

    private static long hashOf(String text, String rules) {
        UserClasses.install(classes.toString());
        String head =
                """
                about = test, lasts = 30s, world.age = young
                world.redis-conf.repl-diskless-sync-delay = 0
                workloads = [{ kind = counters, clients = 2, rate = 10, timeout = 100ms }]
                """;
        var end = Duration.ofSeconds(text.startsWith(CLUSTER) ? 16 : 28);
        return ScenarioRun.start(
                RunPlan.of(
                        ScenarioFile.read(
                                head + text, "test.conf", new TreeMap<>(Map.of("rules", rules))),
                        1),
                run -> {
                    var hash = new AtomicLong();
                    run.setCheckpoint(end, hash::set);
                    return run.interrupt(end, (_, _) -> hash.get());
                });
    }
}
