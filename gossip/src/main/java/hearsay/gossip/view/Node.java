package hearsay.gossip.view;

import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.diary.Name;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;
import hearsay.gossip.model.SlotSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What I know of one node of the cluster; of myself too.
///
/// Plain state, changed by the member that owns it and never handed out. [KnownNodes] hears of the
/// changes that heartbeats tell. Times are Unix time in milliseconds; of `pingSent` and
/// `pongReceived` 0 means "none", as Redis shows it.
public final class Node {

    /// A time so long ago that any delay since then has passed.
    public static final long NEVER = Long.MIN_VALUE / 4;

    NodeId id;

    /// Among whom it is known, and where there; null before and after.
    @Nullable KnownNodes nodes;

    int position = -1;

    /// Its place in the [Roster][hearsay.gossip.bus.Roster] of those that I know, if there is one.
    int rank;

    private final boolean myself;
    private final long createdAt;

    // Who it is and where.
    private NodeId shardId;
    private Address address = Address.NONE;
    private String nodename = "";
    private boolean handshake;
    private boolean noAddress;

    /// Say MEET, not PING, when the link opens.
    private boolean meet;

    // What it does.
    private Role role = Role.UNKNOWN;
    private boolean noFailover;

    /// Replicas of others may move here: it has, or had, or was promised replicas.
    private boolean migrateTo;

    private long configEpoch;
    SlotSet slots = SlotSet.EMPTY;
    @Nullable Node master;

    /// Replaced when it changes: of the millions of nodes in a large world none has more than a
    /// few.
    List<Node> replicas = List.of();

    /// Replication offset as it last told us.
    private long offset;

    // How it is.
    private Health health = Health.OK;
    private long pingSent;
    long pongReceived;
    private long dataReceived = NEVER;
    private long failedAt = NEVER;

    /// What heartbeats said of it last, null since it changed.
    private @Nullable GossipEntry told;

    /// When I last voted for one of its replicas.
    private long votedAt = NEVER;

    /// My link to it, 0 while there is none. A link that is still opening counts.
    private long link;

    /// Its link to me, 0 while there is none.
    private long inboundLink;

    public Node(NodeId id, NodeId shardId, boolean myself, long nowMillis) {
        this.id = id;
        this.shardId = shardId;
        this.myself = myself;
        this.createdAt = nowMillis;
    }

    public NodeId id() {
        return id;
    }

    public boolean isMyself() {
        return myself;
    }

    public long createdAt() {
        return createdAt;
    }

    public NodeId shardId() {
        return shardId;
    }

    public Address address() {
        return address;
    }

    public String nodename() {
        return nodename;
    }

    public boolean isInHandshake() {
        return handshake;
    }

    public boolean hasNoAddress() {
        return noAddress;
    }

    public boolean awaitsMeet() {
        return meet;
    }

    public Role role() {
        return role;
    }

    public boolean neverFailsOver() {
        return noFailover;
    }

    public boolean attractsReplicas() {
        return migrateTo;
    }

    public long configEpoch() {
        return configEpoch;
    }

    public SlotSet slots() {
        return slots;
    }

    /// Whom it replicates: null for a master, and for a replica whose master I do not know.
    public @Nullable Node master() {
        return master;
    }

    public List<Node> replicas() {
        return replicas;
    }

    public long offset() {
        return offset;
    }

    public Health health() {
        return health;
    }

    /// Whether any master complains of it, or did so too long ago to count.
    public boolean isAccused() {
        return nodes != null && nodes.reports.isAccused(position);
    }

    /// How many masters have complained of it within that time; older reports are dropped.
    public int reports(long nowMillis, long validityMillis) {
        return nodes == null ? 0 : nodes.reports.count(position, nowMillis, validityMillis);
    }

    public long failedAt() {
        return failedAt;
    }

    public long votedAt() {
        return votedAt;
    }

    public long link() {
        return link;
    }

    public long inboundLink() {
        return inboundLink;
    }

    public long pingSent() {
        return pingSent;
    }

    public long dataReceived() {
        return dataReceived;
    }

    public long pongReceived() {
        return nodes == null ? pongReceived : nodes.pongReceived(this);
    }

    public boolean isMaster() {
        return role == Role.MASTER;
    }

    public boolean isReplica() {
        return role == Role.REPLICA;
    }

    /// A master that owns slots: one of those whose majority decides.
    public boolean isVoter() {
        return role == Role.MASTER && !slots.isEmpty();
    }

    public boolean isFailed() {
        return health == Health.FAIL;
    }

    public boolean isSuspected() {
        return health == Health.PFAIL;
    }

    /// Its master if that is known, else itself.
    public Node shardMaster() {
        return master == null ? this : master;
    }

    public int flags() {
        int flags =
                switch (role) {
                    case UNKNOWN -> 0;
                    case MASTER -> NodeFlags.MASTER;
                    case REPLICA -> NodeFlags.REPLICA;
                };
        if (health == Health.PFAIL) flags |= NodeFlags.PFAIL;
        if (health == Health.FAIL) flags |= NodeFlags.FAIL;
        if (myself) flags |= NodeFlags.MYSELF;
        if (handshake) flags |= NodeFlags.HANDSHAKE;
        if (noAddress) flags |= NodeFlags.NOADDR;
        if (meet) flags |= NodeFlags.MEET;
        if (migrateTo) flags |= NodeFlags.MIGRATE_TO;
        if (noFailover) flags |= NodeFlags.NOFAILOVER;
        return flags;
    }

