package hearsay.node.migration;

import hearsay.gossip.version.Difference;
import hearsay.node.config.Settings;
import hearsay.node.keyspace.Entry;
import hearsay.node.persistence.DumpPayload;
import hearsay.node.persistence.RdbWriter;
import hearsay.node.port.Log;
import hearsay.node.server.TurnClock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A MIGRATE in progress. All keys are pipelined to the target, which acknowledges each one.
///
/// ```
/// link reused or opened ──→ AUTH, SELECT and RESTOREs sent ──→ all answered ──→ done
///          ↑                              │
///          └── one retry if the link breaks before a key is answered
/// ```
///
/// Keys that the target accepted are deleted locally after the last reply. If the link breaks or
/// times out, unacknowledged keys are kept. The target may have them too; repeating MIGRATE with
/// REPLACE resolves the duplicate.
///
/// As in Redis, the keys do not wait for the reply to SELECT. If that fails, the target restores
/// them into the database that was selected before, and the source keeps them.
///
/// Source: Redis documentation of MIGRATE.
final class KeyMigration {

    /// Number of request bytes buffered before they are queued on the link.
    private static final int CHUNK_BYTES = 256 * 1024;

    private static final String CONNECT_ERROR = "IOERR error or timeout connecting to the client";
    private static final String WRITE_ERROR = "IOERR error or timeout writing to target instance";
    private static final String READ_ERROR = "IOERR error or timeout reading to target instance";

    /// Setup commands whose replies precede those for the keys, in this order.
    private enum SetupCommand {
        AUTH,
        SELECT
    }

    /// Completion callback of a migration.
    @FunctionalInterface
    interface MigrationCallback {
        /// @param acceptedEntries the keys that the target has stored
        /// @param error the error reply for the client, starting with its code; null on success
        void onComplete(
                KeyMigration migration, List<Entry> acceptedEntries, @Nullable String error);
    }

    private final TargetLinkPool links;
    private final Settings settings;
    private final TurnClock clock;
    private final Log log;
    private final MigrateOptions options;
    private final List<Entry> entries;
    private final MigrationCallback callback;

    private boolean isConnecting;
    private boolean hasConnectTimedOut;
    private @Nullable TargetLink link;
    private boolean canRetry = true;
    private long deadlineMillis;
    private long unsentBytes;

    /// The keys sent so far, in order.
    private final List<Entry> sentEntries = new ArrayList<>();

    private int answeredCount;
    private final List<Entry> acceptedEntries = new ArrayList<>();

    private final Deque<SetupCommand> pendingSetup = new ArrayDeque<>();
    private boolean setupFailed;
    private @Nullable String error;

    KeyMigration(
            TargetLinkPool links,
            Settings settings,
            TurnClock clock,
            Log log,
            MigrateOptions options,
            List<Entry> entries,
            MigrationCallback callback) {
        this.links = links;
        this.settings = settings;
        this.clock = clock;
        this.log = log;
        this.options = options;
        this.entries = entries;
        this.callback = callback;
    }

    void begin() {
        extendDeadline();
        isConnecting = true;
        hasConnectTimedOut = false;
        var cached = links.takeIdle(options.target());
        if (cached != null) {
            link = cached;
            cached.setOwner(this);
            onConnected();
            return;
        }
        int port = parsePort();
        if (port == 0) {
            onConnectFailed();
            return;
        }
        var newLink = links.create(options.target());
        link = newLink;
        newLink.setOwner(this);
        // This is longer than both waits, so that the tick times out an unresponsive target first.
        long timeout = 2 * Math.min(options.timeoutMillis(), Integer.MAX_VALUE / 4) + 1000;
        links.open(newLink, options.host(), port, timeout);
    }

