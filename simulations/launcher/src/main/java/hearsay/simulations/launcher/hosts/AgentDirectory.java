package hearsay.simulations.launcher.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.CertificateDirectory;
import hearsay.node.certificate.Identity;
import hearsay.node.certificate.MutualTls;
import hearsay.node.disk.SecretFile;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.StateDirectory;
import hearsay.simulations.launcher.machines.AgentOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An agent's persistent state: the hosts' certificate authority, its own name, and the other
/// hosts' addresses. Commands run on this machine read it to authenticate to any agent.
///
/// @param path `hosts/ADDRESS_PORT` in the user's state directory
record AgentDirectory(Path path) {

    private static final String AUTHORITY = "ca";
    private static final String HOSTS = "hosts";
    private static final String REMOVED = "removed";
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 20_000;

    static AgentDirectory of(HostAddress address) {
        return new AgentDirectory(
                parent().resolve(address.ip().replace(':', '.') + "_" + address.port()));
    }

    /// Returns the directories of all agents that this user has started on this machine and whose
    /// state still exists.
    static List<AgentDirectory> all() throws IOException {
        if (!Files.isDirectory(parent())) return List.of();
        try (Stream<Path> directories = Files.list(parent())) {
            return directories
                    .sorted()
                    .filter(directory -> Files.exists(directory.resolve(HOSTS)))
                    .map(AgentDirectory::new)
                    .toList();
        }
    }

    /// @throws CommandFailedException if no agent known to this machine is running
    static AgentDirectory requireRunning() throws IOException {
        return findRunning(all()).orElseThrow(AgentOperations::noAgent);
    }

    /// Returns a directory whose agent is running, or else one that lists a running agent.
    static Optional<AgentDirectory> findRunning(List<AgentDirectory> directories)
            throws IOException {
        for (AgentDirectory directory : directories)
            if (directory.isRunning(directory.hosts().getFirst())) return Optional.of(directory);
        for (AgentDirectory directory : directories)
            if (directory.hosts().stream().anyMatch(directory::isRunning))
                return Optional.of(directory);
        return Optional.empty();
    }

    /// Returns true if an agent of this directory's group, and no other program, has the host's
    /// port.
    boolean isRunning(KnownHost host) {
        if (!host.address().isListening()) return false;
        try {
            JoinConnection.connect(
                            host.address(), MutualTls.of(authority()), HANDSHAKE_TIMEOUT_MILLIS)
                    .close();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static Path parent() {
        return StateDirectory.path().resolve("hosts");
    }

    boolean exists() {
        return Files.exists(path.resolve(HOSTS));
    }

    CertificateAuthority authority() throws IOException {
        Optional<Identity> identity = new CertificateDirectory(path).read(AUTHORITY);
        return new CertificateAuthority(
                identity.orElseThrow(
                        () -> new NoSuchFileException(path + "/" + AUTHORITY + ".crt")));
    }

    /// Returns the directory of this machine's nodes.
    Path nodes() {
        return path.resolve("cluster");
    }

    /// Returns the agent itself, followed by the other hosts of its roster.
    List<KnownHost> hosts() throws IOException {
        List<KnownHost> hosts = read(HOSTS);
        if (hosts.isEmpty()) throw damaged(HOSTS, "it is empty");
        return hosts;
    }

    Roster roster() throws IOException {
        return new Roster(hosts(), Files.exists(path.resolve(REMOVED)) ? read(REMOVED) : List.of());
    }

    private List<KnownHost> read(String file) throws IOException {
        try {
            return KnownHost.parse(Files.readString(path.resolve(file), ISO_8859_1));
        } catch (CommandFailedException e) {
            throw damaged(file, e.text());
        }
    }

    private CommandFailedException damaged(String file, String reason) {
        return new CommandFailedException(
                "%s is damaged: %s. Delete it, and join again with the line that %s host list prints on another machine."
                        .formatted(path.resolve(file), reason, ProgramName.NAME));
    }

    void write(CertificateAuthority authority) throws IOException {
        new CertificateDirectory(path).write(AUTHORITY, authority.identity());
    }

    /// @param self the agent's own host
    void write(KnownHost self, Roster roster) throws IOException {
        List<KnownHost> selfFirst =
                Stream.concat(Stream.of(self), roster.hosts().stream()).distinct().toList();
        SecretFile.write(path.resolve(REMOVED), KnownHost.format(roster.removed()).getBytes(UTF_8));
        SecretFile.write(path.resolve(HOSTS), KnownHost.format(selfFirst).getBytes(UTF_8));
    }

    /// Deletes the hosts and the authority's key. The nodes' files stay.
    void forgetGroup() throws IOException {
        Files.deleteIfExists(path.resolve(HOSTS));
        Files.deleteIfExists(new CertificateDirectory(path).keyPath(AUTHORITY));
    }
}
