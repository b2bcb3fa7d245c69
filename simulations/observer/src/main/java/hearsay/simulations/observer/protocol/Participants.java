package hearsay.simulations.observer.protocol;

import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.testbed.Processes;
import java.util.Collections;
import java.util.List;

/// The nodes that can have an event or exchange a message. At any others, a `never` would pass in
/// vain.
public final class Participants {
    /// The number of times that a `never` checks whether its nodes run.
    public static final int SAMPLE_COUNT = 10;

    private Participants() {}

    /// Returns whether a Sentinel, or another node, can have an event or send a message.
    public static boolean canCause(String name, boolean isSentinel) {
        if (name.matches("view|log|ended|gave-up|stalls") || ProtocolEvents.isPodEvent(name))
            return true;
        return isSentinel
                == MessageType.find(name)
                        .map(MessageType::isOfSentinel)
                        .orElseGet(() -> name.matches("[+-].*|sentinel-.*"));
    }

    public static boolean canReceive(String name, boolean isSentinel) {
        MessageType type = MessageType.find(name).orElseThrow();
        return type == MessageType.HELLO
                || isSentinel == (type.isOfSentinel() && type != MessageType.REPLICAOF);
    }

    /// Returns whether the processes that an event or a message needs are running now.
    ///
    /// @param receivers ignored for an event
    public static boolean areRunning(
            String name, List<Integer> nodes, List<Integer> receivers, Processes processes) {
        if (ProtocolEvents.isPodEvent(name)) return true;
        boolean isEvent = MessageType.find(name).isEmpty();
        for (int node : nodes)
            if (processes.isUp(node)
                    && !processes.isPaused(node)
                    && (isEvent
                            || receivers.stream()
                                    .anyMatch(other -> other != node && processes.isUp(other))))
                return true;
        return false;
    }

    /// Returns whether nodes have run for long enough to support a `never`: at its end, or for half
    /// of it.
    ///
    /// @param samples the results of [#areRunning] at even intervals
    public static boolean haveRun(List<Boolean> samples) {
        return samples.getLast() || 2 * Collections.frequency(samples, true) >= samples.size();
    }
}
