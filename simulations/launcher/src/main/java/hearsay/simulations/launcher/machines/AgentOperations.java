package hearsay.simulations.launcher.machines;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.launcher.machines.AgentRequest.NodeReport;
import hearsay.simulations.launcher.machines.AgentRequest.Output;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/// The requests that a command can send to the machines' agents. See [AgentRequest].
public final class AgentOperations {

    private static final int STATUS_TIMEOUT_SECONDS = 5;
    private static final int TIMEOUT_SECONDS = 60;

    private final Agents agents;

    AgentOperations(Agents agents) {
        this.agents = agents;
    }

    /// Returns true if an agent runs on this machine.
    public boolean isRunningLocally() {
        try {
            return agents.isRunningLocally();
        } catch (IOException e) {
            throw readFailure(e);
        }
    }

    /// Returns the machines that currently answer.
    ///
    /// @throws CommandFailedException if none does
    public List<Machine> machines() {
        try {
            return agents.machines();
        } catch (IOException e) {
            throw readFailure(e);
        }
    }

    public static CommandFailedException noAgent() {
        return new CommandFailedException(
                CommandFailedException.NO_CLUSTER,
                "No agent is running on this machine. Start one with: %s host"
                        .formatted(ProgramName.NAME));
    }

    Path directory() {
        return agents.directory();
    }

    private static CommandFailedException readFailure(IOException e) {
        return new CommandFailedException(
                "Cannot read the list of other machines: " + e.getMessage());
    }

    /// Returns each machine's report on its nodes. Machines that do not answer are omitted.
    Map<String, NodeReport> queryStatus(AgentRequest.GetNodes request) {
        List<Machine> available = machines();
        List<Callable<Optional<NodeReport>>> tasks = new ArrayList<>();
        for (Machine machine : available) tasks.add(() -> queryStatus(machine, request));
        List<Optional<NodeReport>> responses = invokeAll(tasks);
        Map<String, NodeReport> byMachine = new LinkedHashMap<>();
        for (int i = 0; i < available.size(); i++) {
            String name = available.get(i).name();
            responses.get(i).ifPresent(response -> byMachine.put(name, response));
        }
        return byMachine;
    }

    private Optional<NodeReport> queryStatus(Machine machine, AgentRequest.GetNodes request) {
        try {
            return Optional.of(agents.call(machine.name(), request, STATUS_TIMEOUT_SECONDS));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static <T> List<T> invokeAll(List<Callable<T>> tasks) {
        try {
            return LaunchedClusterView.invokeAll(tasks);
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    /// Runs a command on each machine for its own nodes, on all machines concurrently.
    ///
    /// @param args the command lines, by machine name
    /// @return the combined output
    /// @throws CommandFailedException if any machine fails, with the output of all machines
    public String run(Map<String, List<String>> args, int timeoutSeconds) {
        List<Callable<Output>> tasks = new ArrayList<>();
        args.forEach((machine, machineArgs) ->
                tasks.add(() -> run(machine, machineArgs, timeoutSeconds)));
        List<Output> outcomes = invokeAll(tasks);
        String output =
                outcomes.stream()
                        .map(Output::text)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("\n"));
        outcomes.stream()
                .filter(outcome -> outcome.exitCode() != 0)
                .findFirst()
                .ifPresent(failed -> {
                    throw new CommandFailedException(failed.exitCode(), output);
                });
        return output;
    }

    private Output run(String machine, List<String> args, int timeoutSeconds) {
        try {
            Output output = agents.call(machine, new AgentRequest.Run(args), timeoutSeconds);
            String prefix = output.exitCode() == 0 ? "" : "Host " + machine + ": ";
            return new Output(output.exitCode(), prefix + output.text().strip());
        } catch (IOException e) {
            return new Output(CommandFailedException.FAILED, noResponseMessage(machine, e));
        }
    }

    /// Replaces the active partitions.
    ///
    /// @param machines the names of the machines that have nodes
    /// @return messages about nodes that do not apply the change immediately
    public List<String> setCuts(SortedSet<DirectedLink> cuts, List<String> machines) {
        var request = new AgentRequest.SetCuts(cuts);
        List<Callable<String>> tasks = new ArrayList<>();
        for (String machine : machines)
            tasks.add(() -> {
                try {
                    return agents.call(machine, request, TIMEOUT_SECONDS).text();
                } catch (IOException e) {
                    return noResponseMessage(machine, e);
                }
            });
        return invokeAll(tasks).stream().flatMap(String::lines).toList();
    }

    /// Describes the first of these ports that is in use on the machine, and the process that holds
    /// it. Returns empty if all are free.
    public Optional<String> findPortConflict(Machine machine, List<Integer> ports) {
        String conflict =
                call(machine.name(), new AgentRequest.CheckPorts(machine.ip(), ports)).text();
        return conflict.isEmpty() ? Optional.empty() : Optional.of(conflict);
    }

    /// Writes files into a machine's cluster directory.
    ///
    /// @param files the file contents, by path
    public void writeFiles(String machine, Map<String, String> files) {
        call(machine, new AgentRequest.WriteFiles(files));
    }

    /// Reads files from a machine's cluster directory, omitting those that do not exist.
    ///
    /// @param files the paths to read
    Map<String, String> readFiles(String machine, List<String> files) {
        return call(machine, new AgentRequest.ReadFiles(files)).files();
    }

    private <R extends JsonSerializable> R call(String machine, AgentRequest<R> request) {
        try {
            return agents.call(machine, request, TIMEOUT_SECONDS);
        } catch (IOException e) {
            throw new CommandFailedException(noResponseMessage(machine, e));
        }
    }

    private static String noResponseMessage(String machine, IOException e) {
        return "Host %s does not answer: %s".formatted(machine, e.getMessage());
    }
}
