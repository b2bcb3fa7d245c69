package hearsay.simulations.helpers.contract;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.syntax.FaultRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Injects faults into a [ContractCluster], and looks at it only as a client does, over RESP.
final class Observer implements AutoCloseable {

    /// The time after which something that has not happened counts as prevented. A slow machine can
    /// make such a check miss a defect, but cannot make it fail.
    static final Duration QUIET_TIME = Duration.ofMillis(200);

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    /// The time in which bus messages usually arrive, including a delayed acknowledgement.
    private static final Duration DELIVERY_TIME = Duration.ofMillis(50);

    private static final String END_OF_REPLY = "$3\r\nend\r\n";

    final ContractCluster cluster;
    final List<Integer> ports;

    /// The master of the key `k`, its replica, and another master.
    final int master;

    final int replica;
    final int other;

    private final List<Wire> wires = new ArrayList<>();

    Observer(ContractCluster cluster) {
        this.cluster = cluster;
        ports = cluster.testbed().ports();
        awaitHealthy();
        master = only(port -> !ask(port, "EXISTS k").startsWith("-MOVED"));
        replica =
                only(port ->
                        field(port, "INFO replication", "master_port")
                                .equals("" + cluster.clientPort(master)));
        other = only(port -> port != master && isMaster(port));
        ask(master, "DEL k");
    }

    private int only(Predicate<Integer> condition) {
        return ports.stream().filter(condition).findFirst().orElseThrow();
    }

    void inject(String line, Object... values) {
        try {
            cluster.inject(FaultRequest.parse(line.formatted(values)));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    void revert() {
        cluster.revert();
    }

    void pass(Duration time) {
        try {
            cluster.pass(time);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /// Repeats an assertion until it holds.
    void eventually(Runnable assertion) {
        long deadline = cluster.nanos() + TIMEOUT.toNanos();
        for (long attempt = 1; ; attempt++) {
            try {
                assertion.run();
                return;
            } catch (AssertionError failure) {
                if (cluster.nanos() - deadline > 0) throw failure;
                pass(POLL_INTERVAL.multipliedBy(attempt));
            }
        }
    }

    void await(String description, BooleanSupplier condition) {
        eventually(() -> assertThat(condition.getAsBoolean()).as(description).isTrue());
    }

    Duration time(Runnable action) {
        long start = cluster.nanos();
        action.run();
        return Duration.ofNanos(cluster.nanos() - start);
    }

    /// Sends a command on a connection that stays open until the end of the case.
    Wire send(int port, String command) {
        var wire = cluster.connect(port);
        wires.add(wire);
        wire.send(command + "\r\n");
        return wire;
    }

    /// Returns the replies in RESP, or what arrived before the connection was closed.
    String ask(int port, String commands) {
        try (var wire = cluster.connect(port)) {
            wire.send(commands + "\r\nECHO end\r\n");
            await(
                    port + " answers " + commands.lines().findFirst().orElseThrow(),
                    () -> wire.isClosed() || isComplete(wire.received()));
            return wire.received().replace(END_OF_REPLY, "").strip();
        }
    }

    /// A loading node refuses the closing ECHO too.
    private static boolean isComplete(String replies) {
        return replies.endsWith(END_OF_REPLY) || replies.contains("-LOADING");
    }

    /// Returns the value of a `name:value` line of a reply; empty if there is none.
    String field(int port, String command, String name) {
        var line = Pattern.compile("(?m)^" + name + ":(\\S*)").matcher(ask(port, command));
        return line.find() ? line.group(1) : "";
    }

    long number(int port, String command, String name) {
        return Long.parseLong("0" + field(port, command, name));
    }

    String runId(int port) {
        return field(port, "INFO server", "run_id");
    }

    boolean isMaster(int port) {
        return field(port, "INFO replication", "role").equals("master");
    }

    /// Returns the number of messages of a type that a node has received on the cluster bus.
    long received(int port, String type) {
        return number(port, "CLUSTER INFO", "cluster_stats_messages_" + type + "_received");
    }

    /// Returns the nodes whose bus messages each node receives. Node number n publishes 2^n
    /// messages, so the bits of a receiver's count name the senders.
    Map<Integer, Set<Integer>> senders(Duration wait) {
        var before = ports.stream().map(port -> received(port, "publish")).toList();
        for (int i = 0; i < ports.size(); i++)
            ask(ports.get(i), "PUBLISH channel x\r\n".repeat(1 << i));
        pass(wait);
        var senders = new TreeMap<Integer, Set<Integer>>();
        for (int to = 0; to < ports.size(); to++) {
            long count = received(ports.get(to), "publish") - before.get(to);
            var own = new TreeSet<Integer>();
            for (int from = 0; from < ports.size(); from++)
                if ((count >> from & 1) == 1) own.add(ports.get(from));
            senders.put(ports.get(to), own);
        }
        return senders;
    }

    /// Waits until bus messages pass on exactly those links, from and to, that the test accepts.
    void awaitLinks(BiPredicate<Integer, Integer> passes) {
        awaitLinks(passes, QUIET_TIME);
    }

    private void awaitLinks(BiPredicate<Integer, Integer> passes, Duration wait) {
        var expected = new TreeMap<Integer, Set<Integer>>();
        for (int to : ports) {
            var own = new TreeSet<Integer>();
            expected.put(to, own);
            for (int from : ports) if (from != to && passes.test(from, to)) own.add(from);
        }
        // Each attempt waits longer. A real server's outgoing links use Nagle's algorithm, so all
        // messages but the first can wait 40 ms for a delayed acknowledgement, time after time.
        var attempts = new AtomicInteger();
        eventually(() ->
                assertThat(senders(wait.multipliedBy(attempts.incrementAndGet())))
                        .isEqualTo(expected));
    }

    /// Waits until all nodes serve, replicate and reach each other.
    void awaitHealthy() {
        for (int port : ports)
            await(
                    port + " is healthy",
                    () ->
                            field(port, "CLUSTER INFO", "cluster_state").equals("ok")
                                    && (isMaster(port)
                                            || field(port, "INFO replication", "master_link_status")
                                                    .equals("up")));
        awaitLinks((_, _) -> true, DELIVERY_TIME);
    }

    @Override
    public void close() {
        wires.forEach(Wire::close);
    }
}
