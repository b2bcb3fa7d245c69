package hearsay.simulations.launcher.hosts;

import akka.Done;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.Table;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.launcher.command.HostDrainer;
import hearsay.simulations.launcher.machines.AgentRequest;
import hearsay.simulations.launcher.machines.AgentRequest.MachineInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay host list`: lists the machines and shows how to add another.
@Command(
        name = "list",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} host list"},
        mixinStandardHelpOptions = true,
        description =
                "Lists the machines that run an agent, and prints the command to add another.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:all agents respond",
            "1:an agent does not respond",
            "3:no agent runs on this machine"
        })
public final class HostsCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Command(
            name = "drain",
            footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} host drain 10.0.0.2:7900"},
            mixinStandardHelpOptions = true,
            description =
                    "Drains a machine: its masters fail over to replicas on other machines, and its nodes stop. They keep their data.")
    static final class Drain extends OnHost {

        @Override
        void run(String host, PrintWriter out) throws IOException {
            new HostDrainer(host, out).run();
            JsonReport.put(out, "drained", host);
        }
    }

    @Command(
            name = "remove",
            footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} host remove 10.0.0.2:7900"},
            mixinStandardHelpOptions = true,
            description =
                    "Removes a machine from the group for good. Its agent exits, now or when it next reaches another.")
    static final class Remove extends OnHost {

        @Override
        void run(String host, PrintWriter out) throws IOException {
            out.println(remove(HostAgents.client(), host));
            JsonReport.put(out, "removed", host);
        }
    }

    private abstract static class OnHost implements Callable<Integer> {

        @Spec private CommandSpec spec = CommandSpec.create();

        @Mixin JsonOption jsonOption = new JsonOption();

        @Parameters(paramLabel = "HOST", description = "The machine's name or address.")
        private String host = "";

        abstract void run(String host, PrintWriter out) throws IOException;

        @Override
        public Integer call() throws IOException {
            run(host, spec.commandLine().getOut());
            return 0;
        }
    }

    @Override
    public Integer call() throws IOException {
        return list(HostAgents.client(), spec.commandLine().getOut());
    }

    private static int list(AgentClient client, PrintWriter out) {
        Membership.Group group = client.group();
        List<KnownHost> hosts = group.hosts().stream().map(HostInfo::host).toList();
        List<Optional<MachineInfo>> infos =
                hosts.parallelStream()
                        .map(host -> client.tryCall(host, new AgentRequest.Describe()))
                        .toList();
        var table = new Table("host", "address", "cores", "memory", "nodes", "version");
        for (int i = 0; i < hosts.size(); i++) {
            Optional<MachineInfo> info = infos.get(i);
            JsonReport.add(out, "hosts", toJson(hosts.get(i), info));
            table.addRow(
                    hosts.get(i).name(),
                    hosts.get(i).address().toString(),
                    info.map(machine -> "" + machine.cores()).orElse("-"),
                    info.map(machine -> ByteSizes.format(machine.memoryBytes())).orElse("-"),
                    info.map(machine -> "" + machine.nodes()).orElse("-"),
                    info.map(MachineInfo::version).orElse("does not answer"));
        }
        for (KnownHost host : group.absent())
            JsonReport.add(out, "absent", toJson(host, Optional.empty()));
        JsonReport.put(out, "joinCommand", group.joinCommand());
        out.print(table);
        out.println();
        for (KnownHost host : group.absent())
            out.println(
                    "Host %s at %s is stopped, unreachable or runs an earlier release. If it is gone for good: %s host remove %s"
                            .formatted(host.name(), host.address(), ProgramName.NAME, host.name()));
        out.println("Add a machine:  " + group.joinCommand());
        return infos.stream().allMatch(Optional::isPresent) ? 0 : CommandFailedException.FAILED;
    }

    private static JsonObject toJson(KnownHost host, Optional<MachineInfo> info) {
        var json =
                new JsonObject()
                        .put("name", host.name())
                        .put("address", host.address())
                        .put("answers", info.isPresent());
        if (info.isEmpty()) return json;
        return json.put("cores", info.get().cores())
                .put("memoryBytes", info.get().memoryBytes())
                .put("nodes", info.get().nodes())
                .put("version", info.get().version());
    }

    /// @param name a host's name or address
    static String remove(AgentClient client, String name) {
        Membership.Group group = client.group();
        List<KnownHost> all =
                Stream.concat(group.absent().stream(), group.hosts().stream().map(HostInfo::host))
                        .toList();
        KnownHost host =
                all.stream()
                        .filter(known ->
                                known.name().equals(name)
                                        || known.address().toString().equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                new CommandFailedException(
                                        "There is no host '%s'. The hosts are %s."
                                                .formatted(
                                                        name,
                                                        all.stream()
                                                                .sorted(KnownHost.ORDER)
                                                                .map(KnownHost::name)
                                                                .collect(
                                                                        Collectors.joining(
                                                                                ", ")))));
        if (!group.absent().contains(host)
                && client.tryCall(host, new AgentRequest.GetNodes(Optional.empty()))
                        .filter(HostsCommand::hasLiveNodes)
                        .isPresent())
            throw new CommandFailedException(
                    "Host %s still runs nodes. Stop them first: %s host drain %s"
                            .formatted(host.name(), ProgramName.NAME, host.name()));
        Optional<Done> done =
                client.askMembership(
                        client.gateway(), replyTo -> new Membership.Remove(host, replyTo));
        if (done.isEmpty())
            throw new CommandFailedException(
                    "The agent at %s does not answer. Repeat the command."
                            .formatted(client.gateway()));
        return "Host %s is removed from the group.".formatted(host.name());
    }

    private static boolean hasLiveNodes(AgentRequest.NodeReport report) {
        long stopped = report.inactive().values().stream().filter(node -> !node.paused()).count();
        return report.stateFile().filter(state -> state.members().size() > stopped).isPresent();
    }
}
