package hearsay.node.script;

import hearsay.gossip.version.Difference;
import hearsay.node.link.SilentLink;
import hearsay.node.lua.Lua;
import hearsay.node.lua.text.LuaError;
import hearsay.node.server.Blocked;
import hearsay.node.server.Component;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import hearsay.node.server.TurnClock;
import hearsay.node.transaction.Transaction;
import hearsay.node.version.ServerVersion;
import hearsay.node.version.VersionedError;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs scripts and functions, one at a time.
///
/// As in Redis, a running program blocks all clients. Once it exceeds `busy-reply-threshold`, it
/// continues in time slices 100 ms apart, and other clients get a BUSY error.
///
/// ```
///   EVAL ──slice──┐   ┌──slice──┐   ┌──slice──> its reply
///                 └───┘         └───┘
///                 PING: -BUSY   SCRIPT KILL
/// ```
///
/// The program observes no change between slices: the clock is frozen, no key expires or is
/// evicted, and a client blocked on a key that the program has filled is served only after it
/// finishes. Partial effects are never written to disk or sent to a replica.
public final class ScriptRunner implements Component {

    private final Server server;
    private final ScriptClock clock;
    private final ScriptRandom random = new ScriptRandom();
    private final Lua.Watch hook = this::onHook;
    private @Nullable Session session;
    private @Nullable ScriptRun running;
    private boolean isKilled;

    /// Whether the program has its result, and stays busy for a declared duration.
    private boolean isHeld;

    /// The frozen time seen by the busy program, or null if no program is busy.
    private TurnClock.@Nullable FrozenTime frozenTime;

    public ScriptRunner(Server server) {
        this.server = server;
        clock = newClock();
    }

    /// Creates the `redis` table through which programs call commands.
    RedisTable newRedisTable() {
        return new RedisTable(
                server.settings().server().version(),
                server.environment().machine().memory().limit(),
                server.eviction(),
                server.log(),
                session(),
                this::current,
                random);
    }

    /// Creates a separate clock for library code, which runs outside any program.
    ScriptClock newClock() {
        return new ScriptClock(server.environment().nanoTime());
    }

    private Session session() {
        if (session == null) {
            session = server.sessions().createInternal(new SilentLink("lua"), server.nowMillis());
            // Commands never block inside a script.
            session.transaction(new Transaction());
        }
        return session;
    }

    /// Returns whether this is the internal session through which programs call commands.
    public boolean isScriptSession(Session caller) {
        return caller == session;
    }

    private ScriptRun current() {
        if (running == null) throw new IllegalStateException("no script is running");
        return running;
    }

    /// Returns the running program, or null.
    public @Nullable ScriptRun running() {
        return running;
    }

    public long elapsedMillis() {
        return clock.elapsedMillis();
    }

    /// Returns the server version that the node emulates.
    ServerVersion version() {
        return server.settings().server().version();
    }

    /// Returns the BUSY error that clients get while a program is over its time limit.
    public String busyError() {
        boolean isScript = running == null || running.program() instanceof Script;
        return VersionedError.BUSY.text(version()).formatted(isScript ? "SCRIPT" : "FUNCTION");
    }

    /// Runs a program. The result is written to the caller's reply buffer, either now or when the
    /// caller is unblocked.
    ///
    /// @throws ScriptException if the program may not run now, or fails
    void run(Program program, LuaEngine engine, ScriptRun.ScriptInvocation invocation) {
        var run =
                new ScriptRun(
                        program,
                        engine.lua(),
                        engine.reader(),
                        invocation,
                        server.eviction().evictAndCheckOom());
        if (running != null) throw new ScriptException("ERR A script cannot run another one");
        String rejection = invocation.commands().checkCanStart(run);
        if (rejection != null) throw new ScriptException(rejection);
        var caller = invocation.caller();
        var watcher = caller.watcher();
        if (watcher != null) watcher.onScriptStarted();
        var scriptSession = session();
        scriptSession.database(caller.database());
        scriptSession.user(caller.user());
        scriptSession.readOnly(caller.isReadOnly());
        scriptSession.asking(caller.isAsking());
        if (server.settings().server().version().has(Difference.SCRIPTS_WAIT_FOR_CALLERS_WRITES))
            scriptSession.writeOffset(caller.writeOffset());
        running = run;
        isKilled = false;
        clock.begin(invocation.startNanos());
        boolean frozeClock = server.clock().freeze(invocation.startNanos());
        try {
            var arguments = engine.bindArguments(invocation.keys(), invocation.arguments());
            if (engine.lua().begin(program.function(), hook, arguments) && !tryHold(run)) {
                writeReply(run);
                return;
            }
            enterBusyState(run);
        } catch (LuaError error) {
            cleanUp();
            throw ScriptErrors.toFailure(program, error, version());
        } catch (RuntimeException | Error e) {
            cleanUp();
            throw e;
        } finally {
            if (frozeClock) server.clock().unfreeze();
        }
        server.now();
    }

