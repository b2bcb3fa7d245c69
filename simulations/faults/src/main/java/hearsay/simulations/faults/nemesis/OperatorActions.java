package hearsay.simulations.faults.nemesis;

import hearsay.client.connection.Reply;
import hearsay.gossip.migration.MigrationDialect;
import hearsay.gossip.migration.MigrationMethod;
import hearsay.gossip.model.SlotSet;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.faults.testbed.Testbed;
import hearsay.simulations.faults.text.CommandRedactor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/// The actions of an operator with redis-cli: commands, failovers and slot migrations.
final class OperatorActions {

    private static final Pattern NODE_ID_PLACEHOLDER = Pattern.compile("id-of:([0-9]{1,5})");
    private static final Pattern HOST_PLACEHOLDER = Pattern.compile("host-of:([0-9]{1,5})");

    /// Right after a failover, a Sentinel refuses the next one until it has discovered the
    /// replicas.
    private static final Pattern NOT_READY = Pattern.compile("NOGOODSLAVE|INPROG");

    private static final Pattern SHUTDOWN = Pattern.compile("(?i)\\s*shutdown\\b");
    private static final long RETRY_NANOS = 50_000_000;
    private static final int MAX_RETRIES = 600;

    private final Testbed testbed;
    private final Operator operator;
    private final Runnable onSlowCommandEnd;

    OperatorActions(Testbed testbed, Runnable onSlowCommandEnd) {
        this.onSlowCommandEnd = onSlowCommandEnd;
        this.testbed = testbed;
        operator = testbed.operator();
    }

    /// See [Fault.Order].
    Effect send(List<Integer> ports, Fault.Order order, Steps steps) {
        String command = order.command();
        String resolved = expand(command, steps);
        var replies = new Replies();
        for (int port : ports) {
            // A node that accepts SHUTDOWN does not reply.
            if (SHUTDOWN.matcher(command).lookingAt() && isResponsive(port))
                replies.accepted.incrementAndGet();
            order(port, new Fault.Order(resolved, order.takes()), steps, replies);
        }
        return replies.toEffect(ports.size(), "no node accepted the command");
    }

    private String expand(String command, Steps steps) {
        String withHosts =
                HOST_PLACEHOLDER
                        .matcher(command)
                        .replaceAll(match -> {
                            int port = Integer.parseInt(match.group(1));
                            boolean exists = testbed.ports().contains(port);
                            steps.validate(
                                    exists,
                                    "command",
                                    "expected the port of a node after host-of:, but was " + port);
                            return exists ? operator.hostOf(port) : match.group(1);
                        });
        return NODE_ID_PLACEHOLDER
                .matcher(withHosts)
                .replaceAll(match -> {
                    Optional<String> id = testbed.roles().idOf(Integer.parseInt(match.group(1)));
                    steps.validate(
                            id.isPresent(),
                            "command",
                            "expected the port of a node after id-of:, but was " + match.group(1));
                    return id.orElse(match.group(1));
                });
    }

    /// See [FaultScheduler#call].
    void call(
            Operator.Session session,
            int port,
            String command,
            Steps steps,
            Consumer<Optional<Reply>> onReply) {
        String line = expand(command, steps);
        List<byte[]> words = Objects.requireNonNull(ConfigTokenizer.splitText(line));
        long sentNanos = steps.nanos();
        session.send(
                port,
                words,
                reply -> {
                    log(port, line, Operator.Outcome.of(line, reply), steps.nanos() - sentNanos);
                    onReply.accept(Optional.of(reply));
                },
                _ -> {
                    log(port, line, Operator.Outcome.NO_REPLY, steps.nanos() - sentNanos);
                    onReply.accept(Optional.empty());
                });
    }

    private void log(int port, String line, Operator.Outcome outcome, long nanos) {
        String command = CommandRedactor.ofLine(line);
        String text = replyText(line, outcome);
        var event =
                FaultEvent.of(port, FaultEvent.Type.FAULT, command + ": " + text)
                        .with(CommandFacts.of(line, outcome));
        if (!outcome.reply().isEmpty())
            event =
                    event.withDetail(
                            FaultEvent.REPLY,
                            new FaultEvent.Exchange(
                                    command,
                                    text.equals(outcome.text()) ? outcome.reply() : text,
                                    nanos));
        testbed.log(event);
    }

    /// An error may quote the password in a command.
    private static String replyText(String command, Operator.Outcome outcome) {
        boolean isSafe = outcome.isSuccess() || CommandRedactor.ofLine(command).equals(command);
        return isSafe ? outcome.text() : "an error" + CommandRedactor.REDACTED;
    }

    private void order(int port, String command, Steps steps, Replies replies) {
        order(port, new Fault.Order(command), steps, replies);
    }

