package hearsay.node.dispatch;

import hearsay.gossip.member.Member;
import hearsay.gossip.version.Difference;
import hearsay.node.parts.NodeComponents;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.ProtocolException;
import hearsay.node.resp.QueuedRequests;
import hearsay.node.server.Blocked;
import hearsay.node.server.CommandObserver;
import hearsay.node.server.CommandStatistics;
import hearsay.node.server.LargeCommandLog;
import hearsay.node.server.PipelineScheduler;
import hearsay.node.server.Propagation.PropagationTarget;
import hearsay.node.server.Rejection;
import hearsay.node.server.RequestRunner;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.transaction.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Turns requests into replies: reads a session's requests one by one, runs the admission checks,
/// and executes each command.
///
/// The checks run in Redis' order, so that a request with two problems gets the same error as in
/// Redis. If neither the session nor the node is in a special state, a fast path skips them.
public final class Dispatcher implements RequestRunner {

    /// Time after which the cached clock is refreshed for the next command, since keys expire with
    /// millisecond precision.
    private static final long CLOCK_REFRESH_NANOS = 1_000_000;

    /// Mask for checking free memory every 64 commands within a batch. Must be a power of two minus
    /// one.
    private static final int MEMORY_CHECK_MASK = 63;

    private final Server server;
    private final NodeComponents components;
    private final CommandTable table;
    private final Admission admission;
    private final MigrationGate migrationGate;
    private final ScriptCommandGateway scriptedCalls;
    private final VersionHints hints;
    private final CommandStatistics commandStats;
    private final CommandObserver observer;
    private final LargeCommandLog largeCommands;
    private final LongSupplier nanoTime;
    private final Call[] calls = new Call[4];
    private final KeyPrefetcher prefetcher = new KeyPrefetcher();
    private final KeyPrefetcher queuePrefetcher = new KeyPrefetcher();
    private int depth;

    /// Time at which the last command ended, which is also the start of the next one.
    private long lastCommandEndNanos;

    private long lastClockRefreshCount = -1;

    /// Time at which the cached clock, shared by the commands since then, was last refreshed.
    private long clockRefreshNanos;

    private long lastAttackLogMillis;

    private @Nullable HiddenCommand hiddenCommand;
    private Command.@Nullable Handler callInterceptor;

    private record HiddenCommand(String name, Function<Arguments, byte[]> handler) {}

    /// Creates a dispatcher for the table and installs it in the server.
    public static Dispatcher start(NodeComponents components, CommandTable table) {
        var dispatcher = new Dispatcher(components, table);
        components.server().setRunner(dispatcher);
        return dispatcher;
    }

    private Dispatcher(NodeComponents components, CommandTable table) {
        this.components = components;
        server = components.server();
        this.table = table;
        commandStats = server.commandStatistics();
        observer = server.observer();
        largeCommands = server.largeCommands();
        admission =
                new Admission(
                        server.settings(),
                        server.conditions(),
                        server.eviction(),
                        server.currentRequest(),
                        session -> components.storage().writeError(session),
                        () -> components.scriptRunner().busyError(),
                        () -> components.replication().redirectError(),
                        server.authenticator());
        migrationGate =
                new MigrationGate(
                        server.conditions(),
                        server.blockedClients(),
                        table,
                        server.keyspaces().inFlight());
        hints = new VersionHints(table.version(), server.log());
        scriptedCalls =
                new ScriptCommandGateway(
                        this,
                        admission,
                        table,
                        hints,
                        server.propagation(),
                        server.statistics(),
                        commandStats);
        commandStats.ensureCapacity(table.commandCount());
        nanoTime = server.environment().nanoTime();
    }

    public CommandTable table() {
        return table;
    }

    /// Enables cluster routing, so that requests are served by the node that owns their keys.
    public void enableClusterRouting(Member member) {
        admission.setRouting(new ClusterRouting(table, member, server.keyspaces()));
    }

    /// Sets the routing that decides which cluster node serves a request.
    public void setRouting(Routing routing) {
        admission.setRouting(routing);
    }

