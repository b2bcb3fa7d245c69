package hearsay.node.server;

import hearsay.node.acl.User;
import hearsay.node.link.Link;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.BufferPool;
import hearsay.node.resp.Replies;
import hearsay.node.resp.Requests;
import hearsay.node.transaction.Transaction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Server-side state of one client: an application, a replica, or our own master.
public final class Session {

    /// The role of the peer.
    public enum Kind {
        NORMAL,
        /// A subscriber. In RESP2 it may run few other commands.
        PUBSUB,
        /// One of our replicas.
        REPLICA,
        /// Our master. Its commands are executed without a reply.
        MASTER,
        /// The AOF that is being loaded. It has no connection.
        AOF,
        MONITOR,
        /// The source of an atomic slot migration. Its commands are executed like a master's.
        SLOT_IMPORT,
        /// The target of an atomic slot migration, to which this node has connected.
        SLOT_EXPORT
    }

    /// The close state of a session. It only ever advances.
    private enum CloseState {
        SERVED,
        /// No more requests are served; the link is closed once its replies are sent.
        CLOSING,
        /// No more requests are served, and pending replies are discarded.
        CUT_OFF,
        OVER
    }

    // Flags that take a session off the dispatcher's fast path, one bit each.
    private static final int UNAUTHENTICATED = 1;
    private static final int IN_MULTI = 1 << 1;
    private static final int SPECIAL_KIND = 1 << 2;
    private static final int READ_ONLY = 1 << 3;
    private static final int ASKING = 1 << 4;
    private static final int NO_EVICT = 1 << 5;
    private static final int NO_TOUCH = 1 << 6;
    private static final int MUTED = 1 << 7;
    private static final int MUTE_NEXT = 1 << 8;
    private static final int MUTED_ONCE = 1 << 9;
    private static final int WATCH_DIRTY = 1 << 10;
    private static final int TRACKING = 1 << 11;
    private static final int ACL_RESTRICTED = 1 << 12;
    private static final int FOLLOWS_REDIRECTS = 1 << 13;
    private static final int REPLICATED = 1 << 14;

    private final long id;
    private final Link link;
    private final Requests requests;
    private final Replies replies;
    private final long createdMillis;

    private Kind kind = Kind.NORMAL;
    private int database;
    private String name = "";
    private String libraryName = "";
    private String libraryVersion = "";
    private String lastCommand = "NULL";
    private long lastInteractionMillis;
    private int flags;
    private @Nullable User user;
    private @Nullable Transaction transaction;
    private @Nullable TrackingMode tracking;
    private @Nullable RequestWatcher watcher;
    private int channelCount;
    private int patterns;
    private int shardChannelCount;
    private @Nullable Blocked blocked;
    private @Nullable Arguments postponedRequest;
    private long deadlineMillis;
    private long softLimitSinceMillis;
    private long writeOffset;
    private CloseState closeState = CloseState.SERVED;
    private boolean inputClosed;

    /// True while the remaining requests are deferred to the next turn; see [PipelineScheduler].
    private boolean isDeferred;

    /// The amounts that [MemoryUsage] last accounted for this session.
    long accountedMemory;

    long accountedUnsentBytes;
    boolean accountedAsReplica;

    /// See [ReplyPeaks].
    int replyPeak;

    long replyPeakSinceMillis;

    /// Bytes received, bytes sent and commands run since the session was opened.
    private long inputBytes;

    private long outputBytes;
    private long commandCount;

    /// True if the session is in the server's list of sessions to flush.
    boolean needsFlush;

    /// Number of pending file saves that suspend this session's replies.
    private int pendingSaves;

    Session(long id, Link link, BufferPool buffers, long nowMillis) {
        this.id = id;
        this.link = link;
        requests = new Requests(buffers);
        replies = new Replies(buffers);
        createdMillis = nowMillis;
        replyPeakSinceMillis = nowMillis;
        lastInteractionMillis = nowMillis;
    }

    /// See [Sessions#suspendReplies].
    void suspendReplies() {
        pendingSaves++;
    }

    void resumeReplies() {
        pendingSaves--;
    }

    boolean areRepliesSuspended() {
        return pendingSaves > 0;
    }

    /// Returns the client ID, which the node never reuses.
    public long id() {
        return id;
    }

    public Link link() {
        return link;
    }

    /// Counts received bytes.
    public void recordInput(int length) {
        inputBytes += length;
    }

    void recordOutput(int length) {
        outputBytes += length;
    }

    /// Counts an executed command.
    public void countCommand() {
        commandCount++;
    }

    long inputBytes() {
        return inputBytes;
    }

    /// Returns the number of bytes of replies that have been passed to the link.
    public long outputBytes() {
        return outputBytes;
    }

    long commandCount() {
        return commandCount;
    }

    /// Returns the query buffer: input that has been received but not yet served.
    public Requests requests() {
        return requests;
    }

    /// Returns the reply buffer, which is sent at the end of the event loop turn.
    public Replies replies() {
        return replies;
    }

    public Kind kind() {
        return kind;
    }

