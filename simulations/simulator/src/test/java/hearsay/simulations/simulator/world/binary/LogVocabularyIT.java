package hearsay.simulations.simulator.world.binary;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.world.preload.PreloadedProgram;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ComputeOnly
class LogVocabularyIT {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-7.2",
                "redis-7.4",
                "redis-8.4",
                "redis-8.8",
                "valkey-9.0",
                "valkey-9.1"
            })
    void release_has_a_recognized_line_for_each_event(String release) {
        var program = PreloadedProgram.find(ExternalTools.requireServer(release).toString());

        for (Topology.Kind topology : Topology.Kind.values())
            assertThat(ProtocolEvents.names(topology, Observer.SIMULATED_SERVERS))
                    .noneMatch(event -> LogVocabulary.lacks(program, event));
    }
}
