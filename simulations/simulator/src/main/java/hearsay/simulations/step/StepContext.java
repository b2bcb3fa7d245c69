package hearsay.simulations.step;

import hearsay.simulations.eventlog.NodeNames;
import hearsay.simulations.fault.MessageType;
import hearsay.simulations.fault.Topology;
import hearsay.simulations.protocol.Occurrence;
import hearsay.simulations.protocol.ProtocolEvents;
import hearsay.simulations.testbed.ScenarioTestbed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// The state that the steps of one run share: all occurrences, and the results of earlier steps.
///
/// A step sees what has occurred since the previous one was met. One instant can have several
/// occurrences in any order, and each meets only one `expect`.
final class StepContext {

    private static final int MAX_TRACE_LENGTH = 300;

    final ScenarioTestbed testbed;
    final NodeNames names;
    final Map<String, String> saved = new TreeMap<>();

    private final List<Integer> sentinels;
    private final List<Occurrence> occurrences = new ArrayList<>();
    private final BitSet matched = new BitSet();
    private int firstVisible;
    private long cursorNanos;
    private List<Integer> it = List.of();

    StepContext(ScenarioTestbed testbed, NodeNames names) {
        this.testbed = testbed;
        this.names = names;
        sentinels =
                testbed.topology() == Topology.Kind.SENTINEL
                        ? testbed.ports().stream().filter(testbed.roles()::isSentinel).toList()
                        : List.of();
    }

    boolean isSentinel(int port) {
        return sentinels.contains(port);
    }

    void after(long nanos, Runnable task) {
        testbed.at(testbed.nanos() + nanos, task);
    }

    List<Integer> resolve(NodeFilter filter) {
        return filter.resolve(testbed, saved, it);
    }

    /// Returns the nodes of the last `expect` or fault, which the target `it` selects.
    List<Integer> it() {
        return it;
    }

    void setIt(List<Integer> ports) {
        it = ports;
    }

    void add(Occurrence occurrence) {
        occurrences.add(occurrence);
    }

    int size() {
        return occurrences.size();
    }

    int firstVisible() {
        return firstVisible;
    }

    /// Returns an occurrence if it has one of these names and the current step can see it.
    Optional<Occurrence> get(int index, Predicate<String> hasName) {
        Occurrence occurrence = occurrences.get(index);
        return hasName.test(occurrence.name())
                        && !matched.get(index)
                        && occurrence.nanos() >= cursorNanos
                ? Optional.of(occurrence.withPorts(names::replaceIds))
                : Optional.empty();
    }

    void markMatched(int index) {
        matched.set(index);
    }

    void advanceTo(long nanos) {
        cursorNanos = Math.max(cursorNanos, nanos);
    }

    /// Hides all that has occurred so far, because it cannot be a result of what is done now.
    void forgetPast() {
        firstVisible = occurrences.size();
        // The logs of real processes round their times down.
        advanceTo(testbed.nanos() - TimeUnit.MILLISECONDS.toNanos(1));
    }

    static boolean isRoutine(String name) {
        return name.equals(ProtocolEvents.LOG)
                || MessageType.find(name).filter(MessageType::isRoutine).isPresent();
    }

    /// Returns the last occurrences. Routine ones are left out unless they met a step, or are
    /// relevant and recent.
    List<Occurrence> trace(Predicate<Occurrence> isRelevant) {
        Map<String, Boolean> routineByName = new TreeMap<>();
        var trace = new ArrayList<Occurrence>();
        for (int i = size() - 1; i >= 0 && trace.size() < MAX_TRACE_LENGTH; i--) {
            Occurrence each = occurrences.get(i);
            if (matched.get(i)
                    || !routineByName.computeIfAbsent(each.name(), StepContext::isRoutine)
                    || (each.nanos() >= cursorNanos && isRelevant.test(each)))
                trace.add(each.withPorts(names::replaceIds));
        }
        return trace.reversed().stream()
                .sorted(Comparator.comparingLong(Occurrence::nanos))
                .toList();
    }
}
