package hearsay.simulations.clients.servers;

import java.util.List;
import java.util.Map;

/// The clients at which a situation's faults are aimed.
public interface Audience {

    /// Returns the options of a per-client fault, narrowed to each client.
    List<Map<String, String>> narrow(Map<String, String> options);

    /// Returns the slot of the clients' keys, which a situation calls slot 0.
    int slot();
}
