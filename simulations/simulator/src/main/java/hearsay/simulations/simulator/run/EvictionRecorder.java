package hearsay.simulations.simulator.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.keyspace.Value;
import hearsay.simulations.observer.status.KeyspaceView;
import hearsay.simulations.simulator.judge.history.Evictions;
import hearsay.simulations.simulator.judge.history.StoredKeys;
import hearsay.simulations.simulator.judge.history.WriteRecorder;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.util.Map;

/// Records the evictions in a simulated world, of modelled nodes and of real servers.
final class EvictionRecorder {

    /// The period at which real servers report their status.
    private static final long SAMPLE_NANOS = 100_000_000;

    private final World world;
    private final Evictions evictions;
    private final WriteRecorder writes;
    private final EvictionCounters counters;
    private long recordedCount;

    EvictionRecorder(Scenario scenario, World world, Evictions evictions, WriteRecorder writes) {
        this.writes = writes;
        this.world = world;
        this.evictions = evictions;
        counters = new EvictionCounters(scenario, evictions);
    }

    void begin() {
        for (Host host : world.hosts())
            host.setEvictionListener(
                    (key, value) -> onEviction(host, new String(key, UTF_8), value));
        if (counters.isNeeded()) samplePeriodically();
    }

    private void onEviction(Host host, String key, Value value) {
        long nanos = world.nanos();
        evictions.addCount(1);
        recordedCount++;
        if (host.isMaster()) writes.onEviction(host, key, value);
        String name = StoredKeys.historyKeyOf(key);
        var numbers = KeyspaceView.numbersIn(value);
        if (!host.isMaster()) evictions.addOnReplica(name, nanos);
        else if (name.equals(key) && numbers.isPresent())
            evictions.addValue(name, nanos, numbers.get());
        else evictions.addUntraced(name, nanos);
    }

    private void samplePeriodically() {
        sample();
        var _ = world.eventQueue().after(SAMPLE_NANOS, this::samplePeriodically);
    }

    /// Completes the count with the nodes' own, which includes declared keys and the boot.
    void finish() {
        sample();
        long total = world.hosts().stream().mapToLong(Host::evictedKeyCount).sum();
        evictions.addCount(total - recordedCount);
        recordedCount = total;
    }

    /// Reads the counters that the real servers have reported last.
    private void sample() {
        if (!counters.isNeeded()) return;
        for (Host host : world.hosts()) {
            var server = host.binary();
            if (server != null) server.watchStats();
            var status = server == null ? null : server.status();
            counters.onSample(
                    host.port(), status == null ? Map.of() : status.stats(), world.nanos());
        }
    }
}
