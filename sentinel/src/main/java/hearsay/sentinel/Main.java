package hearsay.sentinel;

import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFiles;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.FileNames;
import hearsay.node.encoding.KeyHash;
import hearsay.node.host.Daemon;
import hearsay.node.host.HostNames;
import hearsay.node.host.Signals;
import hearsay.node.host.StartupException;
import hearsay.node.log.LibraryLog;
import hearsay.node.log.Terminal;
import hearsay.sentinel.command.SentinelCommands;
import hearsay.sentinel.host.SentinelHost;
import java.util.random.RandomGenerator;

/// Runs one Sentinel in the foreground, with the same command line as redis-sentinel.
public final class Main {

    private static final String USAGE =
            """
            Usage: ./hearsay sentinel /path/to/sentinel.conf [options] [-]
                   ./hearsay sentinel -v or --version
                   ./hearsay sentinel -h or --help

            The file is required, and must be writable: the Sentinel stores its epochs and votes
            in it. Options are directives prefixed with --.

            Examples:
                   ./hearsay sentinel sentinel.conf
                   ./hearsay sentinel sentinel.conf --port 26380
                   ./hearsay sentinel sentinel.conf --sentinel monitor mymaster 127.0.0.1 6379 2
            """;

    private Main() {}

    public static void main(String[] args) {
        if (args.length > 0) {
            switch (args[0]) {
                case "-v", "--version" -> {
                    System.out.println(RedisConf.VERSION_LINE);
                    return;
                }
                case "-h", "--help" -> {
                    System.out.print(usage());
                    return;
                }
                default -> {}
            }
        }
        LibraryLog.begin();
        Signals.ignoreHangup();
        HostNames.disableDnsCache();
        System.exit(run(args));
    }

    /// Returns the usage text with the command name that the launcher script passes in.
    private static String usage() {
        String commandName = System.getProperty("hearsay.command", "./hearsay");
        return USAGE.replace("./hearsay", commandName);
    }

    private static int run(String[] args) {
        try {
            var daemon = Daemon.readInput(args);
            var commandLine = CommandLine.parse(daemon.arguments());
            // Decide whether to daemonize before the actor system starts and loads sentinel.conf.
            var settings =
                    RedisConf.readSentinel(
                                    commandLine, configFiles(daemon), SentinelCommands::isCommand)
                            .settings();
            if (Daemon.isRequested(settings)) return daemon.start(Main.class, settings.mainPort());
            KeyHash.seed(RandomGenerator.of("L64X128MixRandom").nextLong());
            return run(commandLine, configFiles(daemon));
        } catch (ConfigException error) {
            Terminal.println(error.text());
            return 1;
        }
    }

    private static int run(CommandLine commandLine, ConfigFiles files) {
        try {
            var sentinel = SentinelHost.start(commandLine, files);
            LibraryLog.to(sentinel.log());
            var _ = sentinel.fatalError().thenRun(() -> Runtime.getRuntime().halt(1));
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> onTerminate(sentinel), "terminated"));
            Daemon.detach();
            boolean failed = sentinel.termination().join();
            exit(sentinel, failed ? 1 : 0);
            return 0;
        } catch (StartupException _) {
            return 1;
        }
    }

    private static ConfigFiles configFiles(Daemon daemon) {
        return new DiskConfigFiles(FileNames.workingDirectory(), daemon.standardInput());
    }

    /// Handles a termination signal, which is not a failure and exits with status 0.
    private static void onTerminate(SentinelHost sentinel) {
        sentinel.terminate();
        var _ = sentinel.termination().join();
        exit(sentinel, 0);
    }

    private static void exit(SentinelHost sentinel, int status) {
        sentinel.stop();
        Runtime.getRuntime().halt(status);
    }
}
