package hearsay.node.replication;

import hearsay.node.cluster.Membership;
import hearsay.node.config.HostPort;
import hearsay.node.config.ReplicationSettings;
import hearsay.node.info.InfoText;
import hearsay.node.persistence.LoadProgress;
import hearsay.node.persistence.SnapshotHead;
import hearsay.node.resp.Replies;
import hearsay.node.script.Functions;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.server.TurnPart;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A node's part in replication: it follows a master or is one, and in both cases may be followed.
///
/// The shell calls [#advance] as long as [#hasWork] says so; the cluster, or REPLICAOF, calls
/// [#replicateFrom] and [#becomeMaster].
///
/// Source: Redis documentation of replication; protocol as of Redis 7.2.
public final class Replication implements TurnPart.Sending {

    /// What [hearsay.node.server.MemoryUse] calls the backlog.
    public static final String BACKLOG = "replication.backlog";

    private final Server server;
    private final Replicas replicas;
    private final ReplicationStream stream;
    private final OwnStream ownStream;
    private final Replacement replacement;
    private final AwaitedOffsets awaited;
    private final SlotOrders slotOrders;
    private final Handover handover;
    private final NodeRole role;
    private final Psync psync;
    private @Nullable Membership membership;
    private @Nullable SnapshotFiles files;

    /// The offset up to which the append-only file has the stream for good, -1 without one.
    private long filedOffset = -1;

    private long lastSecond;

    /// Where the stream was when the last turn ended.
    private long endedOffset;

    /// @param functions which are data too, and go with it
    public Replication(Server server, Functions functions) {
        this.server = server;
        replicas =
                new Replicas(server, functions, this::files, this::streamDatabase, new Followed());
        stream = replicas.stream();
        ownStream = new OwnStream(server, replicas, this::isMaster);
        awaited = new AwaitedOffsets(server.waiting(), replicas);
        slotOrders =
                new SlotOrders(
                        replicas,
                        server.waiting(),
                        server.clock(),
                        server.pause(),
                        this::isMaster,
                        ownStream::append);
        handover = new Handover(server, replicas, new HandedOver());
        replacement =
                new Replacement(
                        server.keyspaces(),
                        server.changes(),
                        server.clock(),
                        functions,
                        replicas,
                        this::files);
        role =
                new NodeRole(
                        server,
                        replicas,
                        ownStream,
                        replacement,
                        awaited,
                        handover,
                        this::hasObeyed);
        psync = new Psync(server, replicas, ownStream, role, handover);
        server.memory().count(BACKLOG, ownStream::memory);
        server.memory().countForReplicas(ownStream::keptForReplicas);
        server.debugHooks().on("CHANGE-REPL-ID", words -> stream.rename());
        server.settings()
                .whenChanged(
                        List.of(
                                "min-replicas-to-write",
                                "min-replicas-max-lag",
                                "replica-read-only",
                                "replica-serve-stale-data"),
                        changed -> replicas.countGood());
        server.settings()
                .whenChanged(List.of("repl-backlog-size"), changed -> stream.resizeBacklog());
    }

    /// From now on this node is part of a cluster, which has to hear when its data is another's.
    public void join(Membership newMembership) {
        membership = newMembership;
        slotOrders.join(newMembership);
        replacement.join(newMembership);
    }

    // What it is.

    public boolean isMaster() {
        return role.isMaster();
    }

    /// The link to our master, if we have one.
    public @Nullable MasterLink master() {
        return role.master();
    }

    /// The master that this node follows, as `replicaof` has it.
    public Optional<HostPort> masterAddress() {
        return Optional.ofNullable(master()).map(link -> new HostPort(link.host(), link.port()));
    }

    /// Sends a client of a replica to its master: `REDIRECT 127.0.0.1:6379`. Null while this node
    /// hands its place over: the other one may refuse it, and would send the client back.
    public @Nullable String masterInstead() {
        if (handover.isAsking()) return null;
        return masterAddress().map(AwaitedOffsets::redirect).orElse(null);
    }

