package hearsay.simulations.contract;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.HearsayManagedPrimary;
import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.ManagedPrimary;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// Runs test classes that have separate processes, and looks at them from outside.
final class KitProcessLifecycleIT {
    private static final String NESTED = "the enclosing class runs it";
    private static final CyclicBarrier BOTH_RUNNING = new CyclicBarrier(2);
    private static final Set<Long> PIDS = ConcurrentHashMap.newKeySet();

    @Disabled(NESTED)
    @HearsayCluster(masters = 1, replicas = 0, jvms = 1)
    static class First {
        @RepeatedTest(2)
        void has_a_new_process_of_its_own(Cluster cluster) throws Exception {
            cluster.acceptDoubt("missed-fault");
            var master = cluster.master(0);
            BOTH_RUNNING.await(2, TimeUnit.MINUTES);
            assertIsEmpty(master.port());
            PIDS.add(master.pid());
            master.pause();
        }
    }

    @Disabled(NESTED)
    static class Second extends First {}

    @Disabled(NESTED)
    @HearsayManagedPrimary(server = "redis-server", downAfterMillis = 10_000)
    static class Managed {
        @RepeatedTest(2)
        void fails_over(ManagedPrimary primary) throws IOException {
            primary.acceptDoubt("missed-fault");
            assertIsEmpty(primary.port());
            primary.failover();
        }
    }

    @Disabled(NESTED)
    @HearsayRedis(server = "redis-server")
    static class Failing {
        @Test
        void fails(Redis redis) {
            throw new AssertionError(redis.port());
        }
    }

    @Test
    void classes_run_in_parallel_and_get_new_processes_after_a_fault() {
        assertPassed(run(First.class, Second.class), 4);
        assertThat(PIDS).hasSize(4).allMatch(pid -> ProcessHandle.of(pid).isEmpty());
    }

    @Test
    void real_servers_are_recreated_after_a_fault() {
        ExternalTools.require("redis-server");
        assertPassed(run(Managed.class), 2);
    }

    @Test
    void failed_test_keeps_the_logs() {
        ExternalTools.require("redis-server");
        Throwable failure = run(Failing.class).getFailures().getFirst().getException();
        String hint = List.of(failure.getSuppressed()).getLast().getMessage();
        Path log =
                Path.of(
                        hint.replace("the logs of the processes are in ", ""),
                        failure.getMessage() + ".log");
        assertThat(log).content().contains("Ready to accept connections");
    }

    private static void assertIsEmpty(int port) throws IOException {
        try (var client = RespConnection.to("127.0.0.1", port, 30_000)) {
            assertThat(client.call("INCR", "runs")).isEqualTo("1");
        }
    }

    private static void assertPassed(TestExecutionSummary summary, int count) {
        assertThat(summary.getFailures()).map(TestExecutionSummary.Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(count);
    }

    private static TestExecutionSummary run(Class<?>... classes) {
        String parallel = "junit.jupiter.execution.parallel.";
        var request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(Stream.of(classes).map(DiscoverySelectors::selectClass).toList())
                        .enableImplicitConfigurationParameters(false)
                        .configurationParameter(
                                "junit.jupiter.conditions.deactivate", "*DisabledCondition")
                        .configurationParameter(parallel + "enabled", "true")
                        .configurationParameter(parallel + "mode.classes.default", "concurrent")
                        .configurationParameter(parallel + "config.strategy", "fixed")
                        .configurationParameter(parallel + "config.fixed.parallelism", "3")
                        .build();
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request, listener);
        return listener.getSummary();
    }
}
