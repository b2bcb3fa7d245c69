package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SortedMap;

/// The data and traffic that a user's server reports in INFO.
///
/// @param readings always has the size; a value that INFO does not show is absent, never 0
/// @param backlog the server's `repl-backlog-size`
/// @param maxMemory the highest "maxmemory" of the servers
/// @param directives the settings for eviction and persistence that a copy of the server needs
/// @param notes the limits of these readings
public record ReportedData(
        Map<DataKey, Reading> readings,
        OptionalLong backlog,
        OptionalLong maxMemory,
        SortedMap<String, String> directives,
        List<Doubt> notes) {

    /// @param source the fields of INFO that the value comes from
    public record Reading(double value, String source) {}

    public double size() {
        return Objects.requireNonNull(readings.get(DataKey.SIZE)).value();
    }
}
