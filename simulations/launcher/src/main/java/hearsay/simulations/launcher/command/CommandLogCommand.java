package hearsay.simulations.launcher.command;

import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import hearsay.node.fault.FaultControl;
import hearsay.node.fault.UncertainCountException;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.launcher.process.FaultEndpoint;
import hearsay.simulations.launcher.process.LoggedCommands;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay log`: starts, queries and stops the log of clients' commands.
@Command(
        name = "log",
        sortOptions = false,
        mixinStandardHelpOptions = true,
        description = {
            "Logs the commands of clients: where each arrived, whether it was executed, and what"
                    + " became of its reply. A node's log is lost when the node exits.",
            "",
            "  start  empties the log and switches it on",
            "  list   prints the matching commands",
            "  count  prints how many of them were executed, without those inside scripts",
            "  stop   switches the log off",
            ""
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:the log of a node is off, full or lost, or count cannot tell whether a command was executed",
            "2:usage error",
            "3:there is no cluster"
        },
        footer = {
            "",
            "Examples:",
            "  ${ROOT-COMMAND-NAME} log start",
            "  ${ROOT-COMMAND-NAME} log count --command INCR"
        })
public final class CommandLogCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(index = "0", paramLabel = "start|list|count|stop", description = "The action.")
    private String action = "";

    @Parameters(
            index = "1..*",
            arity = "0..*",
            paramLabel = "NODE",
            description = "Targets as for kill, or ports of a proxy (default: all).")
    private List<String> targets = List.of();

    @Option(
            names = "--capacity",
            paramLabel = "N",
            description =
                    "For start: the entries per node, up to "
                            + CommandLog.MAX_CAPACITY
                            + " (default: ${DEFAULT-VALUE}).")
    private int capacity = CommandLog.DEFAULT_CAPACITY;

    @Mixin
    private ClientFaultOptions options = new ClientFaultOptions(ClientFaultSyntax.FILTER_OPTIONS);

    @Mixin private FaultScope scope = new FaultScope();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Override
    public Integer call() {
        switch (action) {
            case "start" -> {
                if (capacity < 1 || capacity > CommandLog.MAX_CAPACITY)
                    throw CommandFailedException.usage(
                            "--capacity must be from 1 to %s, but was %s."
                                    .formatted(CommandLog.MAX_CAPACITY, capacity));
                switchLog(FaultControl.startLogRequest(capacity), true);
            }
            case "stop" -> switchLog(FaultControl.stopLogRequest(), false);
            case "list" -> list();
            case "count" -> count();
            default ->
                    throw CommandFailedException.usage(
                            "The action must be start, list, count or stop, but was '%s'."
                                    .formatted(action));
        }
        return 0;
    }

    private void switchLog(String[] request, boolean isOn) {
        if (!options.values().isEmpty())
            throw CommandFailedException.usage(
                    "The log has all commands. Give filters to list and count, not to "
                            + action
                            + ".");
        List<String> failures = FaultEndpoint.callAll(scope.endpoints(targets), request);
        if (!failures.isEmpty()) throw new CommandFailedException(String.join("\n", failures));
        out().println("The command log is " + (isOn ? "on." : "off."));
        JsonReport.put(out(), "logging", isOn);
    }

    private void list() {
        CommandFilter filter = filter();
        LoggedCommands logged =
                LoggedCommands.query(scope.endpoints(targets), scope.proxyPorts(targets), filter);
        out().print(logged.table());
        out().flush();
        if (JsonReport.isRequested(out())) JsonReport.put(out(), "commands", logged.toJson());
        requireComplete(logged.warnings());
    }

    private void count() {
        String[] request = FaultControl.countRequest(filter(), scope.proxyPorts(targets));
        List<List<String>> replies = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (FaultEndpoint endpoint : scope.endpoints(targets)) {
            try {
                replies.add(endpoint.call(request));
            } catch (IOException e) {
                warnings.add("Cannot read the log of " + endpoint.describe(e));
            }
        }
        requireComplete(warnings);
        try {
            int executions = replies.stream().mapToInt(FaultControl::parseCount).sum();
            out().println(executions);
            JsonReport.put(out(), "executions", executions);
        } catch (UncertainCountException e) {
            throw new CommandFailedException("Cannot count: " + e.getMessage() + ".");
        }
    }

    private CommandFilter filter() {
        return options.parse(ClientFaultSyntax::parseFilter);
    }

    /// Fails if a log is missing, because a partial answer could hide a second execution.
    private void requireComplete(List<String> warnings) {
        if (warnings.isEmpty()) return;
        throw new CommandFailedException(
                String.join("\n", warnings)
                        + "\nName the nodes to query, or start the log: %s log start%s"
                                .formatted(ProgramName.NAME, scope.toCommandLine()));
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
