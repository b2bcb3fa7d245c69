package hearsay.node.fault;

import hearsay.node.fault.ClientFaultRule.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The fault rules and the command log of a group of nodes. Thread-safe.
///
/// A rule applies to the commands that arrive after [#add] has returned. Its counts cover all nodes
/// that share this object. If several rules match, the oldest one that fires wins, and the newer
/// ones do not count the command.
public final class ClientFaults {

    public static final int MAX_RULES = 100;

    /// A rule and its counts.
    ///
    /// @param nodes the ports of the nodes that it applies to; empty for all
    /// @param matched number of matches, including those skipped or spared by the probability
    /// @param applied number of hits
    public record Status(
            long id, ClientFaultRule rule, Set<Integer> nodes, long matched, long applied) {}

    /// A command or connection that a rule was applied to.
    ///
    /// @param command the command's name; empty for a new connection or a push message
    /// @param number the rule's count of hits, including this one
    public record Hit(
            long id, ClientFaultRule rule, int node, String address, String command, long number) {}

    /// An event on a connection that rules can match.
    ///
    /// @param stage the type of the actions that apply to it
    /// @param commands one command, or a transaction that ends with its EXEC; empty for a new
    ///   connection or a push message
    /// @param generation the [#generation] when the event began; newer rules do not apply
    record Event(
            Class<? extends Action> stage,
            int node,
            ClientIdentity client,
            List<CommandSummary> commands,
            long generation) {}

    private final RandomGenerator random;
    private final CommandLog log;
    private final List<ArmedRule> rules = new ArrayList<>();
    private final List<Consumer<Hit>> hitListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> removalListeners = new CopyOnWriteArrayList<>();
    private long lastId;
    private volatile long generation;
    private volatile boolean isActive;
    private volatile boolean hasRules;

    /// @param random decides about rules with a probability, and is not used otherwise
    /// @param nowMillis the clock for the log's timestamps
    public ClientFaults(RandomGenerator random, LongSupplier nowMillis) {
        this.random = random;
        log = new CommandLog(nowMillis, this::updateActive);
    }

    /// Arms a rule and returns its ID.
    ///
    /// @param nodePorts the nodes that it applies to; empty for all
    /// @throws IllegalStateException if there are already [#MAX_RULES] rules
    public synchronized long add(ClientFaultRule rule, Set<Integer> nodePorts) {
        add(lastId + 1, rule, nodePorts);
        return lastId;
    }

    /// Arms a rule under an ID that the caller has chosen, so that it is the same in all processes.
    synchronized void add(long id, ClientFaultRule rule, Set<Integer> nodePorts) {
        if (rules.size() == MAX_RULES) {
            throw new IllegalStateException(
                    "there are already %s client faults, which is the limit; remove one or heal"
                            .formatted(MAX_RULES));
        }
        if (id < 1 || contains(id))
            throw new IllegalArgumentException("id: expected an unused ID from 1, but was " + id);
        lastId = Math.max(lastId, id);
        long next = generation + 1;
        rules.add(new ArmedRule(id, next, rule, nodePorts));
        generation = next;
        updateActive();
    }

    /// Removes a rule and ends its effects: held traffic is delivered, and connections that have
    /// lost a reply are closed.
    ///
    /// @return false if there is no such rule
    public boolean remove(long id) {
        return removeIf(rule -> rule.id == id);
    }

    /// Removes all rules, as by [#remove].
    public void clear() {
        removeIf(_ -> true);
    }

    private boolean removeIf(Predicate<ArmedRule> condition) {
        synchronized (this) {
            if (!rules.removeIf(condition)) return false;
            updateActive();
        }
        removalListeners.forEach(Runnable::run);
        return true;
    }

    /// Returns the rules, oldest first, including those that have used up their `times`.
    public synchronized List<Status> list() {
        return rules.stream()
                .map(armed ->
                        new Status(armed.id, armed.rule, armed.nodes, armed.matched, armed.applied))
                .toList();
    }

    /// Registers a listener that runs on the node's thread for each hit.
    public void onApplied(Consumer<Hit> listener) {
        hitListeners.add(listener);
    }

    public CommandLog log() {
        return log;
    }

    /// Returns whether a rule can still fire or the log is on. Otherwise a node is not watched.
    boolean isActive() {
        return isActive;
    }

    /// Returns whether a rule can still fire.
    boolean hasRules() {
        return hasRules;
    }

    private synchronized void updateActive() {
        hasRules = rules.stream().anyMatch(rule -> !rule.isExhausted());
        isActive = hasRules || log.isRecording();
    }

    /// Returns the number of rules that have ever been added.
    long generation() {
        return generation;
    }

    synchronized boolean contains(long id) {
        return rules.stream().anyMatch(rule -> rule.id == id);
    }

    /// Returns whether any rule matches the event, without counting it.
    synchronized boolean matches(Event event) {
        for (var rule : rules) if (rule.matches(event)) return true;
        return false;
    }

    /// Counts the event, and returns the hit if a rule fires.
    @Nullable Hit apply(Event event) {
        var hit = count(event);
        if (hit == null) return null;
        log.traffic().onHit(hit);
        hitListeners.forEach(listener -> listener.accept(hit));
        return hit;
    }

    private synchronized @Nullable Hit count(Event event) {
        for (var armed : rules) {
            var rule = armed.rule;
            if (!armed.matches(event) || ++armed.matched <= rule.skip()) continue;
            if (rule.probability() < 1 && random.nextDouble() >= rule.probability()) continue;
            armed.applied++;
            if (armed.isExhausted()) updateActive();
            var command = event.commands().isEmpty() ? "" : event.commands().getLast().name();
            return new Hit(
                    armed.id, rule, event.node(), event.client().address(), command, armed.applied);
        }
        return null;
    }

    /// Returns the oldest rule that slows all output to a client, without counting a hit. A rule
    /// that selects commands, or only some of its matches, slows only their replies.
    synchronized @Nullable Hit findSlowReader(Event event) {
        for (var armed : rules)
            if (armed.matches(event) && armed.rule.hitsEveryMatch())
                return new Hit(
                        armed.id,
                        armed.rule,
                        event.node(),
                        event.client().address(),
                        "",
                        armed.applied);
        return null;
    }

    void addRemovalListener(Runnable listener) {
        removalListeners.add(listener);
    }

    void removeRemovalListener(Runnable listener) {
        removalListeners.remove(listener);
    }

    private static final class ArmedRule {

        final long id;
        final long generation;
        final ClientFaultRule rule;
        final Set<Integer> nodes;
        long matched;
        long applied;

        ArmedRule(long id, long generation, ClientFaultRule rule, Set<Integer> nodes) {
            this.id = id;
            this.generation = generation;
            this.rule = rule;
            this.nodes = Collections.unmodifiableSet(new TreeSet<>(nodes));
        }

        boolean isExhausted() {
            return applied >= rule.times();
        }

        boolean matches(Event event) {
            var filter = rule.filter();
            return event.stage().isInstance(rule.action())
                    && generation <= event.generation()
                    && !isExhausted()
                    && (nodes.isEmpty() || nodes.contains(event.node()))
                    && filter.matches(event.client())
                    && (filter.matchesEveryCommand()
                            ? !sparesHandshake(event)
                            : event.commands().stream().anyMatch(filter::matches));
        }

        /// A fault that a library's handshake uses up would never reach the application.
        private boolean sparesHandshake(Event event) {
            return rule.action().isOnCommands()
                    && !event.commands().isEmpty()
                    && event.commands().getLast().isHandshake();
        }
    }
}
