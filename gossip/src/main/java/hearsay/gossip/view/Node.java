package hearsay.gossip.view;

import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.eventlog.LoggedNodeName;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Role;
import hearsay.gossip.model.SlotSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The local view of one cluster node, which may be this node itself.
///
/// Plain mutable state, changed only by the owning member and never exposed. Changes that affect
/// heartbeats are reported to [KnownNodes]. Times are Unix time in milliseconds. In `pingSent` and
/// `pongReceived`, 0 means "none", as in Redis' output.
public final class Node {

    /// A time so far in the past that every timeout since then has expired.
    public static final long NEVER = Long.MIN_VALUE / 4;

    NodeId id;

    /// The table that contains this node at `position`; null before it is added and after it is
    /// removed.
    @Nullable KnownNodes nodes;

    int position = -1;

    /// Index in the [Roster][hearsay.gossip.bus.Roster] of known nodes, if one exists.
    int rank;

    private final boolean myself;
    private final long createdAt;

    // Identity and address.
    private NodeId shardId;
    private Address address = Address.NONE;
    private String nodename = "";
    private String zone = "";
    private boolean handshake;
    private boolean noAddress;

    /// True to send MEET instead of PING when the link opens.
    private boolean needsMeet;

    // Role and slots.
    private Role role = Role.UNKNOWN;
    private boolean noFailover;

    /// True if the node announces [NodeFlags#MY_MASTER_FAILED].
    private boolean sawMasterFail;

    /// True if the node announces [NodeFlags#REPEATED_MEET].
    private boolean acceptsRepeatedMeet;

    /// True if the node is a target for replica migration: it has, had, or is entitled to replicas.
    private boolean migrateTo;

    private long configEpoch;
    SlotSet slots = SlotSet.EMPTY;
    @Nullable Node master;

    /// Immutable and replaced on change: a large simulation has millions of these objects, each
    /// with at most a few replicas.
    List<Node> replicas = List.of();

    /// The replication offset that the node last reported.
    private long offset;

    // Health.
    private Health health = Health.OK;
    private long pingSent;
    long pongReceived;
    private long dataReceived = NEVER;
    private long failedAt = NEVER;

    /// Cached gossip entry; reset to null when the node changes.
    private @Nullable GossipEntry gossipEntry;

    /// Time of our last vote for one of this node's replicas.
    private long votedAt = NEVER;

    /// The outbound link, or 0 if there is none. Set while the link is still connecting.
    private long link;

    /// The inbound link, or 0 if there is none.
    private long inboundLink;

    /// The time of our last attempt to connect, if reconnects are throttled.
    private long connectAttemptAt = NEVER;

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

