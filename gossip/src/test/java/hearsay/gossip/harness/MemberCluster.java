package hearsay.gossip.harness;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.member.GossipSettings;
import hearsay.gossip.member.Member;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A test cluster of N members with a simulated network and a virtual clock. All randomness comes
/// from the seed, so runs are reproducible.
///
/// It checks one invariant at every step: no two nodes own the same slot in the same epoch.
public final class MemberCluster {

    private static final long START = 1_700_000_000_000L;

    /// The sample of slots on which the invariant is checked.
    private static final int[] SAMPLED_SLOTS = {0, 4000, 6000, 9000, 11000, 16383};

    private record ScheduledTask(long at, long sequence, Runnable action) {}

    private record Ownership(int slot, long epoch) {}

    public GossipSettings settings;
    public final List<MemberHost> hosts = new ArrayList<>();
    final SplittableRandom random;
    final MemberNetwork network = new MemberNetwork(this);
    private final PriorityQueue<ScheduledTask> tasks =
            new PriorityQueue<>((a, b) ->
                    a.at != b.at ? Long.compare(a.at, b.at) : Long.compare(a.sequence, b.sequence));
    private final Map<Ownership, NodeId> owners = new LinkedHashMap<>();
    private final StringBuilder log = new StringBuilder();
    private int[] partitionOf = {};
    private long now = START;
    private long sequence;

    public MemberCluster(long seed, int size, GossipSettings settings) {
        this.random = new SplittableRandom(seed);
        this.settings = settings;
        for (int i = 0; i < size; i++) {
            hosts.add(
                    new MemberHost(
                            this, i, Address.of("10.0." + i / 250 + "." + (i % 250 + 1), 6379)));
        }
        heal();
        for (MemberHost host : hosts) host.boot();
    }

    /// Creates a converged cluster of `masterCount` masters, with equal shares of the slots and
    /// `replicasPerMaster` replicas each. The replicas of master `m` are `masterCount + m`, `2 *
    /// masterCount + m` and so on.
    public static MemberCluster createFormed(
            long seed, int masterCount, int replicasPerMaster, GossipSettings settings) {
        var cluster = new MemberCluster(seed, masterCount * (1 + replicasPerMaster), settings);
        for (int i = 0; i < cluster.hosts.size(); i++) {
            var host = cluster.hosts.get(i);
            host.execute(host.member().setConfigEpoch(i + 1, cluster.now));
            if (i >= masterCount) continue;
            int first = Slot.COUNT * i / masterCount;
            int last = Slot.COUNT * (i + 1) / masterCount - 1;
            host.execute(host.member().addSlots(List.of(new SlotRange(first, last)), cluster.now));
            host.offset = 100;
        }
        cluster.meetAll();
        cluster.await("a full mesh", 20_000, cluster::isFullMesh);
        for (int i = masterCount; i < cluster.hosts.size(); i++) {
            var host = cluster.hosts.get(i);
            var master = cluster.hosts.get(i % masterCount).id().hex();
            host.execute(host.member().replicate(master, true, cluster.now));
        }
        cluster.await("agreement", 20_000, cluster::isConverged);
        cluster.run(2 * settings.nodeTimeoutMillis());
        return cluster;
    }

    /// Makes the first host MEET all others. Gossip does the rest.
    public void meetAll() {
        var first = hosts.getFirst();
        for (MemberHost other : hosts.subList(1, hosts.size())) {
            var at = other.address;
            first.execute(first.member().meet(at.ip(), at.port(), at.busPort(), now));
        }
    }

    public long now() {
        return now;
    }

    void schedule(long delayMillis, Runnable action) {
        tasks.add(new ScheduledTask(now + delayMillis, sequence++, action));
    }

    public void run(long millis) {
        long until = now + millis;
        runUntil(millis, () -> false);
        now = until;
    }

    /// Runs until `condition` holds. Returns the elapsed milliseconds, or -1 if `limitMillis`
    /// passes first.
    public long runUntil(long limitMillis, BooleanSupplier condition) {
        long start = now;
        while (!condition.getAsBoolean()) {
            var task = tasks.peek();
            if (task == null || task.at() > start + limitMillis) return -1;
            tasks.remove();
            now = task.at();
            task.action().run();
        }
        return now - start;
    }

