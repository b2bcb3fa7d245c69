package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Hosting;
import java.util.Objects;

/// The processes in which a `start` method runs the nodes, in place of the test's own JVM. A kill
/// is then SIGKILL, and a pause is SIGSTOP.
///
/// ```
/// try (var cluster = Cluster.start(ClusterOptions.DEFAULT, Processes.jvms(3, ClusterBus.AKKA))) {
/// ```
public final class Processes {
    /// Runs the nodes in the test's own JVM.
    static final Processes NONE = new Processes(0, ClusterBus.REDIS, "");

    private final int jvms;
    private final ClusterBus bus;
    private final String server;

    private Processes(int jvms, ClusterBus bus, String server) {
        this.jvms = jvms;
        this.bus = Objects.requireNonNull(bus);
        this.server = server;
    }

    /// Spreads the masters and replicas over this many JVMs. Each Sentinel gets a further one. A
    /// signal hits all nodes of a JVM.
    public static Processes jvms(int count) {
        return jvms(count, ClusterBus.REDIS);
    }

    /// Like [#jvms(int)], with the given bus.
    public static Processes jvms(int count, ClusterBus bus) {
        if (count < 1)
            throw new IllegalArgumentException("jvms must be at least 1, but was " + count);
        return new Processes(count, bus, "");
    }

    /// Runs a real server for each node and Sentinel.
    ///
    /// @param program a `redis-server` or `valkey-server`: a path, or a name on the PATH
    public static Processes server(String program) {
        if (program.isBlank())
            throw new IllegalArgumentException(
                    "server must name a program, such as redis-server, but was blank");
        return new Processes(0, ClusterBus.REDIS, program);
    }

    /// Returns the processes that the attributes of an annotation request.
    static Processes of(int jvms, ClusterBus bus, String server) {
        if (jvms != 0 && !server.isEmpty())
            throw new IllegalArgumentException(
                    "jvms and server cannot be combined, because each real server is a process of its own");
        if (jvms == 0 && bus == ClusterBus.AKKA)
            throw new IllegalArgumentException(
                    "bus = AKKA connects separate JVMs, so it needs jvms, as in jvms = 3");
        return jvms == 0 ? of(server) : jvms(jvms, bus);
    }

    static Processes of(String server) {
        return server.isEmpty() ? NONE : server(server);
    }

    /// @param nodeCount the number of masters and replicas
    /// @throws IllegalArgumentException if these processes cannot have such nodes
    Hosting hostingFor(int nodeCount, Hosting.Common common) {
        if (this == NONE) return HostingLoader.hosting();
        if (jvms > nodeCount)
            throw new IllegalArgumentException(
                    "jvms must be at most %s, the number of masters and replicas, but was %s"
                            .formatted(nodeCount, jvms));
        if (common.certificate() != null)
            throw new IllegalArgumentException(
                    "tls does not work with jvms or server, because the test's proxy must read the commands");
        if (jvms > 0) return HostingLoader.launching().onJvms(jvms, bus == ClusterBus.AKKA);
        if (common.redisConf().stream().anyMatch(line -> line.startsWith("hearsay-version ")))
            throw new IllegalArgumentException(
                    "version and server cannot be combined, because a real server has its own version");
        return HostingLoader.launching().onServer(server);
    }

    boolean hasRealServers() {
        return !server.isEmpty();
    }

    @Override
    public String toString() {
        return jvms > 0 ? "jvms = " + jvms + ", bus = " + bus : "server = " + server;
    }
}
