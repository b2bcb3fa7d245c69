package hearsay.simulations;

import hearsay.node.log.LibraryLog;
import hearsay.simulations.campaign.ReplayCommand;
import hearsay.simulations.campaign.SimCommand;
import hearsay.simulations.claim.ClaimsCommand;
import hearsay.simulations.clients.ClientsCommand;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.experiment.ExperimentCommand;
import hearsay.simulations.hosts.HostCommand;
import hearsay.simulations.hosts.HostsCommand;
import hearsay.simulations.launch.AddCommand;
import hearsay.simulations.launch.CommandLines;
import hearsay.simulations.launch.CommandLogCommand;
import hearsay.simulations.launch.CompletionCommand;
import hearsay.simulations.launch.DelayCommand;
import hearsay.simulations.launch.DownCommand;
import hearsay.simulations.launch.FailoverCommand;
import hearsay.simulations.launch.FaultCommand;
import hearsay.simulations.launch.FixCommand;
import hearsay.simulations.launch.HealCommand;
import hearsay.simulations.launch.HelpPage;
import hearsay.simulations.launch.KillCommand;
import hearsay.simulations.launch.LossCommand;
import hearsay.simulations.launch.PartitionCommand;
import hearsay.simulations.launch.PauseCommand;
import hearsay.simulations.launch.ProxyCommand;
import hearsay.simulations.launch.RebalanceCommand;
import hearsay.simulations.launch.RemoveCommand;
import hearsay.simulations.launch.ReshardCommand;
import hearsay.simulations.launch.RestartCommand;
import hearsay.simulations.launch.ResumeCommand;
import hearsay.simulations.launch.StatusCommand;
import hearsay.simulations.launch.TrainCommand;
import hearsay.simulations.launch.UpCommand;
import hearsay.simulations.launch.VersionProvider;
import hearsay.simulations.launch.WaitCommand;
import hearsay.simulations.launch.WatchCommand;
import hearsay.simulations.review.ReviewCommand;
import hearsay.simulations.serve.ServeCommand;
import hearsay.simulations.workers.SeedsCommand;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// The entry point that the `hearsay` script runs for every subcommand except `node` and
/// `sentinel`.
///
/// Exit codes: 0 success, 1 failure or something is down, 2 usage error, 3 no cluster. A command
/// with other codes lists them in its help.
@Command(
        name = "hearsay",
        header =
                "A Redis built on Akka actors: run real clusters, inject faults, and simulate them.",
        synopsisSubcommandLabel = "COMMAND",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class)
public final class Launcher {

    private static final List<Class<?>> COMMANDS =
            List.of(
                    UpCommand.class,
                    StatusCommand.class,
                    WaitCommand.class,
                    WatchCommand.class,
                    DownCommand.class,
                    KillCommand.class,
                    PauseCommand.class,
                    ResumeCommand.class,
                    RestartCommand.class,
                    PartitionCommand.class,
                    LossCommand.class,
                    DelayCommand.class,
                    FaultCommand.class,
                    CommandLogCommand.class,
                    ProxyCommand.class,
                    HealCommand.class,
                    FailoverCommand.class,
                    AddCommand.class,
                    RemoveCommand.class,
                    ReshardCommand.class,
                    RebalanceCommand.class,
                    FixCommand.class,
                    ExperimentCommand.class,
                    SimCommand.class,
                    ReviewCommand.class,
                    ReplayCommand.class,
                    ClaimsCommand.class,
                    ClientsCommand.class,
                    ServeCommand.class,
                    HostCommand.class,
                    HostsCommand.class,
                    Launcher.NodeCommand.class,
                    Launcher.SentinelCommand.class,
                    Launcher.TestkitCommand.class,
                    CompletionCommand.class,
                    TrainCommand.class,
                    SeedsCommand.class);

    private static final Set<String> SHORT_COMMANDS =
            Set.of("status", "wait", "kill", "crash", "pause", "resume", "failover", "fault");