    /// Takes over what gossip or a file says; what only I can know of a node is left alone.
    public void setFlags(int flags, long nowMillis) {
        if ((flags & NodeFlags.MASTER) != 0) role = Role.MASTER;
        if ((flags & NodeFlags.REPLICA) != 0) role = Role.REPLICA;
        if ((flags & NodeFlags.PFAIL) != 0) health = Health.PFAIL;
        if ((flags & NodeFlags.FAIL) != 0) fail(nowMillis);
        noAddress = (flags & NodeFlags.NOADDR) != 0;
        noFailover = (flags & NodeFlags.NOFAILOVER) != 0;
        migrateTo = (flags & NodeFlags.MIGRATE_TO) != 0;
        redescribed();
    }

    public void fail(long nowMillis) {
        setHealth(Health.FAIL);
        failedAt = nowMillis;
    }

    /// Whether heartbeats may speak of it. An address without a link and without slots may be
    /// wrong.
    boolean isWorthTelling() {
        if (handshake || noAddress) return false;
        return link != 0 || !slots.isEmpty();
    }

    /// What heartbeats say of it now.
    public GossipEntry gossip() {
        long pingSeconds = pingSent / 1000;
        long pongSeconds = pongReceived() / 1000;
        if (told == null)
            told =
                    new GossipEntry(
                            id,
                            pingSeconds,
                            pongSeconds,
                            address.ip(),
                            address.port(),
                            address.tlsPort(),
                            address.busPort(),
                            flags());
        else told = told.at(pingSeconds, pongSeconds);
        return told;
    }

    // ---- Changes. ----

    void setId(NodeId newId) {
        id = newId;
        redescribed();
    }

    public void setAddress(Address address) {
        this.address = address;
        redescribed();
    }

    public void setHandshake(boolean handshake) {
        this.handshake = handshake;
        redescribed();
    }

    public void setNoAddress(boolean noAddress) {
        this.noAddress = noAddress;
        redescribed();
    }

    public void setMeet(boolean meet) {
        this.meet = meet;
        changed();
    }

    public void setRole(Role role) {
        this.role = role;
        redescribed();
    }

    public void setMigrateTo(boolean migrateTo) {
        this.migrateTo = migrateTo;
        redescribed();
    }

    public void setHealth(Health health) {
        this.health = health;
        changed();
    }

    public void setPingSent(long pingSent) {
        this.pingSent = pingSent;
        if (nodes != null) nodes.pinged(this);
    }

    /// It answers, and owes no other answer.
    public void answered(long nowMillis) {
        pingSent = 0;
        setPongReceived(nowMillis);
    }

    public void setLink(long link) {
        this.link = link;
        changed();
    }

    public void setNoFailover(boolean noFailover) {
        if (this.noFailover == noFailover) return;
        this.noFailover = noFailover;
        redescribed();
    }

    public void setPongReceived(long pongReceived) {
        this.pongReceived = pongReceived;
        if (nodes != null) nodes.heard(this);
    }

    // What follows is not told in heartbeats about it.

    public void setShardId(NodeId shardId) {
        if (this.shardId == shardId) return;
        boolean isAnother = !this.shardId.equals(shardId);
        this.shardId = shardId;
        if (isAnother) newEdition();
    }

    public void setNodename(String nodename) {
        this.nodename = nodename;
        newEdition();
    }

    /// That of a replica is its master's: nothing follows from it as long as it is one. (After a
    /// restart all replicas have 0 until they are heard.)
    public void setConfigEpoch(long configEpoch) {
        this.configEpoch = configEpoch;
        if (!isReplica() || master == null || !replicas.isEmpty()) newEdition();
    }

    public void setOffset(long offset) {
        this.offset = offset;
    }

    public void setDataReceived(long dataReceived) {
        this.dataReceived = dataReceived;
    }

    /// Something came from it, by which its data are at `offset`.
    public void heardData(long offset, long nowMillis) {
        this.offset = offset;
        dataReceived = nowMillis;
    }

    public void setVotedAt(long votedAt) {
        this.votedAt = votedAt;
    }

    public void setInboundLink(long inboundLink) {
        this.inboundLink = inboundLink;
    }

    void setSlots(SlotSet slots) {
        this.slots = slots;
        redescribed();
    }

    /// It claims the same slots itself: one object in all views from now on. Written only if it is
    /// another, for the collector looks at all that is written.
    public void share(SlotSet sameSlots) {
        if (slots != sameSlots) slots = sameSlots;
    }

    /// Its link says the same: from now on they are compared by their identity.
    public void share(Address sameAddress) {
        if (address.ip() != sameAddress.ip()) address = sameAddress;
    }

    /// A master says that it cannot reach it; returns whether that is new.
    public boolean reportedBy(Node reporter, long nowMillis) {
        if (nodes == null || reporter.nodes != nodes) return false;
        boolean isFirst = !isAccused();
        boolean isNew = nodes.reports.add(reporter.position, position, nowMillis);
        if (isFirst) changed();
        return isNew;
    }

    /// A master says that it reaches it; returns whether it had said the opposite.
    public boolean clearedBy(Node reporter) {
        if (nodes == null || reporter.nodes != nodes) return false;
        return nodes.reports.remove(reporter.position, position);
    }

    void setMaster(@Nullable Node master) {
        this.master = master;
        newEdition();
    }

    /// Something has changed of what nodes say of themselves.
    private void redescribed() {
        changed();
        newEdition();
    }

    private void newEdition() {
        if (nodes != null) nodes.newEdition();
    }

    private void changed() {
        told = null;
        if (nodes != null) nodes.changed(this);
    }

    /// As Redis' log names it, now.
    public Name name() {
        return new Name(id, nodename);
    }

    @Override
    public String toString() {
        return name().toString();
    }
}