    /// Adds a command for Hearsay's own tools. It is not in the table, so COMMAND, ACL and INFO
    /// still reply as Redis does. Only users without ACL restrictions may call it.
    ///
    /// @param name the name in upper case
    /// @param handler returns the encoded reply
    public void setHiddenCommand(String name, Function<Arguments, byte[]> handler) {
        hiddenCommand = new HiddenCommand(name, handler);
    }

    /// Lets a simulation inspect the data before and after each command, also in transactions and
    /// scripts. The interceptor must call the command's own handler.
    public void interceptCalls(Command.Handler interceptor) {
        callInterceptor = interceptor;
    }

    /// Serves every complete request that the session has sent, until it blocks or is closed.
    public void serve(Session session) {
        if (session.isClosed()) return;
        session.lastInteractionMillis(server.nowMillis());
        serveRequests(session);
        if (session.isReplica() && session.requests().takeEmptyLineFlag()) {
            components.replication().replicas().onKeepAlive(session);
        }
    }

    @Override
    public void execute(Session session, Arguments request) {
        startTiming();
        server.currentRequest().begin(session, request);
        if (session.isFastPathEligible() && server.conditions().isEmpty()) {
            var command = find(session, request);
            if (command != null) call(session, command, request);
        } else {
            checkAndServe(session, request);
        }
        var watcher = session.watcher();
        if (watcher != null) watcher.onDispatched();
        var costs = server.costs();
        if (costs != null) costs.onRequestDone(session);
        server.currentRequest().endKeepingSession();
        if (depth == 0 && lastCommandEndNanos - clockRefreshNanos >= CLOCK_REFRESH_NANOS)
            server.now();
        server.blockedClients().serveReady(this);
    }

    @Override
    public void replay(Session session, Arguments request) {
        startTiming();
        server.currentRequest().begin(session, request);
        var command = find(session, request);
        if (command != null) runOrEnqueue(session, command, command, request);
        server.currentRequest().endKeepingSession();
    }

    /// Runs a command that has passed all admission checks except the heap check.
    public void call(Session session, Command command, Arguments request) {
        if (!admission.hasHeapRoom(session, command, request)) {
            commandStats.rejected(command.number());
            reportRejection(session);
            replyError(session, Rejection.HEAP_FULL.text());
            return;
        }
        long startNanos = lastCommandEndNanos;
        var costs = server.costs();
        long declaredNanos = costs == null ? 0 : costs.onCall(session, command.fullName());
        var call = acquireCall(session, command);
        call.begin(session, command, request, startNanos);
        int mark = session.replies().length();
        long before = server.changes().count();
        server.propagation().begin();
        try {
            if (callInterceptor != null) callInterceptor.handle(call);
            else command.handler().handle(call);
            call.applyChangeCount(before);
        } catch (CommandError error) {
            session.replies().truncate(mark);
            commandStats.failed(command.number());
            if (error.isCounted()) session.replies().error(error.getMessage());
            else replyError(session, error.getMessage());
        } catch (OutOfMemoryError oom) {
            server.log()
                    .warning(
                            "Not enough memory for '"
                                    + command.fullName()
                                    + "': "
                                    + oom.getMessage());
            session.replies().truncate(mark);
            commandStats.failed(command.number());
            replyError(session, Rejection.HEAP_FULL.text());
        } catch (RuntimeException | AssertionError | VirtualMachineError unexpected) {
            // A bug in one command must not stop the node from serving other clients.
            server.log()
                    .warning(
                            "Bug in '"
                                    + command.fullName()
                                    + "': "
                                    + ExceptionFormatter.describe(unexpected));
            session.replies().truncate(mark);
            commandStats.failed(command.number());
            replyError(session, "ERR internal error in '" + command.fullName() + "', see the log");
        } finally {
            depth--;
        }
        propagate(call, call.propagation().target(server.changes().count() != before));
        if (session.isAof()) return;
        var blocked = session.blocked();
        if (blocked != null && blocked.isCountedAtEnd()) {
            feedMonitors(session, command, call);
            return;
        }
        session.countCommand();
        if ((++server.statistics().commandsProcessed & MEMORY_CHECK_MASK) == 0)
            server.eviction().updateConditions();
        lastCommandEndNanos = nanoTime.getAsLong();
        long elapsedNanos = lastCommandEndNanos - startNanos + declaredNanos;
        commandStats.recordCall(command.number(), elapsedNanos);
        if (elapsedNanos >= observer.thresholdNanos())
            reportToObserver(session, command, call, elapsedNanos);
        if (largeCommands.isEnabled()) recordIfLarge(session, call, mark);
    }