    /// Returns the availability zone that the node announces, or "".
    public String zone() {
        return zone;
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

    public boolean needsMeet() {
        return needsMeet;
    }

    public Role role() {
        return role;
    }

    public boolean isNoFailover() {
        return noFailover;
    }

    public boolean isMigrationTarget() {
        return migrateTo;
    }

    public long configEpoch() {
        return configEpoch;
    }

    public SlotSet slots() {
        return slots;
    }

    /// Returns the node's master, or null if it is a master or its master is unknown.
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

    /// Returns whether the node has any failure report, including expired ones.
    public boolean hasFailureReports() {
        return nodes != null && nodes.reports.hasReports(position);
    }

    /// Drops failure reports older than `validityMillis` and returns the number that remain.
    public int countFailureReports(long nowMillis, long validityMillis) {
        return nodes == null
                ? 0
                : nodes.reports.expireAndCount(position, nowMillis, validityMillis);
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

    /// Returns whether the node is a master that owns slots, and so counts toward the quorum.
    public boolean isVoter() {
        return role == Role.MASTER && !slots.isEmpty();
    }

    public boolean isFailed() {
        return health == Health.FAIL;
    }

    public boolean isSuspected() {
        return health == Health.PFAIL;
    }

    /// Returns the node's master if known, otherwise the node itself.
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
        if (needsMeet) flags |= NodeFlags.MEET;
        if (migrateTo) flags |= NodeFlags.MIGRATE_TO;
        if (noFailover) flags |= NodeFlags.NOFAILOVER;
        return flags;
    }

    /// Applies flags from gossip or a configuration file. Flags that are purely local are left
    /// unchanged.
    public void setFlags(int flags, long nowMillis) {
        if ((flags & NodeFlags.MASTER) != 0) role = Role.MASTER;
        if ((flags & NodeFlags.REPLICA) != 0) role = Role.REPLICA;
        if ((flags & NodeFlags.PFAIL) != 0) health = Health.PFAIL;
        if ((flags & NodeFlags.FAIL) != 0) markFailed(nowMillis);
        noAddress = (flags & NodeFlags.NOADDR) != 0;
        noFailover = (flags & NodeFlags.NOFAILOVER) != 0;
        migrateTo = (flags & NodeFlags.MIGRATE_TO) != 0;
        onDescriptionChanged();
    }

    public void markFailed(long nowMillis) {
        setHealth(Health.FAIL);
        failedAt = nowMillis;
    }

    /// Returns whether the node may appear in gossip. The address of a node with no link and no
    /// slots may be wrong.
    boolean isGossipable() {
        if (handshake || noAddress) return false;
        return link != 0 || !slots.isEmpty();
    }

    /// Returns the node's current gossip entry.
    public GossipEntry gossip() {
        long pingSeconds = pingSent / 1000;
        long pongSeconds = pongReceived() / 1000;
        if (gossipEntry == null)
            gossipEntry =
                    new GossipEntry(
                            id,
                            pingSeconds,
                            pongSeconds,
                            address.ip(),
                            address.port(),
                            address.tlsPort(),
                            address.busPort(),
                            flags());
        else gossipEntry = gossipEntry.at(pingSeconds, pongSeconds);
        return gossipEntry;
    }

    // ---- Changes. ----

    void setId(NodeId newId) {
        id = newId;
        onDescriptionChanged();
    }

    public void setAddress(Address address) {
        this.address = address;
        onDescriptionChanged();
    }

    public void setHandshake(boolean handshake) {
        this.handshake = handshake;
        onDescriptionChanged();
    }

    public void setNoAddress(boolean noAddress) {
        this.noAddress = noAddress;
        onDescriptionChanged();
    }

    public void setMeet(boolean needsMeet) {
        this.needsMeet = needsMeet;
        onChanged();
    }

    public void setRole(Role role) {
        this.role = role;
        onDescriptionChanged();
    }

    public void setMigrateTo(boolean migrateTo) {
        this.migrateTo = migrateTo;
        onDescriptionChanged();
    }

    public void setHealth(Health health) {
        this.health = health;
        onChanged();
    }

    public void setPingSent(long pingSent) {
        this.pingSent = pingSent;
        if (nodes != null) nodes.onPingChanged(this);
    }

    /// Records a PONG and clears the pending PING.
    public void recordPong(long nowMillis) {
        pingSent = 0;
        setPongReceived(nowMillis);
    }

    public void setLink(long link) {
        this.link = link;
        onChanged();
    }

    public void setNoFailover(boolean noFailover) {
        if (this.noFailover == noFailover) return;
        this.noFailover = noFailover;
        onDescriptionChanged();
    }

    public void setPongReceived(long pongReceived) {
        this.pongReceived = pongReceived;
        if (nodes != null) nodes.onPong(this);
    }

    // The remaining setters change fields that are not part of the node's gossip entry.

    public void setShardId(NodeId shardId) {
        if (this.shardId == shardId) return;
        boolean differs = !this.shardId.equals(shardId);
        this.shardId = shardId;
        if (differs) incrementVersion();
    }

    public void setZone(String zone) {
        if (this.zone.equals(zone)) return;
        this.zone = zone;
        incrementVersion();
    }

    public void setNodename(String nodename) {
        this.nodename = nodename;
        incrementVersion();
    }

    /// Sets the config epoch. A replica reports its master's epoch, which has no effect while it
    /// remains a replica. (After a restart, all replicas have 0 until they are heard from.)
    public void setConfigEpoch(long configEpoch) {
        this.configEpoch = configEpoch;
        if (!isReplica() || master == null || !replicas.isEmpty()) incrementVersion();
    }

    public void setOffset(long offset) {
        this.offset = offset;
    }

    public void setDataReceived(long dataReceived) {
        this.dataReceived = dataReceived;
    }

    /// Records the arrival of a packet that reports replication offset `offset`.
    public void recordPacket(long offset, long nowMillis) {
        this.offset = offset;
        dataReceived = nowMillis;
    }

    public void setVotedAt(long votedAt) {
        this.votedAt = votedAt;
    }

    public long connectAttemptAt() {
        return connectAttemptAt;
    }

    public void setConnectAttemptAt(long nowMillis) {
        connectAttemptAt = nowMillis;
    }

    public boolean acceptsRepeatedMeet() {
        return acceptsRepeatedMeet;
    }

    public void setAcceptsRepeatedMeet(boolean acceptsRepeatedMeet) {
        this.acceptsRepeatedMeet = acceptsRepeatedMeet;
    }

    public boolean sawMasterFail() {
        return sawMasterFail;
    }

    public void setSawMasterFail(boolean sawMasterFail) {
        if (this.sawMasterFail == sawMasterFail) return;
        this.sawMasterFail = sawMasterFail;
        incrementVersion();
    }

    public void setInboundLink(long inboundLink) {
        this.inboundLink = inboundLink;
    }

    void setSlots(SlotSet slots) {
        this.slots = slots;
        onDescriptionChanged();
    }

    /// Adopts the equal slot set that the node itself sent, so that all views share one instance.
    /// Skips a redundant write, because the garbage collector tracks every reference write.
    public void intern(SlotSet sameSlots) {
        if (slots != sameSlots) slots = sameSlots;
    }

    /// Adopts the equal address of the node's link, so that later comparisons are by reference.
    public void intern(Address sameAddress) {
        if (address.ip() != sameAddress.ip()) address = sameAddress;
    }

    /// Records a master's failure report about this node. Returns true if it is new.
    public boolean addFailureReport(Node reporter, long nowMillis) {
        if (nodes == null || reporter.nodes != nodes) return false;
        boolean isFirst = !hasFailureReports();
        boolean isNew = nodes.reports.add(reporter.position, position, nowMillis);
        if (isFirst) onChanged();
        return isNew;
    }

    /// Removes a master's failure report about this node. Returns true if there was one.
    public boolean removeFailureReport(Node reporter) {
        if (nodes == null || reporter.nodes != nodes) return false;
        return nodes.reports.remove(reporter.position, position);
    }

    void setMaster(@Nullable Node master) {
        this.master = master;
        incrementVersion();
    }

    /// Signals a change in the fields that a node announces about itself.
    private void onDescriptionChanged() {
        onChanged();
        incrementVersion();
    }

    private void incrementVersion() {
        if (nodes != null) nodes.incrementVersion();
    }

    private void onChanged() {
        gossipEntry = null;
        if (nodes != null) nodes.onChanged(this);
    }

    /// Returns the node's current name as it appears in Redis' log.
    public LoggedNodeName name() {
        return new LoggedNodeName(id, nodename);
    }

    @Override
    public String toString() {
        return name().toString();
    }
}
