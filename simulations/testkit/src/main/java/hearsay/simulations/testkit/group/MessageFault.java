package hearsay.simulations.testkit.group;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.observer.protocol.Wiretap;
import java.util.Arrays;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A fault that drops or delays cluster bus messages.
public final class MessageFault {

    private final @Nullable SortedSet<Integer> from;
    private final @Nullable SortedSet<Integer> to;
    private final BusMessage.Type type;
    private final long delayNanos;
    private final int maxMatches;
    private final Consumer<String> logger;
    private volatile int matchCount;

    /// @param from the senders' ports, or null for all
    /// @param to the receivers' ports, or null for all
    /// @param delayNanos the delay, or a negative value to drop the messages
    /// @param logger receives a description of each matched message
    public MessageFault(
            int @Nullable [] from,
            int @Nullable [] to,
            BusMessage.Type type,
            long delayNanos,
            int maxMatches,
            Consumer<String> logger) {
        this.from = set(from);
        this.to = set(to);
        this.type = type;
        this.delayNanos = delayNanos;
        this.maxMatches = maxMatches;
        this.logger = logger;
    }

    private static @Nullable SortedSet<Integer> set(int @Nullable [] ports) {
        return ports == null ? null : new TreeSet<>(Arrays.stream(ports).boxed().toList());
    }

    /// Returns the number of messages matched so far.
    public int matchCount() {
        return matchCount;
    }

    public boolean isDrop() {
        return delayNanos < 0;
    }

    /// Begins a fault that is not a drop, and returns the action that ends it and delivers its
    /// messages.
    public Runnable beginDelay(Wiretap wiretap) {
        return wiretap.delay(
                        message -> tryMatch(message.node(), message.receiver(), message.name()),
                        delayNanos)
                ::end;
    }

    /// Returns whether the fault applies to a message. Called once per message at send time, by one
    /// thread at a time.
    public boolean tryMatch(int sender, int receiver, String typeName) {
        if (!type.word().equals(typeName) || matchCount == maxMatches) return false;
        if (from != null && !from.contains(sender)) return false;
        if (to != null && !to.contains(receiver)) return false;
        matchCount = matchCount + 1;
        var action = isDrop() ? "loses " : "delays ";
        logger.accept(action + type.word() + " from " + sender + " to " + receiver);
        return true;
    }
}
