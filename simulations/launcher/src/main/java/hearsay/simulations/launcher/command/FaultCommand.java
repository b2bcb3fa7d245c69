package hearsay.simulations.launcher.command;

import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.FaultControl;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.TimeOption;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.nemesis.Injection;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.launcher.process.ArmedFaults;
import hearsay.simulations.launcher.process.FaultEndpoint;
import hearsay.simulations.launcher.process.FaultLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay fault`: injects a fault by its keyword, and lists and removes client faults.
@Command(
        name = "fault",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        customSynopsis = {
            "${ROOT-COMMAND-NAME} fault FAULT [NODE...] [--for TIME] [--command NAMES] [--times N] [...]",
            "       ${ROOT-COMMAND-NAME} fault list",
            "       ${ROOT-COMMAND-NAME} fault remove ID...|all"
        },
        description = {
            "Injects a fault, with the keyword and options that it has in a scenario. It is in force when the command returns.",
            "A client fault applies to all nodes by default, until it is removed or its node exits. Each node of a launched cluster counts --skip and --times for itself.",
            ""
        })
public final class FaultCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FAULT|list|remove",
            description = "A fault from the list below (default: list).")
    private String action = "list";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NODE|ID",
            description = "Targets as for kill, or ports of a proxy; for remove, the faults' IDs.")
    private List<String> arguments = List.of();

    @Mixin private ClientFaultOptions options = ClientFaultOptions.ofAllFaults();

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = TimeOption.WithUnit.class,
            description =
                    "Waits this long, and then ends the fault: a crashed node starts, a partition heals.")
    private Optional<Duration> forOption = Optional.empty();

    @Mixin private FaultScope scope = new FaultScope();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean takesOptions = !action.equals("list") && !action.equals("remove");
        if (!takesOptions && !options.values().isEmpty())
            throw CommandFailedException.usage(
                    "--%s does not apply to %s."
                            .formatted(options.values().keySet().iterator().next(), action));
        if (!takesOptions && forOption.isPresent())
            throw CommandFailedException.usage("--for does not apply to " + action + ".");
        switch (action) {
            case "list" -> list();
            case "remove" -> remove();
            default -> {
                if (ClientFaultSyntax.isKeyword(action))
                    arm(
                            options.parse(values -> ClientFaultSyntax.parse(action, values)),
                            duration());
                else inject();
            }
        }
        return 0;
    }

    private Optional<Duration> duration() {
        if (forOption.filter(time -> !time.isPositive()).isPresent())
            throw CommandFailedException.usage("--for: expected a time above 0.");
        return forOption;
    }

    private void inject() throws IOException, InterruptedException {
        var target = Optional.of(String.join(" ", arguments)).filter(text -> !text.isEmpty());
        var request = new FaultRequest(action, target, options.values(), duration());
        try {
            // A misspelt fault is reported even if there is no cluster.
            var _ = request.fault();
            var cluster =
                    scope.cluster()
                            .orElseThrow(() ->
                                    CommandFailedException.usage(
                                            "A proxy takes only client faults, but was given "
                                                    + action
                                                    + "."));
            var injector = new FaultInjector(cluster, out());
            Injection injection = injector.inject(request);
            JsonReport.put(out(), "fault", request.keyword());
            JsonReport.put(out(), "nodes", injection.target().all());
            if (request.duration().isPresent()) {
                waitToEnd(request.duration().get(), "heal");
                injector.end(injection);
            } else if (injection.isActive()) {
                out().printf("Undo it: %s fault heal%s%n", ProgramName.NAME, scope.toCommandLine());
            }
        } catch (InvalidFaultException e) {
            boolean isOption = !List.of("fault", "target").contains(e.field());
            throw CommandFailedException.usage(
                    "%s: %s."
                            .formatted(
                                    isOption ? ClientFaultOptions.flagOf(e.field()) : e.field(),
                                    e.getMessage()));
        } catch (IllegalStateException e) {
            throw new CommandFailedException(String.valueOf(e.getMessage()));
        }
    }

    /// @param undo the arguments of `fault` that end the fault
    private void waitToEnd(Duration duration, String undo) throws InterruptedException {
        out().printf(
                        "It ends in %s. If you interrupt this command, undo it: %s fault %s%s%n",
                        Quantities.of(duration), ProgramName.NAME, undo, scope.toCommandLine());
        out().flush();
        Thread.sleep(duration);
    }

    private void list() throws IOException {
        if (!arguments.isEmpty()) throw CommandFailedException.usage("list takes no arguments.");
        ArmedFaults armed = scope.armedFaults();
        out().print(armed.faults().isEmpty() ? "No client fault is armed.\n" : armed.table());
        out().flush();
        JsonReport.put(out(), "faults", armed.toJson());
        ClusterJson.warn(out(), armed.warnings());
    }

    private void arm(ClientFaultRule rule, Optional<Duration> duration)
            throws IOException, InterruptedException {
        List<FaultEndpoint> endpoints = scope.endpoints(arguments);
        Set<Integer> proxyPorts = scope.proxyPorts(arguments);
        Optional<FaultLedger> ledger =
                scope.cluster().map(cluster -> new FaultLedger(cluster.directory()));
        long id = ledger.isPresent() ? ledger.get().add(rule) : nextIdOfProxy();
        List<FaultEndpoint> armed = new ArrayList<>();
        try {
            for (FaultEndpoint endpoint : endpoints)
                if (arm(endpoint, FaultControl.addRequest(id, rule, proxyPorts)))
                    armed.add(endpoint);
            if (armed.isEmpty())
                throw new CommandFailedException(
                        "No fault was armed: none of the nodes is running.");
        } catch (CommandFailedException e) {
            ClusterJson.warn(out(), FaultEndpoint.callAll(armed, FaultControl.removeRequest(id)));
            if (ledger.isPresent()) ledger.get().discard(id);
            throw e;
        }
        Set<Integer> nodes = new TreeSet<>(proxyPorts);
        if (ledger.isPresent()) armed.forEach(endpoint -> nodes.add(endpoint.port()));
        reportArmed(new ClientFaults.Status(id, rule, nodes, 0, 0), armed.size() > 1);
        if (duration.isEmpty()) {
            out().printf(
                            "Undo it: %s fault remove %s%s%n",
                            ProgramName.NAME, id, scope.toCommandLine());
            return;
        }
        waitToEnd(duration.get(), "remove " + id);
        ArmedFaults now = scope.armedFaults();
        remove(now, now.faults().stream().filter(fault -> fault.id() == id).toList());
    }

    /// @return false if the node is not running
    private static boolean arm(FaultEndpoint endpoint, String[] request) {
        try {
            endpoint.call(request);
            return true;
        } catch (FaultEndpoint.NotRunningException _) {
            return false;
        } catch (IOException e) {
            throw new CommandFailedException(
                    "No fault was armed, because of node %s Name the other nodes to leave it out."
                            .formatted(endpoint.describe(e)));
        }
    }

    private long nextIdOfProxy() throws IOException {
        return scope.armedFaults().faults().stream()
                        .mapToLong(ClientFaults.Status::id)
                        .max()
                        .orElse(0)
                + 1;
    }

    private void reportArmed(ClientFaults.Status fault, boolean isOnSeveralNodes) {
        out().printf(
                        "Fault %s is armed on %s: %s%n",
                        fault.id(),
                        fault.nodes().isEmpty()
                                ? "all ports"
                                : fault.nodes().stream()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(", ")),
                        ClientFaultSyntax.format(fault.rule()));
        boolean isCounted =
                fault.rule().skip() > 0 || fault.rule().times() != ClientFaultRule.UNLIMITED;
        if (isCounted && isOnSeveralNodes) out().println("Each node counts for itself.");
        JsonReport.putAll(out(), ArmedFaults.toJson(fault).members());
    }

    private void remove() throws IOException {
        if (arguments.isEmpty())
            throw CommandFailedException.usage("remove needs the IDs of faults, or all.");
        ArmedFaults armed = scope.armedFaults();
        List<ClientFaults.Status> selected =
                arguments.equals(List.of("all"))
                        ? armed.faults()
                        : arguments.stream().distinct().map(id -> find(armed, id)).toList();
        remove(armed, selected);
    }

    private void remove(ArmedFaults armed, List<ClientFaults.Status> selected) {
        List<FaultEndpoint> endpoints = scope.allEndpoints();
        Set<String> warnings = new TreeSet<>(armed.warnings());
        for (ClientFaults.Status fault : selected) {
            warnings.addAll(
                    FaultEndpoint.callAll(endpoints, FaultControl.removeRequest(fault.id())));
            out().println(ArmedFaults.describeRemoval(fault));
        }
        if (selected.isEmpty()) out().println("No client fault is armed.");
        JsonReport.put(out(), "removed", selected.stream().map(ArmedFaults::toJson).toList());
        if (!warnings.isEmpty())
            throw new CommandFailedException(
                    String.join("\n", warnings)
                            + "\nFaults may still be armed there. Repeat this command later.");
    }

    private ClientFaults.Status find(ArmedFaults armed, String id) {
        return armed.faults().stream()
                .filter(fault -> id.equals(Long.toString(fault.id())))
                .findFirst()
                .orElseThrow(() ->
                        new CommandFailedException(
                                "No fault with the ID '%s' is armed. See %s fault list%s"
                                        .formatted(id, ProgramName.NAME, scope.toCommandLine())));
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }

    /// Appends the faults and their effects to the help text.
    @Spec
    void addFaultList(CommandSpec command) {
        var lines = new ArrayList<String>();
        for (String word : ClientFaultSyntax.keywords())
            lines.add("  %-20s%s".formatted(word, ClientFaultSyntax.describe(word)));
        lines.addAll(
                List.of(
                        "",
                        "Faults on nodes and between them:",
                        "  crash, stop, pause, restart, rolling-restart, lose-file, heal",
                        "  isolate, halves, ring, bridge, mute, deaf, hold",
                        "  delay, loss (after up --own-network)",
                        "  failover, reshard, move-slots, send (with --command)",
                        "",
                        "Examples:",
                        "  ${ROOT-COMMAND-NAME} fault pause 7000 --for 5s",
                        "  ${ROOT-COMMAND-NAME} fault drop-reply --command INCR --times 1"));
        command.usageMessage()
                .footerHeading("%nClient faults:%n")
                .footer(lines.toArray(String[]::new));
    }
}
