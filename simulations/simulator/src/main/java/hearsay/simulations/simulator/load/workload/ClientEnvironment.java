package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// The environment of workload clients, which hides the differences between a simulated world and
/// real processes.
///
/// @param seeds the seed nodes
/// @param sentinels the Sentinels to ask for the master; null in a cluster
/// @param ports the ports of each client by client number, all on one loop. The final read-back
///   uses the number [hearsay.simulations.simulator.judge.history.Operation#READ_BACK]
/// @param names maps a node to its name in the history
/// @param originNanos the loop time that corresponds to time 0 in the history
/// @param settings the connection settings, including credentials
/// @param readerAddress the reader address of a managed primary, whose primary address is the only
///   seed; that seed itself for a standalone master; null in other deployments
/// @param options the options of the workload, which `ports` and `settings` already reflect
public record ClientEnvironment(
        List<Endpoint> seeds,
        @Nullable Sentinels sentinels,
        IntFunction<Ports> ports,
        Function<Endpoint, String> names,
        long originNanos,
        ConnectionSettings settings,
        @Nullable Endpoint readerAddress,
        ConnectionOptions options) {

    /// The Sentinels that monitor a master.
    ///
    /// @param master the name under which the master is monitored
    /// @param addresses their addresses
    /// @param knownCount the number of them that each client knows
    public record Sentinels(String master, List<Endpoint> addresses, int knownCount) {

        public Sentinels {
            addresses = List.copyOf(addresses);
        }

        /// Returns the Sentinels that a client knows, in query order, starting at the index of its
        /// client number.
        List<Endpoint> knownBy(int client) {
            var knownCount = new ArrayList<Endpoint>();
            for (int i = 0; i < Math.min(this.knownCount, addresses.size()); i++)
                knownCount.add(addresses.get(Math.floorMod(client + i, addresses.size())));
            return knownCount;
        }
    }

    public ClientEnvironment {
        seeds = List.copyOf(seeds);
    }

    /// Creates the environment for cluster clients.
    public ClientEnvironment(
            List<Endpoint> seeds,
            IntFunction<Ports> ports,
            Function<Endpoint, String> nodeNamer,
            long originNanos) {
        this(seeds, null, ports, nodeNamer, originNanos);
    }

    /// Creates the environment for clients that need no credentials.
    public ClientEnvironment(
            List<Endpoint> seeds,
            @Nullable Sentinels sentinels,
            IntFunction<Ports> ports,
            Function<Endpoint, String> nodeNamer,
            long originNanos) {
        this(seeds, sentinels, ports, nodeNamer, originNanos, ConnectionSettings.DEFAULT);
    }

    /// Creates the environment for the clients of a cluster or of Sentinels.
    public ClientEnvironment(
            List<Endpoint> seeds,
            @Nullable Sentinels sentinels,
            IntFunction<Ports> ports,
            Function<Endpoint, String> nodeNamer,
            long originNanos,
            ConnectionSettings settings) {
        this(
                seeds,
                sentinels,
                ports,
                nodeNamer,
                originNanos,
                settings,
                null,
                ConnectionOptions.DEFAULT);
    }

    /// Returns the environment for the clients of one workload.
    ClientEnvironment with(ConnectionOptions workloadOptions) {
        return new ClientEnvironment(
                seeds,
                sentinels,
                client -> workloadOptions.applyTo(ports.apply(client)),
                names,
                originNanos,
                workloadOptions.applyTo(settings),
                readerAddress,
                workloadOptions);
    }
}
