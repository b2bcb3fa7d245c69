package hearsay.simulations.review;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.command.CommandLines;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `review --run-scripts --json` in a JVM of its own, on a pod whose server never starts.
class RunScriptsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir private Path directory;

    static final class Main {
        public static void main(String[] arguments) {
            System.exit(CommandLines.of(new ReviewCommand()).execute(arguments));
        }
    }

    @BeforeEach
    void writeManifest() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(
                directory.resolve("redis.yaml"),
                """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: store}
                spec:
                  template:
                    spec:
                      containers:
                        - name: server
                          image: redis:7.2
                          command: [sh, -c, 'touch %s/ran; sleep 1000; exec redis-server']
                """
                        .formatted(directory));
    }

    /// The JVM runs where user namespaces are forbidden, or where bubblewrap is not installed.
    @ParameterizedTest
    @ValueSource(strings = {"--disable-userns", "--ro-bind /dev/null /usr/bin/bwrap"})
    void scripts_do_not_run_without_a_sandbox(String obstacle) throws Exception {
        Process review =
                start(
                        ("bwrap --unshare-user --uid 1000 --dev-bind / / " + obstacle)
                                .split(" ", -1));

        assertThat(awaitOutput(review))
                .contains("Cannot create the sandbox", "apt-get install bubblewrap");
        assertThat(review.exitValue()).isEqualTo(2);
        assertThat(directory.resolve("ran")).doesNotExist();
        assertThat(stages()).isEmpty();
    }

    @Test
    void interrupted_review_prints_its_json_and_leaves_no_files() throws Exception {
        Process review = start();
        try {
            awaitPod(review);

            review.destroy();

            assertThat(awaitOutput(review))
                    .containsOnlyOnce("\"verdict\"")
                    .contains("\"verdict\": \"cannot tell\"", "\"interrupted\": true");
            Eventually.holdsWithin(TIMEOUT, () -> assertThat(stages()).isEmpty());
        } finally {
            review.destroyForcibly();
        }
    }

    @Test
    void killed_review_leaves_no_files_and_no_processes() throws Exception {
        Process review = start();
        try {
            awaitPod(review);
            List<ProcessHandle> processes = review.descendants().toList();

            review.destroyForcibly();

            Eventually.holdsWithin(TIMEOUT, () -> assertThat(stages()).isEmpty());
            Eventually.holdsWithin(
                    TIMEOUT, () -> assertThat(processes).noneMatch(RunScriptsIT::isPod));
        } finally {
            review.destroyForcibly();
        }
    }

    private Process start(String... prefix) throws IOException {
        List<String> command = new ArrayList<>(List.of(prefix));
        command.addAll(
                List.of(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + directory,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        directory.resolve("redis.yaml").toString(),
                        "--run-scripts",
                        "--json"));
        return new ProcessBuilder(command)
                .redirectOutput(directory.resolve("out.json").toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private void awaitPod(Process review) throws Exception {
        Eventually.holdsWithin(
                TIMEOUT, () -> assertThat(review.descendants()).anyMatch(RunScriptsIT::isPod));
        assertThat(stages()).hasSize(1);
    }

    private static boolean isPod(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/%s/cmdline".formatted(process.pid())))
                    .startsWith("sleep");
        } catch (IOException _) {
            return false;
        }
    }

    private String awaitOutput(Process review) throws IOException, InterruptedException {
        assertThat(review.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return Files.readString(directory.resolve("out.json"));
    }

    private List<Path> stages() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith("hearsay-pods-"))
                    .toList();
        }
    }
}
