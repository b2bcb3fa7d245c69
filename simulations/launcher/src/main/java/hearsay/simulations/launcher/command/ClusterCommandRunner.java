package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.live.MoveProgress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs cluster-changing commands programmatically, for the web page or on behalf of another
/// machine.
///
/// @param clusterOptions the options that select the cluster
public record ClusterCommandRunner(List<String> clusterOptions) {

    /// Returns a runner for the cluster in the given directory.
    public static ClusterCommandRunner forDirectory(Path directory) {
        return new ClusterCommandRunner(List.of("--dir", directory.toString()));
    }

    /// @param args the command and its arguments, such as `kill`, `7000`
    /// @return the command's output
    /// @throws CommandFailedException if the command fails, with its exit code
    public String run(List<String> args) {
        return run(args, MoveProgress.NONE);
    }

    String run(List<String> args, MoveProgress progress) {
        int nameLength = args.getFirst().equals("cluster") ? 2 : 1;
        Object command = createCommand(String.join(" ", args.subList(0, nameLength)));
        List<String> fullArgs = new ArrayList<>(args.subList(nameLength, args.size()));
        fullArgs.addAll(clusterOptions);
        if (command instanceof SlotMoveCommand moveCommand) moveCommand.report(progress);
        return CommandLines.run(command, fullArgs);
    }

    private static Object createCommand(String name) {
        return switch (name) {
            case "down" -> new DownCommand();
            case "kill" -> new KillCommand();
            case "pause" -> new PauseCommand();
            case "resume" -> new ResumeCommand();
            case "restart" -> new RestartCommand();
            case "failover" -> new FailoverCommand();
            case "partition" -> new PartitionCommand();
            case "fault" -> new FaultCommand();
            case "log" -> new CommandLogCommand();
            case "heal" -> new HealCommand();
            case "cluster reshard" -> new ReshardCommand();
            case "cluster rebalance" -> new RebalanceCommand();
            case "cluster fix" -> new FixCommand();
            case "cluster add" -> new AddCommand().withoutTable();
            case "cluster remove" -> new RemoveCommand();
            case "stop" -> new StopNodesCommand();
            case "take" -> new RegisterNodeCommand();
            case "drop" -> new DropCommand();
            default -> throw new IllegalArgumentException("no such command: " + name);
        };
    }
}