    public long await(String description, long limitMillis, BooleanSupplier condition) {
        long elapsedMillis = runUntil(limitMillis, condition);
        if (elapsedMillis < 0)
            throw new AssertionError("no " + description + " within " + limitMillis + "\n" + log);
        return elapsedMillis;
    }

    // ---- Faults. ----

    public void crash(MemberHost host) {
        network.disconnect(host);
        host.stop();
        log(host, "crashed");
    }

    /// Restarts a host from its nodes.conf.
    ///
    /// @param loseUnsyncedWrites whether writes that were not synced are lost
    public void restart(MemberHost host, boolean loseUnsyncedWrites) {
        if (loseUnsyncedWrites && host.syncedConf != null) host.savedConf = host.syncedConf;
        log(host, "restarts");
        host.boot();
    }

    /// Partitions the network between the given hosts and all others.
    public void isolate(MemberHost... isolated) {
        partitionOf = new int[hosts.size()];
        for (MemberHost host : isolated) partitionOf[host.number] = 1;
        log(isolated[0], "isolated: " + Arrays.toString(isolated));
    }

    public void heal() {
        partitionOf = new int[hosts.size()];
    }

    public boolean isReachable(MemberHost a, MemberHost b) {
        return partitionOf[a.number] == partitionOf[b.number];
    }

    public void setNetworkRule(MemberNetwork.Rule rule) {
        network.rule = rule;
    }

    /// Drops each message with the given probability, and delays the others by up to
    /// `maxDelayMillis`.
    public void setLossAndDelay(double lossProbability, int maxDelayMillis) {
        network.rule =
                (_, _, _) ->
                        random.nextDouble() < lossProbability
                                ? MemberNetwork.LOST
                                : 1 + random.nextInt(maxDelayMillis);
    }

    /// Drops all messages of this type, and no others.
    public void dropMessages(Class<? extends BusMessage> type) {
        network.rule = (_, _, message) -> type.isInstance(message) ? MemberNetwork.LOST : 1;
    }

    // ---- Queries. ----

    public @Nullable MemberHost host(NodeId id) {
        for (MemberHost host : hosts) if (host.isUp() && host.id().equals(id)) return host;
        return null;
    }

    @Nullable MemberHost hostAt(Address address) {
        for (MemberHost host : hosts) {
            boolean matches =
                    host.address.ip().equals(address.ip())
                            && host.address.busPort() == address.busPort();
            if (matches) return host;
        }
        return null;
    }

    /// Returns whether every node knows every other by its real ID and is connected to it in both
    /// directions.
    public boolean isFullMesh() {
        for (MemberHost host : hosts) {
            var lines = host.member().nodes(false).lines().toList();
            if (lines.size() != hosts.size()) return false;
            for (String line : lines) {
                if (line.contains("handshake") || line.contains("disconnected")) return false;
            }
            if (host.member().links().size() != 2 * (hosts.size() - 1)) return false;
        }
        return true;
    }

    /// Returns whether all running nodes report "ok" and agree on the owners of the slots. Checks
    /// every 16th slot.
    public boolean isConverged() {
        Member reference = null;
        for (MemberHost host : hosts) {
            if (!host.isUp()) continue;
            var member = host.member();
            if (!member.isOk()) return false;
            if (reference == null) reference = member;
            for (int slot = 0; slot < Slot.COUNT; slot += 16) {
                var owner = member.ownerOf(slot);
                if (owner == null || !owner.equals(reference.ownerOf(slot))) return false;
            }
        }
        return true;
    }

    void checkInvariant(MemberHost host) {
        var member = host.member();
        if (!member.isMaster()) return;
        for (int slot : SAMPLED_SLOTS) {
            if (!member.mySlots().contains(slot)) continue;
            var previousOwner =
                    owners.putIfAbsent(new Ownership(slot, member.myConfigEpoch()), member.myId());
            if (previousOwner != null && !previousOwner.equals(member.myId())) {
                throw new AssertionError(
                        "%s and %s both own slot %d under epoch %d%n%s"
                                .formatted(
                                        previousOwner,
                                        member.myId(),
                                        slot,
                                        member.myConfigEpoch(),
                                        log));
            }
        }
    }

    void log(MemberHost host, String line) {
        log.append("%8d %s %s%n".formatted(now - START, host, line));
    }

    /// Returns the full event log, for the message of a failed test.
    public String log() {
        return log.toString();
    }
}
