package hearsay.simulations.dev.experiment.histories.runner;

import hearsay.simulations.faults.fault.Fault;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// An action that a history applies to both deployments. [HistoryKind] parses the text form.
public sealed interface Step {

    Fault CRASH = new Fault.Crash();
    Fault PAUSE = new Fault.Pause();

    /// Stalls connections to a process: in a cluster those of clients, and with Sentinels those of
    /// the other processes. Its own connections still work.
    Fault CUT =
            new Fault.Partition(Fault.Partition.Shape.DEAF, Fault.Partition.Clients.WITH_OTHERS);

    /// Injects [#CRASH], [#PAUSE], [#CUT] or a manual failover.
    record Inject(Fault fault, TargetProcess target) implements Step {}

    /// Reverts [#CRASH], [#PAUSE] or [#CUT].
    record Revert(Fault fault, TargetProcess target) implements Step {}

    /// CLUSTER REPLICATE, or REPLICAOF without cluster mode.
    record Replicate(TargetProcess node, TargetProcess master) implements Step {}

    /// CONFIG SET on a node, or SENTINEL SET on a Sentinel.
    ///
    /// @param target empty for all running nodes
    record Set(String name, String value, Optional<TargetProcess> target) implements Step {}

    /// Moves slots with their keys, as redis-cli does.
    record Move(int count, int first, TargetProcess to) implements Step {}

    /// Moves all slots of a master to another, which leaves an empty shard.
    record Drain(TargetProcess from, TargetProcess to) implements Step {}

    /// CLUSTER MEET, sent to `node`.
    record Meet(TargetProcess node, TargetProcess other) implements Step {}

    /// CLUSTER FORGET.
    ///
    /// @param observer the node that forgets; empty for all other running nodes
    record Forget(TargetProcess node, Optional<TargetProcess> observer) implements Step {}

    /// CLUSTER RESET, after FLUSHALL if the node is a master with keys.
    record ResetNode(TargetProcess node, boolean hard) implements Step {}

    /// Starts a node without its files, after killing it if it is running.
    record Wipe(TargetProcess node) implements Step {}

    /// CLUSTER FAILOVER on a replica and its master in turn, without a pause.
    record RepeatFailover(TargetProcess replica, int count) implements Step {}

    /// REPLICAOF NO ONE.
    record Promote(TargetProcess node) implements Step {}

    /// SENTINEL RESET.
    record Reset(TargetProcess sentinel) implements Step {}

    /// SENTINEL FAILOVER, during which the Sentinel crashes by means of SENTINEL SIMULATE-FAILURE.
    ///
    /// @param milestone `election` or `promotion`
    record CrashInFailover(TargetProcess sentinel, String milestone) implements Step {}

    /// Returns CLUSTER FAILOVER for a node, or SENTINEL FAILOVER for a Sentinel.
    static Step failover(TargetProcess target, Fault.ManualFailover.Kind kind) {
        return new Inject(new Fault.ManualFailover(kind), target);
    }

    /// Formats steps in the syntax of `--schedule`.
    static String format(List<Step> steps) {
        return steps.stream().map(Step::format).collect(Collectors.joining(", "));
    }

    default String format() {
        return switch (this) {
            case Inject(Fault.ManualFailover(_), var target) when target.isSentinel() ->
                    "failover by " + target;
            case Inject(Fault.ManualFailover(var kind), var target) ->
                    "failover "
                            + target
                            + (kind == Fault.ManualFailover.Kind.NORMAL
                                    ? ""
                                    : " " + kind.name().toLowerCase(Locale.ROOT));
            case Inject(var fault, var target) ->
                    (fault.equals(CRASH) ? "kill " : fault.equals(PAUSE) ? "pause " : "cut ")
                            + target;
            case Revert(var fault, var target) ->
                    (fault.equals(CRASH) ? "start " : fault.equals(PAUSE) ? "resume " : "mend ")
                            + target;
            case Replicate(var node, var master) -> "replicate " + node + " of " + master;
            case Set(var name, var value, var target) ->
                    "set " + name + " " + value + target.map(at -> " at " + at).orElse("");
            case Move(int count, int first, var to) ->
                    "move " + count + " slots from " + first + " to " + to;
            case Drain(var from, var to) -> "drain " + from + " to " + to;
            case Meet(var node, var other) -> "meet " + other + " at " + node;
            case Forget(var node, var observer) ->
                    "forget " + node + observer.map(at -> " at " + at).orElse("");
            case ResetNode(var node, boolean hard) -> "reset " + node + (hard ? " hard" : "");
            case Wipe(var node) -> "wipe " + node;
            case RepeatFailover(var replica, int count) ->
                    "failover " + replica + " " + count + " times";
            case Promote(var node) -> "promote " + node;
            case Reset(var sentinel) -> "reset by " + sentinel;
            case CrashInFailover(var sentinel, var milestone) ->
                    "crash " + sentinel + " after " + milestone;
        };
    }
}
