package hearsay.simulations.clients.process;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A process that is killed, with its descendants, when it is closed or this JVM exits.
public final class ChildProcess implements AutoCloseable {

    private static final Set<ChildProcess> RUNNING = ConcurrentHashMap.newKeySet();

    /// Other threads keep running while the JVM exits, and would replace the killed processes.
    private static boolean isExiting;

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(ChildProcess::closeAll));
    }

    private final Process process;

    private ChildProcess(Process process) {
        this.process = process;
    }

    public static synchronized ChildProcess start(ProcessBuilder builder) throws IOException {
        if (isExiting) throw new IOException("Hearsay is exiting");
        var child = new ChildProcess(builder.start());
        RUNNING.add(child);
        return child;
    }

    private static synchronized void closeAll() {
        isExiting = true;
        RUNNING.forEach(ChildProcess::close);
    }

    public Process process() {
        return process;
    }

    /// Kills the process without waiting for it.
    @Override
    public void close() {
        if (!RUNNING.remove(this)) return;
        List<ProcessHandle> descendants = process.descendants().toList();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
