package hearsay.node.replication;

import hearsay.node.link.LinkListener;
import hearsay.node.persistence.LoadProgress;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import org.jspecify.annotations.Nullable;

/// This node's link to its master: one [MasterConnection] at a time, each opened within a second
/// after the previous one closed.
public final class MasterLink {

    /// Receives the link's events.
    interface Listener {

        /// Called when the link comes up or goes down.
        void onStateChanged();

        /// Called after all commands received from the master so far have been executed.
        void onCommandsExecuted();
    }

    private final Server server;
    private final String host;
    private final int port;
    private final Replicas replicas;
    private final DatasetReplacement replacement;
    private final CoordinatedFailover failover;
    private final Listener listener;
    private final MasterLinkStatistics statistics;
    private @Nullable MasterConnection connection;
    private boolean isDisconnected;
    private long lastIoMillis;

    /// @param statistics the link statistics carried over from the previous master
    MasterLink(
            Server server,
            String host,
            int port,
            MasterLinkStatistics statistics,
            Replicas replicas,
            DatasetReplacement replacement,
            CoordinatedFailover failover,
            Listener listener) {
        this.server = server;
        this.host = host;
        this.port = port;
        this.statistics = statistics;
        this.replicas = replicas;
        this.replacement = replacement;
        this.failover = failover;
        this.listener = listener;
    }

    // ---- Status. ----

    public String host() {
        return host;
    }

    public int port() {
        return port;
    }

    public boolean pointsTo(String otherHost, int otherPort) {
        return host.equalsIgnoreCase(otherHost) && port == otherPort;
    }

    /// Returns whether this node is currently following the master's stream.
    public boolean isUp() {
        return session() != null;
    }

    /// Returns when the link went down, in Unix milliseconds; 0 if it is up or has never been up.
    public long downSinceMillis() {
        return statistics.downSinceMillis();
    }

    MasterLinkStatistics statistics() {
        return statistics;
    }

    /// Returns when data was last received from the master, in Unix milliseconds.
    public long lastIoMillis() {
        return connection == null ? lastIoMillis : connection.lastIoMillis();
    }

    /// Returns whether a full sync is in progress: the snapshot is awaited, arriving or loading.
    public boolean isSyncing() {
        return snapshot() != null;
    }

    /// Returns for how long a full sync has waited for input; 0 if none does.
    public long syncSilenceMillis() {
        var snapshot = snapshot();
        return connection == null || snapshot == null || snapshot.isFileComplete()
                ? 0
                : connection.silenceMillis();
    }

    /// Returns whether the master's data is being loaded.
    boolean isLoading() {
        var snapshot = snapshot();
        return snapshot != null && snapshot.isLoading();
    }

    boolean isAsyncLoading() {
        var snapshot = snapshot();
        return snapshot != null && snapshot.isAsyncLoading();
    }

    @Nullable LoadProgress loadProgress() {
        var snapshot = snapshot();
        return snapshot == null ? null : snapshot.progress();
    }

    /// Returns the snapshot being received, or null.
    @Nullable IncomingSnapshot snapshot() {
        var protocol = protocol();
        return protocol == null ? null : protocol.snapshot();
    }

    /// Returns the session that executes the master's commands, or null if the stream is not being
    /// followed.
    @Nullable Session session() {
        var protocol = protocol();
        return protocol == null ? null : protocol.session();
    }

    long unappliedBytes() {
        var protocol = protocol();
        return protocol == null ? 0 : protocol.unappliedBytes();
    }

    private @Nullable ReplicaProtocol protocol() {
        return connection == null ? null : connection.protocol();
    }

    /// Returns the state's name for ROLE.
    String stateName() {
        if (connection == null) return "connect";
        var protocol = connection.protocol();
        return protocol == null ? "connecting" : protocol.phaseName();
    }

    // ---- Connecting and reconnecting. ----

    void connect() {
        // Load the local data first, because it may make much of the transfer unnecessary.
        if (server.conditions().isSet(Condition.LOADING)) return;
        server.log().notice("Connecting to MASTER " + host + ":" + port);
        var newConnection =
                new MasterConnection(
                        server,
                        replicas,
                        replacement,
                        failover,
                        statistics,
                        new ConnectionListener());
        connection = newConnection;
        statistics.onConnectAttempt();
        open(newConnection);
        server.log().notice("MASTER <-> REPLICA sync started");
    }

    private void open(LinkListener linkListener) {
        long timeoutMillis = server.settings().replication().timeoutSeconds() * 1000L;
        server.environment().links().open(host, port, timeoutMillis, linkListener);
    }

    /// Disconnects from the master permanently.
    void disconnect() {
        isDisconnected = true;
        closeConnection();
    }

    private void closeConnection() {
        var currentConnection = connection;
        if (currentConnection == null) return;
        lastIoMillis = currentConnection.lastIoMillis();
        connection = null;
        currentConnection.close();
    }

    /// Handles a closed session. If it was the master's, reconnects immediately, before the
    /// master's backlog moves on.
    void onSessionClosed(Session session) {
        if (session() != session) return;
        statistics.onLinkDown(server.nowMillis());
        server.log().warning("Connection with master lost.");
        server.log().notice("Caching the disconnected master state.");
        closeConnection();
        listener.onStateChanged();
        server.log().notice("Reconnecting to MASTER " + host + ":" + port);
        connect();
    }

    private final class ConnectionListener implements MasterConnection.Listener {

        @Override
        public void onSynced() {
            statistics.onLinkUp(server.nowMillis());
            listener.onStateChanged();
        }

        @Override
        public void connect(SnapshotConnection second) {
            open(second);
        }

        @Override
        public void onCommandsExecuted() {
            listener.onCommandsExecuted();
        }

        @Override
        public void onFailed() {
            closeConnection();
            listener.onStateChanged();
        }
    }

    // ---- Timers and acknowledgements. ----

    void everyTick() {
        if (connection != null) connection.everyTick();
    }

    void everySecond() {
        if (connection != null) {
            connection.everySecond();
        } else if (!isDisconnected) {
            connect();
        }
    }

    /// Resumes executing the master's commands after a pause.
    void resume(Session session) {
        var protocol = protocol();
        if (protocol != null) protocol.resume(session);
    }

    /// Schedules an acknowledgement for the end of the turn, after any writes that must be durable
    /// are on disk.
    void scheduleAck() {
        var protocol = protocol();
        if (protocol != null) protocol.scheduleRequestedAck();
    }

    /// Sends the scheduled acknowledgement, if any.
    ///
    /// @param offset this node's replication offset
    /// @param aofOffset the offset that the AOF has reached, or -1 without an AOF
    void sendAck(long offset, long aofOffset) {
        var protocol = protocol();
        if (protocol != null) protocol.send(offset, aofOffset);
    }
}