    /// Holds back a finished program whose declared duration exceeds `busy-reply-threshold`.
    private boolean tryHold(ScriptRun run) {
        var costs = server.costs();
        if (costs == null) return false;
        long nanos = costs.onScriptDone(run.program().name());
        long thresholdNanos =
                TimeUnit.MILLISECONDS.toNanos(
                        server.settings().server().busyReplyThresholdMillis());
        if (thresholdNanos <= 0 || nanos <= thresholdNanos || !run.invocation().canBlock())
            return false;
        isHeld = true;
        clock.setElapsedNanos(thresholdNanos);
        warnSlowScript();
        costs.yieldAfter(thresholdNanos, () -> release(run, nanos));
        return true;
    }

    private void release(ScriptRun run, long elapsedNanos) {
        if (running != run) return;
        clock.setElapsedNanos(elapsedNanos);
        resume();
    }

    /// Returns whether a program is busy because of its declared duration.
    public boolean isHeld() {
        return isHeld;
    }

    private void enterBusyState(ScriptRun run) {
        run.retainRequest();
        frozenTime = server.clock().frozenTime();
        server.conditions().set(Condition.BUSY, true);
        server.propagation().begin();
        server.blockedClients().deferReady(true);
        server.blockedClients().block(run.caller(), new Blocked.OnScript());
    }

    private void writeReply(ScriptRun run) {
        cleanUp();
        var replies = run.caller().replies();
        int mark = replies.length();
        new ReplyWriter(
                        replies,
                        run.protocol,
                        (error, isCounted) -> countError(run, error, isCounted))
                .write(run.lua().result());
        if (run.caller().isMuted()) replies.truncate(mark);
    }

    /// Counts an error in a program's reply. Of the program's own errors, only the first counts as
    /// a failed call; every error that came from a command does.
    private void countError(ScriptRun run, String error, boolean isCounted) {
        if (isCounted || !run.hasFailed) {
            server.commandStatistics().failed(run.invocation().commandId());
        }
        if (isCounted) return;
        run.hasFailed = true;
        server.statistics().errorReplies++;
        server.commandStatistics().recordError(error);
    }

    @Override
    public boolean isIdle() {
        return true;
    }

    @Override
    public void tickWhileBusy() {
        if (!isHeld || isKilled) resume();
    }

    private void resume() {
        var run = running;
        if (run == null || frozenTime == null) return;
        var caller = run.caller();
        server.currentRequest().begin(caller.isClosed() ? null : caller, run.request());
        server.clock().freezeAt(frozenTime);
        server.now();
        try {
            runSlice(run);
        } finally {
            server.clock().unfreeze();
            server.now();
            server.currentRequest().end();
        }
    }

    private void runSlice(ScriptRun run) {
        clock.startSlice();
        var caller = run.caller();
        try {
            if (isHeld && isKilled) throw killError(VersionedError.SCRIPT_KILLED.text(version()));
            if (!isHeld && !run.lua().proceed()) return;
            leaveBusyState(run);
            if (caller.isClosed()) {
                cleanUp();
                return;
            }
            writeReply(run);
            server.blockedClients().unblock(caller);
        } catch (LuaError error) {
            leaveBusyState(run);
            cleanUp();
            server.commandStatistics().failed(run.invocation().commandId());
            var failure = ScriptErrors.toFailure(run.program(), error, version());
            if (!caller.isClosed()) fail(caller, failure);
        } catch (RuntimeException | Error e) {
            // A bug in running one script must not stop the node from serving other clients.
            server.log().warning("Bug in script " + run.program().name() + ": " + e);
            if (frozenTime != null) leaveBusyState(run);
            cleanUp();
            server.commandStatistics().failed(run.invocation().commandId());
            if (caller.isClosed()) return;
            server.blockedClients().fail(caller, "ERR internal error in a script, see the log");
        }
    }

