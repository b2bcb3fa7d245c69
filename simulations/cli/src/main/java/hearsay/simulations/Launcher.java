package hearsay.simulations;

import hearsay.node.log.LibraryLog;
import hearsay.simulations.claims.calibrate.CalibrateCommand;
import hearsay.simulations.claims.claim.ClaimsCommand;
import hearsay.simulations.clients.ClientsCommand;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.explain.ExplainCommand;
import hearsay.simulations.launcher.command.AddCommand;
import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.launcher.command.CommandLogCommand;
import hearsay.simulations.launcher.command.CompletionCommand;
import hearsay.simulations.launcher.command.DelayCommand;
import hearsay.simulations.launcher.command.DownCommand;
import hearsay.simulations.launcher.command.FailoverCommand;
import hearsay.simulations.launcher.command.FaultCommand;
import hearsay.simulations.launcher.command.FixCommand;
import hearsay.simulations.launcher.command.HealCommand;
import hearsay.simulations.launcher.command.HelpPage;
import hearsay.simulations.launcher.command.KillCommand;
import hearsay.simulations.launcher.command.LossCommand;
import hearsay.simulations.launcher.command.PartitionCommand;
import hearsay.simulations.launcher.command.PauseCommand;
import hearsay.simulations.launcher.command.ProxyCommand;
import hearsay.simulations.launcher.command.RebalanceCommand;
import hearsay.simulations.launcher.command.RemoveCommand;
import hearsay.simulations.launcher.command.ReshardCommand;
import hearsay.simulations.launcher.command.RestartCommand;
import hearsay.simulations.launcher.command.ResumeCommand;
import hearsay.simulations.launcher.command.StatusCommand;
import hearsay.simulations.launcher.command.TrainCommand;
import hearsay.simulations.launcher.command.UpCommand;
import hearsay.simulations.launcher.command.VersionProvider;
import hearsay.simulations.launcher.command.WaitCommand;
import hearsay.simulations.launcher.command.WatchCommand;
import hearsay.simulations.launcher.hosts.HostCommand;
import hearsay.simulations.launcher.workers.SeedsCommand;
import hearsay.simulations.review.ReviewCommand;
import hearsay.simulations.run.RunCommand;
import hearsay.simulations.search.SearchCommand;
import hearsay.simulations.serve.ServeCommand;
import hearsay.simulations.simulator.command.sim.ReplayCommand;
import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.simulations.simulator.command.specification.ProtocolCommand;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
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
                    ProxyCommand.class,
                    HealCommand.class,
                    FailoverCommand.class,
                    SimCommand.class,
                    ReviewCommand.class,
                    ExplainCommand.class,
                    SearchCommand.class,
                    ReplayCommand.class,
                    ServeCommand.class,
                    HostCommand.class,
                    Launcher.NodeCommand.class,
                    Launcher.SentinelCommand.class,
                    Launcher.TestkitCommand.class,
                    CompletionCommand.class,
                    TrainCommand.class,
                    SeedsCommand.class,
                    CommandLogCommand.class);

    /// A command that only groups others.
    private record Noun(String name, String description, String example, List<Class<?>> commands) {}

    private static final List<Noun> NOUNS =
            List.of(
                    new Noun(
                            "cluster",
                            "Adds and removes nodes, and moves slots.",
                            "add --replica-of 7000",
                            List.of(
                                    AddCommand.class,
                                    RemoveCommand.class,
                                    ReshardCommand.class,
                                    RebalanceCommand.class,
                                    FixCommand.class)),
                    new Noun(
                            "check",
                            "Tests the protocol, client libraries, or common claims about Redis, and calibrates the simulator.",
                            "protocol election",
                            List.of(
                                    ProtocolCommand.class,
                                    ClientsCommand.class,
                                    ClaimsCommand.class,
                                    CalibrateCommand.class)));

    private static final Set<String> SHORT_COMMANDS =
            Set.of("status", "wait", "kill", "crash", "pause", "resume", "failover", "fault");

    private Launcher() {}

    public static void main(String[] arguments) {
        int exitCode = CommandFailedException.INTERNAL_ERROR;
        try {
            LibraryLog.begin();
            CommandLine root = commandLineFor(arguments);
            keepUserOutputOutOfJson(root, List.of(arguments));
            exitCode = root.execute(arguments);
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
        } finally {
            // Exit explicitly: after an uncaught error the JVM would exit with 1, which callers
            // read as "unsafe" or "invariant violated".
            exit(exitCode, arguments);
        }
    }

    /// Redirects what a user's classes print to standard error, if standard output is for JSON.
    private static void keepUserOutputOutOfJson(CommandLine root, List<String> arguments) {
        if (!arguments.contains(JsonOption.NAME)
                || arguments.stream().noneMatch(word -> word.startsWith("--class-path"))) return;
        // This binds all subcommands to the original stream.
        root.setOut(root.getOut());
        System.setOut(System.err);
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
        return configure(root(_ -> true));
    }

    /// Returns a command line with only the command that the arguments name, because picocli takes
    /// longer to inspect all commands than most of them take to run.
    static CommandLine commandLineFor(String... arguments) {
        String first = arguments.length == 0 ? "--help" : arguments[0];
        // The completion script describes all commands.
        if (first.equals("completion")) return commandLine();
        // The first help page is plain text, and any one command puts COMMAND into its synopsis.
        String wanted = Set.of("-h", "--help", "-V", "--version").contains(first) ? "node" : first;
        CommandLine root = root(wanted::equals);
        return root.getSubcommands().isEmpty() ? commandLine() : configure(root);
    }

    private static CommandLine root(Predicate<String> isWanted) {
        var root = new CommandLine(new Launcher());
        for (Class<?> command : COMMANDS)
            if (hasName(command, isWanted)) root.addSubcommand(command);
        for (Noun noun : NOUNS) if (isWanted.test(noun.name())) root.addSubcommand(group(noun));
        if (isWanted.test("run")) root.addSubcommand(RunCommand.class);
        return root;
    }

    private static boolean hasName(Class<?> command, Predicate<String> isWanted) {
        Command names = command.getAnnotation(Command.class);
        for (String alias : names.aliases()) if (isWanted.test(alias)) return true;
        return isWanted.test(names.name());
    }

    private static CommandLine group(Noun noun) {
        var spec = CommandSpec.create().name(noun.name()).mixinStandardHelpOptions(true);
        spec.usageMessage().description(noun.description()).synopsisSubcommandLabel("COMMAND");
        spec.usageMessage()
                .footer(
                        "",
                        "Example:",
                        "  ${ROOT-COMMAND-NAME} " + noun.name() + " " + noun.example());
        var group = new CommandLine(spec);
        for (Class<?> command : noun.commands()) group.addSubcommand(command);
        return group;
    }

    private static CommandLine configure(CommandLine root) {
        root.setCommandName(ProgramName.NAME);
        HelpPage.of(root);
        return CommandLines.configure(root);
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
            },
            footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} testkit"})
    static final class TestkitCommand implements Runnable {
        @Override
        public void run() {
            throw new CommandFailedException(
                    "Install the test kit with the script: ./hearsay testkit");
        }
    }
}
