package hearsay.simulations.simulator.experiment.branch;

import hearsay.simulations.simulator.experiment.branch.FaultChoice.Parameter;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;

/// The menu of faults offered to the user: the most commonly requested faults of the scenario
/// language.
public final class FaultMenu {

    private static final Parameter CLIENTS =
            new Parameter(
                    "clients",
                    "The nodes that clients still reach.",
                    "everywhere",
                    List.of("everywhere", "with-targets", "with-others", "both-sides"));
    private static final Parameter PROBABILITY =
            new Parameter("probability", "The probability: 20%.", "20%", List.of());

    private static final Parameter COMMAND =
            new Parameter("command", "The commands to hit: INCR, or @write.", "@write", List.of());
    private static final Parameter TIMES =
            new Parameter("times", "The number of commands to hit: 1, 2, …", "1", List.of());

    private static final List<FaultChoice> ALL =
            List.of(
                    withDuration(
                            "crash", "Crash", "The process is killed; its disk stays as it is."),
                    withDuration(
                            "pause",
                            "Pause",
                            "The process pauses, as in a long garbage collection."),
                    withDuration(
                            "isolate",
                            "Cut off",
                            "The node can neither send to the others nor receive from them.",
                            CLIENTS),
                    new FaultChoice(
                            "drop-next-vote",
                            "Drop the next vote",
                            "The next vote that a master grants to a replica is dropped.",
                            "drop",
                            "all",
                            true,
                            List.of(
                                    new Parameter(
                                            "type",
                                            "The message type.",
                                            "auth-ack",
                                            List.of("auth-ack")),
                                    new Parameter(
                                            "count",
                                            "The number of messages: 1, 2, …",
                                            "1",
                                            List.of()))),
                    withDuration(
                            "slow-disk",
                            "Slow disk",
                            "Every fsync takes this long, which delays whatever must be on disk before it is sent.",
                            new Parameter(
                                    "sync", "The duration of an fsync: 2s.", "2s", List.of())),
                    withDuration(
                            "power-cut",
                            "Power cut",
                            "The machine loses power: unsynced data is lost."),
                    instantaneous(
                            "restart",
                            "Restart",
                            "The process is killed and started again.",
                            new Parameter(
                                    "disk",
                                    "Whether its files are still there.",
                                    "kept",
                                    List.of("kept", "lost"))),
                    withDuration(
                            "mute",
                            "Mute",
                            "Messages from the node are dropped; it still receives.",
                            CLIENTS),
                    withDuration(
                            "deaf",
                            "Deaf",
                            "Messages to the node are dropped; it still sends.",
                            CLIENTS),
                    withDuration(
                            "halves",
                            "Two halves",
                            "The network splits into two halves; the node is in the larger one.",
                            CLIENTS),
                    withDuration(
                            "delay",
                            "Slow network",
                            "Messages to and from the node are delayed.",
                            new Parameter(
                                    "latency",
                                    "The latency: 200ms, or from..to.",
                                    "200ms",
                                    List.of())),
                    withDuration(
                            "loss",
                            "Lossy network",
                            "Messages to and from the node are dropped at random.",
                            PROBABILITY),
                    instantaneous(
                            "reset-links",
                            "Reset connections",
                            "All connections of the node are reset; they may reconnect immediately."),
                    withDuration(
                            "drop-reply",
                            "Lose a reply",
                            "The node executes a command, and the connection closes before the reply.",
                            COMMAND,
                            TIMES),
                    withDuration(
                            "delay-reply",
                            "Delay a reply",
                            "The node executes a command, and the reply comes late.",
                            COMMAND,
                            TIMES,
                            new Parameter("by", "The delay: 3s.", "3s", List.of())),
                    withDuration(
                            "reset-connection",
                            "Reset before a command",
                            "The client's connection closes, and the command is not executed.",
                            COMMAND,
                            TIMES),
                    withDuration(
                            "silence",
                            "Go silent to clients",
                            "Clients stay connected, but the node neither executes nor answers."),
                    withDuration("full-disk", "Full disk", "Every write to the node's disk fails."),
                    withDuration(
                            "clock-jump",
                            "Clock jump",
                            "The node's clock is set forwards, or backwards.",
                            new Parameter("by", "The offset: 1h, or -1h.", "1h", List.of())),
                    instantaneous(
                            "failover",
                            "Manual failover",
                            "An operator sends CLUSTER FAILOVER to the replica.",
                            new Parameter(
                                    "kind",
                                    "The form of the command.",
                                    "normal",
                                    List.of("normal", "force", "takeover"))),
                    new FaultChoice(
                            "setting",
                            "Change a setting",
                            "The nodes get a CONFIG SET, which lasts until they restart.",
                            "send",
                            "all",
                            false,
                            List.of(
                                    new Parameter(
                                            "command",
                                            "The command, with the directive and its value.",
                                            "CONFIG SET cluster-node-timeout 5000",
                                            List.of()))),
                    new FaultChoice(
                            "heal",
                            "Heal everything",
                            "All faults are reverted: nodes restart and reach each other.",
                            "heal",
                            "all",
                            false,
                            List.of(
                                    new Parameter(
                                            "what",
                                            "The kind of faults to heal.",
                                            "everything",
                                            List.of(
                                                    "everything",
                                                    "network",
                                                    "processes",
                                                    "disks",
                                                    "clocks")))));

    private FaultMenu() {}

    /// Returns the faults for a world, in display order.
    public static List<FaultChoice> of(WorldPlan world) {
        if (world.sentinelPlan().isNone()) return ALL;
        String command =
                "SENTINEL SET %s down-after-milliseconds 5000".formatted(world.masterName(0));
        var choices = new ArrayList<>(ALL);
        choices.add(
                new FaultChoice(
                        "sentinel-setting",
                        "Change a Sentinel setting",
                        "The Sentinels get a SENTINEL SET.",
                        "send",
                        "all sentinels",
                        false,
                        List.of(
                                new Parameter(
                                        "command",
                                        "The command, with the option and its value.",
                                        command,
                                        List.of()))));
        return choices;
    }

    /// Returns the faults that every world has, in display order.
    public static List<FaultChoice> all() {
        return ALL;
    }

    private static FaultChoice withDuration(
            String keyword, String title, String description, Parameter... parameters) {
        return new FaultChoice(keyword, title, description, keyword, "", true, List.of(parameters));
    }

    private static FaultChoice instantaneous(
            String keyword, String title, String description, Parameter... parameters) {
        return new FaultChoice(
                keyword, title, description, keyword, "", false, List.of(parameters));
    }
}
