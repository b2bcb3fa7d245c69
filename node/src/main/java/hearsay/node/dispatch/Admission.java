package hearsay.node.dispatch;

import hearsay.gossip.routing.HashSlot;
import hearsay.gossip.version.Difference;
import hearsay.node.acl.AclLog.Context;
import hearsay.node.acl.Denial;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.Settings;
import hearsay.node.encoding.Heap;
import hearsay.node.resp.Arguments;
import hearsay.node.script.ScriptFlag;
import hearsay.node.script.ScriptRun;
import hearsay.node.server.Authenticator;
import hearsay.node.server.Conditions;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.CurrentRequest;
import hearsay.node.server.Eviction;
import hearsay.node.server.Rejection;
import hearsay.node.server.Session;
import hearsay.node.transaction.Transaction;
import hearsay.node.version.ServerVersion;
import hearsay.node.version.VersionedError;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Admission checks: decides from the state of the client and the node whether a well-formed
/// command may run.
///
/// There are four sets of checks, each in Redis' order. [Rejection] holds the error messages.
///
/// ```
///   SET color red                    a client's command           [#check]
///   SET color red                    our master's command         [#checkMasterCommand]
///   EVAL "#!lua flags=…              the start of a script        [#checkScriptStart]
///     redis.call('SET', …            each command it calls        [#checkScriptCall]
/// ```
///
/// The commands of an AOF are not checked; see [Dispatcher#replay].
///
/// To add a reason, add a [Rejection] with its messages and a check in each set where it applies.
/// EXEC is checked as if it had the flags of all queued commands.
///
/// Source: Redis' processCommand, scriptPrepareForRun and scriptCall.
final class Admission {

    /// Request size in bytes above which free heap is checked before the command runs.
    static final int LARGE_REQUEST_BYTES = 64 * 1024;

    /// Heap overhead of a hash table entry and its byte array.
    private static final long TABLE_ENTRY_OVERHEAD =
            Heap.objectSize(12) + Heap.byteArraySize(0) + Heap.REFERENCE_BYTES;

    private static final long WRITE = Flag.WRITE.bit();
    private static final long REPLICATED = Flag.WRITE.bit() | Flag.MAY_REPLICATE.bit();
    private static final long DENYOOM = Flag.DENYOOM.bit();
    private static final long READONLY = Flag.READONLY.bit();

    private final Settings settings;
    private final ServerVersion version;
    private final Conditions conditions;
    private final Eviction eviction;
    private final CurrentRequest currentRequest;
    private final Function<Session, @Nullable String> diskError;
    private final Supplier<String> busyError;
    private final Supplier<@Nullable String> masterRedirect;
    private final Authenticator authenticator;
    private Routing routing = (_, _, _) -> null;
    private boolean redirected;

    /// @param diskError returns the error for a session's writes while [Condition#DISK_ERROR] holds
    /// @param busyError returns the error for clients while a script is over its time limit
    /// @param masterRedirect returns the redirect with which a replica sends clients to its master,
    ///   or null while the master is not yet known
    Admission(
            Settings settings,
            Conditions conditions,
            Eviction eviction,
            CurrentRequest currentRequest,
            Function<Session, @Nullable String> diskError,
            Supplier<String> busyError,
            Supplier<@Nullable String> masterRedirect,
            Authenticator authenticator) {
        this.settings = settings;
        version = settings.server().version();
        this.conditions = conditions;
        this.eviction = eviction;
        this.currentRequest = currentRequest;
        this.diskError = diskError;
        this.busyError = busyError;
        this.masterRedirect = masterRedirect;
        this.authenticator = authenticator;
    }

    void setRouting(Routing newRouting) {
        routing = newRouting;
    }

    // ---- Client commands. ----

    /// Returns the error, including its code, if a protected command is disabled, or null. DEBUG
    /// and MODULE are each enabled by a directive. This check precedes all others, even
    /// authentication.
    @Nullable String checkProtected(Session session, Command command) {
        boolean isDebug = command.fullName().equals("debug");
        var server = settings.server();
        var allowed = isDebug ? server.enableDebugCommand() : server.enableModuleCommand();
        boolean mayRun =
                allowed.equals("yes") || allowed.equals("local") && session.link().isLocal();
        if (mayRun) return null;
        return isDebug
                ? Rejection.PROTECTED.text().formatted("DEBUG", "enable-debug-command")
                : Rejection.PROTECTED.text().formatted("MODULE", "enable-module-command");
    }

    /// @param command null if the command is unknown
    boolean requiresAuth(Session session, @Nullable Command command) {
        if (session.isAuthenticated() || !authenticator.isAuthRequired()) return false;
        return command == null || !command.is(Flag.NO_AUTH);
    }

