package hearsay.simulations.observer.eventlog;

import java.util.List;

/// The event in a log entry. It is formatted only when the log is read, so a run whose log is not
/// read spends no time on text.
///
/// Text and details contain full node IDs. Output for people replaces them with node names; see
/// [NodeNames].
public interface EntryContent {

    /// Returns the event type in kebab-case: `suspects`, `votes`, `elected`, `crash`, `heal`.
    String type();

    /// Returns a one-line description, without the time and the node.
    String text();

    /// Returns the event's structured fields, in a fixed order.
    default List<Detail> details() {
        return List.of();
    }

    /// @param value a string, number or boolean, or an object whose `toString` is complete and
    ///   deterministic
    record Detail(String name, Object value) {}
}
