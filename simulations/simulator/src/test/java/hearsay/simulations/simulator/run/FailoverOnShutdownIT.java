package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.tiers.ComputeOnly;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ComputeOnly
class FailoverOnShutdownIT {

    /// A PING that is pending in nodes.conf is overdue after a load that outlasts the node timeout.
    /// It could come from the rest of the tick in which a master exits, or from an earlier save
    /// that the shutdown does not replace.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void restarted_master_declares_no_peer_failed_after_a_slow_load(int seed) {
        String text =
                """
                about = "A rolling update in which masters hand over at SIGTERM."
                lasts = 400s
                world {
                  masters = 1, replicas = 0, node-timeout = 2s, version = valkey-9.0.3
                  nodes {
                    7000 { slots = "0-5460" }
                    7001 { slots = "5461-10922" }
                    7002 { slots = "10923-16383" }
                    7003 { replica-of = 7000 }
                    7004 { replica-of = 7001 }
                    7005 { replica-of = 7002 }
                  }
                  redis-conf {
                    appendonly = "yes", shutdown-on-sigterm = "nosave failover"
                    save = "3600 1 300 100 60 10000", repl-diskless-sync = "yes"
                  }
                  data { size = 4294967296, writes = 102400 }
                  kubernetes {
                    pod-management = parallel, pre-stop = none, volume = kept
                    liveness { check = responds, period = 5s }
                    readiness { check = synced, period = 2s }
                  }
                }
                workloads = [{ kind = counters, clients = 3, rate = 3, keys = 60 }]
                faults = [{ at = 1s, rolling-update = all nodes }]
                """;

        RunResult result = SeedRuns.of(QuickScenario.read(text, "s.conf", new TreeMap<>()), seed);

        assertThat(result.eventLog().entries()).anyMatch(entry -> entry.is("forced-failover"));
        assertThat(result.eventLog().entries())
                .filteredOn(
                        entry -> entry.is("failed") && entry.text().matches(".*700[01] failed.*"))
                .isEmpty();
    }

    @Test
    void handover_that_follows_the_final_snapshot_reaches_the_replica() {
        String text =
                """
                about = "A master saves, and then hands over."
                lasts = 10s
                world {
                  masters = 3, replicas = 1, version = valkey-9.0.3
                  redis-conf { shutdown-on-sigterm = failover, save = "3600 1" }
                  data = 1mb
                  kubernetes { pre-stop = none }
                }
                workloads = []
                faults = [{ at = 2s, delete-pod = 7000 }]
                """;

        RunResult result = SeedRuns.of(QuickScenario.read(text, "s.conf", new TreeMap<>()), 1);

        assertThat(result.eventLog().entries())
                .anyMatch(entry -> entry.text().matches("stalls .* to save .*"))
                .anyMatch(entry -> entry.is("forced-failover"));
    }
}
