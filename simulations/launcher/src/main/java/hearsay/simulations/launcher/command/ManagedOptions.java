package hearsay.simulations.launcher.command;

import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.process.PrimaryFiles;
import hearsay.simulations.launcher.process.PrimaryProcess;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/// The options of `up` for a managed primary, and what the commands print about one.
final class ManagedOptions {

    private static final int START_TIMEOUT_SECONDS = 60;

    @Option(
            names = "--managed",
            description =
                    "Launches one master and its replicas behind a primary address, as managed"
                            + " services have it. The primary address is on --port, a reader address on the"
                            + " next port, and the nodes follow.")
    private boolean managed;

    @Option(
            names = "--old-connections",
            paramLabel = "close|readonly|silent|dropped",
            description =
                    "With --managed: what a failover does to the connections to the old master"
                            + " (default: close).")
    private Optional<String> oldConnections = Optional.empty();

    boolean isPresent() {
        return managed;
    }

    OldConnections oldConnections() {
        return parseOldConnections(oldConnections.orElse("close"));
    }

    void validate(ParseResult parsed, long downAfterMillis) {
        if (!managed) {
            if (oldConnections.isPresent())
                throw CommandFailedException.usage("--old-connections requires --managed.");
            return;
        }
        for (String name : List.of("--sentinels", "--like", "--cluster", "--own-network"))
            if (parsed.hasMatchedOption(name))
                throw CommandFailedException.usage(
                        "%s cannot be used with --managed. Remove it.".formatted(name));
        if (downAfterMillis < ManagedPrimary.Config.MIN_DOWN_AFTER_MILLIS)
            throw CommandFailedException.usage(
                    "--down-after must be at least %s, but was %s."
                            .formatted(
                                    ManagedPrimary.Config.MIN_DOWN_AFTER_MILLIS, downAfterMillis));
        oldConnections.ifPresent(ManagedOptions::parseOldConnections);
    }

    static OldConnections parseOldConnections(String text) {
        try {
            return OldConnections.parse(text);
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage("--" + e.getMessage() + ".");
        }
    }

    /// Starts the process behind the addresses again if the cluster has one that has exited.
    static void startIfStopped(ClusterDirectoryOption cluster, PrintWriter out)
            throws InterruptedException {
        Optional<PrimaryProcess> stopped =
                PrimaryProcess.of(cluster.directory()).filter(primary -> !primary.isRunning());
        if (stopped.isEmpty()) return;
        new LaunchProgress(out)
                .step(
                        "Starting the primary and reader addresses",
                        () -> stopped.get().start(START_TIMEOUT_SECONDS));
    }

    /// Prints the addresses if the cluster is a managed primary.
    ///
    /// @return false if it is one and is not healthy
    static boolean printStatus(ClusterDirectoryOption cluster, PrintWriter out) {
        Optional<PrimaryProcess> primary = PrimaryProcess.of(cluster.directory());
        if (primary.isEmpty()) return true;
        PrimaryFiles.Settings settings = primary.get().settings();
        int masterPort = PrimaryProcess.masterPortIn(cluster.directory());
        Optional<String> problem = primary.get().whyNotServing(masterPort);
        out.println(
                "\nPrimary:     %s:%s, leads to %s"
                        .formatted(settings.host(), settings.primaryPort(), masterPort));
        out.println("Reader:      %s:%s".formatted(settings.host(), settings.readerPort()));
        problem.ifPresent(reason -> out.println("Not healthy: " + reason + "."));
        if (!primary.get().isRunning())
            out.println("Start it:    " + ProgramName.NAME + " heal" + cluster.dirOption());
        JsonReport.put(
                out,
                "primary",
                new JsonObject()
                        .put("host", settings.host())
                        .put("port", settings.primaryPort())
                        .put("readerPort", settings.readerPort())
                        .put("masterPort", masterPort)
                        .put("oldConnections", settings.oldConnections().keyword())
                        .put("healthy", problem.isEmpty()));
        return problem.isEmpty();
    }
}