    /// Returns the error, including its code, if the command may not run, or null.
    @Nullable String check(Session session, Command command, Arguments request) {
        redirected = false;
        if (requiresAuth(session, command)) {
            return Rejection.NOT_AUTHENTICATED.text();
        }
        if (session.transaction() != null && command.is(Flag.NO_MULTI)) {
            return version.has(Difference.MULTI_ERROR_NAMES_COMMAND)
                    ? Rejection.NAMED_NOT_IN_MULTI.text().formatted(command.fullName())
                    : Rejection.NOT_IN_MULTI.text();
        }
        if (session.isAclRestricted()) {
            var context = session.transaction() == null ? Context.TOPLEVEL : Context.MULTI;
            var denial = checkAcl(session, command, request, context);
            if (denial != null)
                return aclRejection(denial).text().formatted(userName(session), command);
        }
        if (conditions.isSet(Condition.CLUSTER) && !session.isReplicated()) {
            var redirect = findRedirect(session, command, request);
            redirected = redirect != null;
            if (redirected) return redirect;
        }
        if (shouldRedirectToMaster(session, command)) {
            var redirect = masterRedirect.get();
            redirected = redirect != null;
            return redirect;
        }
        if (conditions.isSet(Condition.MEMORY_LIMITED)) {
            var outOfMemory = checkMemory(session, command);
            if (outOfMemory != null) return outOfMemory;
        }
        boolean write = hasAnyFlag(session, command, WRITE);
        if (conditions.isSet(Condition.DISK_ERROR) && (write || command.is(Flag.HEALTH_CHECK))) {
            var error = diskError.apply(session);
            if (error != null) return error;
        }
        if (write && conditions.isSet(Condition.TOO_FEW_REPLICAS)) {
            return Rejection.TOO_FEW_REPLICAS.text();
        }
        if (write && conditions.isSet(Condition.READ_ONLY)) {
            return Rejection.READ_ONLY.text();
        }
        if (isResp2Subscriber(session) && !command.is(Flag.ALLOWED_IN_PUBSUB)) {
            return Rejection.LISTENING.text().formatted(command.fullName());
        }
        if (conditions.isSet(Condition.STALE) && lacksFlag(session, command, Flag.STALE)) {
            return Rejection.STALE.text();
        }
        if (conditions.isSet(Condition.LOADING) && lacksFlag(session, command, Flag.LOADING)) {
            return VersionedError.LOADING.text(version);
        }
        if (conditions.isSet(Condition.REPLACING_DATA) && command.is(Flag.NO_ASYNC_LOADING)) {
            return VersionedError.LOADING.text(version);
        }
        if (conditions.isSet(Condition.BUSY)
                && !command.is(Flag.ALLOW_BUSY)
                && !session.isReplicated()) {
            return busyError.get();
        }
        boolean isReplicaOrMonitor = session.isReplica() || session.kind() == Session.Kind.MONITOR;
        if (isReplicaOrMonitor && hasAnyFlag(session, command, REPLICATED | READONLY)) {
            return Rejection.REPLICA.text();
        }
        return null;
    }

    /// Returns the error, including its code, if our master's command may not run, or null. The
    /// master has admitted it already, so only this node's own resources count: its memory with
    /// `replica-ignore-maxmemory no`, and its disk.
    @Nullable String checkMasterCommand(Session session, Command command) {
        redirected = false;
        if (conditions.isSet(Condition.MEMORY_LIMITED)) {
            var outOfMemory = checkMemory(session, command);
            if (outOfMemory != null) return outOfMemory;
        }
        boolean cannotPersist =
                conditions.isSet(Condition.DISK_ERROR) && hasAnyFlag(session, command, WRITE);
        return cannotPersist ? diskError.apply(session) : null;
    }

    /// Rechecks the ACL for a queued command when it runs, since the user may have lost a
    /// permission after it was queued.
    @Nullable String checkQueued(Session session, Command command, Arguments request) {
        var denial = checkAcl(session, command, request, Context.MULTI);
        if (denial == null) return null;
        return Rejection.NO_LONGER_ALLOWED
                .text()
                .formatted(
                        switch (denial.reason()) {
                            case COMMAND -> "no permission to execute the command or subcommand";
                            case KEY -> "no permission to touch the specified keys";
                            case CHANNEL ->
                                    "no permission to access one of the channels used as arguments";
                            case AUTH -> "no permission";
                        });
    }

    /// Returns the ACL denial for the request, or null. A denial is recorded in ACL LOG.
    private @Nullable Denial checkAcl(
            Session session, Command command, Arguments request, Context context) {
        if (!session.isAclRestricted()) return null;
        var denial = Permissions.check(session.user(), command, request);
        if (denial == null) return null;
        var object =
                denial.argumentIndex() == 0
                        ? command.fullName()
                        : ByteStrings.of(request.bytes(denial.argumentIndex()));
        authenticator.logDenial(session, denial.reason(), context, object, null);
        return denial;
    }

