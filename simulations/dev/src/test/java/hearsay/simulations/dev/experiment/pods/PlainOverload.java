package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.OverloadSetting.FAULT_AT_SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.routing.HashSlot;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Runs applications with unmodified client libraries against plain servers. A setting whose result
/// is already in the directory is not run again.
final class PlainOverload {

    static final int SECONDS = 60;

    /// Requests that are due before this second have the time to succeed.
    static final int LAST_SECOND = SECONDS - 2;

    private static final int FINAL_SECONDS = 8;
    private static final int MAX_SERVERS = Integer.getInteger("hearsay.overloads.servers", 15);
    private static final Path SOURCES = Path.of("src/test/resources/overload");

    /// The directory that has the package of redis-py 8, which conda-forge lacks; "" if none does.
    static final String REDIS_PY_8 = System.getProperty("hearsay.redis-py-8", "");

    private final Path directory;
    private final Path module;
    private final String python;
    private final Semaphore servers = new Semaphore(MAX_SERVERS);

    /// Applications start one at a time, because that takes a core.
    private final Object startLock = new Object();

    PlainOverload(Path directory) throws IOException, InterruptedException {
        Stream.of("cc", "npm", "nft", "nsenter", "micromamba").forEach(ExternalTools::require);
        this.directory = Files.createDirectories(directory);
        module = directory.resolve("slow.so");
        python = execute(List.of("../../.ci/python")) + "/python";
        if (Files.exists(module)) return;
        execute(
                List.of(
                        "npm",
                        "install",
                        "--no-audit",
                        "--ignore-scripts",
                        "--prefix",
                        "" + directory,
                        "ioredis@6.2.0"));
        Files.copy(SOURCES.resolve("application.mjs"), directory.resolve("application.mjs"));
        execute(List.of("cc", "-shared", "-fPIC", "-o", "" + module, SOURCES + "/slow.c"));
    }

    /// Runs each setting for some seconds, and returns the lines that its application has printed.
    List<Future<List<String>>> requestsOf(List<OverloadSetting> settings, int seconds) {
        settings.forEach(setting -> ExternalTools.requireServer(setting.version()));
        try (var threads = Executors.newCachedThreadPool()) {
            return settings.stream()
                    .map(setting -> threads.submit(() -> requestsOf(setting, seconds)))
                    .toList();
        }
    }

    private List<String> requestsOf(OverloadSetting setting, int seconds)
            throws IOException, InterruptedException {
        Path result = directory.resolve("%08x.txt".formatted(setting.toString().hashCode()));
        if (!Files.exists(result))
            Files.move(
                    run(
                            setting,
                            seconds,
                            Files.createTempDirectory(directory, result.getFileName() + "-")),
                    result);
        return Files.readAllLines(result);
    }

    /// Returns, for each setting, the share of the last requests that succeed on the worst shard.
    List<Future<Double>> finalShares(List<OverloadSetting> settings) {
        // A missing server can skip the test only from the test's own thread.
        settings.forEach(setting -> ExternalTools.requireServer(setting.version()));
        try (var threads = Executors.newCachedThreadPool()) {
            return settings.stream()
                    .map(setting -> threads.submit(() -> finalShare(setting)))
                    .toList();
        }
    }

    private double finalShare(OverloadSetting setting) throws IOException, InterruptedException {
        List<String> lines = requestsOf(setting, SECONDS);
        assertThat(worstShare(lines, setting.masters(), 0, FAULT_AT_SECOND - 1))
                .as("the share before the fault in %s", setting)
                .isGreaterThan(0.5);
        return worstShare(lines, setting.masters(), LAST_SECOND - FINAL_SECONDS, LAST_SECOND);
    }

    /// Returns the file with the application's output.
    private Path run(OverloadSetting setting, int seconds, Path own)
            throws IOException, InterruptedException {
        Path output = own.resolve("requests.txt");
        servers.acquire(setting.servers());
        try (var deployment = new IsolatedDeployment(setting, module, own)) {
            deployment.start();
            Process application = startApplication(setting, deployment, output);
            try {
                Thread.sleep(1000L * FAULT_AT_SECOND);
                deployment.beginFault();
                Thread.sleep(setting.faultMillis());
                if (setting.faultMillis() > 0) deployment.endFault();
                Thread.sleep(1000L * (seconds - FAULT_AT_SECOND) - setting.faultMillis());
                assertThat(application.isAlive()).as("the application in %s runs", own).isTrue();
            } finally {
                application.destroyForcibly().waitFor();
            }
        } finally {
            servers.release(setting.servers());
        }
        return output;
    }

    /// Returns when the first request is due.
    private Process startApplication(
            OverloadSetting setting, IsolatedDeployment deployment, Path output)
            throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        switch (setting.library()) {
                            case "redis-py-7" ->
                                    deployment.inside(python, SOURCES + "/application.py");
                            case "redis-py" ->
                                    deployment.inside(
                                            "env",
                                            "PYTHONPATH=" + REDIS_PY_8,
                                            python,
                                            SOURCES + "/application.py");
                            case "ioredis" ->
                                    deployment.inside("node", directory + "/application.mjs");
                            default ->
                                    deployment.inside(
                                            System.getProperty("java.home") + "/bin/java",
                                            "-XX:TieredStopAtLevel=1",
                                            "-XX:+UseSerialGC",
                                            "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider",
                                            "-cp",
                                            System.getProperty("java.class.path"),
                                            RetryingApplication.class.getName(),
                                            setting.library());
                        });
        command.addAll(setting.applicationArguments());
        synchronized (startLock) {
            Process application =
                    new ProcessBuilder(command)
                            .redirectOutput(output.toFile())
                            .redirectError(output.resolveSibling("errors.txt").toFile())
                            .start();
            while (application.isAlive() && Files.size(output) == 0) Thread.sleep(20);
            return application;
        }
    }

    private static double worstShare(
            List<String> lines, int shards, int fromSecond, int untilSecond) {
        var due = new double[shards];
        var succeeded = new double[shards];
        for (String line : lines) {
            String[] fields = line.split(" ", -1);
            int second = Integer.parseInt(fields[1]) / 1000;
            if (second < fromSecond || second >= untilSecond) continue;
            double[] counts = fields[0].equals("ok") ? succeeded : due;
            counts[HashSlot.of(fields[2].getBytes(UTF_8)) * shards / 16384]++;
        }
        assertThat(due).as("the requests of each shard").doesNotContain(0);
        return IntStream.range(0, shards)
                .mapToDouble(shard -> succeeded[shard] / due[shard])
                .min()
                .orElseThrow();
    }

    /// Runs a command that must succeed, and returns its output.
    static String execute(List<String> command) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as("the exit code of %s", command).isZero();
        return output.strip();
    }
}
