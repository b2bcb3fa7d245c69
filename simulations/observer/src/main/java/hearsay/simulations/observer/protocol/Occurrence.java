package hearsay.simulations.observer.protocol;

import hearsay.simulations.observer.eventlog.WorldEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A message at the moment at which it is sent, an event, or a node's view.
///
/// @param name a type of message or event, or `view`
/// @param node the port of the sender, or of the node that has the event or the view
/// @param receiver the port to which a message goes; otherwise 0
/// @param fields in the notation of their [FieldType]
public record Occurrence(
        long nanos, String name, int node, int receiver, Map<String, String> fields) {

    /// The field that `gave-up` has if the process has crashed.
    static final String CRASH_CAUSE = "cause";

    /// Returns the name to show. Steps match a crash as `gave-up`, like any other fatal error.
    public String label() {
        return fields.containsKey(CRASH_CAUSE) ? WorldEvent.CRASHED : name;
    }

    public boolean isMessage() {
        return receiver != 0;
    }

    /// Returns a copy in which the fields that name nodes have ports in place of IDs.
    public Occurrence withPorts(UnaryOperator<String> replaceIds) {
        Map<String, String> named = new LinkedHashMap<>(fields);
        named.replaceAll(
                (field, value) -> field.equals("replication-id") ? value : replaceIds.apply(value));
        return new Occurrence(nanos, name, node, receiver, named);
    }

    /// Returns one line with some of the fields, such as `auth-ack from 7001 to 7003: epoch = 7`.
    public String describe(Predicate<String> showsField) {
        var text = new StringJoiner(", ", ": ", "").setEmptyValue("");
        fields.forEach((field, value) -> {
            if (showsField.test(field)) text.add(field + " = " + value);
        });
        return label() + (isMessage() ? " from " + node + " to " + receiver : " on " + node) + text;
    }
}
