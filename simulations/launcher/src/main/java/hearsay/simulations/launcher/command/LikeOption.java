package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.Table;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/// `up --like FILE`: reproduces a real cluster's topology on local ports.
final class LikeOption {

    @Option(
            names = "--like",
            paramLabel = "FILE",
            description =
                    "Launches a cluster with the topology of a real one. FILE contains its CLUSTER"
                            + " NODES, as for review, and optionally INFO server for the version; - is standard"
                            + " input.")
    private Optional<String> file = Optional.empty();

    @Option(
            names = "--places",
            paramLabel = "FILE",
            description = "With --like: the machine and zone of each address, as for review.")
    private Optional<Path> places = Optional.empty();

    /// A scenario names its nodes by their ports, so their order must not change.
    @Option(names = "--in-file-order", hidden = true)
    private boolean keepsOrder;

    private Deployment deployment = Deployment.cluster(List.of(), List.of());
    private List<SortedMap<String, String>> settings = List.of();
    private final Map<String, Integer> portsById = new HashMap<>();

    LikeOption() {}

    LikeOption(String file, Optional<Path> places, boolean keepsOrder) {
        this.file = Optional.of(file);
        this.places = places;
        this.keepsOrder = keepsOrder;
    }

    boolean isPresent() {
        return file.isPresent();
    }

    /// Returns a plan with masters on the first ports and replicas on the following ones, both in
    /// file order.
    ClusterPlan readPlan(int firstPort) {
        return readPlan(_ -> firstPort);
    }

    /// @param firstPortFor returns the first port for a number of nodes
    ClusterPlan readPlan(IntUnaryOperator firstPortFor) {
        String text = InventoryReader.readText(file.orElseThrow());
        deployment = InventoryReader.readCluster(text, file.get(), places);
        settings = InventoryReader.settingsOfMembers(text, deployment);
        List<Member> members = keepsOrder ? deployment.members() : deployment.mastersFirst();
        int firstPort = firstPortFor.applyAsInt(members.size());
        for (int i = 0; i < members.size(); i++) portsById.put(members.get(i).id(), firstPort + i);
        List<PlannedNode> nodes = new ArrayList<>();
        for (Member member : members) {
            Optional<Member> master = deployment.find(member.masterId());
            if (member.isReplica() && master.filter(Member::isMaster).isEmpty())
                throw new CommandFailedException(
                        "%s replicates %s, so this topology cannot be launched."
                                .formatted(
                                        member.name(),
                                        master.map(replica ->
                                                        replica.name()
                                                                + ", which is a replica itself")
                                                .orElse("no master")));
            nodes.add(
                    new PlannedNode(
                            port(member),
                            nodes.isEmpty()
                                    ? member.slots().union(deployment.unassignedSlots())
                                    : member.slots(),
                            master.map(this::port),
                            nodes.size() + 1L));
        }
        return ClusterPlan.of(nodes);
    }

    /// Returns the version of the real cluster, if the file shows it. Available after [#readPlan].
    Optional<ReportedVersion> version() {
        return deployment.version();
    }

    /// Returns the settings that the file shows for each node. Available after [#readPlan].
    List<SortedMap<String, String>> settings() {
        return settings;
    }

    private int port(Member member) {
        return Objects.requireNonNull(portsById.get(member.id()));
    }

    /// Lists the command that kills each machine and zone of the copy.
    String describeKillCommands(String dirOption) {
        var table = new Table("like", "to crash it");
        addRows(table, "zone ", deployment.zones(), dirOption);
        addRows(table, "machine ", deployment.machines(), dirOption);
        return table.toString();
    }

    private void addRows(
            Table table, String kind, Map<String, List<Member>> places, String dirOption) {
        places.forEach((name, members) ->
                table.addRow(
                        kind + name,
                        "%s kill%s %s"
                                .formatted(
                                        ProgramName.NAME,
                                        dirOption,
                                        members.stream()
                                                .map(this::port)
                                                .sorted()
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(" ")))));
    }
}