    public void kind(Kind newKind) {
        kind = newKind;
        set(SPECIAL_KIND, newKind != Kind.NORMAL);
        set(REPLICATED, mustObey() || newKind == Kind.SLOT_IMPORT);
    }

    /// Returns whether the dispatcher can skip its per-session checks: no transaction, special
    /// role, ACL restriction or suppressed reply.
    public boolean isFastPathEligible() {
        return flags == 0;
    }

    public boolean isMaster() {
        return kind == Kind.MASTER;
    }

    public boolean isAof() {
        return kind == Kind.AOF;
    }

    /// Returns whether refusing one of the session's commands would lose an acknowledged write.
    ///
    /// Source: `mustObeyClient` in server.c of Redis 7.2.
    public boolean mustObey() {
        return isMaster() || isAof();
    }

    /// Returns whether the session's commands have already run once: on our master, on the source
    /// of a slot migration, or before a restart. They are not redirected, never block, see expired
    /// keys and get no reply.
    public boolean isReplicated() {
        return hasFlag(REPLICATED);
    }

    public boolean isReplica() {
        return kind == Kind.REPLICA;
    }

    /// Returns the index of the selected database.
    public int database() {
        return database;
    }

    public void database(int index) {
        database = index;
    }

    public String name() {
        return name;
    }

    public void name(String newName) {
        name = newName;
    }

    public String libraryName() {
        return libraryName;
    }

    public void libraryName(String newName) {
        libraryName = newName;
    }

    public String libraryVersion() {
        return libraryVersion;
    }

    public void libraryVersion(String newVersion) {
        libraryVersion = newVersion;
    }

    /// Returns the full name of the last command in lower case, such as `client|list`.
    public String lastCommand() {
        return lastCommand;
    }

    public void lastCommand(String fullName) {
        if (lastCommand != fullName) lastCommand = fullName;
    }

    public long createdMillis() {
        return createdMillis;
    }

    public long lastInteractionMillis() {
        return lastInteractionMillis;
    }

    public void lastInteractionMillis(long nowMillis) {
        lastInteractionMillis = nowMillis;
    }

    /// Returns whether the client may run commands other than those that authenticate.
    public boolean isAuthenticated() {
        return !hasFlag(UNAUTHENTICATED);
    }

    public void authenticated(boolean value) {
        set(UNAUTHENTICATED, !value);
    }

    /// Returns the session's ACL user, or null for our master and internal sessions, which are
    /// unrestricted.
    public @Nullable User user() {
        return user;
    }

    /// Sets the ACL user. Must be called again when the user's permissions change.
    public void user(@Nullable User newUser) {
        if (user != newUser) user = newUser;
        set(ACL_RESTRICTED, newUser != null && !newUser.isUnrestricted());
    }

    /// Returns whether the user has ACL restrictions, so that every request must be checked.
    public boolean isAclRestricted() {
        return hasFlag(ACL_RESTRICTED);
    }

    /// Returns whether the client sent READONLY and so accepts reads from a replica.
    public boolean isReadOnly() {
        return hasFlag(READ_ONLY);
    }

    public void readOnly(boolean value) {
        set(READ_ONLY, value);
    }

    /// Returns whether the client sent CLIENT CAPA REDIRECT, so a replica may redirect it to the
    /// master.
    public boolean followsRedirects() {
        return hasFlag(FOLLOWS_REDIRECTS);
    }

    public void enableRedirects() {
        set(FOLLOWS_REDIRECTS, true);
    }

    /// Returns the client's capabilities, one letter each, as in CLIENT LIST.
    public String capabilities() {
        return followsRedirects() ? "r" : "";
    }

    /// Returns whether the client sent ASKING, so its next command may access an importing slot.
    public boolean isAsking() {
        return hasFlag(ASKING);
    }

    public void asking(boolean value) {
        set(ASKING, value);
    }

    /// Returns whether CLIENT NO-EVICT is on.
    public boolean isNoEvict() {
        return hasFlag(NO_EVICT);
    }

    public void noEvict(boolean value) {
        set(NO_EVICT, value);
    }

    /// Returns whether CLIENT NO-TOUCH is on, so that accesses do not update a key's LRU or LFU
    /// data.
    public boolean isNoTouch() {
        return hasFlag(NO_TOUCH);
    }

    public void noTouch(boolean value) {
        set(NO_TOUCH, value);
    }

    /// Returns whether the reply to the current command is suppressed.
    public boolean isMuted() {
        return (flags & (MUTED | MUTED_ONCE)) != 0;
    }

    /// Writes the reply to a blocked command, unless replies are suppressed.
    public void writeReply(Consumer<Replies> reply) {
        if (!isMuted()) reply.accept(replies);
    }

    /// CLIENT REPLY OFF: suppresses all replies.
    public void mute() {
        set(MUTED, true);
    }

    /// CLIENT REPLY SKIP: suppresses the reply to the next command.
    public void muteNext() {
        if (!hasFlag(MUTED)) set(MUTE_NEXT, true);
    }

    /// CLIENT REPLY ON: re-enables replies.
    public void unmute() {
        set(MUTED | MUTED_ONCE | MUTE_NEXT, false);
    }

