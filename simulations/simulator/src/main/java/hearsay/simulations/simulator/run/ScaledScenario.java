package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.LibraryOptions;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.ClientAddresses;
import hearsay.simulations.simulator.world.LoadScale;
import hearsay.simulations.simulator.world.LoadScale.Weights;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// A scenario as the user wrote it, and the smaller one that is simulated in its place.
///
/// Fewer clients are the exact way to scale, because each connection then carries its real load. If
/// there are too few for that, each of them also sends less, and its bytes weigh more.
public record ScaledScenario(Scenario written, Scenario simulated, LoadScale scale) {

    /// So many shared connections are kept, so that a partition can still divide them.
    private static final int MIN_CLIENTS = 10;

    /// The bytes of a replicated write, apart from its value.
    private static final int WRITE_OVERHEAD_BYTES = 40;

    public static ScaledScenario of(Scenario scenario) {
        return of(scenario, ScaleFactor.of(scenario));
    }

    public static ScaledScenario of(Scenario scenario, int factor) {
        if (factor == 1) return new ScaledScenario(scenario, scenario, LoadScale.FULL);
        List<Workload> workloads = new ArrayList<>();
        Map<String, Weights> weights = new TreeMap<>();
        for (Workload real : scenario.workloads()) {
            Workload scaled = scaleDown(real, factor);
            workloads.add(scaled);
            double client = (double) real.clients() / scaled.clients();
            var each = new Weights(factor, client, real.connection().isShared() ? client : factor);
            for (int i = 0; i < scaled.clients(); i++)
                weights.put(ClientHosts.ip(weights.size()), each);
        }
        weights.put(
                ClientAddresses.RELAY_IP, Objects.requireNonNull(weights.get(ClientHosts.ip(0))));
        double bytes =
                scenario.workloads().stream()
                        .mapToDouble(ScaledScenario::writtenBytesPerSecond)
                        .sum();
        long omitted = Math.round((bytes - bytes / factor) / scenario.world().masters());
        return new ScaledScenario(
                scenario,
                scenario.with(workloads, scenario.faults()),
                new LoadScale(factor, Map.copyOf(weights), omitted, 1));
    }

    private static Workload scaleDown(Workload real, int factor) {
        ConnectionOptions connection = real.connection();
        int clients = Math.ceilDiv(real.clients(), factor);
        // Pools and queues are divided among the clients, so more clients would mean more rounding.
        if (connection.isShared() && real.queue() == Workload.UNBOUNDED_QUEUE)
            clients = Math.max(clients, Math.min(real.clients(), MIN_CLIENTS));
        if (connection.poolSize() != LibraryOptions.UNBOUNDED_POOL) {
            double size = (double) connection.poolSize() * real.clients() / clients / factor;
            connection = connection.withPoolSize((int) Math.max(1, Math.round(size)));
        }
        return real.scaledDown(factor, clients, connection);
    }

    private static double writtenBytesPerSecond(Workload load) {
        int valueBytes = load.kind() == Workload.Kind.COUNTERS ? 0 : load.valueSize();
        return ScaleFactor.peakRateOf(load)
                * (1 - load.reads())
                * (valueBytes + WRITE_OVERHEAD_BYTES);
    }

    public ScaledScenario withCapacityTimes(double factor) {
        return new ScaledScenario(
                written, simulated.withWorld(simulated.world().withCapacityTimes(factor)), scale);
    }

    ScaledScenario withoutInvariants() {
        return new ScaledScenario(written, simulated.with(List.<String>of()), scale);
    }

    /// Returns the equivalent of a scenario whose capacity and rates are so many times as high.
    public ScaledScenario enlarged(int factor) {
        return new ScaledScenario(written, written, new LoadScale(1, Map.of(), 0, factor));
    }
}
