package hearsay.simulations.actors;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.EventType;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.observer.status.Observer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventTypeTest {
    @Test
    void each_event_that_actors_publish_has_a_type() {
        var published =
                Stream.of(Topology.Kind.values())
                        .flatMap(kind -> ProtocolEvents.names(kind, Observer.MODEL).stream())
                        .filter(name -> !name.matches("log|ended|gave-up|stalls|sentinel-.*"))
                        .toList();
        assertThat(Stream.of(EventType.values()).map(EventType::keyword))
                .hasSameElementsAs(published);
    }
}
