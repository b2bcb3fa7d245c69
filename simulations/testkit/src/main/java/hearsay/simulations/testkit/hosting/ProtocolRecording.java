package hearsay.simulations.testkit.hosting;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/// The messages and events of a [NodeGroup], from some moment until the group is renewed.
public interface ProtocolRecording {

    /// Every group implements this.
    interface Source {
        /// Begins to record, unless that has begun.
        ProtocolRecording recordProtocol();
    }

    /// A message or an event.
    ///
    /// @param receiver 0 for an event
    record Entry(int index, String name, int node, int receiver, Map<String, String> fields) {}

    /// @throws IllegalArgumentException if these nodes never have such a message or event
    void requireObservable(String name, boolean isMessage);

    /// Returns the names of the events that can be observed on these nodes.
    List<String> observableEvents();

    /// @param node 0 for any
    /// @throws IllegalStateException if the order between the entries of these nodes is unknown
    void requireOrdered(int node, int otherNode);

    /// Returns the entries of one name that have not been taken, oldest first.
    List<Entry> remaining(String name);

    void take(Entry entry);

    void takeAll();

    /// Delivers a message, and returns false if it is not being held.
    boolean deliver(Entry message);

    /// Returns the fields of a node's view of a subject.
    Map<String, String> view(int port, int subject);

    /// @throws TimedOut if the condition does not hold in time
    void await(BooleanSupplier condition, Duration timeout, String description);

    /// Lets time pass, and returns whether the nodes that a message or an event needs were running.
    ///
    /// @param node 0 for any
    /// @param receiver 0 for any
    /// @param firstIndex the first entry that is selected
    boolean watch(String name, int node, int receiver, int firstIndex, Duration duration);

    /// Returns the test's events of one name from before the recording. For a message, returns the
    /// events which show that one was sent.
    List<Entry> earlier(String name);

    /// Returns whether all of the test's faults and commands came before the recording.
    boolean isLate();
}
