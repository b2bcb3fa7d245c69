package hearsay.simulations.launcher.process;

import hearsay.node.host.HostedPrimary;
import hearsay.node.log.LibraryLog;
import hearsay.node.net.TcpLinks;
import hearsay.node.net.TlsHandshakeHandler;
import hearsay.node.proxy.ManagedPrimary;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.ProcessIdentity;
import hearsay.simulations.launcher.program.TlsFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The main class of the process that serves the addresses of a managed primary. It runs until it
/// is killed or its settings are deleted; [PrimaryFiles] describes how it takes orders.
public final class PrimaryServer {

    private static final int POLL_MILLIS = 20;

    private PrimaryServer() {}

    /// @param arguments the cluster's directory
    public static void main(String[] arguments) throws InterruptedException {
        LibraryLog.begin();
        var files = new PrimaryFiles(Path.of(arguments[0]));
        try {
            serve(files, start(files));
            System.exit(0);
        } catch (IOException | RuntimeException e) {
            log("exiting: " + e);
            System.exit(1);
        }
    }

    private static HostedPrimary start(PrimaryFiles files) throws IOException {
        PrimaryFiles.Settings settings = files.readSettings().orElseThrow();
        List<LaunchedMember> members = StateFile.read(files.directory()).orElseThrow().members();
        int lastMaster = files.readState().map(PrimaryFiles.State::masterPort).orElse(0);
        NodeAccess access = members.getFirst().access(files.directory());
        List<NodeAddress> nodes =
                members.stream()
                        .map(member -> new NodeAddress(member.host(), member.port()))
                        .sorted(Comparator.comparing(node -> node.port() != lastMaster))
                        .toList();
        return HostedPrimary.start(
                new ManagedPrimary.Config(
                        nodes,
                        settings.downAfterMillis(),
                        settings.oldConnections(),
                        access.user(),
                        access.password()),
                new InetSocketAddress(settings.host(), settings.primaryPort()),
                new InetSocketAddress(settings.host(), settings.readerPort()),
                access.tls().map(PrimaryServer::tlsLayer).orElse(TcpLinks.PLAIN),
                PrimaryServer::log);
    }

    private static TcpLinks.TransportLayer tlsLayer(TlsFiles tls) {
        var context = tls.createSslContext();
        return (channel, host, port, onFailure) ->
                TlsHandshakeHandler.add(
                        channel, context.newHandler(channel.alloc(), host, port), onFailure);
    }

    private static void serve(PrimaryFiles files, HostedPrimary primary)
            throws IOException, InterruptedException {
        var self = ProcessIdentity.of(ProcessHandle.current());
        PrimaryFiles.State published = null;
        CompletableFuture<String> failover = null;
        while (Files.exists(files.settingsFile())) {
            // A result is written after the state that shows it.
            boolean hasResult = failover != null && failover.isDone();
            ManagedPrimary.Status status = primary.status();
            var state = new PrimaryFiles.State(self, status.master().port(), status.healthy());
            if (!state.equals(published)) files.write(state);
            published = state;
            if (failover != null && hasResult) {
                PrimaryFiles.write(files.resultFile(), failover.join());
                failover = null;
            }
            if (failover == null && Files.exists(files.orderFile()))
                failover = takeOrder(files, primary);
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /// @return the new master's port, or the reason for the failure
    private static CompletableFuture<String> takeOrder(PrimaryFiles files, HostedPrimary primary)
            throws IOException {
        var oldConnections = OldConnections.parse(Files.readString(files.orderFile()).strip());
        Files.delete(files.orderFile());
        return primary.failover(oldConnections)
                .thenApply(master -> Integer.toString(master.port()))
                .exceptionally(error ->
                        String.valueOf(
                                Objects.requireNonNullElse(error.getCause(), error).getMessage()));
    }

    private static void log(String line) {
        System.out.println(Instant.now() + " " + line);
    }
}
