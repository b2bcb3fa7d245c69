package hearsay.node;

import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigException;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.FileNames;
import hearsay.node.encoding.Heap;
import hearsay.node.encoding.KeyHash;
import hearsay.node.host.Daemon;
import hearsay.node.host.HostNames;
import hearsay.node.host.HostedNode;
import hearsay.node.host.NodeHost;
import hearsay.node.host.ScriptWarmup;
import hearsay.node.host.SentinelLauncher;
import hearsay.node.host.Signals;
import hearsay.node.host.StartupException;
import hearsay.node.log.LibraryLog;
import hearsay.node.log.NodeLog;
import hearsay.node.log.Terminal;
import hearsay.node.machine.JvmOptions;
import hearsay.node.remote.Jvm;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Runs a node with redis-server's command line. Command lines separated by `--and` run several
/// nodes in one JVM.
public final class Main {

    private static final String NODE_SEPARATOR = "--and";

    private static final String SENTINEL = "--sentinel";

    private static final String USAGE =
            """
            Usage: ./hearsay node [/path/to/redis.conf] [options] [-]
                   ./hearsay node - (read config from stdin)
                   ./hearsay node -v or --version
                   ./hearsay node -h or --help
                   ./hearsay node /path/to/sentinel.conf --sentinel (same as ./hearsay sentinel)

            Options are redis.conf directives prefixed with --. In addition, --heap 4g sets the JVM's
            heap size. By default the heap grows with the data, up to 75% of the machine's memory.
            When it is full, commands that need memory return an OOM error.

            Examples:
                   ./hearsay node (run with default configuration)
                   echo 'maxclients 128' | ./hearsay node -
                   ./hearsay node /etc/redis/6379.conf
                   ./hearsay node --port 7777
                   ./hearsay node --port 7777 --heap 2g --maxmemory 1gb --maxmemory-policy allkeys-lru
                   ./hearsay node --port 7777 --replicaof 127.0.0.1 8888
                   ./hearsay node --port 7000 --cluster-enabled yes --cluster-node-timeout 2000
                   ./hearsay node --port 7000 --cluster-enabled yes \\
                       --and --port 7001 --cluster-enabled yes --cluster-config-file nodes-7001.conf

            Cluster nodes use Redis' bus protocol, on their port + 10000. With --cluster-bus akka they
            use Akka remoting instead, which only Hearsay nodes understand.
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
        if (List.of(args).contains(SENTINEL)) {
            runSentinel(args);
        } else {
            System.exit(run(args));
        }
    }

    /// Returns the usage text, with the command name supplied by the launcher script.
    private static String usage() {
        String commandName = System.getProperty("hearsay.command", "./hearsay");
        return USAGE.replace("./hearsay", commandName);
    }

    private static void runSentinel(String[] args) {
        try {
            SentinelLauncher.run(args);
        } catch (StartupException failure) {
            Terminal.println(failure.getMessage());
            System.exit(1);
        }
    }

    private static int run(String[] args) {
        // A JVM with remoting needs other defaults, but only its launcher knows that so early.
        if (!Boolean.getBoolean(Jvm.REMOTING_PROPERTY)) Jvm.preloadDefaults();
        if (JvmOptions.hasCompactHeaders()) Heap.useCompactHeaders();
        var daemon = Daemon.readInput(args);
        var configs = new ArrayList<LoadedConfig>();
        try {
            for (var argv : splitCommandLines(daemon.arguments()))
                configs.add(readConfig(argv, daemon.standardInput()));
        } catch (ConfigException error) {
            Terminal.println(error.text());
            return 1;
        }
        var settings = configs.getFirst().settings();
        if (Daemon.isRequested(settings)) return daemon.start(Main.class, settings.mainPort());
        try {
            KeyHash.seed(RandomGenerator.of("L64X128MixRandom").nextLong());
            var host = NodeHost.start(configs, Main::installSignalHandlers);
            LibraryLog.to(host.nodes().getFirst().log());
            Daemon.detach();
            // The warm-up would compete with the forming of the Akka cluster.
            if (!Boolean.getBoolean(Jvm.REMOTING_PROPERTY)) ScriptWarmup.start(host.nodes());
            for (var node : host.nodes()) {
                var _ = node.fatalError().thenRun(() -> Runtime.getRuntime().halt(1));
            }
            boolean failed = false;
            for (var node : host.nodes()) failed |= node.terminated().join();
            stopAndExit(host, failed ? 1 : 0);
            return 0;
        } catch (StartupException failure) {
            try (var log = NodeLog.of(settings)) {
                log.warning(failure.getMessage());
            }
            return 1;
        }
    }

    /// Installs the signal handlers. Before they are installed, a signal terminates the JVM
    /// immediately, without saving the dataset.
    private static void installSignalHandlers(List<HostedNode> nodes) {
        Signals.onTermination(() -> nodes.forEach(HostedNode::terminate));
        Signals.onInterrupt(() -> nodes.forEach(HostedNode::interrupt));
    }

    private static List<List<String>> splitCommandLines(List<String> arguments) {
        var commandLines = new ArrayList<List<String>>();
        commandLines.add(new ArrayList<>());
        for (var argument : arguments) {
            if (argument.equals(NODE_SEPARATOR)) {
                commandLines.add(new ArrayList<>());
            } else {
                commandLines.getLast().add(argument);
            }
        }
        return commandLines;
    }

    private static LoadedConfig readConfig(List<String> argv, InputStream standardInput) {
        return RedisConf.read(
                CommandLine.parse(argv),
                new DiskConfigFiles(FileNames.workingDirectory(), standardInput),
                Commands::isKnown);
    }

    private static void stopAndExit(NodeHost host, int status) {
        host.stop();
        Runtime.getRuntime().halt(status);
    }
}
