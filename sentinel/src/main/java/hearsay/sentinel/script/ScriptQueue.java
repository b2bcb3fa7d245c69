package hearsay.sentinel.script;

import hearsay.gossip.eventlog.Level;
import hearsay.sentinel.member.SentinelEffect.EmitEvent;
import hearsay.sentinel.script.ProgramRunner.ExitStatus;
import hearsay.sentinel.script.ProgramRunner.RunningProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The queue of scheduled, running and retrying scripts.
///
/// It holds at most 256 scripts; beyond that, the oldest one that is not running is dropped. At
/// most 16 run at a time, and a script that runs for more than a minute is killed. Exit status 1 or
/// a signal causes a retry after 30 seconds, then 60, and so on, for ten attempts in total. Any
/// other non-zero status is an immediate error.
///
/// Source: "High availability with Redis Sentinel", notification-script and client-reconfig-script
/// in sentinel.conf; D7.81.
public final class ScriptQueue {

    static final int MAX_QUEUED = 256;
    static final int MAX_RUNNING = 16;
    static final int MAX_ATTEMPTS = 10;

    /// Exit code reported for a script that could not be executed.
    private static final int NOT_EXECUTABLE_EXIT_CODE = 2;

    /// A queued script. Its [ExitStatus] is matched by job ID, because PIDs are reused.
    private static final class Job {
        final long id;
        final List<String> argv;
        @Nullable RunningProgram running;
        int attempts;

        /// The start time while running; otherwise the earliest time to run, or 0 for immediately.
        long startMillis;

        Job(long id, List<String> argv) {
            this.id = id;
            this.argv = argv;
        }
    }

    /// A script as SENTINEL PENDING-SCRIPTS shows it.
    ///
    /// @param millis the running time so far, or the delay until the next attempt
    public record PendingScript(
            List<String> argv, boolean running, long pid, long millis, int attempts) {}

    /// Callback for script exits.
    public interface ScriptExitListener {
        void onExit(long job, ExitStatus exit);
    }

    private final ProgramRunner programRunner;
    private final ScriptExitListener exitListener;
    private final LongSupplier maxRuntimeMillis;
    private final LongSupplier retryDelayMillis;
    private final List<Job> jobs = new ArrayList<>();
    private long nextId;
    private int running;

    /// @param exitListener called on any thread; must pass the exit back to [#onExit]
    /// @param maxRuntimeMillis supplies the current runtime limit
    /// @param retryDelayMillis supplies the current retry delay
    public ScriptQueue(
            ProgramRunner programRunner,
            ScriptExitListener exitListener,
            LongSupplier maxRuntimeMillis,
            LongSupplier retryDelayMillis) {
        this.programRunner = programRunner;
        this.exitListener = exitListener;
        this.maxRuntimeMillis = maxRuntimeMillis;
        this.retryDelayMillis = retryDelayMillis;
    }

    public int length() {
        return jobs.size();
    }

    public int runningCount() {
        return running;
    }

    public void add(List<String> argv) {
        jobs.add(new Job(nextId++, argv));
        if (jobs.size() <= MAX_QUEUED) return;
        for (var job : jobs) {
            if (job.running != null) continue;
            jobs.remove(job);
            return;
        }
    }

    /// Starts due scripts and kills those over the time limit. Called ten times a second.
    public void tick(long nowMillis, Consumer<EmitEvent> events) {
        for (var job : List.copyOf(jobs)) {
            if (running >= MAX_RUNNING) break;
            if (job.running == null && job.startMillis <= nowMillis) start(job, nowMillis, events);
        }
        for (var job : jobs) {
            var process = job.running;
            if (process == null) continue;
            if (nowMillis - job.startMillis <= maxRuntimeMillis.getAsLong()) continue;
            events.accept(
                    warningEvent("-script-timeout", job.argv.getFirst() + " " + process.pid()));
            process.kill();
        }
    }

    private void start(Job job, long nowMillis, Consumer<EmitEvent> events) {
        job.startMillis = nowMillis;
        job.attempts++;
        try {
            long id = job.id;
            var process = programRunner.start(job.argv, exit -> exitListener.onExit(id, exit));
            job.running = process;
            running++;
            events.accept(
                    new EmitEvent(Level.DEBUG, "+script-child", Long.toString(process.pid())));
        } catch (IOException _) {
            jobs.remove(job);
            events.accept(errorEvent(job, new ExitStatus(NOT_EXECUTABLE_EXIT_CODE, 0)));
        }
    }

    /// Handles a script exit that was reported to [ScriptExitListener].
    public void onExit(long id, ExitStatus exit, long nowMillis, Consumer<EmitEvent> events) {
        for (var job : jobs) {
            var process = job.running;
            if (job.id != id || process == null) continue;
            var text = process.pid() + " " + exit.code() + " " + exit.signal();
            events.accept(new EmitEvent(Level.DEBUG, "-script-child", text));
            job.running = null;
            running--;
            retryOrRemove(job, exit, nowMillis, events);
            return;
        }
    }

    private void retryOrRemove(
            Job job, ExitStatus exit, long nowMillis, Consumer<EmitEvent> events) {
        boolean shouldRetry = exit.signal() != 0 || exit.code() == 1;
        if (shouldRetry && job.attempts < MAX_ATTEMPTS) {
            job.startMillis = nowMillis + (retryDelayMillis.getAsLong() << job.attempts - 1);
            return;
        }
        jobs.remove(job);
        if (exit.signal() != 0 || exit.code() != 0) events.accept(errorEvent(job, exit));
    }

    public List<PendingScript> pending(long nowMillis) {
        var result = new ArrayList<PendingScript>();
        for (var job : jobs) {
            var process = job.running;
            long millis =
                    process != null
                            ? nowMillis - job.startMillis
                            : Math.max(0, job.startMillis - nowMillis);
            long pid = process == null ? 0 : process.pid();
            result.add(new PendingScript(job.argv, process != null, pid, millis, job.attempts));
        }
        return result;
    }

    private static EmitEvent errorEvent(Job job, ExitStatus exit) {
        var text = job.argv.getFirst() + " " + exit.signal() + " " + exit.code();
        return warningEvent("-script-error", text);
    }

    private static EmitEvent warningEvent(String name, String text) {
        return new EmitEvent(Level.WARNING, name, text);
    }
}
