package hearsay.simulations.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.world.WorldPlan;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("One scenario with nodes of several versions")
class MultiVersionExperimentIT {

    private final StringWriter output = new StringWriter();

    @Test
    void valkey_9_accepts_writes_sooner_than_redis_7() {
        assertThat(
                        run(
                                "failover-time",
                                "--version",
                                "redis-7.2,valkey-9.0",
                                "--runs",
                                "6",
                                "--set",
                                "lasts=40s"))
                .isZero();
        assertThat(output.toString())
                .contains("redis-7.2.11 (1 of 2)", "valkey-9.0.3 (2 of 2)")
                .containsPattern(
                        "With a node timeout of 2s clients wait 0\\.\\d s less after an upgrade from"
                                + " redis-7.2.11 to valkey-9.0.3, by the medians of 6 runs\\.");
    }

    @Test
    void summary_ignores_small_differences() {
        assertThat(summary(4_000, 4_020)).contains("a failover takes as long as before after");
        assertThat(summary(4_000, 4_820)).contains("a failover takes 0.8 s longer after");
        assertThat(
                        MultiVersionExperiment.summary(
                                WorldPlan.DEFAULT,
                                new WorldMetrics("redis-7.2", List.of()),
                                new WorldMetrics("valkey-8.0", List.of())))
                .startsWith("Clients were not affected");
    }

    @Test
    void rejects_invalid_version_options() {
        assertThat(run("failover-time", "--version", "redis-7.2,redis-9")).isEqualTo(2);
        assertThat(output.toString())
                .contains(
                        "Unknown version 'redis-9'; expected one of redis-7.2, redis-7.4, redis-8.4, valkey-8.0,"
                                + " valkey-8.1, valkey-9.0, valkey-9.1, redis-7.2.6,");
        assertThat(run("failover-time", "--version", "valkey-9.0")).isEqualTo(2);
        assertThat(output.toString()).contains("--version needs at least two");
        assertThat(run("failover-time", "--version", "redis-7.2,valkey-9.0", "--on", "jvms"))
                .isEqualTo(2);
        assertThat(output.toString()).contains("--version runs in virtual time");
    }

    private static String summary(double beforeMillis, double afterMillis) {
        return MultiVersionExperiment.summary(
                WorldPlan.DEFAULT,
                metrics("redis-7.2", beforeMillis),
                metrics("valkey-8.0", afterMillis));
    }

    private static WorldMetrics metrics(String version, double millis) {
        return new WorldMetrics(version, List.of(List.of(MetricId.FAILOVER.of(millis))));
    }

    private int run(String... arguments) {
        var commandLine = CommandLines.of(new RunCommand());
        var writer = new PrintWriter(output, true);
        commandLine.setOut(writer).setErr(writer);
        return commandLine.execute(arguments);
    }
}
