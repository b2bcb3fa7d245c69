package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.bus.Bus;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/// A test network of a few machines, 10.0.0.1 and up. Each listens for streams on port 7000 and for
/// bus links on 17000.
final class NetworkFixture {

    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000 * MILLI;

    final EventQueue eventQueue = new EventQueue();
    final SplittableRandom random = new SplittableRandom(1);
    final Network network = new Network(eventQueue, random);
    final List<Machine> machines = new ArrayList<>();

    /// A test machine and the events it has received.
    final class Machine {
        final String ip;
        final NetworkEndpoint endpoint;
        final RecordingListener listener = new RecordingListener(eventQueue);
        final Bus bus;
        private long lastLinkId;

        private Machine(String ip) {
            this.ip = ip;
            endpoint = network.attach(ip);
            endpoint.listen(7000, listener);
            bus = endpoint.createBus(Address.of(ip, 7000), listener);
        }

        /// Opens a bus link and advances time by one second.
        long openLink(Machine to) {
            long id = ++lastLinkId;
            bus.open(id, Address.of(to.ip, 7000));
            advance(SECOND);
            return id;
        }

        /// Opens a stream and advances time by one second.
        RecordingListener openStream(Machine to) {
            var client = new RecordingListener(eventQueue);
            endpoint.links().open(to.ip, 7000, 5000, client);
            advance(SECOND);
            return client;
        }

        /// Returns whether a new stream can connect.
        boolean canReach(Machine to) {
            var client = new RecordingListener(eventQueue);
            endpoint.links().open(to.ip, 7000, 500, client);
            advance(SECOND);
            return client.link != null;
        }
    }

    NetworkFixture(int machineCount) {
        for (int i = 1; i <= machineCount; i++) machines.add(new Machine("10.0.0." + i));
    }

    Machine machine(int number) {
        return machines.get(number - 1);
    }

    List<String> ips(int... numbers) {
        var ips = new ArrayList<String>();
        for (int number : numbers) ips.add("10.0.0." + number);
        return ips;
    }

    /// Returns the reachability matrix, with a row such as `.x.` for each sender.
    List<String> reachability() {
        var rows = new ArrayList<String>();
        for (var from : machines) {
            var row = new StringBuilder();
            for (var to : machines) row.append(from.canReach(to) ? 'x' : '.');
            rows.add(row.toString());
        }
        return rows;
    }

    void advance(long nanos) {
        long end = eventQueue.nanos() + nanos;
        eventQueue.at(end, () -> {});
        while (eventQueue.runNextUntil(end)) {}
    }

    static BusMessage vote(long epoch) {
        return new BusMessage.Vote(header(epoch));
    }

    static BusMessage ping(long epoch, int gossipCount) {
        var entry = new GossipEntry(new NodeId("b".repeat(40)), 0, 0, "10.0.0.9", 1, 0, 2, 0);
        return new BusMessage.Ping(
                header(epoch), Gossip.of(Collections.nCopies(gossipCount, entry)), Extensions.NONE);
    }

    static Header header(long epoch) {
        return new Header(
                new NodeId("a".repeat(40)),
                epoch,
                1,
                0,
                SlotSet.EMPTY,
                null,
                "",
                7000,
                0,
                17000,
                0,
                true,
                0);
    }
}
