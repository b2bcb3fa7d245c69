package hearsay.simulations.launcher.command;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.machines.HostedCluster;
import hearsay.simulations.launcher.machines.Machine;
import hearsay.simulations.launcher.machines.Placement;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.program.NodeAccess;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `hearsay up --on hosts`: launches a cluster across all machines that run an agent.
final class MultiHostUpAction {

    private final HostedCluster hosts = HostedCluster.find();
    private final ClusterPlan plan;
    private final List<List<String>> extraDirectives;
    private final PrintWriter out;

    /// @param extraDirectives directives for every node
    MultiHostUpAction(ClusterPlan plan, List<List<String>> extraDirectives, PrintWriter out) {
        this.plan = plan;
        this.extraDirectives = new ArrayList<>(extraDirectives);
        this.out = out;
    }

    /// @param launcherAccess the launcher's credentials, if ACL users are defined
    /// @param heapOptions heap options for each JVM; empty to let it grow to its share of the
    ///   machine's memory
    void run(
            LaunchOptions options,
            Optional<NodeAccess> launcherAccess,
            boolean tls,
            List<String> heapOptions,
            int timeoutSeconds)
            throws IOException, InterruptedException {
        List<Machine> machines = hosts.agents().machines();
        checkNoCluster(hosts.fetchMembers());
        var placement = new Placement(plan, machines);
        Optional<String> generatedPassword = DefaultUserPassword.addTo(extraDirectives, machines);
        var launch =
                new MultiHostLaunch(hosts, placement, extraDirectives, heapOptions, timeoutSeconds);
        launch.checkResources();
        for (Machine machine : machines)
            out.println("Host %s: %s".formatted(machine.name(), placement.describeCounts(machine)));
        out.println(placement.describeMachineLoss());
        out.println();
        try (var files =
                new HostedClusterFiles(plan, placement, LaunchPlan.isOverAkka(extraDirectives))) {
            launcherAccess.or(this::passwordAccess).ifPresent(files::writeCredentials);
            if (tls) files.createCertificates();
            launch.launch(files, out);
        }
        hosts.writeToAllMachines(Map.of(HostedCluster.OPTIONS_FILE, options.format()));
        printSummary(generatedPassword, placement);
    }

    private static void checkNoCluster(List<LaunchedMember> members) {
        if (members.isEmpty()) return;
        throw new CommandFailedException(
                """
                There is a cluster on the hosts already, on ports %s to %s.
                  %3$s status --on hosts        shows its nodes
                  %3$s restart all --on hosts   starts them again
                  %3$s down --on hosts          stops it, and keeps its data\
                """
                        .formatted(
                                members.getFirst().port(),
                                members.getLast().port(),
                                ProgramName.NAME));
    }

    private Optional<NodeAccess> passwordAccess() {
        String password = ClusterLaunch.lastValue(extraDirectives, "requirepass");
        return password.isEmpty()
                ? Optional.empty()
                : Optional.of(new NodeAccess("", password, Optional.empty()));
    }

    private void printSummary(Optional<String> generatedPassword, Placement placement)
            throws InterruptedException {
        out.println();
        var overview = ClusterOverview.of(hosts.probeNodes(hosts.state().orElseThrow()));
        out.print(overview.table());
        ClusterJson.printAkka(out, overview);
        out.println();
        ClusterJson.putNodes(out, overview);
        hosts.journal().recordRoles(overview);
        JsonReport.put(out, "password", generatedPassword.orElse(null));
        var redisCli =
                new RedisCliCommand(
                        LaunchedCluster.onHosts(), port -> placement.machineOf(port).ip());
        out.println("Connect:     " + redisCli.forNodes(plan.firstPort(), true, extraDirectives));
        generatedPassword.ifPresent(generated ->
                out.println(
                        "Password:    %s (--askpass chooses another one)".formatted(generated)));
        out.println("Watch it:    %s status --on hosts".formatted(ProgramName.NAME));
        out.println("End it:      %s down --on hosts".formatted(ProgramName.NAME));
    }
}
