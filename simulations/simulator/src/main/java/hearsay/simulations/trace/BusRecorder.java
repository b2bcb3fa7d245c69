package hearsay.simulations.trace;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.eventlog.RecordedMessage;
import hearsay.simulations.network.Tap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/// Records the bus messages that drive decisions and ignores the rest; see
/// [RecordedMessage#isDecisive].
public final class BusRecorder implements Tap {

    private final UnaryOperator<String> nameOf;
    private final List<RecordedMessage> messages = new ArrayList<>();

    /// @param nameOf maps an IP address to the node's name
    public BusRecorder(UnaryOperator<String> nameOf) {
        this.nameOf = nameOf;
    }

    /// Returns the messages in the order in which they were delivered or lost.
    public List<RecordedMessage> messages() {
        return Collections.unmodifiableList(messages);
    }

    @Override
    public void onDelivered(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        add(sentNanos, arrivedNanos, fromIp, toIp, message);
    }

    @Override
    public boolean wantsRepeats() {
        return false;
    }

    @Override
    public void onLost(long sentNanos, String fromIp, String toIp, BusMessage message) {
        add(sentNanos, RecordedMessage.NEVER, fromIp, toIp, message);
    }

    private void add(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        if (!RecordedMessage.isDecisive(message)) return;
        messages.add(
                new RecordedMessage(
                        sentNanos,
                        arrivedNanos,
                        nameOf.apply(fromIp),
                        nameOf.apply(toIp),
                        message));
    }
}
