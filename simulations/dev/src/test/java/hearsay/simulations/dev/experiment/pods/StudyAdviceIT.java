package hearsay.simulations.dev.experiment.pods;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows the advice of the studies on plain servers. `-Dhearsay.advice.seed` draws other
/// deployments, and `-Dhearsay.advice.only` selects some by a regular expression such as
/// `MEMORY-redis.*`. `-Dhearsay.advice.servers` allows more than 10 servers at once.
@Soak
class StudyAdviceIT {

    private static final int PARALLEL_DEPLOYMENTS = 6;
    private static final long DATA_BYTES = 100 << 20;
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void approved_settings_keep_their_limits_and_few_good_ones_are_rejected(@TempDir Path directory)
            throws Exception {
        long seed = Long.getLong("hearsay.advice.seed", 1);
        var random = new SplittableRandom(seed);
        List<Callable<List<AdviceTrial>>> deployments = new ArrayList<>();
        for (String version : List.of("redis-7.2", "redis-8.8", "valkey-9.1"))
            for (Study study : Study.values()) {
                var setting = AdviceSetting.draw(study, version, random);
                String name = study + "-" + version;
                if (name.matches(System.getProperty("hearsay.advice.only", ".*")))
                    deployments.add(() -> follow(setting, directory.resolve(name)));
            }
        List<AdviceTrial> trials = new ArrayList<>();
        try (var threads = Executors.newFixedThreadPool(PARALLEL_DEPLOYMENTS)) {
            for (var result : threads.invokeAll(deployments)) trials.addAll(result.get());
        }

        AdviceTrial.assertAccurate(trials, seed == 1);
    }

    private static List<AdviceTrial> follow(AdviceSetting setting, Path directory)
            throws Exception {
        List<AdviceTrial> trials = new ArrayList<>();
        for (JsonNode row :
                ask(setting, observe(setting, directory), directory).at("/decision/rows")) {
            String label = row.get("label").asText();
            String value = label.substring(label.indexOf('=') + 1);
            var lines =
                    JSON.convertValue(
                            row.get("configuration"),
                            new TypeReference<Map<String, List<String>>>() {});
            Map<String, Double> figures = apply(setting, lines, value, directory.resolve(value));
            boolean isApproved = row.at("/cells/0/outcome").asText().equals("passed");
            trials.add(
                    new AdviceTrial(
                            directory.getFileName().toString(),
                            value,
                            row.at("/cells/0/text").asText(),
                            isApproved,
                            setting.limits(),
                            figures));
            System.out.println(
                    trials.getLast() + (trials.getLast().wasFine() ? ": fine" : ": failed"));
        }
        return trials;
    }

    /// Returns the arguments for what the operator pastes and measures. INFO's averages would show
    /// the filling instead of the traffic.
    private static List<String> observe(AdviceSetting setting, Path directory) throws Exception {
        try (var deployment = new AdvisedDeployment(setting, Map.of(), directory.resolve("today"));
                var _ = startWithClient(deployment, setting, DATA_BYTES)) {
            Thread.sleep(1000L * TypedSync.WARM_UP_SECONDS);
            long before = offsetOf(deployment);
            Thread.sleep(5000);
            // Only the requests of a LettuceLoad use capacity, and the study gets those as its
            // rate.
            long writes =
                    setting.study() == Study.RETRIES ? 0 : (offsetOf(deployment) - before) / 5;
            Path paste = Files.writeString(directory.resolve("paste.txt"), deployment.paste());
            return List.of("--set=like=" + paste, "--set=world.data.writes=" + writes);
        }
    }

    private static long offsetOf(AdvisedDeployment deployment) {
        return Long.parseLong(deployment.server(0).info("master_repl_offset"));
    }

    /// Studies run in turn and on one core, so that the servers of the others keep their pace.
    private static synchronized JsonNode ask(
            AdviceSetting setting, List<String> observed, Path directory) throws IOException {
        Path out = directory.resolve("study");
        var arguments =
                new ArrayList<>(
                        List.of(
                                "choose-" + ScenarioSection.keyword(setting.study()),
                                "--sweep=" + setting.sweep(),
                                "--seeds="
                                        + (setting.study() == Study.RETRIES
                                                ? 1
                                                : AdviceSetting.SEEDS),
                                "--parallel=1",
                                "--out=" + out));
        arguments.addAll(observed);
        setting.given().forEach((name, value) -> arguments.add("--set=" + name + "=" + value));
        // The model has no Redis 8.8, and its error names the nearest version.
        arguments.replaceAll(each -> each.replace("to=redis-8.8", "to=redis-8.4"));
        setting.limits()
                .forEach((metric, bound) ->
                        arguments.add("--limit=worst " + metric + " < " + bound));
        var text = new StringWriter();
        int code =
                CommandLines.of(new SimCommand())
                        .setOut(new PrintWriter(text))
                        .setErr(new PrintWriter(text))
                        .execute(arguments.toArray(String[]::new));
        System.out.println(setting + "\n" + text);
        assertThat(code).as("%s", text).isLessThan(64);
        return JSON.readTree(out.resolve("figures.json").toFile());
    }

    private static Map<String, Double> apply(
            AdviceSetting setting, Map<String, List<String>> lines, String value, Path directory)
            throws Exception {
        long bytes = setting.study() == Study.MEMORY ? Long.MAX_VALUE : DATA_BYTES;
        try (var deployment = new AdvisedDeployment(setting, lines, directory);
                var client = startWithClient(deployment, setting, bytes)) {
            Thread.sleep(5000);
            return new FaultScript(setting, deployment, client).run(value);
        }
    }

    private static SteadyClient startWithClient(
            AdvisedDeployment deployment, AdviceSetting setting, long bytes) throws Exception {
        deployment.start();
        var data = new MixedData();
        deployment.at(0, 60_000, master -> data.fill(master, bytes));
        return new SteadyClient(deployment, data, setting.study() == Study.MEMORY ? 40 : 1);
    }
}
