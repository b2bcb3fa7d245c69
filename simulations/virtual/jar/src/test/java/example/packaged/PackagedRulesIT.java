package example.packaged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.rules.ProtocolRules;
import hearsay.simulations.junit.Experiment;
import hearsay.simulations.junit.Metric;
import hearsay.simulations.junit.Verdict;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/// Passes a test's rules into the class loader of the packaged simulator.
class PackagedRulesIT {

    private static final String FAST = FastElection.class.getName();

    static class FastElection implements ProtocolRules {
        @Override
        public long fixedElectionDelayMillis(long nodeTimeoutMillis, long standard) {
            return 0;
        }
    }

    static class Unfinished implements ProtocolRules {
        @Override
        public int gossipCount(int nodeCount, int standard) {
            throw new UnsupportedOperationException("not yet");
        }
    }

    static class AlsoForSentinels extends FastElection {
        @Override
        public long sentinelPingPeriodMillis(long standard) {
            return standard;
        }
    }

    @Test
    void untested_method_is_named() {
        var results =
                Experiment.of("failover-time")
                        .set("rules", AlsoForSentinels.class.getName())
                        .seeds(1)
                        .run();

        assertThat(results.doubts())
                .anyMatch(doubt -> doubt.contains("no run consulted sentinelPingPeriodMillis, so"));
    }

    @Test
    void error_names_its_setting_once() {
        assertThatThrownBy(Experiment.of("calm").set("rules", "my.Missing")::run)
                .hasMessageStartingWith("set(\"rules\", …): there is no class");
    }

    @Test
    void sweep_compares_rules() {
        var results = Experiment.of("failover-time").sweep("rules", "redis", FAST).seeds(2).run();

        results.assertPassed();
        assertThat(results.at("rules", FAST).metric(Metric.FAILOVER).median())
                .isLessThan(results.at("rules", "redis").metric(Metric.FAILOVER).median());
        assertThat(results.toString()).contains("with the rules " + FAST, "--class-path");
    }

    @Test
    void exception_of_a_rule_fails_the_test() {
        assertThatThrownBy(Experiment.of("calm").set("rules", Unfinished.class.getName())::run)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("not yet");
    }

    @Test
    void protocol_test_that_never_consults_the_rules_does_not_pass() {
        var experiment = Experiment.ofProtocol("epoch/bump").set("rules", FAST);

        assertThatThrownBy(experiment.run()::assertPassed).hasMessageContaining("never consulted");
        assertThatThrownBy(experiment.tests().findFirst().orElseThrow().getExecutable()::execute)
                .isInstanceOf(TestAbortedException.class);
    }

    @Test
    void recompiled_class_does_not_reuse_saved_runs(@TempDir Path classes, @TempDir Path out)
            throws IOException {
        assertThat(judgeVotesNeeded(2, classes, out)).isEqualTo(Verdict.PASSED);
        assertThat(judgeVotesNeeded(3, classes, out)).isEqualTo(Verdict.VIOLATED);
    }

    private static Verdict judgeVotesNeeded(int votes, Path classes, Path out) throws IOException {
        Path source =
                Files.writeString(
                        classes.resolve("Votes.java"),
                        "class Votes implements hearsay.rules.ProtocolRules { public int votesNeeded(int masters, int standard) { return %s; } }"
                                .formatted(votes));
        assertThat(
                        ToolProvider.getSystemJavaCompiler()
                                .run(
                                        null,
                                        null,
                                        null,
                                        "-cp",
                                        System.getProperty("java.class.path"),
                                        source.toString()))
                .isZero();
        ClassLoader original = Thread.currentThread().getContextClassLoader();
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, original)) {
            Thread.currentThread().setContextClassLoader(loader);
            return Experiment.of("failover-time")
                    .set("rules", "Votes")
                    .seeds(1)
                    .limit("worst failover < 10s")
                    .out(out)
                    .run()
                    .verdict();
        } finally {
            Thread.currentThread().setContextClassLoader(original);
        }
    }
}
