package hearsay.simulations.simulator.judge.shard;

import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.CommandFilter;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.Partition;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// The way in which a fault can keep a master among its targets from serving clients. [#of] has no
/// default, so a new fault cannot pass for harmless.
sealed interface ServiceEffect {
    enum Plain implements ServiceEffect {
        /// The fault reaches clients only through changes that the event log shows, such as an exit
        /// or a failover.
        LOGGED,
        /// The process stops answering everybody until the fault ends. The event log shows that.
        HANGS,
        /// No packet arrives until the fault ends.
        DROPS_ALL_PACKETS,
        /// Requests compete for a lossy or narrow link, so only they can show an outage.
        THROTTLES,
        /// A client that has to connect may not find the node.
        HIDES_NAME,
        /// A command may make the node refuse or hold writes, which a real server does not log.
        MAY_REFUSE,
        FILLS_DISK,
        FAILS_SYNC
    }

    /// A partition has two sides, and its targets are one of them.
    record Isolates(Partition.Clients clients) implements ServiceEffect {}

    /// A round trip takes up to this much longer.
    record Delays(long nanos) implements ServiceEffect {}

    /// An fsync takes up to this long.
    record SlowsSync(long nanos) implements ServiceEffect {}

    /// A rule acts on the commands or connections that it selects.
    ///
    /// @param delayNanos the time by which a hit request is late, if the rule fixes that
    record HitsRequests(ClientFaultRule rule, Hit hit, OptionalLong delayNanos)
            implements ServiceEffect {
        /// Returns whether the rule has no count and no probability.
        boolean hitsEveryMatch() {
            return rule.equals(new ClientFaultRule(rule.action(), rule.filter()));
        }

        boolean failsEveryCommand() {
            return hitsEveryMatch()
                    && rule.filter().equals(CommandFilter.ANY)
                    && (hit == Hit.FAILS || hit == Hit.BREAKS_CONNECTION);
        }
    }

    /// The fate of a request that a rule hits.
    enum Hit {
        FAILS,
        BREAKS_CONNECTION,
        /// Only a request that needs a new connection fails.
        REFUSES_CONNECTION,
        /// It is late by a fixed time.
        DELAYS,
        /// It is late, and so are the requests behind it.
        QUEUES
    }

    Pattern REFUSING_COMMAND =
            Pattern.compile(
                    "(?i)config +set|client +pause|debug +sleep|replicaof|slaveof|failover");

    static ServiceEffect of(FaultScheduler.Attempt attempt) {
        return switch (attempt.injection().fault()) {
            case Fault.Pause _ -> Plain.HANGS;
            case Fault.Busy _ -> Plain.HANGS;
            case Partition(var shape, var clients) ->
                    shape == Partition.Shape.RING || shape == Partition.Shape.BRIDGE
                            ? Plain.LOGGED
                            : new Isolates(clients);
            case Fault.Hold _ -> Plain.DROPS_ALL_PACKETS;
            case Fault.Loss(var probability) ->
                    probability == 1 ? Plain.DROPS_ALL_PACKETS : Plain.THROTTLES;
            case Fault.Bandwidth _ -> Plain.THROTTLES;
            case Fault.Delay(var latency) -> new Delays(2 * latency.high().toNanos());
            case Fault.Reordering f -> new Delays(2 * f.late().toNanos());
            case Fault.Lookups _ -> Plain.HIDES_NAME;
            case Fault.Client(var rule) -> of(rule);
            case Fault.SlowDisk(var sync) -> new SlowsSync(sync.high().toNanos());
            case Fault.FullDisk _ -> Plain.FILLS_DISK;
            case Fault.FailedSync _ -> Plain.FAILS_SYNC;
            case Fault.Order f ->
                    REFUSING_COMMAND.matcher(f.command()).lookingAt()
                            ? Plain.MAY_REFUSE
                            : Plain.LOGGED;

            // Processes and their files
            case Fault.Crash _ -> Plain.LOGGED;
            case Fault.PowerCut _ -> Plain.LOGGED;
            case Fault.Stop _ -> Plain.LOGGED;
            case Fault.Restart _ -> Plain.LOGGED;
            case Fault.Restore _ -> Plain.LOGGED;
            case Fault.RollingRestart _ -> Plain.LOGGED;
            case Fault.OnPods _ -> Plain.LOGGED;
            case Fault.PauseWorker _ -> Plain.LOGGED;
            case Fault.OnClocks _ -> Plain.LOGGED;
            case Fault.UnreadableFile _ -> Plain.LOGGED;
            case Fault.LoseFile _ -> Plain.LOGGED;

            // Traffic between nodes
            case Fault.Duplication _ -> Plain.LOGGED;
            case Fault.DropMessages _ -> Plain.LOGGED;
            case Fault.HoldMessages _ -> Plain.LOGGED;
            case Fault.ResetLinks _ -> Plain.LOGGED;
            case Fault.LoseWrites _ -> Plain.LOGGED;

            // Operators
            case Fault.ManualFailover _ -> Plain.LOGGED;
            case Fault.ManagedFailover _ -> Plain.LOGGED;
            case Fault.Reshard _ -> Plain.LOGGED;
            case Fault.Release _ -> Plain.LOGGED;
            case Fault.ReleaseMessages _ -> Plain.LOGGED;
            case Fault.Heal _ -> Plain.LOGGED;
            case Fault.Random _ ->
                    throw new IllegalArgumentException("only a choice of random is injected");
        };
    }

    private static HitsRequests of(ClientFaultRule rule) {
        return switch (rule.action()) {
            case ClientFaultRule.Silence _ -> hits(rule, Hit.FAILS);
            case ClientFaultRule.ErrorReply _ -> hits(rule, Hit.FAILS);
            case ClientFaultRule.ResetConnection _ -> hits(rule, Hit.BREAKS_CONNECTION);
            case ClientFaultRule.DropReply _ -> hits(rule, Hit.BREAKS_CONNECTION);
            case ClientFaultRule.CutReply _ -> hits(rule, Hit.BREAKS_CONNECTION);
            case ClientFaultRule.RefuseConnections _ -> hits(rule, Hit.REFUSES_CONNECTION);
            case ClientFaultRule.SlowReply _ -> hits(rule, Hit.QUEUES);
            case ClientFaultRule.DelayCommand(var by) ->
                    new HitsRequests(rule, Hit.QUEUES, OptionalLong.of(by.toNanos()));
            case ClientFaultRule.DelayReply(var by) ->
                    new HitsRequests(rule, Hit.DELAYS, OptionalLong.of(by.toNanos()));
        };
    }

    private static HitsRequests hits(ClientFaultRule rule, Hit hit) {
        return new HitsRequests(rule, hit, OptionalLong.empty());
    }
}
