package hearsay.simulations.launcher.command;

import hearsay.node.fault.ClientFaults;
import hearsay.node.host.HostedProxy;
import hearsay.node.proxy.NodeAddress;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.ServerCommandTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay proxy`: applies client faults in front of any Redis servers.
@Command(
        name = "proxy",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = {
            "Runs a proxy in front of real servers until Ctrl-C, with one port for each. The commands"
                    + " fault and commands act on it with --proxy. It rewrites the addresses in the replies"
                    + " of Cluster and Sentinel, and opens a port for each server that they name. It does"
                    + " not support TLS.",
            ""
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} proxy 6379 --port 6380"})
public final class ProxyCommand implements Callable<Integer> {

    private static final int COMMAND_TIMEOUT_MILLIS = 2_000;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(arity = "1..*", paramLabel = "[HOST:]PORT", description = "The servers.")
    private List<String> servers = List.of();

    @Option(
            names = "--port",
            paramLabel = "PORT",
            description = "The port for the first server; the others follow (default: free ports).")
    private int firstPort;

    @Option(
            names = "--control-port",
            paramLabel = "PORT",
            description = "The port for --proxy, on 127.0.0.1 (default: a free one).")
    private int controlPort;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            description = "The address for clients (default: ${DEFAULT-VALUE}).")
    private String bindAddress = "127.0.0.1";

    @Mixin JsonOption jsonOption = new JsonOption();

    @Override
    public Integer call() {
        List<NodeAddress> addresses = servers.stream().map(ProxyCommand::parseAddress).toList();
        if (firstPort != 0) FaultScope.parsePort("--port", Integer.toString(firstPort));
        if (controlPort != 0) FaultScope.parsePort("--control-port", Integer.toString(controlPort));
        PrintWriter out = spec.commandLine().getOut();
        var faults = new ClientFaults(new SplittableRandom(), System::currentTimeMillis);
        var exitHook = new Thread(() -> reportUnmatched(faults, out));
        try (var proxy =
                HostedProxy.start(faults, addresses, bindAddress, firstPort, out::println)) {
            learnCommands(proxy, addresses.getFirst(), out);
            int control = proxy.listenForControl(controlPort);
            proxy.watchServers();
            Runtime.getRuntime().addShutdownHook(exitHook);
            reportReady(proxy, control, out);
            new CountDownLatch(1).await();
        } catch (IOException e) {
            throw new CommandFailedException("Cannot start the proxy: " + e.getMessage());
        } catch (InterruptedException _) {
            LocalSystem.removeShutdownHook(exitHook);
            reportUnmatched(faults, out);
            Thread.currentThread().interrupt();
        }
        return 0;
    }

    private static NodeAddress parseAddress(String text) {
        int colon = text.lastIndexOf(':');
        String host =
                colon <= 0 ? "127.0.0.1" : text.substring(0, colon).replaceAll("[\\[\\]]", "");
        return new NodeAddress(
                host, FaultScope.parsePort("A server's port", text.substring(colon + 1)));
    }

    private void reportReady(HostedProxy proxy, int control, PrintWriter out) {
        out.println(
                "Arm a fault: %s fault drop-reply --command INCR --times 1 --proxy %s"
                        .formatted(ProgramName.NAME, control));
        out.println("Ctrl-C stops the proxy.");
        JsonReport.put(out, "host", bindAddress);
        JsonReport.put(out, "controlPort", control);
        proxy.ports()
                .forEach((server, port) ->
                        JsonReport.add(
                                out,
                                "servers",
                                new JsonObject().put("server", server).put("port", port)));
        JsonReport.finish(out);
    }

    private static void reportUnmatched(ClientFaults faults, PrintWriter out) {
        for (ClientFaults.Status fault : faults.list())
            if (fault.applied() == 0)
                out.println(
                        "Fault %s never matched: %s"
                                .formatted(fault.id(), ClientFaultSyntax.format(fault.rule())));
    }

    private static void learnCommands(HostedProxy proxy, NodeAddress server, PrintWriter out) {
        try (var connection =
                NodeAccess.fromEnvironment()
                        .connect(server.host(), server.port(), COMMAND_TIMEOUT_MILLIS, true)) {
            proxy.addCommands(ServerCommandTable.read(connection));
        } catch (IOException e) {
            out.printf(
                    "%s did not list its commands (%s), so those of modules and newer releases match only by name. A password goes in REDISCLI_AUTH.%n",
                    server, e.getMessage());
        }
    }
}
