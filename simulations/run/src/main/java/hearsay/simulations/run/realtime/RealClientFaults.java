package hearsay.simulations.run.realtime;

import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.FaultControl;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/// Arms client faults on the processes of a [ScenarioProcesses], and counts their hits.
///
/// A process holds its own rules and counts, and loses them when it exits. So the counts are
/// collected before each signal, and a node that restarts gets what is left of its rules as soon as
/// it answers. A paused node is updated when it resumes.
final class RealClientFaults {

    private static final long RETRY_NANOS = 20_000_000;

    /// Runs share a group, so an ID must be unique beyond one run.
    private static final AtomicLong LAST_ID = new AtomicLong();

    /// A rule on one node.
    private static final class NodeRule {
        final long id = LAST_ID.incrementAndGet();
        final int port;
        final ClientFaultRule rule;
        boolean isActive = true;
        boolean isArmed;

        // The counts of the node's earlier processes, and the totals with the current one.
        long earlierMatches;
        long earlierHits;
        long matches;
        long hits;

        NodeRule(int port, ClientFaultRule rule) {
            this.port = port;
            this.rule = rule;
        }

        boolean shouldBeArmed() {
            return isActive && earlierHits < rule.times();
        }

        ClientFaultRule remainder() {
            long times =
                    rule.times() == ClientFaultRule.UNLIMITED
                            ? rule.times()
                            : rule.times() - earlierHits;
            return new ClientFaultRule(
                    rule.action(),
                    rule.filter(),
                    Math.max(0, rule.skip() - earlierMatches),
                    times,
                    rule.probability());
        }
    }

    private final ProcessGroup group;
    private final EventLog eventLog;
    private final TaskQueue tasks;
    private final List<NodeRule> rules = new ArrayList<>();
    private final Set<Integer> retryingPorts = new TreeSet<>();

    RealClientFaults(ProcessGroup group, EventLog eventLog, TaskQueue tasks) {
        this.group = group;
        this.eventLog = eventLog;
        this.tasks = tasks;
    }

    Effect add(ClientFaultRule rule, Target target) {
        String text =
                ClientFaultSyntax.format(rule)
                        + (target.isEverywhere() ? ", everywhere" : ", " + target.names());
        var added = target.ports().stream().map(port -> new NodeRule(port, rule)).toList();
        rules.addAll(added);
        log(text, target, Fact.Kind.NONE);
        target.ports().forEach(this::update);
        return new Effect(
                () -> {
                    added.forEach(each -> each.isActive = false);
                    target.ports().forEach(this::update);
                    log(
                            "over: %s; hits: %s".formatted(text, hitsOf(added)),
                            target,
                            new Fact.FaultEnded(text));
                },
                () -> hitsOf(added),
                "no command matched it");
    }

    private static long hitsOf(List<NodeRule> rules) {
        return rules.stream().mapToLong(rule -> rule.hits).sum();
    }

    /// Returns whether a process that is alive still has a rule that has ended.
    boolean hasEndedRules() {
        return rules.stream()
                .anyMatch(rule -> rule.isArmed && !rule.isActive && group.isAlive(rule.port));
    }

    void onStart(int port) {
        for (var rule : rulesOf(port)) {
            rule.isArmed = false;
            rule.earlierMatches = rule.matches;
            rule.earlierHits = rule.hits;
        }
        update(port);
    }

    /// Arms and removes a node's rules. It tries again later if the node does not answer yet.
    void update(int port) {
        rules.removeIf(rule -> !rule.isActive && !rule.isArmed);
        var changed =
                rulesOf(port).stream()
                        .filter(rule -> rule.isArmed != rule.shouldBeArmed())
                        .toList();
        if (changed.isEmpty() || !isRunning(port)) return;
        try (var node = group.connectAsOperator(port)) {
            collectCounts(node, port);
            for (var rule : changed) {
                if (rule.isArmed == rule.shouldBeArmed()) continue;
                node.callForList(
                        rule.isArmed
                                ? FaultControl.removeRequest(rule.id)
                                : FaultControl.addRequest(rule.id, rule.remainder()));
                rule.isArmed = !rule.isArmed;
            }
        } catch (IOException e) {
            if (e instanceof RespConnection.ErrorReplyException
                    && String.valueOf(e.getMessage()).startsWith("ERR"))
                throw new CommandFailedException(
                        "Node %s refuses a client fault: %s".formatted(port, e.getMessage()));
            if (retryingPorts.add(port)) tasks.after(RETRY_NANOS, () -> retry(port));
        }
    }

    private void retry(int port) {
        retryingPorts.remove(port);
        update(port);
    }

    /// Saves a node's counts, if it has any rules.
    void collectCounts(int port) {
        if (!isRunning(port) || rulesOf(port).stream().noneMatch(rule -> rule.isArmed)) return;
        try (var node = group.connectAsOperator(port)) {
            collectCounts(node, port);
        } catch (IOException _) {
            // Hits that are not known do not count, which at worst makes the run undecided.
        }
    }

    /// Also learns of requests that took effect although their reply timed out.
    private void collectCounts(RespConnection node, int port) throws IOException {
        List<ClientFaults.Status> armed =
                FaultControl.parseList(node.callForList(FaultControl.listRequest()));
        for (var rule : rulesOf(port)) {
            var status = armed.stream().filter(each -> each.id() == rule.id).findFirst();
            rule.isArmed = status.isPresent();
            if (status.isEmpty()) continue;
            rule.matches = rule.earlierMatches + status.get().matched();
            rule.hits = rule.earlierHits + status.get().applied();
        }
    }

    private boolean isRunning(int port) {
        return group.isAlive(port) && !group.isPaused(port);
    }

    private List<NodeRule> rulesOf(int port) {
        return rules.stream().filter(rule -> rule.port == port).toList();
    }

    private void log(String text, Target target, Fact fact) {
        eventLog.note(
                EventLogEntry.WORLD,
                WorldEvent.of(WorldEvent.FAULT, text)
                        .with(fact)
                        .withDetail(WorldEvent.NODES, target.names())
                        .withDetail(WorldEvent.CLIENTS_ONLY, true));
    }
}