    /// Starts a command, applying a preceding CLIENT REPLY SKIP to it.
    public void beginCommand() {
        if (!hasFlag(MUTE_NEXT)) return;
        set(MUTE_NEXT, false);
        set(MUTED_ONCE, true);
    }

    public void endCommand() {
        set(MUTED_ONCE, false);
    }

    /// Returns whether no more requests are served. The link is closed once the replies are sent.
    public boolean isClosing() {
        return closeState != CloseState.SERVED;
    }

    public void closeAfterReply() {
        advanceCloseState(CloseState.CLOSING);
    }

    /// Returns whether no more requests are served and nothing more is sent; see
    /// [Sessions#closeAsap].
    public boolean isCloseAsap() {
        return closeState == CloseState.CUT_OFF;
    }

    void markCloseAsap() {
        advanceCloseState(CloseState.CUT_OFF);
    }

    /// Records that the client has half-closed the connection: it sends no more but still reads
    /// replies.
    public void markInputClosed() {
        inputClosed = true;
    }

    /// Returns whether the connection should be closed because no more replies are due. After a
    /// half-close, a blocked command still gets its reply only if redis-server would block its
    /// event loop for that wait.
    boolean shouldClose() {
        if (isClosing()) return true;
        if (!inputClosed || isDeferred) return false;
        if (blocked != null) return !blocked.blocksRedisEventLoop();
        return watcher == null || !watcher.isHoldingInput();
    }

    /// Returns whether its remaining requests wait for the next turn; see [PipelineScheduler].
    public boolean isDeferred() {
        return isDeferred;
    }

    void deferred(boolean value) {
        isDeferred = value;
    }

    /// Returns whether the session has been closed and removed.
    public boolean isClosed() {
        return closeState == CloseState.OVER;
    }

    void markClosed() {
        closeState = CloseState.OVER;
    }

    private void advanceCloseState(CloseState next) {
        if (next.compareTo(closeState) > 0) closeState = next;
    }

    public @Nullable Transaction transaction() {
        return transaction;
    }

    public void transaction(@Nullable Transaction newTransaction) {
        transaction = newTransaction;
        set(IN_MULTI, newTransaction != null);
    }

    /// Returns whether a watched key was modified, so that the next EXEC aborts.
    public boolean isWatchDirty() {
        return hasFlag(WATCH_DIRTY);
    }

    public void watchDirty(boolean value) {
        set(WATCH_DIRTY, value);
    }

    /// Returns the CLIENT TRACKING options, or null if tracking is off.
    public @Nullable TrackingMode tracking() {
        return tracking;
    }

    /// Called only by the component that manages tracking clients.
    public void tracking(@Nullable TrackingMode mode) {
        tracking = mode;
        set(TRACKING, mode != null);
    }

    public @Nullable RequestWatcher watcher() {
        return watcher;
    }

    /// Sets or removes the watcher. Must not be called while a request is being dispatched.
    public void watcher(@Nullable RequestWatcher newWatcher) {
        watcher = newWatcher;
    }

    /// Returns the number of subscribed channels and patterns, including shard channels.
    public int subscriptions() {
        return channelCount + patterns + shardChannelCount;
    }

    public int channelCount() {
        return channelCount;
    }

    public int patterns() {
        return patterns;
    }

    public int shardChannelCount() {
        return shardChannelCount;
    }

    /// Called only by the component that manages subscribers.
    public void subscriptions(int newChannels, int newPatterns, int newShardChannels) {
        channelCount = newChannels;
        patterns = newPatterns;
        shardChannelCount = newShardChannels;
    }

    public @Nullable Blocked blocked() {
        return blocked;
    }

    public boolean isBlocked() {
        return blocked != null;
    }

    /// Called only by [BlockedClients], which manages blocked clients.
    void blocked(@Nullable Blocked reason) {
        blocked = reason;
    }

    /// Returns the request to execute again when the session is unblocked, or null.
    public @Nullable Arguments postponedRequest() {
        return postponedRequest;
    }

    public void postponedRequest(@Nullable Arguments request) {
        postponedRequest = request;
    }

    /// Returns the original deadline (Unix time in milliseconds) while a request that blocked on
    /// keys is being retried, or 0 on its first execution.
    public long deadlineMillis() {
        return deadlineMillis;
    }

    public void deadlineMillis(long deadline) {
        deadlineMillis = deadline;
    }

    /// Returns the replication offset after this session's last write, which WAIT waits for.
    public long writeOffset() {
        return writeOffset;
    }

    public void writeOffset(long offset) {
        writeOffset = offset;
    }

    /// Returns when the output buffer went over its soft limit, or 0 if it is within it.
    public long softLimitSinceMillis() {
        return softLimitSinceMillis;
    }

    public void softLimitSinceMillis(long nowMillis) {
        softLimitSinceMillis = nowMillis;
    }

    private boolean hasFlag(int flag) {
        return (flags & flag) != 0;
    }

    private void set(int flag, boolean value) {
        flags = value ? flags | flag : flags & ~flag;
    }
}
