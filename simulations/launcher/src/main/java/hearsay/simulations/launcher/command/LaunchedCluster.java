package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.AccessFile;
import hearsay.simulations.launcher.process.ArmedFaults;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.FailoverBaseline;
import hearsay.simulations.launcher.process.FaultLedger;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.PartitionManager;
import hearsay.simulations.launcher.process.PrimaryProcess;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// A previously launched cluster, for commands that operate on it.
///
/// The launcher stores the credentials. If users or passwords have changed since the launch,
/// passing them to one command saves them for later commands.
final class LaunchedCluster extends ClusterDirectoryOption {

    /// The value of `--on` for a multi-machine cluster.
    static final String HOSTS = "hosts";

    private static final int REPLY_TIMEOUT_MILLIS = 1_000;

    @Mixin private LoginOptions login = new LoginOptions();

    @Option(
            names = "--on",
            paramLabel = "hosts",
            description =
                    "Selects the cluster that runs on several machines (default: the cluster in --dir, or else this one).")
    private Optional<String> onOption = Optional.empty();

    private boolean credentialsSaved;
    private @Nullable Optional<HostedCluster> hostedCluster;

    /// Returns the multi-machine cluster.
    static LaunchedCluster onHosts() {
        return CommandLine.populateCommand(new LaunchedCluster(), "--on", HOSTS);
    }

    /// Returns the multi-machine cluster, or empty if the cluster runs only on this machine.
    Optional<HostedCluster> hostedCluster() {
        if (hostedCluster == null) hostedCluster = findHostedCluster();
        return hostedCluster;
    }

    private Optional<HostedCluster> findHostedCluster() {
        if (onOption.isPresent()) {
            if (!onOption.get().equals(HOSTS))
                throw CommandFailedException.usage(
                        "--on must be hosts, but was '" + onOption.get() + "'.");
            return Optional.of(HostedCluster.find());
        }
        if (!isDefault() || StateFile.read(super.directory()).isPresent()) return Optional.empty();
        var hosts = HostedCluster.find();
        boolean hasNodes = hosts.agents().isRunningLocally() && !hosts.fetchMembers().isEmpty();
        return hasNodes ? Optional.of(hosts) : Optional.empty();
    }

    @Override
    Path directory() {
        return hostedCluster().map(HostedCluster::directory).orElseGet(super::directory);
    }

    @Override
    Path displayPath() {
        return hostedCluster().map(HostedCluster::directory).orElseGet(super::displayPath);
    }

    @Override
    String dirOption() {
        return hostedCluster().isPresent() ? " --on " + HOSTS : super.dirOption();
    }

    /// Returns a view of the cluster.
    LaunchedClusterView view() {
        return hostedCluster()
                .map(LaunchedClusterView.class::cast)
                .orElseGet(() -> LaunchedClusterView.of(directory()));
    }

    /// Returns a view for continuous monitoring, which includes all nodes' logs. Logs from other
    /// machines are copied to a temporary directory.
    LaunchedClusterView viewWithLogs() throws IOException {
        if (hostedCluster().isEmpty()) return view();
        return hostedCluster().get().withLogs(Files.createTempDirectory("hearsay-watch"));
    }

    /// Returns the options with which another command finds the same cluster.
    List<String> options() {
        return hostedCluster().isPresent()
                ? List.of("--on", HOSTS)
                : List.of("--dir", displayPath().toString());
    }

