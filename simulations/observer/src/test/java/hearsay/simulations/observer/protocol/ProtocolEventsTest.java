package hearsay.simulations.observer.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.port.Log;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.status.Observer;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProtocolEventsTest {

    private static Optional<Occurrence> occurrenceOf(EntryContent content) {
        return ProtocolEvents.of(new EventLogEntry(0, "7000", Log.Level.NOTICE, content));
    }

    @Test
    void fields_do_not_depend_on_the_order_of_the_details() {
        var event =
                WorldEvent.of("ranks-lower", "")
                        .withDetail("addedMillis", 1000)
                        .withDetail("rank", 2);

        assertThat(occurrenceOf(event).orElseThrow().fields())
                .isEqualTo(Map.of("rank", "2", "delay", "1000"));
    }

    @Test
    void an_entry_that_only_shares_the_name_of_an_event_is_none() {
        assertThat(occurrenceOf(WorldEvent.of("failed", "").withDetail("nodes", "7000"))).isEmpty();
    }

    /// A renamed component would otherwise make its event seem never to occur.
    @Test
    void each_field_of_a_cluster_event_names_a_component_of_its_record() throws Exception {
        List<String> names = ProtocolEvents.names(Topology.Kind.CLUSTER, Observer.MODEL);
        List<MemberEvent> events = new ArrayList<>();
        for (Class<?> type : ClusterLogEvent.class.getPermittedSubclasses())
            events.add(new MemberEvent((ClusterLogEvent) sampleOf(type)));

        assertThat(events)
                .filteredOn(event -> names.contains(event.type()))
                .hasSizeGreaterThan(20)
                .allSatisfy(event -> assertThat(occurrenceOf(event)).isPresent());
    }

    private static Object sampleOf(Class<?> type) throws ReflectiveOperationException {
        if (type == boolean.class) return false;
        if (type.isPrimitive()) return 1;
        if (type == String.class) return "a".repeat(40);
        if (type == NodeId.class) return new NodeId("a".repeat(40));
        if (type == SlotSet.class) return SlotSet.EMPTY;
        if (type.isEnum()) return type.getEnumConstants()[0];
        Class<?>[] types =
                Arrays.stream(type.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        List<Object> values = new ArrayList<>();
        for (Class<?> component : types) values.add(sampleOf(component));
        return type.getDeclaredConstructor(types).newInstance(values.toArray());
    }
}
