package hearsay.simulations.simulator.judge.history;

import hearsay.simulations.simulator.judge.column.DictionaryColumn;
import hearsay.simulations.simulator.judge.column.LongColumn;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.ByteCount;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Lists the [OtherWrites] that modelled nodes have executed, and decides their fate at the end. A
/// write is acknowledged if its reply has reached the client, and lost if the data of the
/// [FinalMasters] does not descend from its position in the [WriteTree].
final class WriteLedger {

    /// The connection of a client to one process. It has no `equals`, and so is known by identity.
    static final class Client {
        final DataTracker node;
        final ByteCount delivered;
        final boolean isOperator;
        boolean hasWaited;
        private long lastReplyEnd;

        Client(DataTracker node, ByteCount delivered, boolean isOperator) {
            this.isOperator = isOperator;
            this.node = node;
            this.delivered = delivered;
        }
    }

    /// A write that is not propagated like the others, so that only its own data set is known to
    /// have it.
    private record Local(int generation, boolean isOnReplica) {}

    private enum Fate {
        SURVIVED,
        LOST,
        UNKNOWN
    }

    private final World world;
    private final WriteTree tree;
    private final List<DataTracker> trackers;

    // One row for each write.
    private final LongColumn positions = new LongColumn();
    private final LongColumn nanos = new LongColumn();
    private final LongColumn replyEnds = new LongColumn();
    private final DictionaryColumn<Client> clients = new DictionaryColumn<>();
    private final DictionaryColumn<String> commands = new DictionaryColumn<>();
    private final DictionaryColumn<String> firstKeys = new DictionaryColumn<>();
    private final BitSet keyless = new BitSet();
    private final BitSet resemblesWorkload = new BitSet();
    private final Map<Integer, Local> locals = new HashMap<>(); // never iterated

    WriteLedger(World world, WriteTree tree, List<DataTracker> trackers) {
        this.world = world;
        this.tree = tree;
        this.trackers = trackers;
    }

    /// The changes of one request.
    static final class Effects {
        final List<String> keys = new ArrayList<>();

        /// Whether it has changed data without naming a key, as a flush does.
        boolean isKeyless;

        /// Whether a script has kept a change from the replicas or the AOF.
        boolean isRestricted;

        /// Whether it has only such commands as [WriteAccounting] covers for a workload.
        boolean resemblesWorkload = true;

        boolean isEmpty() {
            return keys.isEmpty() && !isKeyless;
        }
    }

    /// Adds a write that its node is about to propagate.
    ///
    /// @param replyEnd the number of bytes that the client has received once it has the reply
    void add(Client client, String command, Effects effects, long replyEnd) {
        // The later slices of a busy script belong to the same write.
        if (client.lastReplyEnd == replyEnd) return;
        client.lastReplyEnd = replyEnd;
        int row = positions.size();
        boolean isOnReplica = !client.node.isMaster();
        if (isOnReplica || effects.isRestricted) {
            locals.put(row, new Local(client.node.generation(), isOnReplica));
            positions.add(WriteTree.NONE);
        } else {
            positions.add(client.node.addChange(tree::add));
            effects.keys.forEach(tree::addKey);
        }
        nanos.add(world.nanos());
        replyEnds.add(replyEnd);
        clients.add(client);
        commands.add(command);
        firstKeys.add(effects.keys.isEmpty() ? "" : effects.keys.getFirst());
        keyless.set(row, effects.isKeyless);
        resemblesWorkload.set(row, effects.resemblesWorkload);
    }

    boolean isEmpty() {
        return positions.size() == 0;
    }

    /// @param isWorkloadKey tells the keys whose ordinary writes [WriteAccounting] counts
    OtherWrites finish(Predicate<String> isWorkloadKey) {
        if (isEmpty()) return new OtherWrites(0, List.of(), 0);
        var masters = new FinalMasters(world);
        var discarded = new BitSet();
        for (String key : tree.keys())
            tree.findDiscarded(key, positionsOf(masters.of(key))).forEach(discarded::set);
        long acknowledgedCount = 0;
        long undecidedCount = 0;
        List<OtherWrites.Lost> lost = new ArrayList<>();
        for (int row = 0; row < positions.size(); row++) {
            Client client = clients.get(row);
            if (client.delivered.bytes() < replyEnds.get(row)) continue;
            if (resemblesWorkload.get(row) && isWorkloadKey.test(firstKeys.get(row))) continue;
            acknowledgedCount++;
            switch (fateOf(row, masters, discarded)) {
                case SURVIVED -> {}
                case UNKNOWN -> undecidedCount++;
                case LOST ->
                        lost.add(
                                new OtherWrites.Lost(
                                        commands.get(row),
                                        firstKeys.get(row),
                                        client.node.host().name(),
                                        nanos.get(row),
                                        client.isOperator,
                                        client.hasWaited));
            }
        }
        return new OtherWrites(acknowledgedCount, lost, undecidedCount);
    }

    private Fate fateOf(int row, FinalMasters masters, BitSet discarded) {
        DataTracker origin = clients.get(row).node;
        Local local = locals.get(row);
        if (local != null) {
            boolean isKept =
                    origin.host().isUp()
                            && origin.generation() == local.generation
                            && (local.isOnReplica || masters.all().contains(origin.host()));
            return isKept ? Fate.SURVIVED : Fate.UNKNOWN;
        }
        int position = positions.getInt(row);
        boolean isDiscarded =
                discarded.get(position)
                        || (keyless.get(row)
                                && !tree.wasHandedOver(position)
                                && !isInAny(masters.all(), position));
        if (!isDiscarded) return Fate.SURVIVED;
        // A node that is down or loading may have anything in its files.
        boolean mayReturn =
                masters.isVacant(origin.host(), firstKeys.get(row))
                        && (!world.hosts().stream().allMatch(FinalMasters::hasLoaded)
                                || isInAny(world.hosts(), position));
        return mayReturn ? Fate.UNKNOWN : Fate.LOST;
    }

    private boolean isInAny(List<Host> hosts, int change) {
        return positionsOf(hosts).stream().anyMatch(position -> tree.descends(position, change));
    }

    private List<Integer> positionsOf(Collection<Host> hosts) {
        return trackers.stream()
                .filter(tracker -> hosts.contains(tracker.host()))
                .map(DataTracker::position)
                .toList();
    }
}