    private void order(int port, Fault.Order order, Steps steps, Replies replies) {
        String command = order.command();
        boolean blocksNode = order.takes().isPresent() && isResponsive(port);
        sendLogged(
                port,
                command,
                order.takes(),
                steps,
                outcome -> {
                    steps.require(
                            outcome.isSuccess(),
                            "%s answers %s with: %s"
                                    .formatted(
                                            port,
                                            command.strip().split(" ", 2)[0],
                                            outcome.text()));
                    if (order.takes().isPresent()) onSlowCommandEnd.run();
                    if (blocksNode && wasInterrupted(outcome)) replies.accepted.incrementAndGet();
                    else replies.add(port, command, outcome);
                });
    }

    private static boolean wasInterrupted(Operator.Outcome outcome) {
        return outcome.equals(Operator.Outcome.NO_REPLY)
                || outcome.text().contains("Script killed by user");
    }

    private void sendLogged(
            int port,
            String command,
            Optional<Duration> takes,
            Steps steps,
            Consumer<Operator.Outcome> then) {
        steps.require(isResponsive(port), "Node %s is down or paused.".formatted(port));
        long sentNanos = steps.nanos();
        Consumer<Operator.Outcome> onOutcome =
                outcome -> {
                    if (outcome.equals(Operator.Outcome.NO_REPLY)
                            && SHUTDOWN.matcher(command).lookingAt()) return;
                    log(port, command, outcome, steps.nanos() - sentNanos);
                    then.accept(outcome);
                };
        if (takes.isPresent()) operator.sendSlowLine(port, command, takes.get(), onOutcome);
        else operator.sendLine(port, command, onOutcome);
    }

    private boolean isResponsive(int port) {
        return testbed.processes().isUp(port) && !testbed.processes().isPaused(port);
    }

    /// Returns the master whose shard a failover targets.
    ///
    /// @throws InvalidFaultException unless the target is one node of a shard that can fail over
    LiveTargetResolver.Node<Integer> masterToReplace(Target target) {
        requireReplicas();
        if (testbed.topology() != Topology.Kind.CLUSTER) {
            var master =
                    testbed.roles()
                            .ownerOf(0)
                            .orElseThrow(() -> new IllegalStateException("No node is the master."));
            if (target.ports().contains(master.port())) return master;
            throw new InvalidFaultException(
                    "target",
                    "expected the master, because only a cluster lets you choose the replica");
        }
        int port = onlyPort(target);
        return testbed.roles()
                .masterFor(port)
                .filter(master -> !master.slots().isEmpty())
                .orElseThrow(() ->
                        new InvalidFaultException(
                                "target",
                                "expected a replica or its master, but the shard of %s serves no slots"
                                        .formatted(port)));
    }

    /// Returns the node that a failover is sent to: in a cluster, a master's best replica.
    int successorOf(int port) {
        var node = testbed.roles().find(port).orElseThrow();
        if (testbed.topology() != Topology.Kind.CLUSTER
                || node.slots().isEmpty()
                || node.role() != TargetSelector.Role.MASTER) return port;
        var best =
                new TargetSelector.ReplicaOf(
                        node.slots().next(0), TargetSelector.ReplicaOf.Rank.BEST);
        // The choice is not random.
        return testbed.roles().resolve(best, List.of(), List.of(), () -> 0).stream()
                .findFirst()
                .orElse(port);
    }

    /// See [Fault.ManualFailover]. It counts as a hit when a node has accepted the order.
    Effect failOver(List<Integer> ports, Fault.ManualFailover.Kind kind, Steps steps) {
        boolean isNormal = kind == Fault.ManualFailover.Kind.NORMAL;
        steps.validate(
                isNormal || testbed.topology() == Topology.Kind.CLUSTER,
                "kind",
                "expected normal, because only a cluster has other kinds");
        var replies = new Replies();
        switch (testbed.topology()) {
            case MANAGED -> {
                return failOverManaged(ports, Optional.empty(), steps);
            }
            case SENTINEL ->
                    ports.stream()
                            .map(operator::masterNameOf)
                            .distinct()
                            .forEach(name -> askSentinel(name, 0, steps, replies));
            case CLUSTER, STANDALONE -> {
                for (int port : ports) {
                    int replica = steps.isAwaited() ? successorOf(port) : port;
                    if (isNormal && isResponsive(replica))
                        steps.await(live -> live.awaitKnownAsReplica(replica));
                    order(
                            replica,
                            "CLUSTER FAILOVER" + (isNormal ? "" : " " + kind),
                            steps,
                            replies);
                }
            }
        }
        return replies.toEffect(ports.size(), "no node accepted the order");
    }

