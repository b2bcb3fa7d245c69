package hearsay.simulations.simulator.world;

import java.util.Map;

/// The real load that the simulated clients of a world stand for. Time is never scaled: a request
/// that stands for 50 takes the time of 50, and their room in a read.
///
/// @param factor the real requests for each simulated one
/// @param weightsByIp the weights of each simulated client; never iterated
/// @param omittedBytesPerSecond each master's replication traffic from the other requests
/// @param readDivisor shrinks each read further, as if capacity and load were so many times as high
public record LoadScale(
        int factor, Map<String, Weights> weightsByIp, long omittedBytesPerSecond, int readDivisor) {

    public static final LoadScale FULL = new LoadScale(1, Map.of(), 0, 1);

    /// The real requests, clients and connections that a simulated one stands for.
    public record Weights(double request, double client, double connection) {
        static final Weights ONE = new Weights(1, 1, 1);

        /// Returns the weight of a command. A library sends some for itself, whatever the rate is.
        double of(String fullName) {
            int bar = fullName.indexOf('|');
            return switch (bar < 0 ? fullName : fullName.substring(0, bar)) {
                case "cluster" -> client;
                case "hello", "auth", "client", "select", "readonly", "ping", "info", "role" ->
                        connection;
                default -> request;
            };
        }
    }

    Weights weightsOf(String address) {
        int colon = factor == 1 ? -1 : address.lastIndexOf(':');
        return colon < 0
                ? Weights.ONE
                : weightsByIp.getOrDefault(address.substring(0, colon), Weights.ONE);
    }
}