    /// Records a large request or reply in Valkey's COMMANDLOG. Commands called by a script count
    /// as part of the script.
    ///
    /// @param before length of the reply buffer before the command
    private void recordIfLarge(Session session, Call call, int before) {
        if (call.command().is(Flag.SKIP_SLOWLOG) || call.isFromScript()) return;
        boolean wasQueued = depth > 0;
        int requestBytes = wasQueued ? -1 : call.args().end() - call.args().start();
        int replyBytes = session.replies().length() - before;
        largeCommands.recordCommand(session, call.redactedArgs(), requestBytes, replyBytes);
    }

    /// Propagates the command to replicas and the AOF.
    private void propagate(Call call, PropagationTarget target) {
        var propagation = server.propagation();
        try {
            if (target != PropagationTarget.NONE) {
                propagation.propagateRequest(call.db().index(), call.propagation().args(), target);
            }
            propagation.end(!call.command().is(Flag.TOUCHES_ARBITRARY_KEYS));
        } catch (OutOfMemoryError oom) {
            // Fatal: the node would otherwise diverge from its replicas and AOF.
            throw new IllegalStateException("not enough memory to propagate a change", oom);
        }
    }

    /// Reports a command that was slow or that a MONITOR client must see.
    private void reportToObserver(Session session, Command command, Call call, long elapsedNanos) {
        boolean isSlowLogged = !command.is(Flag.SKIP_SLOWLOG);
        observer.recordCommand(
                session, call.redactedArgs(), elapsedNanos, command.is(Flag.FAST), isSlowLogged);
        feedMonitors(session, command, call);
    }

    private void feedMonitors(Session session, Command command, Call call) {
        // A command that is retried after blocking has already been shown.
        boolean isRetry = session.deadlineMillis() != 0;
        if (isRetry || command.is(Flag.ADMIN) || command.is(Flag.SKIP_MONITOR)) return;
        observer.monitors().feed(session, call.redactedArgs());
    }

    @Override
    public boolean executeQueued(Session session, QueuedRequests queue) {
        queuePrefetcher.begin();
        var watcher = session.watcher();
        if (watcher != null) watcher.onTransactionStarted(queue.count());
        boolean isLastRejected = false;
        while (true) {
            queuePrefetcher.beforeRequest(queue, server.keyspaces().get(session.database()));
            var request = queue.next();
            if (request == null) return isLastRejected;
            int mark = session.replies().length();
            isLastRejected = !executeQueued(session, request);
            if (watcher != null) watcher.onQueuedCommandDone(mark);
        }
    }

    private boolean executeQueued(Session session, Arguments request) {
        var command = table.lookup(request);
        if (command == null) throw new IllegalStateException("queued without a command");
        if (session.kind() == Session.Kind.AOF && isDroppedFromAof(command, request)) return false;
        var error = admission.checkQueued(session, command, request);
        if (error != null) {
            reportRejection(session);
            replyError(session, error);
            return false;
        }
        call(session, command, request);
        if (session.tracking() != null) trackReadKeys(session, command, request);
        return true;
    }

    /// Redis replays the AOF as the default user, whose permissions EXEC checks (redis#14541).
    private boolean isDroppedFromAof(Command command, Arguments request) {
        return server.environment().machine().isSimulated()
                && !server.settings().server().version().has(Difference.AOF_REPLAY_IGNORES_ACL)
                && Permissions.check(server.authenticator().users().defaultUser(), command, request)
                        != null;
    }

