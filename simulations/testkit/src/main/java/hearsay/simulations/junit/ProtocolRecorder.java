package hearsay.simulations.junit;

import hearsay.gossip.model.EventType;
import hearsay.simulations.testkit.hosting.ProtocolRecording;
import java.util.stream.Stream;

/// The messages between the nodes and their events, from the first call of `protocol()` in a test.
/// It keeps up to 200,000.
///
/// ```
/// var votes = cluster.protocol().messages(AUTH_ACK);
/// votes.hold();
/// cluster.master(0).kill();
/// votes.next().deliver();
/// cluster.protocol().events(ELECTED).never(Duration.ofMillis(200));
/// ```
public final class ProtocolRecorder {

    final Nodes nodes;
    final ProtocolRecording recording;

    ProtocolRecorder(Nodes nodes) {
        this.nodes = nodes;
        recording = ((ProtocolRecording.Source) nodes.group()).recordProtocol();
    }

    /// Selects the messages of a type. A message is recorded when it is sent, even if it is then
    /// held or lost.
    ///
    /// @throws IllegalArgumentException if these nodes never send it
    public ProtocolSelection messages(MessageType type) {
        return new ProtocolSelection(this, type.keyword(), true);
    }

    /// Selects the events of a type.
    ///
    /// @throws IllegalArgumentException if it cannot be observed on these nodes; the message lists
    ///   those that can. Some, such as `BECOMES_MASTER` and `SUSPECTS`, are reported only by actors
    public ProtocolSelection events(EventType type) {
        var names = recording.observableEvents();
        var observable =
                Stream.of(EventType.values())
                        .filter(each -> names.contains(each.keyword()))
                        .toList();
        if (!observable.contains(type))
            throw new IllegalArgumentException(
                    type + " cannot be observed on these nodes; expected one of " + observable);
        return events(type.keyword());
    }

    /// Selects events by a name such as `elected` or `+sdown`.
    ///
    /// @throws IllegalArgumentException if the name is unknown; the message lists the known ones
    public ProtocolSelection events(String name) {
        return new ProtocolSelection(this, name, false);
    }

    /// Forgets what has been recorded so far.
    public void clear() {
        recording.takeAll();
    }

    /// Returns what a node believes about another, or about itself.
    public ProtocolFields view(ClusterNode node, ClusterNode subject) {
        return view(node.port(), subject.port());
    }

    /// Returns what a Sentinel believes about a node, or a node about itself. A Sentinel's view of
    /// itself describes its master.
    public ProtocolFields view(RedisNode node, RedisNode subject) {
        return view(node.port(), subject.port());
    }

    private ProtocolFields view(int port, int subject) {
        return new ProtocolFields(
                "the view that %s has of %s".formatted(port, subject),
                recording.view(port, subject));
    }
}
