package hearsay.simulations.run.realtime;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.NodeKind;
import java.util.Optional;
import java.util.stream.Stream;

/// The kinds of world in which an experiment can run, as named by `--on`.
public enum WorldKind {
    VIRTUAL("virtual", "virtual time"),
    JVMS("jvms", "Hearsay JVMs"),
    REDIS_SERVER("redis-server", "redis-server"),
    /// Every shard has both Hearsay nodes and redis-servers.
    MIXED("mixed", "a mixed cluster"),
    NETWORK("network", "redis-server on a private network"),
    NETWORK_JVMS("network-jvms", "Hearsay JVMs on a private network");

    private final String id;
    private final String displayName;

    WorldKind(String id, String displayName) {
        this.id = id;
        this.displayName = displayName;
    }

    /// Parses a name. `hearsay` is an alias of `jvms`.
    public static Optional<WorldKind> parse(String name) {
        if (name.equals("hearsay")) return Optional.of(JVMS);
        return Stream.of(values()).filter(world -> world.id.equals(name)).findFirst();
    }

    /// Returns the name to use in sentences.
    public String displayName() {
        return displayName;
    }

    /// Returns the program that the nodes run; for a mixed cluster, that of the first node.
    public NodeKind nodeKind() {
        return this == REDIS_SERVER || this == NETWORK ? NodeKind.REDIS_SERVER : NodeKind.HEARSAY;
    }

    public boolean usesRedisServer() {
        return this == MIXED || nodeKind() == NodeKind.REDIS_SERVER;
    }

    /// Returns true if packets between the nodes can be delayed, dropped and cut off.
    public boolean hasPrivateNetwork() {
        return this == NETWORK || this == NETWORK_JVMS;
    }

    /// Checks that the Redis programs that this world runs are installed.
    ///
    /// @throws CommandFailedException if one is missing
    public void requirePrograms(boolean withSentinels) {
        if (!usesRedisServer()) return;
        requireProgram("redis-server", "redis-server");
        if (withSentinels) requireProgram("redis-sentinel", "redis-sentinel");
    }

    /// @throws CommandFailedException if the program is not on the PATH
    private static void requireProgram(String program, String debianPackage) {
        if (LocalSystem.findOnPath(program).isEmpty())
            throw new CommandFailedException(
                    "There is no %s on the PATH. Install it (Debian: apt-get install %s)."
                            .formatted(program, debianPackage));
    }

    @Override
    public String toString() {
        return id;
    }

    /// Adds to a plan the options that launch it in this world, and returns it.
    public LaunchPlan configure(LaunchPlan plan, int firstPort, int timeoutSeconds) {
        return plan.program(nodeKind())
                .mixed(this == MIXED)
                .firstPort(firstPort)
                .timeoutSeconds(timeoutSeconds)
                .ownNetwork(hasPrivateNetwork());
    }

    public LaunchPlan plan(Topology topology, int firstPort, int timeoutSeconds) {
        return configure(LaunchPlan.of(topology), firstPort, timeoutSeconds);
    }
}