    /// Tracks the keys that a command read, for client-side caching. For a script, these are the
    /// keys that its commands read, not the keys it declares.
    void trackReadKeys(Session session, Command command, Arguments request) {
        if (!command.is(Flag.READONLY) || command.is(Flag.PUBSUB)) return;
        if (command.is(Flag.RUNS_SCRIPT)) return;
        command.forEachKey(
                request,
                index ->
                        components
                                .tracking()
                                .recordRead(
                                        session,
                                        request.buffer(),
                                        request.offset(index),
                                        request.length(index)));
    }

    @Override
    public boolean isKnownCommand(Arguments request) {
        return table.find(request) != null;
    }

    @Override
    public void forEachKey(Arguments request, IntConsumer visitor) {
        var command = table.lookupPropagated(request);
        if (command != null) command.forEachKey(request, visitor);
    }

    @Override
    public void resume(Session session) {
        if (session.isMaster()) components.replication().resume(session);
        else serveRequests(session);
    }

    private void serveRequests(Session session) {
        // The session may be blocked again if it was unblocked twice, or served before being
        // resumed.
        if (session.isBlocked()) return;
        var watcher = session.watcher();
        try {
            var postponed = session.postponedRequest();
            session.postponedRequest(null);
            if (postponed != null) {
                execute(session, postponed);
                session.deadlineMillis(0);
            }
            prefetcher.begin();
            startTiming();
            long startNanos = lastCommandEndNanos;
            while (!session.isBlocked() && !session.isClosing()) {
                // Commands that will only be queued need no prefetch.
                if (session.transaction() == null) {
                    prefetcher.beforeRequest(
                            session.requests(), server.keyspaces().get(session.database()));
                }
                var request = session.requests().next();
                if (request == null) break;
                if (watcher != null && !watcher.onRequest(request)) continue;
                execute(session, request);
                server.flushEarly(session);
                boolean sliceExpired =
                        lastCommandEndNanos - startNanos >= PipelineScheduler.SLICE_NANOS;
                if (sliceExpired && server.pipelineScheduler().defer(session)) break;
            }
        } catch (ProtocolException error) {
            onProtocolError(session, error);
        } catch (OutOfMemoryError oom) {
            // Commands handle this error themselves, so here the request was too large to read or
            // to keep for later.
            server.log().warning("Closing client: not enough memory for its request: " + oom);
            server.currentRequest().end();
            server.sessions().closeAsap(session);
        }
        if (watcher != null) watcher.onServed();
        if (session.isClosed()) return;
        session.requests().release();
        if (!session.isClosing()) server.limits().checkQueryBuffer(session);
        if (session.requests().capacity() > 0) server.memory().track(session);
        if (session.replies().length() > 0 || session.isClosing())
            server.sessions().markForFlush(session);
    }

    /// Returns the request's command if it exists, has the right arity and is not disabled.
    /// Otherwise replies with an error and returns null.
    private @Nullable Command find(Session session, Arguments request) {
        var command = table.find(request);
        if (command == null) {
            unknown(session, request);
            return null;
        }
        if (command.isContainer() && request.count() > 1) {
            var container = command;
            command = container.subcommand(request);
            if (command == null) {
                hints.logMissing(table.findInOtherVersion(request));
                session.lastCommand("NULL");
                rejectInvalid(
                        session,
                        null,
                        CommandError.unknownSubcommand(container.name(), request.text(1))
                                .getMessage());
                return null;
            }
        }
        session.lastCommand(command.fullName());
        if (!command.acceptsArgCount(request.count())) {
            admission.clearRedirected();
            rejectInvalid(
                    session, command, CommandError.wrongArity(command.fullName()).getMessage());
            return null;
        }
        if (command.is(Flag.PROTECTED)) {
            var protectionError = admission.checkProtected(session, command);
            if (protectionError != null) {
                admission.clearRedirected();
                reject(session, command, protectionError);
                return null;
            }
        }
        return command;
    }

