package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.PendingLaunch;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// The processes launched by an experiment, in a temporary directory. They stop when the experiment
/// ends. After a success everything is deleted; after a failure the logs are kept for diagnosis.
public final class TemporaryCluster implements AutoCloseable {

    /// Serializes the launches of concurrent experiments, because starting JVMs uses all cores for
    /// several seconds.
    private static final ReentrantLock LAUNCH_LOCK = new ReentrantLock();

    private final Path directory;
    private final LaunchedCluster cluster = new LaunchedCluster();
    private final PrintWriter out;
    private final Thread shutdownHook = new Thread(this::killAll);
    private final NodeReaper reaper;
    private volatile boolean successful;

    /// @param out receives the location of the logs
    public TemporaryCluster(PrintWriter out) throws IOException {
        this.out = out;
        directory = Files.createTempDirectory("hearsay-experiment");
        cluster.setDirectory(directory);
        reaper = new NodeReaper(directory);
        Runtime.getRuntime().addShutdownHook(shutdownHook);
    }

    public Path directory() {
        return directory;
    }

    /// Runs this program wherever a later launch would run redis-server or redis-sentinel.
    public void useServer(String program) throws IOException {
        PendingLaunch.setServerProgram(directory, Optional.of(program));
    }

    /// Returns the launched processes as the nemesis sees them.
    public ProcessTestbed testbed(ProcessTestbed.Completion completion) {
        return testbed(completion, _ -> {});
    }

    /// @param onWarnings receives a message for each node that does not apply a partition at once.
    ///   It starts with the node's port.
    public ProcessTestbed testbed(
            ProcessTestbed.Completion completion, Consumer<List<String>> onWarnings) {
        return ProcessTestbed.silent(cluster, completion, onWarnings);
    }

    /// Launches the processes, and waits until they are healthy.
    public void launch(LaunchPlan plan) {
        var silent = new PrintWriter(Writer.nullWriter());
        boolean startsJvms = plan.program == NodeKind.HEARSAY;
        try {
            if (startsJvms) LAUNCH_LOCK.lockInterruptibly();
            new ProcessLauncher(plan, cluster).launch(new LaunchProgress(silent));
            if (startsJvms) AotTraining.begin(silent, plan.isOverAkka());
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        } catch (IOException e) {
            throw CommandFailedException.ofIo(e);
        } catch (CommandFailedException e) {
            if (e.exitCode() == CommandFailedException.INTERNAL_ERROR) throw e;
            throw new CommandFailedException(CommandFailedException.FAILED, e.text());
        } finally {
            if (LAUNCH_LOCK.isHeldByCurrentThread()) LAUNCH_LOCK.unlock();
        }
    }

    /// Stops the cluster early, and keeps only its logs.
    void down() {
        try {
            var stopper = new ClusterStopper(cluster, new PrintWriter(Writer.nullWriter()));
            stopper.purge(cluster.state().members(), false);
            stopper.deleteDirectory();
        } catch (IOException e) {
            throw CommandFailedException.ofIo(e);
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    /// Marks the experiment as successful, so that closing deletes all files, including logs.
    public void markSucceeded() {
        successful = true;
    }

    @Override
    public void close() {
        if (StateFile.read(directory).isPresent()) {
            // A paused process is resumed before it is asked to shut down; see NodeTerminator.
            down();
        }
        reaper.cancel();
        if (successful) delete();
        else if (Files.exists(directory)) out.println("The logs are in " + directory + ".");
        out.flush();
        LocalSystem.removeShutdownHook(shutdownHook);
    }

    /// Kills the processes, and deletes all files. This is quicker than [#close], and replaces it.
    public void discard() {
        NodeReaper.discard(directory);
        reaper.cancel();
        LocalSystem.removeShutdownHook(shutdownHook);
    }

    private void delete() {
        try {
            LocalSystem.deleteRecursively(directory);
        } catch (IOException e) {
            out.println("Cannot delete " + directory + ": " + e.getMessage());
        }
    }

    private void killAll() {
        if (successful) NodeReaper.discard(directory);
        else NodeReaper.killNodes(directory);
        reaper.cancel();
    }
}