    private void fail(Session caller, ScriptException failure) {
        if (failure.isCounted()) {
            caller.writeReply(reply -> reply.error(failure.getMessage()));
            server.blockedClients().unblock(caller);
        } else {
            server.blockedClients().fail(caller, failure.getMessage());
        }
    }

    /// Discards all state of the finished program except its reply.
    private void cleanUp() {
        running = null;
        isHeld = false;
        session().replies().reset();
    }

    /// Leaves the busy state: resumes serving other clients and propagates the program's complete
    /// effects.
    private void leaveBusyState(ScriptRun run) {
        frozenTime = null;
        server.conditions().set(Condition.BUSY, false);
        server.propagation().end();
        server.blockedClients().deferReady(false);
        server.blockedClients().releasePaused();
        recordCall(run);
    }

    /// Records the program as one command whose duration is the sum of all slices.
    private void recordCall(ScriptRun run) {
        long nanos = clock.elapsedNanos();
        server.statistics().commandsProcessed++;
        server.commandStatistics().recordCall(run.invocation().commandId(), nanos);
        var observer = server.observer();
        if (nanos < observer.thresholdNanos()) return;
        observer.recordCommand(run.caller(), run.request(), nanos, false, true);
    }

    /// Interpreter hook, called periodically while a program runs.
    private boolean onHook(long steps, boolean canPause) {
        if (isKilled) {
            current().lua().lookAtEachStep();
            throw killError(VersionedError.SCRIPT_KILLED.text(version()));
        }
        clock.update(steps);
        long thresholdMillis = server.settings().server().busyReplyThresholdMillis();
        if (thresholdMillis <= 0 || clock.elapsedMillis() < thresholdMillis) return false;
        boolean canBlock = canPause && current().invocation().canBlock();
        if (!canBlock) {
            // The script can be neither paused nor killed, and must not block the node forever.
            // Once it has written, however, it has to run to completion.
            boolean canAbort =
                    !current().hasWritten() && clock.elapsedMillis() >= 2 * thresholdMillis;
            if (!canAbort) return false;
            isKilled = true;
            throw killError("ERR Script aborted: it timed out where it cannot be interrupted");
        }
        if (server.conditions().isSet(Condition.BUSY)) return clock.isSliceExpired();
        warnSlowScript();
        return true;
    }

    private void warnSlowScript() {
        var program = current().program();
        server.log()
                .warning(
                        ("Slow script detected: still in execution after %s milliseconds. You can try"
                                        + " killing the script using the %s KILL command. Script name is:"
                                        + " %s.")
                                .formatted(
                                        clock.elapsedMillis(),
                                        program instanceof Script ? "SCRIPT" : "FUNCTION",
                                        program.name()));
    }

    private LuaError killError(String text) {
        return new LuaError(ReplyReader.errorTable(current().lua(), text), null);
    }

    /// Implements SCRIPT KILL and FUNCTION KILL. Each kills only its own kind of program.
    ///
    /// @throws ScriptException if nothing is running, or the program has written or is of the other
    ///   kind
    public void kill(boolean isScriptKill) {
        var run = running;
        if (run == null) throw new ScriptException("NOTBUSY No scripts in execution right now.");
        if (run.caller().mustObey()) {
            throw new ScriptException(
                    "UNKILLABLE The busy script was sent by a master instance in the context of"
                            + " replication and cannot be killed.");
        }
        if (run.hasWritten()) {
            throw new ScriptException(
                    "UNKILLABLE Sorry the script already executed write commands against the"
                            + " dataset. You can either wait the script termination or kill the server"
                            + " in a hard way using the SHUTDOWN NOSAVE command.");
        }
        if (isScriptKill != run.program() instanceof Script) throw new ScriptException(busyError());
        isKilled = true;
        server.log().notice("Lua script killed by user with SCRIPT KILL.");
    }
}