    /// Serves a request with full admission checks. Used when the session or the node is in a
    /// special state, which is always the case in a cluster.
    private void checkAndServe(Session session, Arguments request) {
        int mark = session.replies().length();
        session.beginCommand();
        var command = find(session, request);
        if (command != null) admitAndRun(session, command, request);
        if (session.isMuted() || session.isReplicated()) discardReply(session, mark);
        // A blocked command has not finished, so its per-command flags must survive until the
        // retry.
        if (session.isBlocked()) return;
        session.endCommand();
        var tracking = session.tracking();
        if (tracking != null
                && session.transaction() == null
                && (command == null || !command.is(Flag.KEEPS_CACHING))) {
            tracking.setCachingFlag(false);
        }
        if (session.isAsking()
                && session.transaction() == null
                && (command == null || !command.is(Flag.KEEPS_ASKING))) {
            session.asking(false);
        }
    }

    private void discardReply(Session session, int mark) {
        var replies = session.replies();
        var migrations = components.slotMigrations();
        boolean isError = replies.length() > mark && replies.bytes()[mark] == '-';
        if (isError && migrations != null && session.kind() == Session.Kind.SLOT_IMPORT) {
            var error =
                    new String(
                            replies.bytes(),
                            mark + 1,
                            replies.length() - mark - 1,
                            StandardCharsets.UTF_8);
            replies.truncate(mark);
            migrations.onImportError(session, error.strip());
        } else {
            replies.truncate(mark);
        }
    }

    private void admitAndRun(Session session, Command command, Arguments request) {
        var effective = command.forRequest(components, request);
        var error =
                session.isMaster()
                        ? admission.checkMasterCommand(session, effective)
                        : admission.check(session, effective, request);
        if (error != null) {
            reject(session, command, error);
        } else if (admission.mustWait(session, effective)) {
            session.postponedRequest(request.copy());
            server.blockedClients().block(session, new Blocked.OnPause(Blocked.NO_DEADLINE));
        } else if (migrationGate.mustWait(session, effective, request)) {
            session.postponedRequest(request.copy());
            server.blockedClients().block(session, migrationGate.blockedState(session, effective));
        } else {
            runOrEnqueue(session, command, effective, request);
        }
    }

    /// @param effective the command with the flags that this request gives it
    private void runOrEnqueue(
            Session session, Command command, Command effective, Arguments request) {
        var transaction = session.transaction();
        if (transaction != null && !command.is(Flag.RUNS_IN_MULTI)) {
            enqueue(session, transaction, effective, request);
        } else {
            callWithSessionFlags(session, command, request);
        }
    }

    private void callWithSessionFlags(Session session, Command command, Arguments request) {
        var keyspaces = server.keyspaces();
        var expiry = keyspaces.expiry();
        boolean isReplicated = session.isReplicated();
        boolean noTouch = session.isNoTouch() && !command.is(Flag.ALWAYS_TOUCHES);
        if (isReplicated) keyspaces.expiry(hearsay.node.keyspace.Keyspaces.ExpiryMode.IGNORE);
        if (noTouch) keyspaces.setTouchOnAccess(false);
        call(session, command, request);
        if (session.tracking() != null) trackReadKeys(session, command, request);
        if (noTouch) keyspaces.setTouchOnAccess(true);
        if (isReplicated) keyspaces.expiry(expiry);
    }

    private void enqueue(
            Session session, Transaction transaction, Command command, Arguments request) {
        if (!session.isWatchDirty()) transaction.add(request, command.flagBits());
        if ((transaction.count() & MEMORY_CHECK_MASK) == 0
                || request.size() > Admission.LARGE_REQUEST_BYTES) {
            server.memory().track(session);
            server.eviction().updateConditions();
        }
        session.replies().queued();
        var watcher = session.watcher();
        if (watcher != null) watcher.onQueued();
    }

    private Call acquireCall(Session session, Command command) {
        var call = calls[depth];
        if (call == null) {
            call = new Call(components, table, scriptedCalls, hints, session, command);
            calls[depth] = call;
        }
        depth++;
        return call;
    }

    /// Rejects an unknown or malformed command. Since Valkey 9.0, unauthenticated clients get
    /// NOAUTH instead, so that they cannot discover which commands exist.
    private void rejectInvalid(Session session, @Nullable Command command, String error) {
        boolean hideError =
                table.version().has(Difference.AUTH_CHECKED_FIRST)
                        && admission.requiresAuth(session, command);
        reject(session, command, hideError ? Rejection.NOT_AUTHENTICATED.text() : error);
    }

