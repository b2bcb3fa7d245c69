package hearsay.simulations.run.realtime;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Header;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.SlotSet;
import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.status.Observation;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// For each invariant, a way to violate it.
final class PlantedViolations {

    static final String NO_SERVER_CRASH = "no-server-crash";

    private PlantedViolations() {}

    /// Needs a cluster with a failover and all kinds of workload.
    static Map<String, Alteration> ofCluster() {
        Map<String, Alteration> rows = new TreeMap<>();
        row(rows, "one-owner-per-slot").messages(PlantedViolations::claimAllSlots);
        row(rows, "greatest-epoch-wins").messages(PlantedViolations::claimAllSlots);
        row(rows, "reports-suffice").messages(_ -> Optional.empty());
        row(rows, "minority-stops").messages(_ -> Optional.empty());
        row(rows, "one-vote-per-epoch")
                .events(
                        ClusterLogEvent.VoteGranted.class,
                        vote -> List.of(new MemberEvent(vote), new MemberEvent(vote)));
        row(rows, "votes-suffice").events(ClusterLogEvent.VoteGranted.class, _ -> List.of());
        row(rows, "elections-raise-the-epoch")
                .events(
                        ClusterLogEvent.ElectionStarted.class,
                        _ -> List.of(new MemberEvent(new ClusterLogEvent.ElectionStarted(1))));
        row(rows, "epochs-never-go-back").view("currentEpoch", node -> 1_000 - node.currentEpoch());
        row(rows, "old-data-stands-back").view("dataAgeNanos", _ -> Long.MAX_VALUE);
        row(rows, "views-converge").view("isOk", _ -> false);
        row(rows, "epochs-differ").view("configEpoch", _ -> 1L);
        row(rows, "replicas-equal-master").view("digest", node -> node.digest() + node.name());
        row(rows, "members-agree").view("isLinkUp", _ -> false);
        row(rows, "wait-is-true").view("contains", _ -> false);
        row(rows, "acknowledged-writes").replies(ClientCall.LRANGE, list -> list.skip(1));
        row(rows, "nothing-twice")
                .replies(
                        ClientCall.LRANGE, list -> list.flatMap(each -> LongStream.of(each, each)));
        row(rows, "linearizable").withoutEvents().replies(ClientCall.INCR, sum -> sum.map(_ -> 1));
        row(rows, "monotonic-counters")
                .replies(ClientCall.INCR, sum -> sum.map(each -> 1_000 - each));
        row(rows, "stream-groups").repeated(ClientCall.XREADGROUP);
        row(rows, "sums-stay").replies(ClientCall.MGET, balances -> balances.map(each -> each + 1));
        row(rows, NO_SERVER_CRASH)
                .events(
                        LogLine.class,
                        _ -> List.of(new LogLine("Redis 7.2.11 crashed by signal: 11")));
        return rows;
    }

    /// Needs a failover by Sentinels.
    ///
    /// @param excludedPort a replica with priority 0
    static Map<String, Alteration> ofSentinels(int excludedPort) {
        Map<String, Alteration> rows = new TreeMap<>();
        row(rows, "one-leader-per-epoch").events(Milestone.Voted.class, _ -> List.of());
        row(rows, "one-sentinel-vote-per-epoch")
                .events(
                        Milestone.Voted.class,
                        vote ->
                                milestones(
                                        vote,
                                        new Milestone.Voted(
                                                vote.master(), vote.epoch(), "another")));
        row(rows, "configurations-only-advance")
                .events(
                        Milestone.Switched.class,
                        step ->
                                milestones(
                                        step,
                                        new Milestone.Switched(
                                                step.master(),
                                                step.epoch() - 1,
                                                step.to(),
                                                step.from())));
        row(rows, "tilt-does-nothing")
                .events(
                        LogLine.class,
                        line -> List.of(new LogLine(line.text().replace("+odown ", "+tilt "))));
        row(rows, "parallel-syncs-kept")
                .events(
                        LogLine.class,
                        line ->
                                List.of(
                                        line,
                                        new LogLine(
                                                line.text()
                                                        .replace(
                                                                "-sent slave ",
                                                                "-sent slave another"))));
        row(rows, "priority-0-never-promoted")
                .events(
                        Milestone.PromotionRequested.class,
                        order ->
                                milestones(
                                        new Milestone.PromotionRequested(
                                                order.master(),
                                                order.epoch(),
                                                InstanceAddress.of(
                                                        order.replica().ip(), excludedPort))));
        row(rows, "one-master-in-the-end").disagreement("a replica follows another master");
        return rows;
    }

    /// Needs a restart from an AOF.
    static Map<String, Alteration> ofAof() {
        Map<String, Alteration> rows = new TreeMap<>();
        row(rows, "synced-writes").replies(ClientCall.LRANGE, list -> list.skip(1));
        row(rows, "no-gaps").replies(ClientCall.LRANGE, list -> list.skip(1));
        row(rows, "whole-files")
                .events(
                        LogLine.class,
                        line ->
                                List.of(
                                        new LogLine(
                                                line.text()
                                                        .replace(
                                                                "DB loaded",
                                                                "Fatal error loading the DB"))));
        return rows;
    }

    /// Needs a restart from a snapshot.
    static Map<String, Alteration> ofSnapshot() {
        return Map.of(
                "saved-writes", new Alteration().replies(ClientCall.LRANGE, list -> list.skip(1)));
    }

    /// Returns the scenarios whose clients have a bug.
    static Map<String, Scenario> ofClients() {
        return Map.of(
                "kept-promises",
                ScenarioCatalogue.scenario("naive-stock"),
                "runs-once",
                ScenarioCatalogue.scenario("lost-reply", new TreeMap<>(Map.of("resend", "yes"))));
    }

    /// Returns whether a runtime declares that it can check an invariant.
    static boolean isObservable(String invariant, Observer runtime, int masterCount) {
        Set<Observation> visible = runtime.observations(masterCount);
        return invariant.equals(NO_SERVER_CRASH)
                ? visible.contains(Observation.SERVER_CRASHES)
                : Invariants.findMissing(invariant, visible).isEmpty();
    }

    private static Alteration row(Map<String, Alteration> rows, String invariant) {
        return rows.computeIfAbsent(invariant, _ -> new Alteration());
    }

    private static List<EntryContent> milestones(Milestone... steps) {
        return Stream.of(steps).<EntryContent>map(SentinelMilestoneEvent::new).toList();
    }

    private static Optional<BusMessage> claimAllSlots(BusMessage message) {
        Header old = message.header();
        return Optional.of(
                new BusMessage.Vote(
                        new Header(
                                old.sender(),
                                1,
                                1,
                                0,
                                SlotSet.range(0, 16_383),
                                null,
                                old.ip(),
                                old.port(),
                                0,
                                0,
                                old.flags(),
                                true,
                                0)));
    }
}