    private static Rejection aclRejection(Denial denial) {
        return switch (denial.reason()) {
            case COMMAND, AUTH -> Rejection.NO_COMMAND;
            case KEY -> Rejection.NO_KEY;
            case CHANNEL -> Rejection.NO_CHANNEL;
        };
    }

    private static String userName(Session session) {
        var user = session.user();
        return user == null ? "" : ByteStrings.toText(user.name());
    }

    /// Evicts keys, whatever the command. Returns an error if memory is still short and the command
    /// may allocate, which includes being queued.
    private @Nullable String checkMemory(Session session, Command command) {
        boolean overLimit = eviction.evictAndCheckOom();
        if (!session.isMuted()) currentRequest.flushPushesBeforeReply();
        boolean heapFull = !overLimit && !session.mustObey() && eviction.isHeapFull();
        if (!overLimit && !heapFull) return null;
        boolean willBeQueued = session.transaction() != null && !command.is(Flag.ENDS_MULTI);
        if (!willBeQueued && !hasAnyFlag(session, command, DENYOOM)) return null;
        return overLimit ? Rejection.OUT_OF_MEMORY.text() : Rejection.HEAP_FULL.text();
    }

    /// Returns whether the heap has room for a command. Also applies within transactions and
    /// scripts, where earlier commands may have filled the heap, and accounts for the size of a
    /// large request.
    boolean hasHeapRoom(Session session, Command command, Arguments request) {
        int length = request.end() - request.start();
        boolean isLarge = length > LARGE_REQUEST_BYTES;
        if (!isLarge && !conditions.isSet(Condition.HEAP_FULL)) return true;
        if (!command.is(Flag.DENYOOM) || session.mustObey()) return true;
        if (eviction.isHeapFull()) return false;
        return !isLarge
                || eviction.hasRoomFor(length + request.count() * overheadPerArgument(command));
    }

    /// Returns the heap overhead of storing one argument in a value. Lists, streams and
    /// HyperLogLogs store elements compactly.
    private static long overheadPerArgument(Command command) {
        return switch (command.group()) {
            case "list", "stream", "hyperloglog" -> Heap.REFERENCE_BYTES;
            default -> TABLE_ENTRY_OVERHEAD;
        };
    }

    /// Clears the flag that [#wasRedirected] returns, before a request is rejected for another
    /// reason.
    void clearRedirected() {
        redirected = false;
    }

    /// Returns whether the last refusal was a redirect, which EXEC does not wrap in EXECABORT.
    boolean wasRedirected() {
        return redirected;
    }

    private @Nullable String findRedirect(Session session, Command command, Arguments request) {
        if (!command.hasKeys() && !command.isExec()) return null;
        return routing.redirect(session, command, request);
    }

    /// Returns whether the command must wait for a pause or a busy script to end. Our master waits
    /// for a busy script instead of getting a BUSY error.
    boolean mustWait(Session session, Command command) {
        if (session.isReplica() || session.kind() == Session.Kind.MONITOR) return false;
        if (conditions.isSet(Condition.ALL_PAUSED)) return true;
        // Wait until the master's address is known; otherwise the command would already have been
        // redirected.
        if (shouldRedirectToMaster(session, command)) return true;
        if (conditions.isSet(Condition.BUSY) && session.isReplicated()) return true;
        return conditions.isSet(Condition.WRITES_PAUSED)
                && hasAnyFlag(session, command, REPLICATED);
    }

    /// Returns whether the client follows redirects and must send this command to our master.
    /// Cluster replicas reply with MOVED instead.
    private boolean shouldRedirectToMaster(Session session, Command command) {
        if (!session.followsRedirects() || !conditions.isSet(Condition.REPLICA)) return false;
        if (conditions.isSet(Condition.CLUSTER)) return false;
        return hasAnyFlag(session, command, session.isReadOnly() ? WRITE : WRITE | READONLY);
    }

    private static boolean hasAnyFlag(Session session, Command command, long flags) {
        if ((command.flagBits() & flags) != 0) return true;
        var queued = queuedTransaction(session, command);
        return queued != null && queued.anyHasFlag(flags);
    }

    private static boolean lacksFlag(Session session, Command command, Flag flag) {
        if (!command.is(flag)) return true;
        var queued = queuedTransaction(session, command);
        return queued != null && queued.anyLacksFlag(flag.bit());
    }

    private static @Nullable Transaction queuedTransaction(Session session, Command command) {
        return command.isExec() ? session.transaction() : null;
    }

    /// Returns whether the client is subscribed in RESP2, where messages and replies are
    /// indistinguishable.
    private static boolean isResp2Subscriber(Session session) {
        return session.kind() == Session.Kind.PUBSUB && !session.replies().isResp3();
    }