    /// Rejects a command before it runs. This marks an open transaction as aborted, or discards it
    /// if the command is EXEC.
    private void reject(Session session, @Nullable Command command, String error) {
        if (command != null) commandStats.rejected(command.number());
        reportRejection(session);
        var transaction = session.transaction();
        if (command != null && command.isExec()) {
            server.clearTransaction(session);
            replyError(session, execAbortError(error));
        } else {
            if (transaction != null) transaction.abort();
            replyError(session, error);
        }
    }

    private static void reportRejection(Session session) {
        var watcher = session.watcher();
        if (watcher != null) watcher.onRejected();
    }

    private String execAbortError(String error) {
        if (admission.wasRedirected()) return error;
        return "EXECABORT Transaction discarded because of: "
                + (error.startsWith("ERR ") ? error.substring(4) : error);
    }

    private void replyError(Session session, String error) {
        server.statistics().errorReplies++;
        commandStats.recordError(error);
        if (session.mustObey() || session.isReplica()) logError(session, error);
        session.replies().error(error);
    }

    /// Logs an error reply to our master, a replica or the AOF. It can mean that data is missing.
    private void logError(Session session, String error) {
        String direction =
                switch (session.kind()) {
                    case MASTER -> "replica is sending an error to its master";
                    case AOF -> "server is sending an error to its AOF-loading-client";
                    default -> "master is sending an error to its replica";
                };
        server.log()
                .warning(
                        "== CRITICAL == This "
                                + direction
                                + ": '"
                                + error
                                + "' after processing the command '"
                                + session.lastCommand()
                                + "'");
    }

    private void unknown(Session session, Arguments request) {
        session.lastCommand("NULL");
        if (request.equalsIgnoreCase(0, "HOST:") || request.equalsIgnoreCase(0, "POST")) {
            reportRejection(session);
            onCrossProtocolAttack(session);
        } else if (hiddenCommand != null
                && request.equalsIgnoreCase(0, hiddenCommand.name())
                && session.transaction() == null) {
            callHidden(session, hiddenCommand, request);
        } else {
            hints.logMissing(table.findInOtherVersion(request));
            rejectInvalid(
                    session,
                    null,
                    CommandError.unknownCommand(request, table.version()).getMessage());
        }
    }

    private void callHidden(Session session, HiddenCommand command, Arguments request) {
        if (admission.requiresAuth(session, null))
            replyError(session, Rejection.NOT_AUTHENTICATED.text());
        else if (session.isAclRestricted())
            replyError(
                    session, "NOPERM " + command.name() + " requires a user with all permissions");
        else session.replies().raw(command.handler().apply(request));
    }

    /// Closes a connection that sends HTTP. This may be a cross-protocol attack through a browser,
    /// with commands in the rest of the request.
    private void onCrossProtocolAttack(Session session) {
        if (server.nowMillis() - lastAttackLogMillis > 60_000) {
            lastAttackLogMillis = server.nowMillis();
            server.log()
                    .warning(
                            "Possible SECURITY ATTACK detected. It looks like somebody is sending"
                                    + " POST or Host: commands to Redis. This is likely due to an"
                                    + " attacker attempting to use Cross Protocol Scripting to"
                                    + " compromise your Redis instance. Connection from "
                                    + session.link().remoteAddress()
                                    + " aborted.");
        }
        server.sessions().closeAsap(session);
    }

    private void onProtocolError(Session session, ProtocolException error) {
        var text = error.getMessage() + " from client: " + server.describe(session);
        if (session.isMaster()) {
            server.log().warning(text);
        } else {
            server.log().verbose(text);
        }
        server.statistics().errorReplies++;
        commandStats.recordError("ERR");
        if (!session.isMuted() && !session.isReplicated()) {
            session.replies().error("ERR " + error.getMessage());
        }
        session.closeAfterReply();
    }

    private void startTiming() {
        if (lastClockRefreshCount == server.clock().refreshCount()) return;
        lastClockRefreshCount = server.clock().refreshCount();
        lastCommandEndNanos = nanoTime.getAsLong();
        clockRefreshNanos = lastCommandEndNanos;
    }
}
