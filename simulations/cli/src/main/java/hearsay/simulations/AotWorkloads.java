package hearsay.simulations;

import hearsay.node.log.LibraryLog;
import hearsay.simulations.serve.ServeTraining;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The workloads during which `hearsay train` records AOT caches. A class that no workload loads is
/// read from its jar and verified at every start.
public final class AotWorkloads {

    private static final int FAILOVER_ATTEMPTS = 5;

    /// Two of the three masters share a machine, so that the review also searches for a remedy.
    private static final String CLUSTER_NODES =
            """
            %s 10.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-5460
            %s 10.0.0.3:7000@17000 master - 0 0 2 connected 5461-10922
            %s 10.0.0.3:7001@17001 master - 0 0 3 connected 10923-16383
            %s 10.0.0.2:7000@17000 slave %1$s 0 0 1 connected
            %s 10.0.0.2:7001@17001 slave %2$s 0 0 2 connected
            %s 10.0.0.1:7001@17001 slave %3$s 0 0 3 connected
            """
                    .formatted(
                            "abcdef"
                                    .chars()
                                    .mapToObj(c -> Character.toString(c).repeat(40))
                                    .toArray());

    private AotWorkloads() {}

    /// @param arguments the cache's name, followed by the parameters of its workload
    public static void main(String[] arguments) throws Exception {
        LibraryLog.begin();
        switch (arguments[0]) {
            case "launcher" -> runLauncher(arguments[1], arguments[2], arguments[3], arguments[4]);
            case "simulator" -> runSimulator();
            case "serve" -> ServeTraining.run();
            default -> throw new IllegalArgumentException("no such cache: " + arguments[0]);
        }
        System.exit(0);
    }

    /// Launches a master and a replica, which records the nodes' cache, and promotes the replica.
    /// Both keep running.
    private static void runLauncher(
            String directory, String port, String timeout, String nodeCache) {
        String dir = "--dir=" + directory;
        require(
                "up",
                dir,
                "--masters=1",
                "--port=" + port,
                "--timeout=" + timeout,
                "--record=" + nodeCache);
        require("wait", "replicated", dir, "--timeout=" + timeout);
        run("status", dir);
        run("status", dir, "--json");
        run("pause", port, dir);
        require("resume", "master", "of", "slot", "0", dir);
        // A manual failover times out if the machine is busy, as it may be at this low priority.
        for (int attempt = 0; attempt < FAILOVER_ATTEMPTS; attempt++)
            if (run("failover", "master", "of", "slot", "0", dir) == 0) break;
        require("wait", "failover", dir, "--timeout=" + timeout);
        require("kill", port, dir);
        require("restart", port, dir, "--timeout=" + timeout);
        require("wait", "healthy", dir, "--timeout=" + timeout);
        run("log", "start", dir);
        run("fault", "drop-reply", "--command=INCR", "--times=1", dir, "--json");
        run("fault", "list", dir);
        run("log", "list", dir);
        run("log", "stop", dir);
        run("heal", dir);
        run("--help");
    }

    /// The cache also holds the profiles of hot methods, from which the optimizing compiler starts.
    /// The many seeds are for those.
    private static void runSimulator() throws IOException {
        require("sim", "kill-master");
        require("sim", "kill-master", "--seeds=12", "--set=timeout=2s");
        Path nodes = Files.createTempFile("hearsay-training", ".txt");
        try {
            Files.writeString(nodes, CLUSTER_NODES);
            run("review", nodes.toString());
        } finally {
            Files.delete(nodes);
        }
        run("sim", "sentinel-split-brain", "--json");
        run("sim", "lock");
        run("replay", "1", "torn-aof", "--until=1s");
    }

    private static void require(String... arguments) {
        if (run(arguments) != 0) System.exit(1);
    }

    private static int run(String... arguments) {
        return Launcher.commandLineFor(arguments).execute(arguments);
    }
}
