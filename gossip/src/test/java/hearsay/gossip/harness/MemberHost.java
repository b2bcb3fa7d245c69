package hearsay.gossip.harness;

import hearsay.gossip.eventlog.Level;
import hearsay.gossip.member.Effect;
import hearsay.gossip.member.Event;
import hearsay.gossip.member.Member;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.member.ReplicationStatus;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A simulated process that runs one member. It executes the member's effects and loses everything
/// but its nodes.conf in a crash.
///
/// Replication is modelled as an offset. The test advances a master's, and a replica copies its
/// master's on every tick while it can reach it.
public final class MemberHost {

    public final int number;
    public final Address address;
    public final List<String> eventLog = new ArrayList<>();
    public final List<Effect.Publish> published = new ArrayList<>();
    public SlotSet droppedSlots = SlotSet.EMPTY;
    public boolean paused;
    public long offset;

    /// The state that survives a crash: nodes.conf as last written, and as last synced.
    public @Nullable String savedConf;

    public @Nullable String syncedConf;

    /// Number of further effects to execute before crashing; -1 for never.
    public int effectsUntilCrash = -1;

    private final MemberCluster cluster;
    private @Nullable Member member;
    private @Nullable NodeId replicationSource;
    private long lastContactMillis;
    private boolean replicationUp;
    private long awaitedOffset = -1;
    int incarnation;

    MemberHost(MemberCluster cluster, int number, Address address) {
        this.cluster = cluster;
        this.number = number;
        this.address = address;
    }

    public Member member() {
        return Objects.requireNonNull(member, () -> this + " is down");
    }

    public boolean isUp() {
        return member != null;
    }

    public NodeId id() {
        return member().myId();
    }

    /// Starts the member from the saved nodes.conf, if there is one.
    void boot() {
        member =
                new Member(
                        cluster.settings,
                        address.withIp(""),
                        cluster.random.split(),
                        savedConf == null ? null : parseConf(savedConf),
                        cluster.now());
        replicationSource = null;
        replicationUp = false;
        lastContactMillis = 0;
        paused = false;
        awaitedOffset = -1;
        effectsUntilCrash = -1;
        int expectedIncarnation = ++incarnation;
        execute(member.start(cluster.now()));
        cluster.schedule(1 + cluster.random.nextInt(100), () -> tick(expectedIncarnation));
    }

    private static NodesConf parseConf(String text) {
        try {
            return NodesConf.parse(text);
        } catch (NodesConf.CorruptFileException corrupt) {
            throw new AssertionError("cannot read its own file:\n" + text, corrupt);
        }
    }

    void stop() {
        member = null;
        incarnation++;
    }

    private void tick(int expectedIncarnation) {
        if (expectedIncarnation != incarnation) return;
        replicate();
        on(new Event.Tick(status()));
        cluster.schedule(100, () -> tick(expectedIncarnation));
    }

    private void replicate() {
        if (replicationSource == null) return;
        var source = cluster.host(replicationSource);
        boolean up = source != null && source.isUp() && cluster.isReachable(this, source);
        if (up && source != null) {
            offset = source.offset;
            lastContactMillis = cluster.now();
        }
        replicationUp = up;
        if (awaitedOffset >= 0 && offset >= awaitedOffset) {
            awaitedOffset = -1;
            on(new Event.OffsetUpdated(offset));
        }
    }

    private ReplicationStatus status() {
        return new ReplicationStatus(offset, replicationUp, lastContactMillis, lastContactMillis);
    }

    public void on(Event event) {
        if (member != null) execute(member.on(event, cluster.now()));
    }

    /// Executes the effects of a command: `host.execute(host.member().meet(…))`.
    public void execute(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effectsUntilCrash == 0) {
                cluster.crash(this);
                return;
            }
            if (effectsUntilCrash > 0) effectsUntilCrash--;
            execute(effect);
        }
        if (member != null) cluster.checkInvariant(this);
    }

    private void execute(Effect effect) {
        switch (effect) {
            case Effect.OpenLink(long link, Address to) -> cluster.network.open(this, link, to);
            case Effect.CloseLink(long link) -> cluster.network.close(this, link);
            case Effect.Send(long link, var message) -> cluster.network.send(this, link, message);
            case Effect.Save(NodesConf conf, boolean sync) -> {
                savedConf = conf.text();
                if (sync) syncedConf = savedConf;
            }
            case Effect.AwaitSaved _ -> on(new Event.Saved());
            case Effect.ReplicateFrom(NodeId master, Address masterAddress) -> {
                replicationSource = master;
                assertAddress(masterAddress);
            }
            case Effect.ForgetOffset _ -> offset = 0;
            case Effect.BecomeMaster _ -> replicationSource = null;
            case Effect.DropKeysInSlots(SlotSet slots) -> droppedSlots = droppedSlots.union(slots);
            case Effect.DropAllKeys _ -> offset = 0;
            case Effect.CheckKeys _ -> {}
            case Effect.PauseClients _ -> {
                paused = true;
                cluster.schedule(0, () -> on(new Event.OffsetUpdated(offset)));
            }
            case Effect.ResumeClients _ -> paused = false;
            case Effect.AwaitOffset(long awaited) -> awaitedOffset = awaited;
            case Effect.Publish publish -> published.add(publish);
            case Effect.SlotsChanged _ -> {}
            case Effect.StateChanged _ -> {}
            case Effect.RecordEvent(var event) -> {
                if (event.level() != Level.UNLOGGED) eventLog.add(event.line());
                cluster.log(this, event.level() + " " + event.line());
            }
        }
    }

    private static void assertAddress(Address masterAddress) {
        if (masterAddress.ip().isEmpty())
            throw new AssertionError("asked to replicate without a master address");
    }

    @Override
    public String toString() {
        return "#" + number;
    }
}
