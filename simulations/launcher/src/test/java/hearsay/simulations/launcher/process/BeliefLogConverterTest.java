package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BeliefLogConverterTest {

    /// A restarted replica of a cluster has no `master_port` until its first tick.
    @Test
    void a_replica_without_its_masters_address_follows_no_node() {
        var report = new NodeStatus.NodeReport(List.of(), "ok", Map.of("role", "slave"), 0);
        var node =
                new NodeStatus(
                        new LaunchedMember("127.0.0.1", 7000, NodeKind.HEARSAY, 0, 0),
                        NodeStatus.Condition.RUNNING,
                        Optional.of(report),
                        List.of());
        var log = new BeliefLog();

        var _ = BeliefLogConverter.recordReport(0, node, new NodeNames(), log);

        assertThat(log.stateChanges().getFirst().state().master()).isEmpty();
    }
}
