package hearsay.simulations.simulator.judge.history;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.Flag;
import hearsay.node.resp.Arguments;
import hearsay.simulations.faults.testbed.Fact;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The changes that the scenario's own commands have made to the keys of its workloads. A write
/// that the scenario deletes is not lost, and violates no invariant.
///
/// Modelled nodes show the effect of each command. With real servers only its text is known, so it
/// may have removed any write to the keys that it can reach.
public final class OperatorWrites {

    /// A command that may have written on a real server, and the time of its reply.
    public record Command(String node, long nanos) {}

    private static final long NONE = Long.MIN_VALUE;

    /// Splits a command or a script into words, among which are the keys of the history.
    private static final Pattern SEPARATORS = Pattern.compile("[^\\w:-]+");

    /// Matches the commands that reach keys without naming them, also within a script.
    private static final Pattern REACHES_ALL_KEYS =
            Pattern.compile(
                    "(?i)\\b(FLUSHALL|FLUSHDB|FLUSHSLOT|SFLUSH|SWAPDB)\\b|['\"](KEYS|SCAN|RANDOMKEY)\\b");

    private final Map<String, Long> firstChangeNanos = new HashMap<>(); // never iterated
    private final Map<String, Set<Long>> removedElements = new HashMap<>(); // never iterated
    private final Set<String> extendedKeys = new HashSet<>(); // never iterated
    private final Set<String> untracedKeys = new HashSet<>(); // never iterated
    private long untracedFlushNanos = NONE;
    private boolean isTraced;
    private final List<Command> untracedCommands = new ArrayList<>();

    /// Declares that the effects of all commands are recorded, so that their text is not needed.
    public void setTraced() {
        isTraced = true;
    }

    /// Records the numbers that a key held before and after a command.
    public void addChange(String key, long nanos, Collection<Long> before, Collection<Long> after) {
        firstChangeNanos.putIfAbsent(key, nanos);
        var removed = new HashSet<>(before);
        for (long kept : after) if (!removed.remove(kept)) extendedKeys.add(key);
        removedElements.computeIfAbsent(key, _ -> new HashSet<>()).addAll(removed);
    }

    /// Records that a key may change at any time, as it does if it has a time to live.
    public void addUntraced(String key) {
        untracedKeys.add(key);
    }

    /// Records a command whose reply was logged at that time.
    public void addCommand(Fact.CommandAccepted accepted, String node, long nanos) {
        if (isTraced) return;
        String[] words =
                SEPARATORS
                        .splitAsStream(accepted.line())
                        .filter(word -> !word.isEmpty())
                        .toArray(String[]::new);
        var command = words.length == 0 ? null : Commands.allVersions().lookup(Arguments.of(words));
        // A command that the model does not know may write.
        if (command != null && !command.is(Flag.WRITE) && !command.is(Flag.RUNS_SCRIPT)) return;
        untracedCommands.add(new Command(node, nanos));
        Collections.addAll(untracedKeys, words);
        if (REACHES_ALL_KEYS.matcher(accepted.line()).find())
            untracedFlushNanos =
                    Math.max(untracedFlushNanos, accepted.isDone() ? nanos : Operation.NEVER);
    }

    public List<Command> untracedCommands() {
        return untracedCommands;
    }

    /// Returns the elements that are known to have been removed from a list, set or stream.
    Set<Long> removedFrom(String key) {
        return removedElements.getOrDefault(key, Set.of());
    }

    /// Returns whether a command whose effect is not known may have removed a write.
    public boolean mayHaveRemoved(Operation write) {
        return write.invokedNanos() <= untracedFlushNanos || untracedKeys.contains(write.key());
    }

    /// Returns whether a key may hold numbers that no client has written.
    public boolean mayHaveAddedTo(String key) {
        return extendedKeys.contains(key) || untracedKeys.contains(key);
    }

    /// Returns whether a command may have changed the reply to an operation.
    public boolean mayPrecede(Operation operation) {
        return untracedFlushNanos != NONE
                || untracedKeys.contains(operation.key())
                || firstChangeNanos.getOrDefault(operation.key(), Operation.NEVER)
                        < operation.completedNanos();
    }
}