    /// Returns the current state of all nodes.
    ClusterOverview overview(StateFile state) {
        try {
            return ClusterOverview.of(
                    view().probeNodes(state), PrimaryProcess.masterPortIn(directory()));
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    /// Makes `wait failover` ignore earlier failovers if a master is among the nodes that a command
    /// is about to act on.
    void expectFailover(ClusterOverview overview, Collection<Row> targets) {
        // An agent runs the command again for the nodes of its machine, and knows only those.
        boolean isAgent =
                hostedCluster().isEmpty()
                        && Files.exists(directory().resolve(HostedCluster.NODE_LIST_FILE));
        if (!isAgent) view().journal().recordRoles(overview);
        if (!isAgent && targets.stream().anyMatch(overview::isActingMaster))
            FailoverBaseline.reset(directory(), overview);
    }

    /// Returns the armed client faults, after recording which of them have been applied.
    ArmedFaults updateFaultLedger() throws IOException {
        StateFile state = state();
        return new FaultLedger(directory()).update(state);
    }

    /// Returns the active partitions.
    SortedSet<DirectedLink> activeCuts(StateFile state) {
        return view().cuts(state);
    }

    /// Replaces the active partitions.
    ///
    /// @return messages about nodes that do not apply the change immediately
    List<String> setCuts(SortedSet<DirectedLink> cuts, StateFile state) throws IOException {
        view().journal().recordCuts(cuts);
        if (hostedCluster().isEmpty()) return new PartitionManager(directory(), state).set(cuts);
        List<String> names =
                state.members().stream().map(LaunchedMember::machine).distinct().toList();
        return hostedCluster().get().agents().setCuts(cuts, names);
    }

    /// @throws CommandFailedException if no cluster was launched there, or if it rejects the user's
    ///   credentials
    @Override
    StateFile state() {
        StateFile state = hostedCluster().map(LaunchedCluster::stateOf).orElseGet(super::state);
        if (credentialsSaved) return state;
        credentialsSaved = true;
        login.credentials().ifPresent(access -> saveCredentials(access, state));
        return state;
    }

    /// Returns each node's machine by port, or an empty map for a single-machine cluster.
    Map<Integer, String> machinesByPort() {
        if (hostedCluster().isEmpty()) return Map.of();
        return state().members().stream()
                .collect(Collectors.toMap(LaunchedMember::port, LaunchedMember::machine));
    }

    /// Returns the nodes whose process is running.
    List<LaunchedMember> runningMembers() {
        StateFile state = state();
        if (hostedCluster().isEmpty())
            return state.members().stream().filter(m -> m.process().isPresent()).toList();
        return overview(state).rows().stream()
                .filter(row -> row.report().isPresent())
                .map(Row::member)
                .toList();
    }

    private static StateFile stateOf(HostedCluster hosts) {
        return hosts.state()
                .orElseThrow(() ->
                        new CommandFailedException(
                                CommandFailedException.NO_CLUSTER,
                                "No cluster on the hosts. Start one with %s up --on %s"
                                        .formatted(ProgramName.NAME, HOSTS)));
    }

    /// Returns the credentials given on the command line, ignoring stored ones.
    Optional<NodeAccess> credentials() {
        return login.credentials();
    }

    private void saveCredentials(NodeAccess credentials, StateFile state) {
        state.members().stream()
                .filter(member -> !member.kind().isSentinel())
                .filter(member -> !member.machine().isEmpty() || member.process().isPresent())
                .findFirst()
                .ifPresent(member -> checkCredentials(credentials, member));
        if (hostedCluster().isEmpty()) {
            AccessFile.write(directory(), credentials);
            return;
        }
        hostedCluster()
                .get()
                .writeToAllMachines(Map.of(AccessFile.FILE_NAME, AccessFile.format(credentials)));
        state();
    }

    private void checkCredentials(NodeAccess credentials, LaunchedMember member) {
        var access =
                new NodeAccess(
                        credentials.user(),
                        credentials.password(),
                        member.access(directory()).tls());
        try (RespConnection node = member.connect(access, REPLY_TIMEOUT_MILLIS)) {
            node.call("PING");
        } catch (ErrorReplyException e) {
            throw new CommandFailedException(
                    "The node on port %s replied: %s".formatted(member.port(), e.getMessage()));
        } catch (IOException _) {
            // The node may be paused. A later command will detect wrong credentials.
        }
    }
}
