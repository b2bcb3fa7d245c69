package hearsay.simulations.testkit.embedded;

import hearsay.gossip.model.Address;
import hearsay.simulations.helpers.BusContract;
import hearsay.simulations.helpers.RecordingBusListener;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;

@DisplayName("The in-JVM bus satisfies the bus contract")
class BusExchangeContractIT extends BusContract {

    private static final String HOST = "127.0.0.1";

    private final Timer timer = new Timer("contract");
    private final BusExchange exchange =
            new BusExchange(new PartitionTable(), timer, System::nanoTime);

    @Override
    protected Endpoint start(int number) {
        var listener = new RecordingBusListener();
        var bus = exchange.attach(number, 10 + number, listener);
        return new Endpoint(bus, listener, new Address(HOST, number, 0, 10 + number, ""));
    }

    @Override
    protected Address unused() {
        return new Address(HOST, 9, 0, 19, "");
    }

    @AfterEach
    void stop() {
        timer.close();
    }
}
