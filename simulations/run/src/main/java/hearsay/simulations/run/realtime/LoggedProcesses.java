package hearsay.simulations.run.realtime;

import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/// Wraps the processes of a group for a scenario: logs each signal and each exit, and carries the
/// client faults over pauses and restarts.
final class LoggedProcesses implements Processes {

    private static final long POLL_NANOS = 10_000_000;

    /// Timeout for a graceful shutdown. A node waits up to 10 s for its replicas.
    private static final int SHUTDOWN_TIMEOUT_SECONDS = 20;

    private final ProcessGroup group;
    private final EventLog eventLog;
    private final TaskQueue tasks;
    private final Processes processes;
    private final RealClientFaults clientFaults;

    /// Ports whose process has been sent SIGTERM, and whose exit has not been logged.
    private final Set<Integer> stoppingPorts = new TreeSet<>();

    LoggedProcesses(
            ProcessGroup group, EventLog eventLog, TaskQueue tasks, RealClientFaults clientFaults) {
        this.group = group;
        this.eventLog = eventLog;
        this.tasks = tasks;
        processes = group.testbed().processes();
        this.clientFaults = clientFaults;
    }

    @Override
    public boolean isUp(int port) {
        return group.isAlive(port);
    }

    @Override
    public boolean isPaused(int port) {
        return group.isPaused(port);
    }

    @Override
    public long startCount(int port) {
        return processes.startCount(port);
    }

    @Override
    public void kill(int port) {
        clientFaults.collectCounts(port);
        stoppingPorts.remove(port);
        processes.kill(port);
        log(port, WorldEvent.CRASH, "is killed (SIGKILL to pid " + group.member(port).pid() + ")");
    }

    @Override
    public void terminate(int port) {
        clientFaults.collectCounts(port);
        stoppingPorts.add(port);
        processes.terminate(port);
        pollExit(port);
    }

    private void pollExit(int port) {
        if (!stoppingPorts.contains(port)) return;
        if (isUp(port)) tasks.after(POLL_NANOS, () -> pollExit(port));
        else logExit(port);
    }

    private void logExit(int port) {
        if (stoppingPorts.remove(port)) log(port, WorldEvent.EXITED, "has exited");
    }

    /// Waits for the exit of every process that has been sent SIGTERM.
    void awaitExits() {
        for (int port : List.copyOf(stoppingPorts)) {
            group.member(port)
                    .process()
                    .ifPresent(process ->
                            process.onExit()
                                    .orTimeout(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                    .join());
            logExit(port);
        }
    }

    @Override
    public void start(int port) {
        logExit(port);
        group.testbed().awaitKilled(port);
        log(port, WorldEvent.RESTART, "is restarted");
        processes.start(port);
        clientFaults.onStart(port);
    }

    @Override
    public void pause(int port) {
        clientFaults.collectCounts(port);
        log(port, WorldEvent.PAUSE, "is paused (SIGSTOP)");
        processes.pause(port);
    }

    @Override
    public void resume(int port) {
        log(port, WorldEvent.RESUME, "is resumed (SIGCONT)");
        processes.resume(port);
        clientFaults.update(port);
    }

    @Override
    public void reconfigure(int port, List<String> directives) {
        processes.reconfigure(port, directives);
    }

    @Override
    public void replaceDisk(int port) {
        processes.replaceDisk(port);
    }

    @Override
    public Effect loseFile(int port, String name) {
        return processes.loseFile(port, name);
    }

    private void log(int port, String type, String text) {
        eventLog.note(Integer.toString(port), WorldEvent.of(type, text));
    }
}
