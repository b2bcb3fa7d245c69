package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.OverloadSetting.FAULT_AT_SECOND;

import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.util.Locale;
import java.util.TreeMap;

/// A fault of plain servers under load, and the simulator's answer for it.
///
/// @param plainShare see [PlainOverload#finalShares]
record OverloadComparison(OverloadSetting setting, double plainShare, Recovery predicted) {

    /// Below this share, the simulator too says that a shard is down.
    static final double MIN_SHARE = 0.9;

    /// The simulator reports a recovery only once it has lasted, so its run is longer.
    private static final int EXTRA_SECONDS = 30;

    static OverloadComparison of(OverloadSetting setting, double plainShare) {
        var scenario = ScenarioFile.read(scenarioOf(setting), "overload.conf", new TreeMap<>());
        // This skips the reruns for the margin, which cannot change a finding at a stated scale of
        // 1.
        var answer =
                ScenarioRun.start(RunPlan.of(scenario, 1), ScenarioRun::complete)
                        .load()
                        .orElseThrow()
                        .summary();
        return new OverloadComparison(setting, plainShare, answer.worst());
    }

    /// Compares the states at the end of the plain run. An undecided answer never agrees.
    boolean agrees() {
        return !isUndecided() && predictsRecoveryInTime() != staysDown();
    }

    boolean isUndecided() {
        return !predicted.serves() && !predicted.staysDown();
    }

    boolean staysDown() {
        return plainShare < MIN_SHARE;
    }

    /// Returns whether the plain servers are down with more attempts than they can serve. A client
    /// that merely stays with a silent master is no collapse.
    boolean collapses() {
        boolean staysSilent =
                setting.faultMillis() == 0 && setting.fault() != OverloadSetting.Fault.CRASH;
        return staysDown() && !staysSilent && setting.loadPercent() * setting.totalAttempts() > 100;
    }

    boolean isFalselyFine() {
        return predictsRecoveryInTime() && staysDown();
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "%s: plain serves %3.0f %% (%08x); simulated %s: %s %s",
                agrees() ? "agrees" : "DIFFERS",
                100 * plainShare,
                setting.toString().hashCode(),
                predicted.describe(),
                setting,
                agrees() ? "" : predicted.reason());
    }

    private boolean predictsRecoveryInTime() {
        return predicted.serves()
                && predicted.millis() < 1000L * (PlainOverload.LAST_SECOND - FAULT_AT_SECOND);
    }

    static String scenarioOf(OverloadSetting setting) {
        return """
        about = "A master fails while its clients retry."
        world { redis-conf.repl-diskless-sync-delay = 0, network.latency = 20us }
        world { version = %s, %s, capacity { scale = 1, commands = %s, %s } }
        workloads = [{
          kind = counters, reads = %s, clients = %s, rate = %s, timeout = %sms
          retry { attempts = %s, backoff = %sms, max-backoff = %sms, jitter = 0 }
          connection { library = %s, refresh = %s }
        }]
        faults = [{ at = %ss, %s%s }]
        lasts = %ss
        """
                .formatted(
                        setting.version(),
                        topologyOf(setting),
                        OverloadSetting.CAPACITY,
                        connectionCostOf(setting),
                        setting.writes() ? 0 : 1,
                        setting.clients(),
                        setting.rate(),
                        setting.timeoutMillis(),
                        setting.attempts(),
                        setting.backoffMillis(),
                        setting.backoffMillis(),
                        setting.library(),
                        setting.refreshMillis() == 0 ? "off" : setting.refreshMillis() + "ms",
                        FAULT_AT_SECOND,
                        setting.fault().words,
                        setting.faultMillis() == 0 ? "" : ", for = " + setting.faultMillis() + "ms",
                        PlainOverload.SECONDS + EXTRA_SECONDS);
    }

    private static String topologyOf(OverloadSetting setting) {
        return switch (setting.topology()) {
            case STANDALONE -> "standalone = yes, replicas = 0";
            case SENTINELS ->
                    "masters = 1, replicas = 1, sentinels { count = 3, quorum = 2, failover-timeout = 180s, down-after = %ss }"
                            .formatted(setting.detectionSeconds());
            case CLUSTER ->
                    "masters = 3, replicas = 1, node-timeout = %ss"
                            .formatted(setting.detectionSeconds());
        };
    }

    private static String connectionCostOf(OverloadSetting setting) {
        if (setting.connectionMillis() == 0) return "connection = 40us";
        // The module slows down a connection, but not the commands of its handshake.
        return "connection = %sms, durations { hello = 10us, client = 10us, info = 50us, cluster = 50us }"
                .formatted(setting.connectionMillis());
    }
}
