package hearsay.sentinel.member;

import hearsay.gossip.eventlog.Level;
import hearsay.gossip.version.Difference;
import hearsay.sentinel.hello.Hello;
import hearsay.sentinel.member.SentinelEffect.LinkKind;
import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.watch.Instance;
import hearsay.sentinel.watch.InstanceLink;
import hearsay.sentinel.watch.Master;
import hearsay.sentinel.watch.PeerSentinel;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Manages the connections to all monitored instances and their pending requests.
final class InstanceConnections {

    /// The purpose of a request, which determines how its reply is handled.
    enum Purpose {
        /// The reply is ignored; the effect shows in the next INFO.
        DISCARD,
        PING,
        INFO,
        HELLO,
        ASK,
        SUBSCRIBE
    }

    /// A request awaiting its reply.
    record PendingRequest(Purpose purpose, Instance instance) {}

    /// A connection and its pending requests.
    private static final class Connection {
        final InstanceLink link;
        final Instance opener;
        final LinkKind kind;
        final TreeMap<Long, PendingRequest> pending = new TreeMap<>();
        boolean established;

        Connection(InstanceLink link, Instance opener, LinkKind kind) {
            this.link = link;
            this.opener = opener;
            this.kind = kind;
        }
    }

    private static final int CLIENT_NAME_ID_LENGTH = 8;
    private static final int PUBSUB_TIMEOUT_PERIODS = 3;

    private final SentinelCore core;
    private final TreeMap<Long, Connection> connections = new TreeMap<>();
    private long lastConnectionId = InstanceLink.NONE;
    private long lastRequestId;

    InstanceConnections(SentinelCore core) {
        this.core = core;
    }

    // ---- Opening. ----

    /// Opens any missing connections, at most once a second.
    void reconnect(Instance instance) {
        var link = instance.link;
        if (!link.disconnected || instance.address.port() == 0) return;
        if (core.now - link.lastReconnect < core.periods.ping()) return;
        link.lastReconnect = core.now;
        if (link.commands == InstanceLink.NONE) {
            refreshAddress(instance);
            // A name that has never been resolved gives no address to connect to.
            if (instance.address.ip().isEmpty()) return;
            openCommandLink(instance);
        }
        boolean hasPubsub = !(instance instanceof PeerSentinel);
        if (hasPubsub && link.pubsubConnection == InstanceLink.NONE) openPubsubLink(instance);
        link.disconnected = false;
    }

    private void openCommandLink(Instance instance) {
        var link = instance.link;
        link.commands = open(instance, LinkKind.COMMANDS);
        link.localIp = "";
        link.pendingCommandCount = 0;
        link.commandConnectedAt = core.now;
        sendAuthAndName(instance, link.commands, "cmd");
        ping(instance);
    }

    private void openPubsubLink(Instance instance) {
        var link = instance.link;
        link.pubsubConnection = open(instance, LinkKind.PUBSUB);
        link.pubsubConnectedAt = core.now;
        sendAuthAndName(instance, link.pubsubConnection, "pubsub");
        sendRequest(instance, link.pubsubConnection, Purpose.SUBSCRIBE, "SUBSCRIBE", Hello.CHANNEL);
    }

    private long open(Instance instance, LinkKind kind) {
        long id = ++lastConnectionId;
        connections.put(id, new Connection(instance.link, instance, kind));
        core.outbox.add(new SentinelEffect.Open(id, instance.address, kind));
        return id;
    }

    /// Resolves the host name again, because a restarted instance may have a new address.
    private void refreshAddress(Instance instance) {
        if (!core.globalSettings.resolveHostnames()) return;
        var address = core.resolveAddress(instance.address.host(), instance.address.port());
        if (address != null) instance.address = address;
    }

    /// Sends AUTH if there is a password, and sets the name shown in CLIENT LIST.
    private void sendAuthAndName(Instance instance, long connection, String linkType) {
        var args = new ArrayList<String>(List.of("AUTH"));
        args.addAll(credentials(instance));
        if (args.size() > 1) {
            sendRequest(instance, connection, Purpose.DISCARD, args.toArray(new String[0]));
        }
        String id = core.myId().substring(0, Math.min(CLIENT_NAME_ID_LENGTH, core.myId().length()));
        String name = "sentinel-" + id + "-" + linkType;
        sendRequest(instance, connection, Purpose.DISCARD, "CLIENT", "SETNAME", name);
    }

    /// Returns the AUTH arguments: an optional user and the password, or nothing without a
    /// password. Replicas use the master's credentials. Without `sentinel-pass`, other Sentinels
    /// are assumed to share our own password.
    private List<String> credentials(Instance instance) {
        var global = core.globalSettings;
        if (instance instanceof PeerSentinel) {
            return global.sentinelPass() != null
                    ? credentials(global.sentinelUser(), global.sentinelPass())
                    : credentials(null, global.requirePass());
        }
        var master = Master.of(instance);
        return credentials(master.authUser, master.authPass);
    }

    private static List<String> credentials(@Nullable String user, @Nullable String pass) {
        if (pass == null) return List.of();
        return user == null ? List.of(pass) : List.of(user, pass);
    }

    void onOpened(long id, String localIp) {
        var connection = connections.get(id);
        if (connection == null) return;
        connection.established = true;
        if (connection.kind == LinkKind.COMMANDS) connection.link.localIp = localIp;
    }

    // ---- Closing. ----