    /// Returns the target port, or 0 if it is invalid.
    private int parsePort() {
        try {
            int port = Integer.parseInt(options.port());
            return port > 0 && port <= 65_535 ? port : 0;
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    void onConnected() {
        try {
            sendRequests();
        } catch (OutOfMemoryError oom) {
            abortOutOfMemory(oom);
        }
    }

    private void sendRequests() {
        isConnecting = false;
        extendDeadline();
        var target = requireLink();
        var requests = links.requestBuffer();
        setupFailed = false;
        pendingSetup.clear();
        if (options.password() != null) {
            writeAuth(requests);
            pendingSetup.add(SetupCommand.AUTH);
        }
        if (target.database != options.database()) {
            requests.begin(2);
            requests.writeArg("SELECT");
            requests.writeArg(options.database());
            pendingSetup.add(SetupCommand.SELECT);
            target.database = TargetLink.UNKNOWN_DATABASE;
        }
        writeRestores(requests);
        if (sentEntries.isEmpty() && pendingSetup.isEmpty()) complete();
        else target.send(requests);
    }

    private void writeAuth(RequestBuffer requests) {
        var user = options.user();
        var password = options.password();
        if (password == null) return;
        requests.begin(user == null ? 2 : 3);
        requests.writeArg("AUTH");
        if (user != null) requests.writeArg(user);
        requests.writeArg(password);
    }

    private void writeRestores(RequestBuffer requests) {
        sentEntries.clear();
        var payload = new DumpPayload(RdbWriter.Options.of(settings));
        var command = settings.cluster().enabled() ? "RESTORE-ASKING" : "RESTORE";
        for (var entry : entries) {
            long ttl = 0;
            if (entry.expires()) {
                ttl = entry.expireAt() - clock.nowMillis();
                if (ttl < 0) continue;
                ttl = Math.max(1, ttl);
            }
            requests.begin(options.replace() ? 5 : 4);
            requests.writeArg(command);
            requests.writeArg(entry.key());
            requests.writeArg(ttl);
            requests.writeArg(payload.of(entry.value()));
            if (options.replace()) requests.writeArg("REPLACE");
            sentEntries.add(entry);
            if (requests.length() > CHUNK_BYTES) requireLink().enqueue(requests);
        }
    }

    /// Handles a refused or failed connection. Redis notices this on its first write, and so
    /// reports a write error.
    void onConnectFailed() {
        fail(WRITE_ERROR);
    }

    /// Handles a reply line from the target.
    void onReply(String line) {
        extendDeadline();
        boolean isError = line.startsWith("-");
        if (!isError && !line.startsWith("+")) {
            // The peer is not a Redis server, so none of its replies can be trusted.
            requireLink().close();
            links.discard(requireLink());
            onLinkClosed();
            return;
        }
        var setupCommand = pendingSetup.poll();
        if (setupCommand != null) {
            if (isError) {
                setupFailed = true;
                recordError(line);
            } else if (setupCommand == SetupCommand.SELECT) {
                requireLink().database = options.database();
            }
            if (pendingSetup.isEmpty() && sentEntries.isEmpty()) complete();
            return;
        }
        var entry = sentEntries.get(answeredCount++);
        if (isError) {
            recordError(line);
        } else if (!setupFailed) {
            acceptedEntries.add(entry);
        }
        if (answeredCount == sentEntries.size()) complete();
    }

    /// Aborts the migration when there is no memory to serialize the keys. The keys are kept.
    private void abortOutOfMemory(OutOfMemoryError oom) {
        log.warning(
                "Not enough memory to migrate " + entries.size() + " keys: " + oom.getMessage());
        requireLink().close();
        fail(WRITE_ERROR);
    }

    private void recordError(String line) {
        if (error == null) error = "ERR Target instance replied with error: " + line.substring(1);
    }

    /// Handles a closed link, retrying once if no key has been answered yet.
    void onLinkClosed() {
        long unsentBefore = unsentBytes;
        if (answeredCount == 0 && error == null && canRetry) {
            canRetry = false;
            begin();
            return;
        }
        failWithIoError(unsentBefore > 0);
    }

    /// Enforces the timeout. Progress in sending extends the deadline.
    void checkTimeout(long nowMillis) {
        long remaining = link == null ? 0 : link.unsentBytes();
        if (remaining < unsentBytes) extendDeadline();
        unsentBytes = remaining;
        if (nowMillis < deadlineMillis) return;
        if (isConnecting) {
            onConnectTimeout();
            return;
        }
        requireLink().close();
        failWithIoError(remaining > 0);
    }

    /// Redis 7.2 overlooks this timeout, and then waits for the connection in its first write.
    private void onConnectTimeout() {
        boolean isReported = settings.server().version().has(Difference.MIGRATE_STOPS_CONNECTING);
        if (isReported || hasConnectTimedOut) {
            requireLink().close();
            fail(isReported ? CONNECT_ERROR : WRITE_ERROR);
            return;
        }
        hasConnectTimedOut = true;
        extendDeadline();
    }

    private void failWithIoError(boolean writing) {
        link = null;
        if (error != null) fail(error);
        else fail(writing ? WRITE_ERROR : READ_ERROR);
    }

    /// Completes the migration after all replies have arrived, and caches the link.
    private void complete() {
        var currentLink = link;
        if (currentLink != null) {
            if (error != null) currentLink.database = TargetLink.UNKNOWN_DATABASE;
            links.release(currentLink);
        }
        callback.onComplete(this, acceptedEntries, error);
    }

    private void fail(String reason) {
        callback.onComplete(this, acceptedEntries, reason);
    }

    private void extendDeadline() {
        long timeout = options.timeoutMillis();
        long now = clock.nowMillis();
        deadlineMillis = timeout > Long.MAX_VALUE - now ? Long.MAX_VALUE : now + timeout;
    }

    private TargetLink requireLink() {
        var currentLink = link;
        if (currentLink == null) throw new IllegalStateException("there is no link");
        return currentLink;
    }
}