    public Replicas replicas() {
        return replicas;
    }

    /// Clients that wait for replicas, or for the disk.
    public AwaitedOffsets awaited() {
        return awaited;
    }

    /// Orders about slots for our replicas.
    public SlotOrders slotOrders() {
        return slotOrders;
    }

    /// How clients become replicas of this node.
    public Psync psync() {
        return psync;
    }

    /// FAILOVER.
    public Handover handover() {
        return handover;
    }

    public ReplicationStream stream() {
        return stream;
    }

    /// How far this node's data is: what it wrote, or has obeyed, of the stream.
    public long offset() {
        return stream.offset();
    }

    /// The same as others are to count it: a replica whose master could not go on with its history
    /// has nothing of the new one before all data is there, and must not outrank those who have.
    public long reachedOffset() {
        return master() == null || stream.isResumable() ? offset() : 0;
    }

    /// Whether a master's data is being loaded.
    public boolean isLoading() {
        var link = master();
        return link != null && link.isLoading();
    }

    /// Whether that is done beside the former data, which is served meanwhile.
    public boolean isLoadingAside() {
        var link = master();
        return link != null && link.isLoadingAside();
    }

    /// How far data is loaded that comes from a master without a file between; null if none does.
    public @Nullable LoadProgress loadProgress() {
        var link = master();
        return link == null ? null : link.loadProgress();
    }

    /// What keeps snapshots in files.
    public void files(SnapshotFiles newFiles) {
        files = newFiles;
    }

    private SnapshotFiles files() {
        return Objects.requireNonNull(files, "no storage");
    }

    private ReplicationSettings settings() {
        return server.settings().replication();
    }

    // Changes of role.

    /// Follows this master; does nothing if it does so already. If all goes well only what is
    /// missing is transferred.
    public void replicateFrom(String host, int port) {
        role.replicateFrom(host, port);
    }

    /// Follows no master any more. Nodes that followed the same master can go on with this one.
    public void becomeMaster() {
        role.becomeMaster();
    }

    /// Takes the role that redis.conf or nodes.conf give it. Before data are loaded: only a master
    /// may drop keys whose time is over, and begins a history of its own.
    public void begin() {
        role.begin(membership != null && !membership.member().isMaster());
    }

    /// The data on disk are this moment of that stream, which can be gone on with.
    public void resume(String id, long offset, int database) {
        stream.resume(id, offset, database, !isMaster());
        ownStream.adjust();
    }

    /// All data is there that was on disk: now its master may be asked for what is missing.
    public void loaded() {
        var link = master();
        if (link != null) link.connect();
    }

    /// Calls these when a master's data begins to be loaded, and when it has replaced all that was
    /// here; or when that will not happen any more, as there is no master.
    public void whenReplacing(Runnable begins, Runnable isOver) {
        replacement.when(begins, isOver);
    }

    /// The append-only file has the stream up to this offset, for good; -1 if there is none any
    /// more. Clients may have waited for that.
    public void filed(long offset) {
        filedOffset = offset;
        awaited.answer();
    }

    /// The node ends: its link to its master is closed, and not opened again.
    public void leaveMaster() {
        var link = master();
        if (link != null) link.abandon();
    }

    // Called by the server.

    @Override
    public boolean isAtRest() {
        return !isLoading()
                && !hasWork()
                && !handover.isRunning()
                && replicas.isAtRest()
                && (master() == null || master().isUp());
    }

    @Override
    public void tick(long nowMillis) {
        replicas.everyTick();
        var link = master();
        if (link != null) link.everyTick();
        if (nowMillis - lastSecond < 1000) return;
        lastSecond = nowMillis - nowMillis % 100;
        if (link != null) link.everySecond();
        boolean mayPing = handover.isEndless() || !slotOrders.mustWait();
        replicas.everySecond(isMaster() && mayPing);
        ownStream.everySecond();
        role.adjustConditions();
    }

