package hearsay.simulations.simulator.run.step;

import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.observer.protocol.FieldType;
import hearsay.simulations.observer.protocol.ViewQuery;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// The message, event or view that an `expect` or a `never` looks for.
///
/// @param nodes the senders, or the nodes that have the event or the view
/// @param others the receivers, or the subjects of a view; if empty, a view is of the node itself
public record OccurrencePattern(
        String name,
        NodeFilter nodes,
        Optional<NodeFilter> others,
        List<FieldCondition> conditions) {

    public boolean isMessage() {
        return MessageType.find(name).isPresent();
    }

    public boolean isView() {
        return name.equals(ViewQuery.VIEW);
    }

    List<String> fields() {
        return conditions.stream().map(FieldCondition::field).toList();
    }

    OccurrencePattern shiftPorts(int offset, UnaryOperator<String> shiftText) {
        return new OccurrencePattern(
                name,
                nodes.shiftPorts(offset),
                others.map(each -> each.shiftPorts(offset)),
                conditions.stream()
                        .map(each ->
                                FieldType.of(each.field()) == FieldType.NODES
                                        ? new FieldCondition(
                                                each.field(), shiftText.apply(each.text()))
                                        : each)
                        .toList());
    }
}