    private void askSentinel(String masterName, int retries, Steps steps, Replies replies) {
        var sentinel =
                testbed.roles().snapshot().stream()
                        .filter(node ->
                                node.role() == TargetSelector.Role.SENTINEL
                                        && isResponsive(node.port()))
                        .findFirst();
        steps.require(sentinel.isPresent(), "no Sentinel is running");
        if (sentinel.isEmpty()) {
            testbed.log(
                    FaultEvent.ofWorld(
                            FaultEvent.Type.FAULT,
                            "has no target: no Sentinel is running",
                            List.of()));
            return;
        }
        int port = sentinel.get().port();
        sendLogged(
                port,
                "SENTINEL FAILOVER " + masterName,
                Optional.empty(),
                steps,
                outcome -> {
                    replies.add(port, "SENTINEL FAILOVER", outcome);
                    if (outcome.isSuccess()) return;
                    if (steps.isAwaited()
                            && retries < MAX_RETRIES
                            && NOT_READY.matcher(outcome.text()).find())
                        steps.after(
                                RETRY_NANOS,
                                () -> askSentinel(masterName, retries + 1, steps, replies));
                    else steps.require(false, port + " does not fail over: " + outcome.text());
                });
    }

    /// See [Fault.ManagedFailover]. It counts as a hit when it is complete.
    Effect failOverManaged(
            List<Integer> ports, Optional<OldConnections> oldConnections, Steps steps) {
        steps.validate(
                testbed.topology() == Topology.Kind.MANAGED,
                "old-connections",
                "needs a managed primary; expected no such option");
        var completed = new AtomicLong();
        int master = testbed.roles().ownerOf(0).map(LiveTargetResolver.Node::port).orElse(0);
        // A waiting caller has looked up the master, and gets the refusal of the service itself.
        if (steps.isAwaited() || ports.contains(master))
            operator.replaceManagedMaster(oldConnections, completed::incrementAndGet);
        else
            testbed.log(
                    FaultEvent.ofWorld(
                            FaultEvent.Type.FAULT,
                            "has no target: the master is %s, not %s"
                                    .formatted(master, Target.names(ports)),
                            List.of()));
        return Effect.done(completed::get, "the service did not fail over");
    }

    Effect loseWrites(Target target, Steps steps) {
        requireReplicas();
        int port = onlyPort(target);
        steps.validate(
                isMaster(port), "target", "expected a master, but %s is none".formatted(port));
        return ((LiveTestbed) testbed).loseWrites(port);
    }

    /// See [Fault.Reshard].
    Effect reshard(Fault.Reshard spec, Target target, RandomGenerator rng, Steps steps) {
        steps.validate(
                testbed.topology() == Topology.Kind.CLUSTER,
                "fault",
                "moves slots; expected a cluster");
        int to = steps.isAwaited() ? onlyPort(target) : target.ports().getFirst();
        var master =
                testbed.roles().find(to).filter(node -> node.role() == TargetSelector.Role.MASTER);
        steps.validate(
                master.isPresent(), "target", "expected a master, but " + to + " is a replica");
        int missingCount =
                master.map(node ->
                                SlotSet.range(spec.first(), spec.last()).minus(node.slots()).size())
                        .orElse(0);
        SlotMigration migration;
        Optional<MigrationDialect> dialect =
                spec.method() == MigrationMethod.KEY_BY_KEY
                        ? Optional.empty()
                        : operator.migrationDialect();
        if (dialect.isPresent()) {
            var atomic = new AtomicResharding(testbed, spec, to, dialect.get(), steps);
            atomic.begin(rng);
            migration = atomic;
        } else if (spec.method() == MigrationMethod.ATOMIC) {
            steps.validate(
                    false,
                    "method",
                    "needs valkey-9.0, valkey-9.1 or redis-8.4; expected auto or key-by-key");
            testbed.log(
                    FaultEvent.of(
                            to,
                            FaultEvent.Type.OPERATOR,
                            "slots "
                                    + spec.slots()
                                    + " are not moved: not all nodes have atomic migration"));
            return notBegun("not all nodes have atomic migration");
        } else {
            var keyByKey = new Resharding(testbed, spec, to, steps);
            keyByKey.begin();
            migration = keyByKey;
        }
        return migration.toEffect(
                missingCount,
                master.isPresent()
                        ? "its target already had those slots"
                        : "its target was a replica");
    }

    private static Effect notBegun(String reason) {
        return Effect.none(reason).asOperation(() -> OperationState.stopped(reason));
    }

    private boolean isMaster(int port) {
        return testbed.roles().find(port).orElseThrow().role() == TargetSelector.Role.MASTER;
    }

    private void requireReplicas() {
        if (testbed.ports().size() == 1)
            throw new InvalidFaultException("fault", "a failover needs a group with replicas");
    }

    private static int onlyPort(Target target) {
        if (target.all().size() == 1) return target.ports().getFirst();
        throw new InvalidFaultException(
                "target", "expected one node, but it selects " + target.all().size());
    }

    /// The replies to the commands of one fault.
    private static final class Replies {
        final AtomicLong accepted = new AtomicLong();
        private volatile String refusal = "";

        void add(int port, String command, Operator.Outcome outcome) {
            if (outcome.isSuccess()) accepted.incrementAndGet();
            else refusal = " (%s: %s)".formatted(port, replyText(command, outcome));
        }

        Effect toEffect(int nodeCount, String whyNoHits) {
            return Effect.done(
                    () -> Math.min(accepted.get(), nodeCount), () -> whyNoHits + refusal);
        }
    }
}
