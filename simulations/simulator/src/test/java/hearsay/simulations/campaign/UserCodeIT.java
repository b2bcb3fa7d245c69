package hearsay.simulations.campaign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.demonstration.Entry;
import hearsay.client.routing.RedisClient;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.load.usercode.UserClasses;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("User code in virtual time, as shown in the manual")
@ComputeOnly
class UserCodeIT {

    private static final Path MANUAL_PATH = Path.of("../../docs/guides/simulate-your-code.md");

    private final ClassLoader originalClassLoader = Thread.currentThread().getContextClassLoader();
    private String manual = "";

    @TempDir Path tempDir;

    @BeforeEach
    void compileExample() throws IOException {
        manual = Files.readString(MANUAL_PATH);
        write("StockLock.java", codeBlock("java"));
        write("stock.conf", codeBlock("hocon"));
        compile("StockLock.java");
    }

    private void compile(String source) {
        int exitCode =
                ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                classPathOf(RedisClient.class)
                                        + File.pathSeparator
                                        + classPathOf(NullMarked.class),
                                "-d",
                                tempDir.toString(),
                                tempDir.resolve(source).toString());
        assertThat(exitCode).isZero();
    }

    @AfterEach
    void restoreClassLoader() {
        Thread.currentThread().setContextClassLoader(originalClassLoader);
    }

    @Test
    void manual_example_produces_documented_output() {
        UserClasses.install(tempDir.toString());
        var scenario =
                ScenarioCatalogue.find(tempDir.resolve("stock.conf").toString(), new TreeMap<>());
        var answer = Answer.of(SeedRuns.of(scenario, 1));
        assertThat(manual).contains(answer.headline().text()).contains(answer.findings().main());
        assertThat(SeedRuns.of(scenario, 7).hash()).isEqualTo(SeedRuns.of(scenario, 7).hash());
    }

    @Test
    void jdk_time_and_random_calls_use_simulated_values() throws IOException {
        write(
                "AsItIs.java",
                """
                package shop;

                import hearsay.client.demonstration.*;
                import java.time.*;
                import java.util.*;

                public class AsItIs implements Demonstration {
                    private final String token = UUID.randomUUID().toString();

                    @Override
                    public void work(Worker worker) throws InterruptedException {
                        long nanos = System.nanoTime();
                        long millis = System.currentTimeMillis();
                        Thread.sleep(1000 + (long) (Math.random() * 100));
                        long slept = (System.nanoTime() - nanos) / 1_000_000;
                        long shown = Instant.now().toEpochMilli() - millis;
                        long clock = Clock.systemUTC().millis() - millis;
                        while (System.nanoTime() - nanos < 2_000_000_000L) Thread.onSpinWait();
                        worker.notes("slept " + slept + " " + shown + " " + clock, token, slept, nanos);
                    }

                    @Override
                    public List<Promise> promises() {
                        return List.of();
                    }
                }
                """);
        compile("AsItIs.java");
        write(
                "own.conf",
                "about = own, lasts = 5s, workloads = [{ kind = class, name = shop.AsItIs, clients = 2 }]");
        UserClasses.install(tempDir.toString());
        var scenario =
                ScenarioCatalogue.find(tempDir.resolve("own.conf").toString(), new TreeMap<>());
        var run = SeedRuns.of(scenario, 1);

        var entries = run.history().workerRecords().entries();
        assertThat(entries).hasSizeGreaterThan(4);
        assertThat(entries)
                .allSatisfy(entry -> assertThat(entry.number()).isBetween(1000L, 1100L))
                .allSatisfy(entry ->
                        assertThat(entry.what())
                                .isEqualTo(
                                        ("slept" + " %1$s".repeat(3)).formatted(entry.number())));
        assertThat(entries.stream().map(Entry::of).distinct()).hasSize(2);
        assertThat(SeedRuns.of(scenario, 1).hash()).isEqualTo(run.hash());
    }

    @Test
    void check_failure_includes_summary_and_replay_command() {
        UserClasses.install(tempDir.toString());
        assertThatThrownBy(() -> VirtualTime.check(tempDir.resolve("stock.conf").toString(), 1))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Two workers held the lock at once")
                .hasMessageContaining("worker-pauses")
                .hasMessageContaining("--class-path " + tempDir);
    }

    @Test
    void reports_missing_class_with_line_number() {
        assertThatThrownBy(() ->
                        ScenarioCatalogue.find(
                                tempDir.resolve("stock.conf").toString(), new TreeMap<>()))
                .isInstanceOfSatisfying(
                        InvalidScenarioException.class,
                        e ->
                                assertThat(e.text())
                                        .contains(
                                                "stock.conf: 2: name: there is no class 'shop.StockLock'"));
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(tempDir.resolve(name), text);
    }

    /// Returns the manual's first code block in that language.
    private String codeBlock(String language) {
        var matcher = Pattern.compile("(?s)```" + language + "\\n(.*?)```").matcher(manual);
        assertThat(matcher.find()).isTrue();
        return matcher.group(1);
    }

    private static String classPathOf(Class<?> type) {
        var location = type.getProtectionDomain().getCodeSource().getLocation();
        return URI.create(location.toString()).getPath();
    }
}
