package hearsay.simulations.clients.run;

import java.time.Duration;

/// The timeouts and the concurrency of a run.
///
/// @param start the time in which a client must work before the faults
/// @param watch the time in which it must work again once the servers are ready
/// @param cells the number of cells that run at once
/// @param nodes the number of servers that run at once
public record Limits(Duration start, Duration watch, int cells, int nodes) {}
