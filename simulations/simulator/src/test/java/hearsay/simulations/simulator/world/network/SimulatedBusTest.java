package hearsay.simulations.simulator.world.network;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.Address;
import hearsay.simulations.helpers.BusContract;
import hearsay.simulations.helpers.RecordingBusListener;
import hearsay.simulations.helpers.RecordingBusListener.Event;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The simulated bus")
class SimulatedBusTest extends BusContract {

    private static final long TIMEOUT_NANOS = 10_000_000_000L;

    private final EventQueue eventQueue = new EventQueue();
    private final Network network = new Network(eventQueue, new SplittableRandom(1));

    @Override
    protected Endpoint start(int number) {
        var address = Address.of("10.0.0." + number, 7000);
        var listener = new RecordingBusListener();
        return new Endpoint(
                network.attach(address.ip()).createBus(address, listener), listener, address);
    }

    @Override
    protected Address unused() {
        return Address.of("10.0.0.1", 9);
    }

    @Override
    protected void await(Endpoint end, Predicate<List<Event>> condition) {
        long deadline = eventQueue.nanos() + TIMEOUT_NANOS;
        while (!condition.test(end.listener().events())) {
            assertThat(eventQueue.runNextUntil(deadline))
                    .as("an event occurs before the deadline")
                    .isTrue();
        }
    }
}
