package hearsay.simulations.helpers.contract;

import static hearsay.simulations.helpers.contract.Observer.QUIET_TIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import hearsay.simulations.faults.fault.Capability;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.syntax.FaultKeywords;
import hearsay.simulations.faults.syntax.FaultRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/// The effect of each keyword, as clients see it. Every testbed must either show that effect and
/// recover when the fault ends, or lack the capability and refuse the fault.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class FaultContract {

    /// The shortest time that a delay of 500 ms may take, allowing for timers that fire early.
    private static final Duration DELAY = Duration.ofMillis(450);

    /// @param line the fault; `%1$s` is the master of the key `k`, `%2$s` its replica and `%3$s`
    ///   another master
    /// @param check gets the action that injects the fault
    private record Case(String line, BiConsumer<Observer, Runnable> check) {

        String keyword() {
            return line.split(" ", 2)[0];
        }
    }

    private final List<Case> cases = new ArrayList<>();

    protected FaultContract() {
        addProcessCases();
        addPartitionCases();
        addLinkCases();
        addClientCases();
        addMachineCases();
        addOperatorCases();
    }

    /// Runs a case on a cluster, which may be the same for all keywords.
    protected abstract void withCluster(String keyword, Consumer<ContractCluster> test);

    @Test
    void every_keyword_has_a_case() {
        assertThat(cases).map(Case::keyword).containsAll(FaultKeywords.PARSERS.keySet());
    }

    @TestFactory
    Stream<DynamicTest> fault_has_its_effect_or_is_refused() {
        return cases.stream()
                .map(each ->
                        dynamicTest(
                                each.line.formatted("master", "replica", "other"),
                                () -> withCluster(each.keyword(), cluster -> run(each, cluster))));
    }

    private static void run(Case each, ContractCluster cluster) {
        var onAnyNodes =
                FaultRequest.parse(each.line.formatted(cluster.testbed().ports().toArray()));
        if (!cluster.testbed().runtime().supports(onAnyNodes.fault())) {
            assertThatThrownBy(() -> cluster.inject(onAnyNodes))
                    .isInstanceOf(InvalidFaultException.class)
                    .hasMessageContaining("it works with");
            return;
        }
        try (var nodes = new Observer(cluster)) {
            String line = each.line.formatted(nodes.master, nodes.replica, nodes.other);
            Runnable inject = () -> nodes.inject(line);
            try {
                each.check.accept(nodes, inject);
            } finally {
                nodes.revert();
            }
            nodes.awaitHealthy();
        }
    }

    private void add(String line, BiConsumer<Observer, Runnable> check) {
        cases.add(new Case(line, check));
    }

    /// Adds a case that needs no preparation.
    private void addEffect(String line, Consumer<Observer> check) {
        add(
                line,
                (nodes, inject) -> {
                    inject.run();
                    check.accept(nodes);
                });
    }

    private void addProcessCases() {
        add(
                "heal = %2$s",
                (nodes, inject) -> {
                    nodes.inject("pause = %s", nodes.replica);
                    nodes.inject("pause = %s", nodes.other);
                    inject.run();
                    awaitReply(nodes, nodes.send(nodes.replica, "PING"), "+PONG\r\n");
                    assertNoReply(nodes, nodes.send(nodes.other, "PING"));
                });
        for (String keyword : List.of("crash", "stop", "power-cut"))
            add(
                    keyword + " = %2$s",
                    (nodes, inject) -> {
                        String runId = nodes.runId(nodes.replica);
                        inject.run();
                        nodes.eventually(
                                () -> assertNoReply(nodes, nodes.send(nodes.replica, "PING")));
                        nodes.revert();
                        awaitNewProcess(nodes, nodes.replica, runId);
                    });
        for (String line :
                List.of(
                        "restart = %2$s",
                        "restart = %2$s, signal = term",
                        "rolling-restart = %2$s, down = 100ms, gap = 100ms",
                        "delete-pod = %2$s, address = kept",
                        "rolling-update = %2$s",
                        "drain = %2$s"))
            add(
                    line,
                    (nodes, inject) -> {
                        String runId = nodes.runId(nodes.replica);
                        String otherRunId = nodes.runId(nodes.other);
                        inject.run();
                        awaitNewProcess(nodes, nodes.replica, runId);
                        assertThat(nodes.runId(nodes.other)).isEqualTo(otherRunId);
                    });
        addEffect(
                "pause = %2$s",
                nodes -> {
                    var wire = nodes.send(nodes.replica, "PING");
                    assertNoReply(nodes, wire);
                    nodes.revert();
                    awaitReply(nodes, wire, "+PONG\r\n");
                });
        addEffect(
                "busy = %1$s",
                nodes -> {
                    var wire = nodes.send(nodes.master, "GET k");
                    assertNoReply(nodes, wire);
                    nodes.eventually(() -> assertThat(wire.received()).startsWith("-BUSY"));
                });
        addEffect(
                "pause-worker = all",
                nodes -> {
                    nodes.pass(QUIET_TIME);
                    long changes = changeCount(nodes);
                    nodes.pass(Duration.ofSeconds(2));
                    assertThat(changeCount(nodes)).isEqualTo(changes);
                    nodes.revert();
                    nodes.await("the worker writes", () -> changeCount(nodes) > changes);
                });
    }

    private static long changeCount(Observer nodes) {
        return nodes.ports.stream()
                .mapToLong(port ->
                        nodes.number(port, "INFO persistence", "rdb_changes_since_last_save"))
                .sum();
    }

    private static void awaitNewProcess(Observer nodes, int port, String oldRunId) {
        nodes.eventually(() -> assertThat(nodes.runId(port)).isNotIn("", oldRunId));
    }

    private static void assertNoReply(Observer nodes, Wire wire) {
        nodes.pass(QUIET_TIME);
        assertThat(wire.received()).isEmpty();
    }

    private static void awaitReply(Observer nodes, Wire wire, String reply) {
        nodes.eventually(() -> assertThat(wire.received()).isEqualTo(reply));
    }

    private void addPartitionCases() {
        for (String keyword : List.of("isolate", "hold"))
            addEffect(
                    keyword + " = %2$s",
                    nodes ->
                            nodes.awaitLinks(
                                    (from, to) -> from != nodes.replica && to != nodes.replica));
        addEffect("isolate = %1$s from %3$s", FaultContract::awaitCutBetweenMasters);
        // TCP cannot deliver without acknowledgements for long, so the way back may stall too.
        addEffect("mute = %2$s", nodes -> awaitOneWay(nodes, nodes.replica, nodes.master));
        addEffect("deaf = %2$s", nodes -> awaitOneWay(nodes, nodes.master, nodes.replica));
        addEffect("halves = all", nodes -> awaitShape(nodes, List.of(2, 2, 2, 2, 2, 2), 2));
        addEffect("ring = all", nodes -> awaitShape(nodes, List.of(2, 2, 2, 2, 2, 2), 6));
        addEffect("bridge = %1$s", nodes -> awaitShape(nodes, List.of(2, 2, 3, 3, 3, 5), 3));
        for (String line : List.of("release = %2$s", "heal = %2$s, what = network"))
            add(
                    line,
                    (nodes, inject) -> {
                        assumeTrue(nodes.cluster.testbed().runtime().has(Capability.PARTITIONS));
                        nodes.inject("hold = %s", nodes.replica);
                        nodes.inject("hold = %s", nodes.other);
                        inject.run();
                        nodes.awaitLinks((from, to) -> from != nodes.other && to != nodes.other);
                    });
    }

    private static void awaitCutBetweenMasters(Observer nodes) {
        var pair = List.of(nodes.master, nodes.other);
        nodes.awaitLinks((from, to) -> !pair.contains(from) || !pair.contains(to));
    }

    private static void awaitOneWay(Observer nodes, int from, int to) {
        nodes.eventually(() -> {
            var senders = nodes.senders(QUIET_TIME);
            assertThat(senders.get(to)).doesNotContain(from);
            assertThat(senders.get(nodes.other)).contains(nodes.master);
        });
    }

    /// @param peerCounts the number of nodes that each node reaches, in ascending order
    /// @param sideCount the number of distinct sets of a node and its peers
    private static void awaitShape(Observer nodes, List<Integer> peerCounts, int sideCount) {
        nodes.eventually(() -> {
            Map<Integer, Set<Integer>> senders = nodes.senders(QUIET_TIME);
            assertThat(senders.values().stream().map(Set::size).sorted()).isEqualTo(peerCounts);
            senders.forEach((port, peers) -> peers.add(port));
            assertThat(Set.copyOf(senders.values())).hasSize(sideCount);
        });
    }

    private void addLinkCases() {
        addEffect(
                "delay = %2$s, latency = 500ms",
                nodes -> {
                    Runnable replicate =
                            () ->
                                    assertThat(nodes.ask(nodes.master, "INCR k\r\nWAIT 1 0"))
                                            .isEqualTo(":1\r\n:1");
                    assertThat(nodes.time(replicate)).isGreaterThan(DELAY);
                });
        addEffect("loss = %1$s to %3$s, probability = 1", FaultContract::awaitCutBetweenMasters);
        addEffect(
                "drop = %1$s, type = publish",
                nodes -> nodes.awaitLinks((from, _) -> from != nodes.master));
        addEffect(
                "delay = %1$s to %3$s, latency = 500ms",
                nodes -> assertThat(nodes.time(() -> publish(nodes, 1, "x"))).isGreaterThan(DELAY));
        addEffect(
                "bandwidth = %1$s to %3$s, bytes = 20000",
                nodes ->
                        assertThat(nodes.time(() -> publish(nodes, 2, "x".repeat(10_000))))
                                .isGreaterThan(DELAY));
        addEffect(
                "duplication = %1$s to %3$s, probability = 1",
                nodes -> {
                    var subscriber = subscribe(nodes);
                    nodes.ask(nodes.master, "PUBLISH news m1");
                    nodes.eventually(() -> assertThat(messages(subscriber)).containsExactly(1, 1));
                });
        addEffect(
                "reordering = %1$s to %3$s, probability = 0.5, late = 200ms",
                nodes -> {
                    var sent = IntStream.range(0, 40).boxed().toList();
                    var subscriber = subscribe(nodes);
                    nodes.ask(
                            nodes.master,
                            sent.stream()
                                    .map(i -> "PUBLISH news m" + i)
                                    .collect(Collectors.joining("\r\n")));
                    nodes.eventually(() ->
                            assertThat(messages(subscriber))
                                    .containsExactlyInAnyOrderElementsOf(sent));
                    assertThat(messages(subscriber)).isNotEqualTo(sent);
                });
        add(
                "reset-links = %2$s",
                (nodes, inject) -> {
                    long syncs = nodes.number(nodes.master, "INFO stats", "sync_partial_ok");
                    inject.run();
                    nodes.await(
                            "the replica connects again",
                            () ->
                                    nodes.number(nodes.master, "INFO stats", "sync_partial_ok")
                                            > syncs);
                });
    }

    /// Publishes on the master, and waits until the messages have reached the other master.
    private static void publish(Observer nodes, int count, String message) {
        long before = nodes.received(nodes.other, "publish");
        nodes.ask(nodes.master, "PUBLISH news %s\r\n".formatted(message).repeat(count));
        nodes.await("delivered", () -> nodes.received(nodes.other, "publish") >= before + count);
    }

    private static Wire subscribe(Observer nodes) {
        var wire = nodes.send(nodes.other, "SUBSCRIBE news");
        nodes.eventually(() -> assertThat(wire.received()).endsWith(":1\r\n"));
        return wire;
    }

    private static List<Integer> messages(Wire subscriber) {
        return Pattern.compile("\nm(\\d+)\r")
                .matcher(subscriber.received())
                .results()
                .map(match -> Integer.parseInt(match.group(1)))
                .toList();
    }

    private void addClientCases() {
        String incr = " = %1$s, command = INCR";
        addClosing("reset-connection" + incr, "", false);
        addClosing("refuse-connections = %1$s", "", false);
        addClosing("drop-reply" + incr, "", true);
        addClosing("cut-reply" + incr + ", bytes = 2", ":1", true);
        addEffect(
                "error-reply" + incr + ", error = \"ERR injected\"",
                nodes -> {
                    assertThat(nodes.ask(nodes.master, "INCR k")).isEqualTo("-ERR injected");
                    assertExecuted(nodes, false);
                });
        addEffect(
                "silence" + incr,
                nodes -> {
                    var wire = nodes.send(nodes.master, "INCR k");
                    assertNoReply(nodes, wire);
                    assertExecuted(nodes, false);
                    nodes.revert();
                    awaitReply(nodes, wire, ":1\r\n");
                });
        addEffect(
                "delay-command" + incr + ", by = 500ms",
                nodes -> {
                    var time =
                            nodes.time(() -> {
                                var _ = nodes.send(nodes.master, "INCR k");
                                nodes.eventually(() -> assertExecuted(nodes, true));
                            });
                    assertThat(time).isGreaterThan(DELAY);
                });
        addEffect(
                "delay-reply" + incr + ", by = 1h",
                nodes -> {
                    var wire = nodes.send(nodes.master, "INCR k");
                    nodes.eventually(() -> assertExecuted(nodes, true));
                    assertNoReply(nodes, wire);
                    nodes.revert();
                    awaitReply(nodes, wire, ":1\r\n");
                });
        addEffect(
                "slow-reply" + incr + ", bytes = 6",
                nodes ->
                        assertThat(
                                        nodes.time(() ->
                                                awaitReply(
                                                        nodes,
                                                        nodes.send(nodes.master, "INCR k"),
                                                        ":1\r\n")))
                                .isGreaterThan(DELAY));
    }

    private void addClosing(String line, String received, boolean isExecuted) {
        addEffect(
                line,
                nodes -> {
                    var wire = nodes.send(nodes.master, "INCR k");
                    nodes.await("the connection is closed", wire::isClosed);
                    assertThat(wire.received()).isEqualTo(received);
                    nodes.revert();
                    assertExecuted(nodes, isExecuted);
                });
    }

    private static void assertExecuted(Observer nodes, boolean isExecuted) {
        assertThat(nodes.ask(nodes.master, "GET k")).isEqualTo(isExecuted ? "$1\r\n1" : "$-1");
    }

    private void addMachineCases() {
        // MIGRATE is a command that looks up a name.
        String migrate = "MIGRATE redis-0 1 k 0 5000";
        for (String keyword : List.of("slow-lookup", "failed-lookup"))
            addEffect(
                    keyword + " = all, takes = 500ms",
                    nodes -> {
                        nodes.ask(nodes.master, "INCR k");
                        assertThat(nodes.time(() -> nodes.ask(nodes.master, migrate)))
                                .isGreaterThan(DELAY);
                        nodes.revert();
                        assertThat(nodes.time(() -> nodes.ask(nodes.master, migrate)))
                                .isLessThan(DELAY);
                    });
        addEffect(
                "clock-jump = %1$s, by = 40s",
                nodes -> assertThat(clockLead(nodes)).isGreaterThan(Duration.ofSeconds(20)));
        add(
                "clock-drift = %1$s, ppm = 500000",
                (nodes, inject) -> {
                    inject.run();
                    nodes.pass(Duration.ofSeconds(1));
                    nodes.eventually(() -> assertThat(clockLead(nodes)).isGreaterThan(DELAY));
                });
        addEffect(
                "slow-disk = %1$s, sync = 500ms",
                nodes -> {
                    var time =
                            nodes.time(() ->
                                    assertThat(nodes.ask(nodes.master, "CLUSTER SAVECONFIG"))
                                            .isEqualTo("+OK"));
                    assertThat(time).isGreaterThan(DELAY);
                });
        addEffect(
                "full-disk = %1$s",
                nodes -> {
                    assertThat(save(nodes)).startsWith("-ERR");
                    nodes.revert();
                    assertThat(save(nodes)).isEqualTo("+OK");
                });
        addEffect(
                "failed-sync = %1$s",
                nodes -> {
                    assertThat(save(nodes)).startsWith("-ERR");
                    assertThat(save(nodes)).isEqualTo("+OK");
                });
        add(
                "unreadable-file = %1$s, file = dump.rdb",
                (nodes, inject) -> {
                    save(nodes);
                    inject.run();
                    assertThat(nodes.ask(nodes.master, "DEBUG RELOAD NOSAVE")).startsWith("-ERR");
                    nodes.revert();
                    assertThat(nodes.ask(nodes.master, "DEBUG RELOAD NOSAVE")).isEqualTo("+OK");
                });
        add(
                "lose-file = %1$s, file = dump.rdb",
                (nodes, inject) -> {
                    nodes.ask(nodes.master, "INCR k");
                    save(nodes);
                    String runId = nodes.runId(nodes.master);
                    inject.run();
                    nodes.inject("restart = %s", nodes.master);
                    awaitNewProcess(nodes, nodes.master, runId);
                    nodes.eventually(() -> assertExecuted(nodes, false));
                });
    }

    private static String save(Observer nodes) {
        return nodes.ask(nodes.master, "SAVE");
    }

    /// Returns a lower bound of how far the master's clock is ahead of that of the other master.
    private static Duration clockLead(Observer nodes) {
        return Duration.ofMillis((clock(nodes, nodes.master) - clock(nodes, nodes.other)) / 1000);
    }

    private static long clock(Observer nodes, int port) {
        return nodes.number(port, "INFO server", "server_time_usec");
    }

    private void addOperatorCases() {
        addEffect(
                "send = %1$s, command = INCR k",
                nodes -> nodes.eventually(() -> assertExecuted(nodes, true)));
        for (String line :
                List.of("failover = %2$s", "failover = master of key k, kind = takeover"))
            addEffect(
                    line,
                    nodes -> {
                        nodes.await("the replica is promoted", () -> nodes.isMaster(nodes.replica));
                        nodes.await("the master steps down", () -> !nodes.isMaster(nodes.master));
                    });
        addEffect(
                "lose-writes = %1$s",
                nodes -> {
                    assertThat(nodes.ask(nodes.master, "INCR k")).isEqualTo(":1");
                    nodes.revert();
                    nodes.await("the replica is promoted", () -> nodes.isMaster(nodes.replica));
                    nodes.eventually(
                            () -> assertThat(nodes.ask(nodes.replica, "GET k")).isEqualTo("$-1"));
                    nodes.inject("heal = all");
                });
        for (String keyword : List.of("reshard", "move-slots"))
            add(
                    keyword + " = %3$s, slots = 7629-7629",
                    (nodes, inject) -> {
                        nodes.ask(nodes.master, "INCR k");
                        inject.run();
                        nodes.eventually(() ->
                                assertThat(nodes.ask(nodes.other, "GET k")).isEqualTo("$1\r\n1"));
                        for (int port : nodes.ports)
                            if (port != nodes.other)
                                nodes.eventually(() ->
                                        assertThat(nodes.ask(port, "GET k"))
                                                .startsWith("-MOVED")
                                                .endsWith(
                                                        ":"
                                                                + nodes.cluster.clientPort(
                                                                        nodes.other)));
                    });
    }
}
