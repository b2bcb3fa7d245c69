package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import hearsay.rules.ProtocolRules;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.run.syntax.ScenarioKeys;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Changes one key of a scenario at a time: each runtime must apply it or refuse it. The fault
/// contract does the same for the faults.
@Timeout(300)
@ComputeOnly
class EveryKeyIT {

    private static final String BASE =
            """
            about = test, lasts = 2s, settles = 1s
            world { masters = 1, replicas = 1, redis-conf.repl-diskless-sync-delay = 0 }
            workload { kind = counters, clients = 2, rate = 20, keys = 5 }
            """;

    /// The keys that real runs hand to the clients, the scheduler and the checks of virtual time.
    private static final List<String> SHARED_KEYS =
            List.of(
                    "lasts",
                    "settles",
                    "ends-when-healthy",
                    "faults",
                    "steps",
                    "invariants",
                    "limits",
                    "workload",
                    // Real processes are always young.
                    "world.age",
                    "world.machines",
                    "world.zones",
                    "world.sentinels.clients-know");

    private static final Map<String, List<Object>> BASELINES = new ConcurrentHashMap<>();

    /// The class that a change names as `world.rules`.
    static class NeverServes implements ProtocolRules {
        @Override
        public boolean mayServe(int reachableCount, int masterCount, boolean standard) {
            return false;
        }
    }

    record Change(String scenario, String line) {
        String key() {
            return line.substring(0, line.indexOf(' '));
        }

        Scenario before() {
            return read(scenario);
        }

        Scenario after() {
            return read(scenario + "\n" + line);
        }

        @Override
        public String toString() {
            return line;
        }
    }

    static List<Change> changes() throws IOException {
        List<Change> changes = new ArrayList<>();
        String scenario = "";
        for (String line : Files.readAllLines(Path.of("src/test/resources/scenario-keys.txt"))) {
            if (line.startsWith("[")) scenario = line.substring(1, line.length() - 1);
            else if (!line.isBlank() && !line.startsWith("#"))
                changes.add(new Change(scenario, line));
        }
        return changes;
    }

    /// A saved scenario spells out all keys of the sections that it has.
    @Test
    void every_key_of_a_saved_scenario_has_a_change() throws IOException {
        Set<String> keys = new TreeSet<>();
        for (String name : ScenarioCatalogue.names()) {
            Scenario scenario = ScenarioCatalogue.scenario(name);
            Config saved = ConfigFactory.parseString(ScenarioFormatter.of(scenario));
            saved.entrySet().forEach(entry -> keys.add(entry.getKey()));
            if (!scenario.workloads().isEmpty())
                saved.getConfigList("workloads")
                        .getFirst()
                        .entrySet()
                        .forEach(entry -> keys.add("workload." + entry.getKey()));
        }
        keys.removeIf(key ->
                key.matches(
                        "format|about|seed|workloads|world.notes|(invariants|world.redis-conf|world.nodes|world.origins)\\..*"));

        assertThat(keys).isSubsetOf(changes().stream().map(Change::key).toList());
    }

    @ParameterizedTest
    @MethodSource("changes")
    void changes_a_run_of_the_model(Change change) {
        assertAppliedOrRefused(change, Optional.empty());
    }

    @ParameterizedTest
    @MethodSource("changes")
    void changes_a_run_of_simulated_servers(Change change) {
        assertAppliedOrRefused(
                change,
                Optional.of(
                        PreloadedProgram.find(
                                ExternalTools.requireServer("redis-7.2").toString())));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void changes_the_launch_of_real_processes(Change change, @TempDir Path directory) {
        if (isNeverValid(change)
                || SHARED_KEYS.stream()
                        .anyMatch(section -> ScenarioKeys.isWithin(change.key(), section))) return;
        for (WorldKind kind : List.of(WorldKind.JVMS, WorldKind.REDIS_SERVER)) {
            var launcher = new ScenarioLauncher(kind, 60);
            if (!launcher.findObstacles(change.after()).isEmpty()) continue;
            assertThat(launcher.launchPlan(change.after().world(), directory))
                    .usingRecursiveComparison()
                    .isNotEqualTo(launcher.launchPlan(change.before().world(), directory));
        }
    }

    /// Kubernetes allows several successes only for a readiness probe.
    private static boolean isNeverValid(Change change) {
        return change.key().matches(".*(startup|liveness).successes");
    }

    private static void assertAppliedOrRefused(Change change, Optional<ServerProgram> server) {
        UnaryOperator<Scenario> moved = scenario -> RealServers.apply(scenario, List.of(server));
        if (isNeverValid(change)
                || (server.isPresent() && change.after().world().limitsMemory())
                || (server.isPresent() && change.after().world().hasCapacity())
                || (server.isPresent()
                        && change.key().matches("world.(data.*|heartbeats|rules)"))) {
            assertThatThrownBy(() -> moved.apply(change.after()))
                    .isInstanceOf(InvalidScenarioException.class);
            return;
        }
        // A power cut may lose nothing by chance.
        boolean hasEffect =
                IntStream.rangeClosed(1, 10)
                        .anyMatch(seed -> {
                            var baseline =
                                    BASELINES.computeIfAbsent(
                                            server.isPresent() + change.scenario + seed,
                                            _ -> observe(moved.apply(change.before()), seed));
                            return !observe(moved.apply(change.after()), seed).equals(baseline);
                        });

        assertThat(hasEffect).as("%s has an effect", change).isTrue();
    }

    private static List<Object> observe(Scenario scenario, long seed) {
        RunResult run = SeedRuns.of(scenario, seed);
        // The texts of real servers may name temporary files.
        var texts =
                run.eventLog().entries().stream()
                        .filter(entry -> !entry.is(LogLine.TYPE))
                        .map(EventLogEntry::text)
                        .toList();
        return List.of(
                run.hash(),
                texts.hashCode(),
                run.verdicts().size(),
                Verdict.of(run).exitCode(),
                run.history().commands().isPresent());
    }

    private static Scenario read(String text) {
        Config config = ConfigFactory.parseString(BASE + text);
        config = config.withValue("workloads", config.getValue("workload")).withoutPath("workload");
        return ScenarioFile.read(
                config.root()
                        .render(ConfigRenderOptions.concise().setFormatted(true).setJson(false)),
                "test.conf",
                new TreeMap<>());
    }
}
