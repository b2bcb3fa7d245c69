package hearsay.simulations.dev.experiment.pods;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// The settings of a StatefulSet of three masters and three replicas. The real pods and the
/// simulated ones are both made from it. Times are in seconds.
final class PodSpec {

    static final int SHARD_COUNT = 3;
    static final int POD_COUNT = 2 * SHARD_COUNT;
    static final int NODE_TIMEOUT = 5;
    static final int START_DELAY = 2;
    static final int GRACE_PERIOD = 30;

    /// Gives a server time to open its port, so that no result depends on the first milliseconds.
    static final int INITIAL_DELAY = 1;

    enum ProbeKind {
        STARTUP,
        LIVENESS,
        READINESS
    }

    enum Check {
        RESPONDS,
        PING,
        SYNCED
    }

    enum Feature {
        /// The pod's volume is an emptyDir.
        LOSES_VOLUME,
        /// A master fails over in its preStop hook.
        FAILS_OVER,
        /// A server meets all other pods after its start.
        MEETS_PEERS
    }

    record Probe(Check check, int period, int failures) {}

    final Map<ProbeKind, Probe> probes = new EnumMap<>(ProbeKind.class);
    final Set<Feature> features = EnumSet.noneOf(Feature.class);
    final Map<String, String> directives = new LinkedHashMap<>();
    final int snapshotTime;
    final int loadTime;
    int writeMegabytes;
    int maxUnavailable = 1;
    boolean awaitsPing;

    PodSpec(int snapshotTime, int loadTime) {
        this.snapshotTime = snapshotTime;
        this.loadTime = loadTime;
        probes.put(ProbeKind.READINESS, new Probe(Check.SYNCED, 1, 3));
        directives.put("save", "3600 1");
        directives.put("rdb-del-sync-files", "yes");
        directives.put("repl-diskless-sync-delay", "3");
        directives.put("cluster-allow-replica-migration", "no");
    }

    PodSpec probe(ProbeKind kind, Check check, int period, int failures) {
        probes.put(kind, new Probe(check, period, failures));
        return this;
    }

    PodSpec with(Feature feature) {
        features.add(feature);
        return this;
    }

    PodSpec set(String directive, String value) {
        directives.put(directive, value);
        return this;
    }

    /// @param megabytes each master's replication traffic per second
    PodSpec writes(int megabytes) {
        writeMegabytes = megabytes;
        return this;
    }

    /// Delays the disruption until each replica has acknowledged a PING of its master.
    PodSpec afterPing() {
        awaitsPing = true;
        return this;
    }

    PodSpec budget(int pods) {
        maxUnavailable = pods;
        return this;
    }

    /// Returns a hash tag whose slot belongs to the shard.
    static String tagOf(int shard) {
        return "{" + "bca".charAt(shard) + "}";
    }
}
