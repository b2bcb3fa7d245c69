package hearsay.simulations.simulator.run.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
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
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("FaultScheduler and the network")
class NetworkFaultsTest {

    private static final long SECOND = 1_000_000_000L;

    private final World world = new World(WorldPlan.of(3, 1, Duration.ofSeconds(2)), 1);
    private final long startNanos = world.nanos();
    private final FaultScheduler nemesis =
            new FaultScheduler(new SimulatedTestbed(world), new SplittableRandom(1));
    private final List<NetworkEndpoint> clients = new ArrayList<>();

    NetworkFaultsTest() {
        for (int i = 1; i <= 4; i++) clients.add(world.network().attach("172.16.0." + i));
        advance(3);
    }

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void clients_everywhere_reach_both_sides() {
        now(new Fault.Partition(Shape.ISOLATE, Clients.EVERYWHERE), "7000");
        assertThat(reachability(7000)).isEqualTo("xxxx");
        assertThat(reachability(7001)).isEqualTo("xxxx");
    }

    @Test
    void clients_on_target_side_reach_only_isolated_nodes() {
        now(new Fault.Partition(Shape.ISOLATE, Clients.WITH_TARGETS), "7000");
        assertThat(reachability(7000)).isEqualTo("xxxx");
        assertThat(reachability(7001)).isEqualTo("....");
    }

    @Test
    void clients_on_other_side_cannot_reach_isolated_nodes() {
        now(new Fault.Partition(Shape.ISOLATE, Clients.WITH_OTHERS), "7000, 7003");
        assertThat(reachability(7000)).isEqualTo("....");
        assertThat(reachability(7003)).isEqualTo("....");
        assertThat(reachability(7001)).isEqualTo("xxxx");
    }

    @Test
    void clients_on_both_sides_alternate_between_sides() {
        now(new Fault.Partition(Shape.ISOLATE, Clients.BOTH_SIDES), "7000");
        assertThat(reachability(7000)).isEqualTo("x.x.");
        assertThat(reachability(7001)).isEqualTo(".x.x");
    }

    @Test
    void all_clients_reach_bridge_but_only_their_own_half() {
        now(new Fault.Partition(Shape.BRIDGE, Clients.BOTH_SIDES), "7000");
        assertThat(reachability(7000)).isEqualTo("xxxx");
        var sides = new ArrayList<String>();
        for (int port = 7001; port <= 7005; port++) sides.add(reachability(port));
        assertThat(sides).containsOnly("x.x.", ".x.x").contains("x.x.", ".x.x");
    }

    @Test
    void deaf_node_still_receives_from_clients() {
        now(new Fault.Partition(Shape.DEAF, Clients.EVERYWHERE), "7000");
        assertThat(reachability(7000)).isEqualTo("xxxx");
        advance(5);
        assertThat(eventTypes("7000")).contains("suspects");
    }

    @Test
    void release_ends_hold() {
        now(new Fault.Hold(), "7000");
        assertThat(reachability(7000)).isEqualTo("....");
        now(new Fault.Release(), "7000");
        assertThat(reachability(7000)).isEqualTo("xxxx");
        assertThat(nemesis.hasNoActiveFaults()).isTrue();
    }

    @Test
    void network_heal_reverts_only_network_faults_on_its_targets() {
        now(new Fault.Partition(Shape.ISOLATE, Clients.WITH_OTHERS), "7000");
        now(new Fault.Partition(Shape.ISOLATE, Clients.WITH_OTHERS), "7001");
        now(new Fault.Pause(), "7000");
        now(new Fault.Heal(Fault.Heal.What.NETWORK), "7000");
        assertThat(reachability(7000)).isEqualTo("xxxx");
        assertThat(reachability(7001)).isEqualTo("....");
        assertThat(world.host(7000).isPaused()).isTrue();
        now(new Fault.Heal(Fault.Heal.What.EVERYTHING), "all");
        assertThat(reachability(7001)).isEqualTo("xxxx");
        assertThat(world.host(7000).isPaused()).isFalse();
        assertThat(nemesis.hasNoActiveFaults()).isTrue();
    }

    @Test
    void logs_start_and_end_of_each_fault_with_target() {
        now(new Fault.Delay(Latency.parse("100ms")), "7000");
        now(new Fault.Loss(0.2), "7001");
        now(new Fault.Duplication(0.1), "all");
        now(new Fault.Reordering(0.1, Duration.ofMillis(50)), "all");
        now(new Fault.Bandwidth(1_000_000), "7002");
        now(new Fault.DropMessages(BusMessage.Type.VOTE, 0.5, 0, true), "7003");
        now(new Fault.DropMessages(BusMessage.Type.PING, 1, 3, false), "7003");
        now(new Fault.ResetLinks(), "7004");
        nemesis.heal();
        assertThat(worldLogLines())
                .containsSubsequence(
                        "packets take 100ms, 7000",
                        "loss of 20.0%, 7001",
                        "duplication of 10.0%, everywhere",
                        "reordering, 10.0% up to 50ms late, everywhere",
                        "1000000 bytes per second, 7002",
                        "drops 50.0% of auth-ack from 7003",
                        "drops the next 3 ping to 7003")
                .containsSubsequence(
                        "over: packets take 100ms, 7000",
                        "over: loss of 20.0%, 7001",
                        "over: duplication of 10.0%, everywhere")
                .anyMatch(line -> line.matches("reset [1-9][0-9]* connections, 7004"));
        assertThat(world.network().activeFaults()).isEmpty();
    }

    /// Injects a fault immediately, with no end.
    private void now(Fault fault, String target) {
        long elapsedNanos = world.nanos() - startNanos;
        TargetSelector selector = TargetSelectorText.parse(target);
        nemesis.begin(
                List.of(
                        new ScheduledFault(
                                new When.At(Duration.ofNanos(elapsedNanos)),
                                fault,
                                selector,
                                Optional.empty())));
        world.runFor(1_000_000);
    }

    /// Returns which clients can connect to the node, as in `x.x.`.
    private String reachability(int port) {
        var connected = new boolean[clients.size()];
        for (int i = 0; i < connected.length; i++) {
            int number = i;
            var host = world.host(port);
            clients.get(i)
                    .links()
                    .open(host.ip(), port, 300, new ConnectProbe(() -> connected[number] = true));
        }
        world.runFor(SECOND / 2);
        var text = new StringBuilder();
        for (boolean isConnected : connected) text.append(isConnected ? 'x' : '.');
        return text.toString();
    }

    private record ConnectProbe(Runnable connected) implements LinkListener {
        @Override
        public void opened(Link link) {
            connected.run();
            link.close(true);
        }

        @Override
        public void refused(String reason) {}

        @Override
        public void received(Link link, Incoming bytes) {}

        @Override
        public void closed(Link link) {}
    }

    private List<String> eventTypes(String node) {
        return world.eventLog().entries().stream()
                .filter(entry -> entry.isFrom(node))
                .map(EventLogEntry::type)
                .toList();
    }

    private List<String> worldLogLines() {
        return world.eventLog().entries().stream()
                .filter(entry -> entry.isFrom(EventLogEntry.WORLD))
                .map(EventLogEntry::text)
                .toList();
    }

    private void advance(int seconds) {
        world.runFor(seconds * SECOND);
    }
}