    /// The master hears that its replica lives, and what it sends is read.
    @Override
    public void tickWhileLoading(long nowMillis) {
        var link = master();
        if (link == null || !link.isLoading()) return;
        link.everyTick();
        if (nowMillis - lastSecond < 1000) return;
        lastSecond = nowMillis - nowMillis % 100;
        link.everySecond();
    }

    @Override
    public void endTurn() {
        slotOrders.repeatOwed();
        handover.check();
        endedOffset = stream.offset();
        replicas.endTurn();
    }

    /// Replicas are sent what is new, and our master hears how far we are.
    @Override
    public void send() {
        replicas.send();
        var link = master();
        if (link != null) link.send(endedOffset, filedOffset);
    }

    /// Whether a snapshot could be sent on at once.
    public boolean hasWork() {
        return replicas.hasWork();
    }

    /// Sends a slice of a snapshot.
    public void advance() {
        replicas.advance();
    }

    /// Whether a replica has not yet acknowledged everything.
    @Override
    public boolean isBusy() {
        return !replicas.areInSync();
    }

    @Override
    public void hurry() {
        replicas.askForLastAcks();
    }

    /// A session that begins anew is the same replica as before.
    @Override
    public void forget(Session session) {
        if (!session.isOver()) return;
        replicas.gone(session);
        var link = master();
        if (link != null) link.closed(session);
    }

    // The stream.

    /// Which moment of the stream this node's data is, for a snapshot of it; null if no replica
    /// could go on from there.
    public SnapshotHead.@Nullable Moment moment() {
        boolean isKnown = isMaster() ? stream.backlog() != null : stream.isResumable();
        return isKnown
                ? new SnapshotHead.Moment(stream.history().id(), stream.offset(), streamDatabase())
                : null;
    }

    /// The database that the stream's next command is for.
    public int streamDatabase() {
        if (isMaster()) return stream.selectedDatabase();
        var link = master();
        var session = link == null ? null : link.session();
        return session == null ? stream.resumedDatabase() : session.database();
    }

    /// Our master is to hear how far we are: at the end of the turn, when what we have done is on
    /// disk, if it has to be.
    public void acknowledge() {
        var link = master();
        if (link != null) link.acknowledge();
    }

    /// The session of my master, which had to wait for the end of a pause, may go on.
    public void resume(Session session) {
        var link = master();
        if (link != null) link.resume(session);
    }

    // What there is to tell.

    /// INFO's section on replication.
    public void describe(InfoText text) {
        long now = server.nowMillis();
        var version = server.settings().server().version();
        text.line("role", isMaster() ? "master" : "slave");
        var link = master();
        if (link != null) {
            ReplicationInfo.master(link, reachedOffset(), settings(), now, version, text);
        }
        ReplicationInfo.replicas(replicas, settings(), now, version, text);
        ReplicationInfo.stream(stream, handover.stateName(), settings().backlogSize(), text);
    }

    /// ROLE.
    public void describe(Replies reply) {
        var link = master();
        if (link == null) ReplicationRole.ofMaster(offset(), replicas, reply);
        else ReplicationRole.ofReplica(link, offset(), reply);
    }

    private final class Followed implements Replicas.Listener {

        @Override
        public void acknowledged() {
            awaited.answer();
        }

        @Override
        public void counted() {
            role.adjustConditions();
        }

        @Override
        public void joined() {
            slotOrders.repeat();
        }
    }

    /// The master's stream was obeyed: a manual failover may have waited for that.
    private void hasObeyed() {
        if (membership != null) membership.checkOffset(server.nowMillis());
    }

    private final class HandedOver implements Handover.Role {

        @Override
        public boolean isMaster() {
            return role.isMaster();
        }

        @Override
        public void replicate(HostPort master) {
            role.replicateFrom(master.host(), master.port());
            server.settings().assign("replicaof", master.host(), Integer.toString(master.port()));
        }

        @Override
        public void becomeMaster() {
            role.becomeMaster();
            server.settings().assign("replicaof", "no", "one");
        }
    }
}
