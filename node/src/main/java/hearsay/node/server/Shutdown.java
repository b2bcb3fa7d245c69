package hearsay.node.server;

import hearsay.node.server.Conditions.Condition;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// How a node ends by order: it waits for keys on their way to other nodes and lets its replicas
/// catch up, for as long as `shutdown-timeout` says, and then tells the shell to stop it.
///
/// While it waits no client may write, or the replicas would never be done.
///
/// Half of a script is never saved: while one runs that takes long, a signal waits until it is
/// over, and only SHUTDOWN NOSAVE ends the node at once.
///
/// Source: Redis documentation of SHUTDOWN.
public final class Shutdown implements Part {

    /// An option of SHUTDOWN, and of `shutdown-on-sigterm`.
    public enum Option {
        /// Save, even if no save points are configured.
        SAVE,
        /// Do not save, even if some are.
        NOSAVE,
        /// Do not wait for replicas.
        NOW,
        /// End, whatever goes wrong.
        FORCE;

        /// The word for it, in any case; null if there is no such option.
        public static @Nullable Option named(String word) {
            for (var option : values()) if (option.name().equalsIgnoreCase(word)) return option;
            return null;
        }
    }

    /// Writes to disk what is to survive, or answers false.
    @FunctionalInterface
    public interface LastSave {
        boolean save(Set<Option> how);
    }

    private static final String FAILED = "ERR Errors trying to SHUTDOWN. Check logs.";

    private final Server server;
    private final String program;
    private final boolean keepsData;
    private @Nullable LastSave lastSave;
    private @Nullable Runnable exit;
    private @Nullable Set<Option> requested;
    private @Nullable Set<Option> how;
    private long deadlineMillis;
    private boolean over;

    /// @param program its name in the last line of the log
    /// @param keepsData whether there is anything to be saved
    public Shutdown(Server server, String program, boolean keepsData) {
        this.server = server;
        this.program = program;
        this.keepsData = keepsData;
    }

    /// What saves the data, if there is any.
    public void lastSave(LastSave saver) {
        lastSave = saver;
    }

    /// What is done in the end, on the node's own thread, possibly in the middle of a command: all
    /// links are to be closed and no client is to be served any more.
    public void whenReady(Runnable stop) {
        exit = stop;
    }

    /// Whether it has begun and waits for replicas.
    public boolean isUnderWay() {
        return how != null;
    }

    /// When the waiting is over, Unix time in milliseconds.
    public long deadlineMillis() {
        return deadlineMillis;
    }

    /// A signal asks the node to end: it does as soon as no script runs that takes long.
    public void request(Set<Option> options) {
        if (server.conditions().hold(Condition.BUSY)) requested = options;
        else begin(options);
    }

    /// Whether it has begun, or a signal has asked for it.
    public boolean isRequested() {
        return isUnderWay() || requested != null;
    }

    /// Begins; the client that asked waits as [Blocked.OnShutdown] already, and with the others if
    /// a shutdown is under way.
    public void begin(Set<Option> options) {
        if (isUnderWay()) return;
        server.log().notice("User requested shutdown...");
        how = keepsData ? options : Set.of();
        long timeout = server.settings().server().shutdownTimeoutSeconds() * 1000L;
        if (options.contains(Option.NOW) || timeout == 0 || !server.isBusy()) {
            finish(how);
            return;
        }
        deadlineMillis = server.nowMillis() + timeout;
        server.hurry();
        server.pause(Pause.Purpose.SHUTDOWN, Pause.Scope.WRITES, Long.MAX_VALUE);
        server.log().notice("Waiting for replicas before shutting down.");
    }

    /// SHUTDOWN ABORT.
    ///
    /// @return false if there is nothing to abort
    public boolean abort() {
        if (!isRequested()) return false;
        requested = null;
        if (isUnderWay()) giveUp();
        server.log().notice("Shutdown manually aborted.");
        return true;
    }

    /// Looks whether the waiting is over.
    @Override
    public boolean isAtRest() {
        return requested == null && how == null;
    }

    @Override
    public void tick(long nowMillis) {
        var wanted = requested;
        requested = null;
        if (wanted != null) begin(wanted);
        var current = how;
        if (current == null || over) return;
        if (!server.isBusy() || nowMillis >= deadlineMillis) finish(current);
    }

    /// Replicas may have caught up with what is complete.
    @Override
    public void tickWhileBusy() {
        if (how != null && how.contains(Option.NOSAVE)) tick(server.nowMillis());
    }

    private void finish(Set<Option> current) {
        if (!isSaved(current)) {
            if (!current.contains(Option.FORCE)) {
                server.log().warning("Error trying to save the DB, can't exit.");
                server.log()
                        .warning(
                                "Errors trying to shut down the server. Check the logs for more information.");
                giveUp();
                return;
            }
            server.log().warning("Error trying to save the DB. Exit anyway.");
        }
        over = true;
        server.log().warning(program + " is now ready to exit, bye bye...");
        server.flush();
        Objects.requireNonNull(exit, "this node was not told how to stop").run();
    }

    /// A Sentinel has nothing to save.
    private boolean isSaved(Set<Option> current) {
        return lastSave == null || lastSave.save(current);
    }

    private void giveUp() {
        how = null;
        server.unpause(Pause.Purpose.SHUTDOWN);
        for (var session : server.waiting().all(Blocked.OnShutdown.class)) {
            session.answer(reply -> reply.error(FAILED));
            server.waiting().unblock(session);
        }
    }
}
