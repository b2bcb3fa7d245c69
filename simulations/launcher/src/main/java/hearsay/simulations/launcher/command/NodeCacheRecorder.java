package hearsay.simulations.launcher.command;

import hearsay.node.host.FreePorts;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.program.Installation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;

/// Records the nodes' AOT cache for the test kit. It does so before the first launch, because a
/// recording in the background would either outlive a short test run or never finish.
public final class NodeCacheRecorder {
    private static final Duration RETRY_DELAY = Duration.ofHours(1);

    private NodeCacheRecorder() {}

    /// A failure gives only a warning, because nodes also start without the cache.
    public static synchronized void recordIfMissing(boolean overAkka) {
        Path cache = overAkka ? Installation.akkaCache() : Installation.nodeCache();
        if ("0".equals(System.getenv("HEARSAY_TRAINING_PORT")) || Files.exists(cache)) return;
        try (var lockFile =
                FileChannel.open(
                        Path.of(cache + ".lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE)) {
            var _ = lockFile.lock();
            if (!Files.exists(cache) && tryBeginAttempt(cache)) record(cache, overAkka);
        } catch (IOException | CommandFailedException e) {
            System.err.println(
                    "Hearsay warning: nodes start more slowly, because no AOT cache was recorded: "
                            + e.getMessage());
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    /// Returns false if an attempt has recently failed or been interrupted.
    private static boolean tryBeginAttempt(Path cache) throws IOException {
        Path marker = Path.of(cache + ".started");
        Instant now = Instant.now();
        if (Files.exists(marker)
                && Files.getLastModifiedTime(marker).toInstant().plus(RETRY_DELAY).isAfter(now))
            return false;
        Files.writeString(marker, now + "\n");
        return true;
    }

    private static void record(Path cache, boolean overAkka)
            throws IOException, InterruptedException {
        System.err.println(
                "Hearsay: recording an AOT cache, so that nodes start faster from now on");
        Path draft = Path.of(cache + ".new");
        int port = FreePorts.reserveRangeWithBuses(2);
        var plan = LaunchPlan.of(Topology.cluster(1, 1, Duration.ofSeconds(15))).firstPort(port);
        if (overAkka) plan.directive("cluster-bus", "akka");
        plan.aotCacheFile = draft.toString();
        var cluster = new TemporaryCluster(new PrintWriter(Writer.nullWriter()));
        try {
            cluster.markSucceeded();
            cluster.launch(plan);
            if (overAkka) TrainCommand.exerciseAkkaMember(cluster.directory());
            else TrainCommand.exerciseNode(cluster.directory());
            Files.move(draft, cache, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            cluster.discard();
            FreePorts.releaseWithBuses(port);
            FreePorts.releaseWithBuses(port + 1);
        }
    }
}