    // ---- Script start. ----

    /// Returns the error, including its code, if the script may not start, or null. The script's
    /// shebang line declares its needs; a script without one is checked command by command.
    @Nullable String checkScriptStart(ScriptRun run) {
        var program = run.program();
        boolean isStale = conditions.isSet(Condition.STALE);
        if (!program.hasFlags()) return isStale ? Rejection.STALE.text() : null;
        if (program.has(ScriptFlag.NO_CLUSTER) && conditions.isSet(Condition.CLUSTER)) {
            return Rejection.NO_CLUSTER.scriptStartText();
        }
        if (isStale && !program.has(ScriptFlag.ALLOW_STALE))
            return Rejection.STALE.scriptStartText();
        if (program.has(ScriptFlag.NO_WRITES)) return null;
        if (conditions.isSet(Condition.READ_ONLY) && !run.caller().mustObey()) {
            return Rejection.READ_ONLY.scriptStartText();
        }
        if (run.readOnly()) return Rejection.ONLY_READS.scriptStartText();
        if (conditions.isSet(Condition.TOO_FEW_REPLICAS))
            return Rejection.TOO_FEW_REPLICAS.scriptStartText();
        return run.isDeniedByOom() ? Rejection.OUT_OF_MEMORY.scriptStartText() : null;
    }

    // ---- Commands called by a script. ----

    /// Returns the error, including its code, if a script may not call the command, or null. A
    /// script that has already written may keep writing, so that it is not stopped halfway.
    ///
    /// @param session the session through which scripts call commands
    /// @param allowAnyCommand true to also allow commands that are normally denied to scripts
    @Nullable String checkScriptCall(
            ScriptRun run,
            Session session,
            Command command,
            Arguments request,
            boolean allowAnyCommand) {
        if (!command.acceptsArgCount(request.count())) {
            return VersionedError.WRONG_ARITY_IN_SCRIPT.text(version);
        }
        if (command.is(Flag.NOSCRIPT) && !allowAnyCommand) {
            return VersionedError.NOT_ALLOWED_IN_SCRIPT.text(version);
        }
        if (conditions.isSet(Condition.STALE) && !command.is(Flag.STALE)) {
            return Rejection.STALE.scriptCallText();
        }
        var caller = run.caller();
        var denial = checkAcl(caller, command, request, Context.LUA);
        if (denial != null)
            return aclRejection(denial).scriptCallText().formatted(userName(caller), command);
        boolean isWrite = command.isWrite();
        if (run.readOnly() && (isWrite || command.is(Flag.MAY_REPLICATE))) {
            return Rejection.ONLY_READS.scriptCallText();
        }
        boolean mustObey = caller.mustObey();
        if (isWrite && !run.hasWritten()) {
            var error = checkFirstWrite(session, mustObey);
            if (error != null) return error;
        }
        if (run.isDeniedByOom() && !run.hasWritten() && !mustObey && command.is(Flag.DENYOOM)) {
            return Rejection.OUT_OF_MEMORY.scriptCallText();
        }
        if (isWrite) run.markWritten();
        if (!conditions.isSet(Condition.CLUSTER) || mustObey) return null;
        return checkScriptSlots(run, session, command, request);
    }

    /// Extracted because the JVM inlines [#checkScriptCall] only up to 325 bytes of bytecode.
    private @Nullable String checkFirstWrite(Session session, boolean mustObey) {
        if (conditions.isSet(Condition.READ_ONLY) && !mustObey)
            return Rejection.READ_ONLY.scriptCallText();
        if (conditions.isSet(Condition.TOO_FEW_REPLICAS))
            return Rejection.TOO_FEW_REPLICAS.scriptCallText();
        boolean hasDiskError = conditions.isSet(Condition.DISK_ERROR) && !mustObey;
        return hasDiskError ? diskError.apply(session) : null;
    }

    private @Nullable String checkScriptSlots(
            ScriptRun run, Session session, Command command, Arguments request) {
        String redirection = findRedirect(session, command, request);
        if (redirection != null) {
            if (!redirection.startsWith("CLUSTERDOWN")) return Rejection.ELSEWHERE.scriptCallText();
            return redirection.contains("only accepts read commands")
                    ? Rejection.CLUSTER_READ_ONLY.scriptCallText()
                    : Rejection.CLUSTER_DOWN.scriptCallText();
        }
        boolean[] isAllowed = {true};
        command.forEachKey(
                request,
                index ->
                        isAllowed[0] &=
                                run.allowsSlot(
                                        HashSlot.of(
                                                request.buffer(),
                                                request.offset(index),
                                                request.length(index))));
        return isAllowed[0] ? null : Rejection.OTHER_SLOT.scriptCallText();
    }
}
