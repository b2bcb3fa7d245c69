package hearsay.simulations.simulator.run.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.Partition.Clients;
import hearsay.simulations.faults.fault.Fault.Partition.Shape;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.Layout;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Nemesis")
class NemesisTest {

    private static final long SECOND = 1_000_000_000L;
    private static final Duration FIVE_SECONDS = Duration.ofSeconds(5);

    private final List<World> worlds = new ArrayList<>();
    private World world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1);
    private long startNanos;
    private FaultScheduler nemesis = begin(world);

    @AfterEach
    void close() {
        worlds.forEach(World::close);
    }

    @Test
    void crashes_slot_master_and_restarts_it_after_duration() {
        nemesis.begin(List.of(fault(at(2), new Fault.Crash(), "master of slot 0", 5)));
        advance(3);
        assertThat(world.host(7000).isUp()).isFalse();
        assertThat(nemesis.hasNoActiveFaults()).isFalse();
        advance(5);
        assertThat(world.host(7000).isUp()).isTrue();
        assertThat(nemesis.hasNoActiveFaults()).isTrue();
        assertThat(faultEvents()).containsExactly("2.0 7000 crash", "7.0 7000 start");
    }

    @Test
    void resolves_target_at_injection_time() {
        nemesis.begin(
                List.of(
                        fault(at(1), new Fault.Crash(), "master of slot 0", 30),
                        fault(at(20), new Fault.Crash(), "master of slot 0", 30)));
        advance(21);
        var newMaster = world.host(7003);
        assertThat(faultEvents()).containsExactly("1.0 7000 crash", "20.0 7003 crash");
        assertThat(newMaster.isUp()).isFalse();
    }

    @Test
    void overlapping_crashes_keep_node_down_until_later_one_ends() {
        nemesis.begin(
                List.of(
                        fault(at(1), new Fault.Crash(), "7004", 10),
                        fault(at(2), new Fault.Restart(true), "it", 0),
                        fault(at(3), new Fault.Crash(), "7004", 20)));
        advance(12);
        assertThat(world.host(7004).isUp()).isFalse();
        advance(12);
        assertThat(world.host(7004).isUp()).isTrue();
    }

    @Test
    void power_cut_kills_all_nodes_on_machine() {
        useThreeMachines();
        nemesis.begin(List.of(fault(at(1), new Fault.PowerCut(), "7000", 5)));
        advance(2);
        assertThat(faultEvents()).containsExactly("1.0 7000 power-cut", "1.0 7005 power-cut");
    }

    @Test
    void isolates_all_nodes_in_zone() {
        useThreeMachines();
        nemesis.begin(
                List.of(
                        fault(
                                at(1),
                                new Fault.Partition(Shape.ISOLATE, Clients.EVERYWHERE),
                                "zone c",
                                0)));
        advance(2);
        assertThat(eventTexts()).contains("cut off: 7002 7004 | 7000 7001 7003 7005");
    }

    @Test
    void cutting_link_between_zones_leaves_third_reachable() {
        useThreeMachines();
        var cut = new Fault.Partition(Shape.ISOLATE, Clients.EVERYWHERE);
        nemesis.begin(List.of(fault(at(1), cut, "zone a to zone b", 20)));
        advance(10);
        assertThat(eventTexts()).contains("cut off: 7000 7005 | 7001 7003");
        assertThat(eventTypes("7002")).doesNotContain(EventNames.SUSPECTS);
        assertThat(eventTypes("7000")).contains(EventNames.SUSPECTS);
        assertThat(nemesis.injected().getFirst().target())
                .isEqualTo(TargetSelectorText.parse("7000, 7005 to 7001, 7003"));
    }

    @Test
    void stops_node_with_sigterm_and_restarts_it_after_duration() {
        nemesis.begin(List.of(fault(at(1), new Fault.Stop(), "7004", 5)));
        advance(3);
        assertThat(world.host(7004).isUp()).isFalse();
        assertThat(eventTypes("7004")).contains("ended").doesNotContain("crash");
        advance(4);
        assertThat(world.host(7004).isUp()).isTrue();
    }

    @Test
    void rolling_restart_proceeds_by_machine_with_masters_last() {
        var byMachine = rollingRestart(Fault.RollingRestart.Step.MACHINE);
        useThreeMachines();
        nemesis.begin(List.of(fault(at(1), byMachine, "7000, 7003, 7005", 0)));
        advance(10);
        assertThat(faultEvents())
                .containsExactly(
                        "1.0 7003 crash", "2.0 7003 start",
                        "4.0 7000 crash", "4.0 7005 crash",
                        "5.0 7000 start", "5.0 7005 start");
    }

    private static Fault rollingRestart(Fault.RollingRestart.Step step) {
        return new Fault.RollingRestart(
                Fault.RollingRestart.Order.REPLICAS_FIRST,
                step,
                false,
                Duration.ofSeconds(1),
                Duration.ofSeconds(2));
    }

    private void useThreeMachines() {
        var machines = new Layout(3, List.of("a", "b", "c"), Optional.empty());
        world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)).withLayout(machines), 1);
        nemesis = begin(world);
    }

    @Test
    void overlapping_pauses_resume_after_longer_one() {
        nemesis.begin(
                List.of(
                        fault(at(1), new Fault.Pause(), "7004", 10),
                        fault(at(2), new Fault.Pause(), "7004", 3)));
        advance(7);
        assertThat(world.host(7004).isPaused()).isTrue();
        advance(5);
        assertThat(world.host(7004).isPaused()).isFalse();
        assertThat(faultEvents()).containsExactly("1.0 7004 pause", "11.0 7004 resume");
    }

    @Test
    void pause_longer_than_node_timeout_triggers_failover() {
        nemesis.begin(List.of(fault(at(1), new Fault.Pause(), "master of slot 0", 15)));
        advance(30);
        assertThat(eventTypes("7003")).contains(EventNames.ELECTED);
        assertThat(member(7003).isMaster()).isTrue();
        assertThat(member(7000).isMaster()).isFalse();
    }

    @Test
    void repeats_periodic_fault() {
        nemesis.begin(
                List.of(
                        new ScheduledFault(
                                new When.Every(
                                        Duration.ofSeconds(2),
                                        FIVE_SECONDS,
                                        Duration.ofSeconds(11)),
                                new Fault.ResetLinks(),
                                TargetSelector.EVERYONE,
                                Optional.empty())));
        advance(20);
        assertThat(eventTimes("fault")).containsExactly(5.0, 7.0, 9.0);
    }

    @Test
    void random_fault_times_stay_in_bounds_and_depend_on_seed() {
        assertThat(randomTimes(1)).isEqualTo(randomTimes(1)).isNotEqualTo(randomTimes(2));
        assertThat(randomTimes(1)).hasSizeBetween(20, 60).allMatch(time -> time >= 1 && time < 41);
    }

    private List<Double> randomTimes(long seed) {
        world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 7);
        nemesis = begin(world, new SplittableRandom(seed));
        nemesis.begin(
                List.of(
                        new ScheduledFault(
                                new When.Between(
                                        Duration.ofSeconds(1),
                                        Duration.ofSeconds(41),
                                        Duration.ofSeconds(1)),
                                new Fault.ResetLinks(),
                                TargetSelectorText.parse("any node"),
                                Optional.empty())));
        advance(50);
        return eventTimes("fault");
    }

    @Test
    void additional_fault_does_not_change_other_faults() {
        var randomPause =
                new ScheduledFault(
                        new When.Between(FIVE_SECONDS, Duration.ofSeconds(50), Duration.ZERO),
                        new Fault.Pause(),
                        TargetSelectorText.parse("any node"),
                        Optional.empty());
        var other = fault(at(60), new Fault.ResetLinks(), "any node", 0);
        var baseline = firstAction(List.of(randomPause));
        assertThat(firstAction(List.of(other, randomPause))).isEqualTo(baseline);
    }

    private String firstAction(List<ScheduledFault> faults) {
        world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 7);
        nemesis = begin(world);
        nemesis.begin(faults);
        advance(55);
        return faultEvents().getFirst();
    }

    @Test
    void pauses_election_winner_when_vote_is_granted() {
        world = new World(WorldPlan.of(3, 2, Duration.ofSeconds(2)), 1);
        nemesis = begin(world);
        nemesis.begin(
                List.of(
                        fault(at(1), new Fault.Crash(), "master of slot 0", 40),
                        fault(
                                new When.On(EventNames.VOTES, Duration.ZERO, 1, 1),
                                new Fault.Pause(),
                                "the winner",
                                8)));
        advance(30);
        var paused =
                world.eventLog().entries().stream()
                        .filter(entry -> entry.is("pause"))
                        .findFirst()
                        .orElseThrow();
        var vote =
                world.eventLog().entries().stream()
                        .filter(entry -> entry.is(EventNames.VOTES))
                        .findFirst()
                        .orElseThrow();
        assertThat(paused.nanos()).isEqualTo(vote.nanos());
        assertThat(world.eventLog().names().replaceIds(vote.text())).contains(paused.source());
    }

    @Test
    void it_selector_targets_previous_node() {
        nemesis.begin(
                List.of(
                        fault(at(1), new Fault.Crash(), "any replica of slot 0", 0),
                        fault(at(2), new Fault.LoseFile("nodes.conf"), "it", 0),
                        fault(at(3), new Fault.Restart(true), "it", 0)));
        var originalId = member(7003).myId();
        advance(5);
        assertThat(world.host(7003).isUp()).isTrue();
        assertThat(member(7003).myId()).isNotEqualTo(originalId);
    }

    @Test
    void restart_without_disk_creates_new_node_id() {
        var originalId = member(7003).myId();
        nemesis.begin(List.of(fault(at(1), new Fault.Restart(false), "7003", 0)));
        advance(3);
        assertThat(member(7003).myId()).isNotEqualTo(originalId);
    }

    @Test
    void isolates_and_heals_minority() {
        nemesis.begin(
                List.of(
                        new ScheduledFault(
                                at(1),
                                new Fault.Partition(Shape.ISOLATE, Clients.EVERYWHERE),
                                TargetSelectorText.parse("master of slot 0"),
                                Optional.of(Duration.ofSeconds(15)))));
        advance(10);
        assertThat(member(7000).isOk()).isFalse();
        assertThat(member(7003).isMaster()).isTrue();
        advance(20);
        assertThat(member(7000).isMaster()).isFalse();
        assertThat(member(7000).isOk()).isTrue();
        assertThat(faultEvents()).containsExactly("1.0 world partition", "16.0 world heal");
    }

    @Test
    void applies_and_heals_every_partition_shape() {
        for (var shape : Shape.values()) {
            world = new World(WorldPlan.of(5, 1, Duration.ofSeconds(2)), 3);
            nemesis = begin(world);
            nemesis.begin(
                    List.of(
                            new ScheduledFault(
                                    at(1),
                                    new Fault.Partition(shape, Clients.BOTH_SIDES),
                                    TargetSelectorText.parse("7000, 7001"),
                                    Optional.of(Duration.ofSeconds(10)))));
            advance(9);
            assertThat(eventTypes(null)).as(shape.name()).contains(EventNames.SUSPECTS);
            advance(60);
            for (var host : world.hosts()) assertThat(member(host.port()).isOk()).isTrue();
        }
    }

    @Test
    void dropped_votes_delay_failover_until_fault_ends() {
        nemesis.begin(
                List.of(
                        fault(
                                at(0),
                                new Fault.DropMessages(BusMessage.Type.VOTE, 1, 0, true),
                                "all",
                                20),
                        fault(at(1), new Fault.Crash(), "master of slot 0", 0)));
        advance(18);
        assertThat(eventTypes("7003"))
                .contains(EventNames.ASKS_FOR_VOTES)
                .doesNotContain(EventNames.ELECTED);
        advance(20);
        assertThat(eventTypes("7003")).contains(EventNames.ELECTED);
    }

    @Test
    void manual_failover_promotes_replica() {
        nemesis.begin(
                List.of(
                        fault(
                                at(2),
                                new Fault.ManualFailover(Fault.ManualFailover.Kind.NORMAL),
                                "best replica of slot 0",
                                0)));
        advance(10);
        assertThat(member(7003).isMaster()).isTrue();
        assertThat(eventTexts()).contains("CLUSTER FAILOVER: +OK");
    }

    @Test
    void applies_and_reverts_clock_jump_and_drift() {
        nemesis.begin(
                List.of(
                        fault(
                                at(1),
                                new Fault.ClockJump(Duration.ofHours(1)),
                                "master of slot 0",
                                5),
                        fault(at(2), new Fault.ClockDrift(1000), "7001", 5)));
        advance(3);
        assertThat(world.host(7000).clock().skewNanos()).isEqualTo(3600 * SECOND);
        assertThat(world.host(7001).clock().skewNanos()).isPositive();
        advance(10);
        assertThat(world.host(7000).clock().skewNanos()).isZero();
        assertThat(world.host(7001).clock().skewNanos()).isEqualTo(5_000_000);
    }

    @Test
    void applies_and_reverts_disk_faults() {
        var disk = world.host(7000).disk();
        nemesis.begin(
                List.of(
                        fault(at(1), new Fault.FullDisk(), "7000", 5),
                        fault(
                                at(1),
                                new Fault.SlowDisk(Latency.fixed(Duration.ofSeconds(3))),
                                "7000",
                                5)));
        advance(2);
        var error =
                org.assertj.core.api.Assertions.catchThrowable(
                        () -> disk.openForAppend("/data/x").append(new byte[10], 0, 10));
        assertThat(error).hasMessageContaining("No space left");
        advance(10);
        assertThat(
                        org.assertj.core.api.Assertions.catchThrowable(
                                () -> disk.openForAppend("/data/x").append(new byte[10], 0, 10)))
                .isNull();
    }

    @Test
    void logs_and_skips_fault_without_target() {
        nemesis.begin(List.of(fault(at(1), new Fault.Crash(), "the winner", 0)));
        advance(2);
        assertThat(nemesis.injected().size()).isZero();
        assertThat(eventTexts()).contains("has no target: no node is the winner");
    }

    @Test
    void heal_reverts_all_faults_and_cancels_pending_ones() {
        nemesis.begin(
                List.of(
                        fault(at(1), new Fault.Crash(), "7000", 0),
                        fault(at(1), new Fault.PowerCut(), "7001", 0),
                        fault(at(1), new Fault.Pause(), "7002", 0),
                        fault(at(1), new Fault.Loss(0.5), "all", 0),
                        fault(at(1), new Fault.Hold(), "7003", 0),
                        fault(at(9), new Fault.Crash(), "7004", 0)));
        advance(5);
        nemesis.heal();
        assertThat(nemesis.lastChangeNanos()).isEqualTo(world.nanos());
        advance(60);
        assertThat(world.hosts()).allMatch(Host::isUp).noneMatch(Host::isPaused);
        assertThat(world.network().activeFaults()).isEmpty();
        assertThat(world.hosts()).allMatch(host -> member(host.port()).isOk());
        assertThat(faultEvents()).noneMatch(action -> action.contains("7004"));
    }

    // Helpers.

    private FaultScheduler begin(World newWorld) {
        return begin(newWorld, new SplittableRandom(1));
    }

    private FaultScheduler begin(World newWorld, RandomGenerator rng) {
        worlds.add(newWorld);
        newWorld.runFor(5 * SECOND); // Lets replicas discover their masters.
        startNanos = newWorld.nanos();
        return new FaultScheduler(new SimulatedTestbed(newWorld), rng);
    }

    private void advance(int seconds) {
        world.runFor(seconds * SECOND);
    }

    private hearsay.gossip.member.Member member(int port) {
        var member = world.host(port).member();
        if (member == null) throw new AssertionError(port + " is down");
        return member;
    }

    private static When at(int seconds) {
        return new When.At(Duration.ofSeconds(seconds));
    }

    private static ScheduledFault fault(When when, Fault fault, String target, int seconds) {
        return new ScheduledFault(
                when,
                fault,
                TargetSelectorText.parse(target),
                seconds == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds(seconds)));
    }

    /// Returns the injected faults and recoveries, each as `seconds node event`.
    private List<String> faultEvents() {
        var injectedTypes =
                List.of("crash", "power-cut", "start", "pause", "resume", "partition", "heal");
        return world.eventLog().entries().stream()
                .filter(entry -> injectedTypes.contains(entry.type()))
                .map(entry -> seconds(entry) + " " + entry.source() + " " + entry.type())
                .toList();
    }

    private List<Double> eventTimes(String type) {
        return world.eventLog().entries().stream()
                .filter(entry -> entry.is(type))
                .map(this::seconds)
                .toList();
    }

    private double seconds(EventLogEntry entry) {
        return (entry.nanos() - startNanos) / 1_000_000 / 1000.0;
    }

    /// Returns the event names logged by a node, or by all nodes if null.
    private List<String> eventTypes(@org.jspecify.annotations.Nullable String node) {
        return world.eventLog().entries().stream()
                .filter(entry -> node == null || entry.isFrom(node))
                .map(EventLogEntry::type)
                .toList();
    }

    private List<String> eventTexts() {
        return world.eventLog().entries().stream().map(EventLogEntry::text).toList();
    }
}