    /// Handles a lost or refused connection.
    void onClosed(long id, @Nullable String reason) {
        var connection = connections.remove(id);
        if (connection == null) return;
        detach(connection.link, id);
        boolean refused = !connection.established && reason != null && !connection.opener.removed;
        if (!refused) return;
        String event =
                connection.kind == LinkKind.COMMANDS
                        ? "-cmd-link-reconnection"
                        : "-pubsub-link-reconnection";
        core.emitEvent(Level.DEBUG, event, connection.opener, " #" + reason);
    }

    /// Closes a Pub/Sub connection whose SUBSCRIBE was rejected for lack of the right password. The
    /// link then shows as disconnected and is retried.
    void closeRejected(long id) {
        var connection = connections.get(id);
        if (connection != null) close(connection.link, id);
    }

    /// Closes both connections of a link.
    void close(InstanceLink link) {
        close(link, link.commands);
        close(link, link.pubsubConnection);
    }

    private void close(InstanceLink link, long id) {
        if (id == InstanceLink.NONE) return;
        connections.remove(id);
        detach(link, id);
        core.outbox.close(id);
    }

    private static void detach(InstanceLink link, long id) {
        if (link.commands == id) {
            link.commands = InstanceLink.NONE;
            link.pendingCommandCount = 0;
        }
        if (link.pubsubConnection == id) link.pubsubConnection = InstanceLink.NONE;
        link.disconnected = true;
    }

    /// Closes connections that appear open but are silent. For commands this happens after half of
    /// down-after, so that a new connection can still prevent the instance from being marked down.
    void closeIfSilent(Instance instance) {
        var link = instance.link;
        long halfDownAfterMillis = Master.of(instance).downAfterMillis / 2;
        boolean commandsSilent =
                link.pingPendingSince != 0
                        && core.now - link.pingPendingSince > halfDownAfterMillis
                        && core.now - link.lastPong > halfDownAfterMillis;
        if (link.commands != InstanceLink.NONE
                && isOldEnough(link.commandConnectedAt)
                && commandsSilent) {
            close(link, link.commands);
        }
        boolean pubsubSilent =
                core.now - link.lastPubsubActivity
                        > core.periods.publish() * PUBSUB_TIMEOUT_PERIODS;
        if (link.pubsubConnection != InstanceLink.NONE
                && isOldEnough(link.pubsubConnectedAt)
                && pubsubSilent) {
            close(link, link.pubsubConnection);
        }
    }

    private boolean isOldEnough(long sinceMillis) {
        return core.now - sinceMillis > core.periods.minLinkReconnect();
    }

    // ---- Requests. ----

    void ping(Instance instance) {
        if (!sendRequest(instance, Purpose.PING, "PING")) return;
        instance.link.onPingSent(core.now);
    }

    /// Makes an instance a replica of `master`, or a master if that is null. One transaction
    /// changes the role, rewrites the config file, and disconnects the clients so that they look up
    /// the master again.
    ///
    /// @return true if the commands were sent; their result shows in INFO
    boolean replicateFrom(Instance instance, @Nullable InstanceAddress master) {
        if (instance.link.commands == InstanceLink.NONE) return false;
        String host = master == null ? "NO" : core.announcedHost(master);
        String port = master == null ? "ONE" : Integer.toString(master.port());
        sendRequest(instance, Purpose.DISCARD, "MULTI");
        if (instance.failingOverSinceMillis != 0
                && core.rules.has(Difference.SENTINEL_ABORTS_STUCK_FAILOVER))
            sendRequest(instance, Purpose.DISCARD, "FAILOVER", "ABORT");
        sendRequest(instance, Purpose.DISCARD, "SLAVEOF", host, port);
        sendRequest(instance, Purpose.DISCARD, "CONFIG", "REWRITE");
        sendRequest(instance, Purpose.DISCARD, "CLIENT", "KILL", "TYPE", "normal");
        sendRequest(instance, Purpose.DISCARD, "CLIENT", "KILL", "TYPE", "pubsub");
        sendRequest(instance, Purpose.DISCARD, "EXEC");
        return true;
    }

    /// @return false if there is no command connection
    boolean sendRequest(Instance instance, Purpose purpose, String... args) {
        long id = instance.link.commands;
        if (id == InstanceLink.NONE) return false;
        sendRequest(instance, id, purpose, args);
        return true;
    }

    /// Sends a request, applying the master's `rename-command` mapping.
    private void sendRequest(Instance instance, long connection, Purpose purpose, String... args) {
        var target = connections.get(connection);
        if (target == null) return;
        long request = ++lastRequestId;
        target.pending.put(request, new PendingRequest(purpose, instance));
        if (purpose != Purpose.SUBSCRIBE) instance.link.pendingCommandCount++;
        args[0] = Master.of(instance).commandName(args[0]);
        core.outbox.add(new SentinelEffect.Send(connection, request, List.of(args)));
    }

    /// Removes and returns the pending request for a reply, or returns null if it is no longer
    /// relevant.
    @Nullable PendingRequest removePending(long id, long request) {
        var connection = connections.get(id);
        if (connection == null) return null;
        var pending = connection.pending.remove(request);
        if (pending == null) return null;
        boolean isCounted = pending.purpose() != Purpose.SUBSCRIBE;
        if (isCounted && connection.link.pendingCommandCount > 0)
            connection.link.pendingCommandCount--;
        return pending.instance().removed ? null : pending;
    }

    /// Returns the link of an open connection, or null.
    @Nullable InstanceLink linkOf(long id) {
        var connection = connections.get(id);
        return connection == null ? null : connection.link;
    }
}
