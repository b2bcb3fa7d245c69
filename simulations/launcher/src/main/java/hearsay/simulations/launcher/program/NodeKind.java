package hearsay.simulations.launcher.program;

import hearsay.gossip.model.Address;
import hearsay.node.config.ClusterSettings;
import hearsay.simulations.console.CommandFailedException;
import java.nio.file.Path;
import java.util.List;

/// The program that a process runs: a node or a Sentinel, from Hearsay or from Redis. Both
/// implementations read the same files.
public enum NodeKind {
    /// A JVM with one or more Hearsay nodes.
    HEARSAY("hearsay") {
        @Override
        public List<String> command(List<Path> configurations, List<String> jvmOptions) {
            return NodeJvm.command(configurations, jvmOptions);
        }
    },

    /// The `redis-server` on the PATH.
    REDIS_SERVER("redis-server") {
        @Override
        public List<String> command(List<Path> configurations, List<String> jvmOptions) {
            return List.of("redis-server", single(configurations).toString());
        }

        @Override
        public NodeKind sentinel() {
            return REDIS_SENTINEL;
        }
    },

    /// A JVM with a Hearsay Sentinel.
    SENTINEL("sentinel") {
        @Override
        public List<String> command(List<Path> configurations, List<String> jvmOptions) {
            return NodeJvm.sentinel(single(configurations), jvmOptions);
        }
    },

    /// The `redis-sentinel` on the PATH.
    REDIS_SENTINEL("redis-sentinel") {
        @Override
        public List<String> command(List<Path> configurations, List<String> jvmOptions) {
            return List.of("redis-sentinel", single(configurations).toString());
        }
    };

    /// The kinds that are data nodes.
    public static final List<NodeKind> DATA_NODE_KINDS = List.of(HEARSAY, REDIS_SERVER);

    private static Path single(List<Path> configurations) {
        if (configurations.size() != 1)
            throw new IllegalArgumentException(
                    "expected one configuration per process, but got " + configurations);
        return configurations.getFirst();
    }

    private final String label;

    NodeKind(String label) {
        this.label = label;
    }

    /// Returns the command that runs one node per configuration, in the foreground and in a single
    /// process.
    ///
    /// @param configurations exactly one, except for Hearsay nodes
    /// @param jvmOptions appended to the default options, which they override
    public abstract List<String> command(List<Path> configurations, List<String> jvmOptions);

    /// Returns the ports that a cluster node uses: its client port and its bus port.
    public static List<Integer> portsOf(int port, boolean overAkka) {
        return List.of(
                port,
                port + (overAkka ? ClusterSettings.AKKA_PORT_OFFSET : Address.BUS_PORT_OFFSET));
    }

    /// Returns the Sentinel of the same implementation.
    public NodeKind sentinel() {
        return SENTINEL;
    }

    public boolean isSentinel() {
        return this == SENTINEL || this == REDIS_SENTINEL;
    }

    /// Returns whether this is a Hearsay program, which understands the Hearsay-specific
    /// extensions.
    public boolean isHearsay() {
        return this == HEARSAY || this == SENTINEL;
    }

    /// Returns the kind with this name. Experiments use `jvms` for Hearsay nodes.
    public static NodeKind fromLabel(String label) {
        if (label.equals("jvms")) return HEARSAY;
        for (NodeKind kind : values()) if (kind.label.equals(label)) return kind;
        throw new CommandFailedException("Unknown kind of node '" + label + "'.");
    }

    @Override
    public String toString() {
        return label;
    }
}
