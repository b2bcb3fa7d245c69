package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.ClusterLogEvent.VoteGranted;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.gossip.model.NodeId;
import hearsay.node.port.Log;
import hearsay.simulations.launcher.process.ClusterStatus;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.NodeStatus.Condition;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import hearsay.simulations.launcher.process.SentinelStatus;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.InvariantMonitor;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Invariants checked from outside the nodes")
class BlackBoxInvariantsTest {

    private static final long SECOND_NANOS = 1_000_000_000;

    private final List<LaunchedMember> members = new ArrayList<>();
    private final List<ClusterStatus> polls = new ArrayList<>();
    private final List<EventLogEntry> entries = new ArrayList<>();

    BlackBoxInvariantsTest() {
        for (int port = 7000; port < 7002; port++)
            members.add(new LaunchedMember("127.0.0.1", port, NodeKind.HEARSAY, port, 0));
    }

    @Test
    void invariants_hold_while_each_master_claims_its_own_slots() {
        addPoll(1, claim(7000, 1, "0-8191"), claim(7001, 2, "8192-16383"));
        addPoll(2, claim(7000, 1, "0-8191"), claim(7001, 2, "8192-16383"));
        assertThat(violatedInvariants()).isEmpty();
    }

    @Test
    void detects_two_slot_owners_in_one_epoch_across_polls() {
        addPoll(1, claim(7000, 3, "0-8191"), "");
        addPoll(2, "", claim(7001, 3, "8000-16383"));
        assertThat(violatedInvariants()).contains("one-owner-per-slot");
    }

    @Test
    void detects_decreasing_epoch() {
        addPoll(1, claim(7000, 9, "0-8191"), "");
        addPoll(2, claim(7000, 4, "0-8191"), "");
        assertThat(violatedInvariants()).contains("epochs-never-go-back");
    }

    @Test
    void detects_double_vote_from_log() {
        logVote(7001);
        logVote(7000);
        assertThat(violatedInvariants()).containsExactly("one-vote-per-epoch");
    }

    @Test
    void detects_diverging_views_after_settle_time() {
        addPoll(
                40,
                claim(7000, 1, "0-8191"),
                claim(7001, 2, "8192-16383").replace("master", "fail"));
        assertThat(violatedInvariants()).contains("views-converge");
    }

    @Test
    void detects_sentinel_reporting_replica_as_master() {
        assertThat(sentinelVerdict(7000)).isInstanceOf(InvariantResult.Satisfied.class);
        assertThat(sentinelVerdict(7001)).isInstanceOf(InvariantResult.Violated.class);
    }

    /// Checks a deployment in which 7001 replicates 7000, and a Sentinel names the given master.
    private InvariantResult sentinelVerdict(int namedMaster) {
        var sentinel = new LaunchedMember("127.0.0.1", 26379, NodeKind.SENTINEL, 1, 0);
        var view = new SentinelStatus("mymaster", "ok", namedMaster, 1, 1);
        var replication =
                Map.of("role", "slave", "master_port", "7000", "master_link_status", "up");
        List<NodeStatus> statuses =
                List.of(
                        status(
                                members.get(0),
                                new NodeReport(List.of(), "ok", Map.of("role", "master"), 0)),
                        status(members.get(1), new NodeReport(List.of(), "ok", replication, 0)),
                        status(
                                sentinel,
                                new NodeReport(
                                        List.of(),
                                        "ok",
                                        Map.of(),
                                        0,
                                        Optional.of(view),
                                        Optional.empty())));
        var scenario =
                ScenarioFile.read(
                        "about = x\nworld { masters = 1, sentinels { count = 1 } }",
                        "short.conf",
                        new TreeMap<>());
        return new BlackBoxInvariants(
                        scenario.with(List.of("one-master-in-the-end")),
                        Path.of("nowhere"),
                        members,
                        InvariantMonitor::new)
                .check(
                        List.of(new ClusterStatus(2 * SECOND_NANOS, statuses)),
                        entries,
                        SECOND_NANOS,
                        new History())
                .verdicts()
                .getFirst();
    }

    private static NodeStatus status(LaunchedMember member, NodeReport report) {
        return new NodeStatus(member, Condition.RUNNING, Optional.of(report), List.of());
    }

    private List<String> violatedInvariants() {
        var scenario =
                ScenarioFile.read(
                        "about = x\nworld { masters = 2 }", "short.conf", new TreeMap<>());
        CheckResults findings =
                new BlackBoxInvariants(scenario, Path.of("nowhere"), members, InvariantMonitor::new)
                        .check(polls, entries, SECOND_NANOS, new History());
        return findings.verdicts().stream()
                .filter(InvariantResult.Violated.class::isInstance)
                .map(verdict -> verdict.invariant().name())
                .toList();
    }

    private void logVote(int candidate) {
        var vote = new VoteGranted(new LoggedNodeName(id(candidate), ""), 7);
        entries.add(
                new EventLogEntry(SECOND_NANOS, "7001", Log.Level.NOTICE, new MemberEvent(vote)));
    }

    /// @param lines each node's own CLUSTER NODES line; "" if it does not answer
    private void addPoll(long second, String... lines) {
        List<NodeStatus> views = new ArrayList<>();
        for (int i = 0; i < lines.length; i++) {
            Optional<NodeReport> report = Optional.empty();
            if (!lines[i].isEmpty()) {
                List<ClusterNodesLine> nodes = new ArrayList<>(ClusterNodesLine.parseAll(lines[i]));
                for (int j = 0; j < lines.length; j++)
                    if (j != i)
                        nodes.addAll(ClusterNodesLine.parseAll(lines[j].replace("myself,", "")));
                report =
                        Optional.of(
                                new NodeReport(
                                        nodes,
                                        "ok",
                                        Map.of("role", "master"),
                                        ClusterNodesLine.parseAll(lines[i])
                                                .getFirst()
                                                .configEpoch()));
            }
            views.add(new NodeStatus(members.get(i), Condition.RUNNING, report, List.of()));
        }
        polls.add(new ClusterStatus(second * SECOND_NANOS, views));
    }

    private static String claim(int port, long epoch, String slots) {
        return "%s 127.0.0.1:%d@%d myself,master - 0 0 %d connected %s"
                .formatted(id(port), port, port + 10_000, epoch, slots);
    }

    private static NodeId id(int port) {
        return new NodeId(Integer.toString(port).repeat(NodeId.LENGTH / 4));
    }
}
