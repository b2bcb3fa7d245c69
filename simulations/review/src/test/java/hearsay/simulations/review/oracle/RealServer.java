package hearsay.simulations.review.oracle;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.launcher.process.reshard.ClusterConnections;
import hearsay.simulations.launcher.process.reshard.NodeLink;
import hearsay.simulations.launcher.process.reshard.NodeRequestException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A redis-server or valkey-server process in a [RealDeployment].
final class RealServer {

    final int machine;
    final Address address;
    final Path directory;

    private final Process process;
    private final ClusterConnections connections;
    private Optional<NodeLink> link = Optional.empty();
    private boolean isRunning = true;

    RealServer(
            Path program,
            int machine,
            int port,
            Path directory,
            List<String> config,
            boolean isSentinel,
            ClusterConnections connections)
            throws IOException {
        this.machine = machine;
        this.directory = Files.createDirectories(directory);
        this.connections = connections;
        address = new Address(DeploymentSpec.ip(machine), port);
        List<String> lines = new ArrayList<>(config);
        Collections.addAll(
                lines,
                "bind " + address.host(),
                "bind-source-addr " + address.host(),
                "protected-mode no");
        Path file = Files.write(directory.resolve("server.conf"), lines);
        List<String> command = new ArrayList<>(List.of(program.toString(), file.toString()));
        if (isSentinel) command.add("--sentinel");
        process =
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(directory.resolve("log").toFile())
                        .start();
    }

    /// Returns the reply, which may be an error.
    Reply send(String command) throws NodeRequestException, InterruptedException {
        if (link.filter(NodeLink::isOpen).isEmpty())
            link = Optional.of(connections.connect(new Endpoint(address.host(), address.port())));
        return link.orElseThrow()
                .pipeline(List.<byte[][]>of(NodeLink.encode(command.split(" ", -1))))
                .getFirst();
    }

    /// Returns the reply as text, and throws if it is an error.
    String call(String command) throws NodeRequestException, InterruptedException {
        Reply reply = send(command).orThrow();
        return reply instanceof Reply.Bulk ? reply.text() : reply.pretty();
    }

    boolean isRunning() {
        return isRunning;
    }

    void freeze() {
        if (isRunning) Signal.STOP.to(process.toHandle());
        isRunning = false;
    }

    /// Returns true if a frozen process is running again. The kernel resumes stopped processes when
    /// their process group is orphaned, for instance because the shell that started the tests has
    /// exited.
    boolean hasResumed() {
        return !isRunning && process.isAlive() && !Signal.isStopped(process.toHandle());
    }

    void kill() {
        isRunning = false;
        process.destroyForcibly().onExit().join();
        link.ifPresent(NodeLink::close);
    }
}