    private Launcher() {}

    public static void main(String[] arguments) {
        int exitCode = CommandFailedException.INTERNAL_ERROR;
        try {
            LibraryLog.begin();
            exitCode = commandLineFor(arguments).execute(arguments);
        } catch (OutOfMemoryError e) {
            System.err.println(
                    "Out of memory. Give the simulation more with HEARSAY_JAVA_OPTS=-Xmx8g.");
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
        } finally {
            // Exit explicitly: after an uncaught error the JVM would exit with 1, which callers
            // read as "unsafe" or "invariant violated".
            exit(exitCode, arguments);
        }
    }

    /// System.exit searches all jars for a logging provider, which takes a tenth of a short
    /// command's time. Those commands register no shutdown hooks.
    private static void exit(int exitCode, String[] arguments) {
        if (arguments.length == 0 || !SHORT_COMMANDS.contains(arguments[0])) System.exit(exitCode);
        System.out.flush();
        Runtime.getRuntime().halt(exitCode);
    }

    /// Returns the command line with all commands.
    public static CommandLine commandLine() {
        return commandLine(COMMANDS);
    }

    /// Returns a command line with only the command that the arguments name, because picocli takes
    /// longer to inspect all commands than most of them take to run.
    static CommandLine commandLineFor(String... arguments) {
        for (Class<?> command : COMMANDS) {
            // The completion script describes all commands.
            if (arguments.length == 0 || command == CompletionCommand.class) continue;
            Command names = command.getAnnotation(Command.class);
            if (names.name().equals(arguments[0])
                    || List.of(names.aliases()).contains(arguments[0]))
                return commandLine(List.of(command));
        }
        return commandLine();
    }

    private static CommandLine commandLine(List<Class<?>> commands) {
        var commandLine = new CommandLine(new Launcher());
        for (Class<?> command : commands) commandLine.addSubcommand(command);
        commandLine.setCommandName(ProgramName.NAME);
        HelpPage.of(commandLine);
        return CommandLines.configure(commandLine);
    }

    /// Placeholder for shell completion. The script itself execs the node's JVM.
    @Command(
            name = "node",
            description = {
                "Runs one node in the foreground, with redis-server's own command line: ${ROOT-COMMAND-NAME} node [redis.conf] [--port 7000 --cluster-enabled yes ...]."
                        + " HEARSAY_JAVA_OPTS adds options for its JVM, -Xmx256m for instance."
            })
    static final class NodeCommand implements Runnable {
        @Parameters(paramLabel = "ARGUMENT", arity = "0..*")
        private List<String> arguments = List.of();

        @Override
        public void run() {
            throw new CommandFailedException(
                    "Start a node with the script: ./hearsay node " + String.join(" ", arguments));
        }
    }

    /// Placeholder for shell completion. The script itself execs the Sentinel's JVM.
    @Command(
            name = "sentinel",
            description = {
                "Runs one Sentinel in the foreground, with redis-sentinel's own command line: ${ROOT-COMMAND-NAME} sentinel sentinel.conf [--port 26379 ...]."
            })
    static final class SentinelCommand implements Runnable {
        @Parameters(paramLabel = "ARGUMENT", arity = "0..*")
        private List<String> arguments = List.of();

        @Override
        public void run() {
            throw new CommandFailedException(
                    "Start a Sentinel with the script: ./hearsay sentinel "
                            + String.join(" ", arguments));
        }
    }

    /// Placeholder for shell completion. The script itself runs Maven.
    @Command(
            name = "testkit",
            mixinStandardHelpOptions = true,
            description = {
                "Installs the test kit in the local Maven repository, for Maven and Gradle, and"
                        + " prints the dependency to add to your project. In a checkout it builds the kit"
                        + " first, without tests."
            })
    static final class TestkitCommand implements Runnable {
        @Override
        public void run() {
            throw new CommandFailedException(
                    "Install the test kit with the script: ./hearsay testkit");
        }
    }
}
