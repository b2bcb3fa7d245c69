package hearsay.simulations.search;

import java.util.ArrayList;
import java.util.List;

/// An action of a trial, which may consist of several faults.
///
/// @param event the type of event that triggers it from its time on; empty if its time does
/// @param node the port of the node that it is done to
/// @param other the port of a second node: the end of a link, a new master, or a node to meet
/// @param millis how long it lasts, or the time between its parts
/// @param variant chooses among the forms that its kind has
record Step(
        StepKind kind, int atMillis, String event, int node, int other, int millis, int variant) {

    /// Returns the faults in scenario syntax.
    List<String> toFaults(Setting setting) {
        String target = event.isEmpty() || variant % 2 == 0 ? Integer.toString(node) : "it";
        String lasting = ", for = %sms".formatted(millis);
        return switch (kind) {
            case CRASH -> now("crash = " + target + lasting);
            case CRASH_ALL -> now("crash = all" + lasting);
            case RESTORE -> now("restart = %s, disk = initial".formatted(target));
            case OPEN_SLOT -> openSlot(setting);
            case POWER_CUT -> now("power-cut = " + target + lasting);
            case STOP -> now("stop = " + target + lasting);
            case PAUSE -> now("pause = " + target + lasting);
            case SLOW_DISK ->
                    now(
                            "slow-disk = %s, sync = %sms"
                                            .formatted(
                                                    target,
                                                    setting.timeoutMillis() * 3 / 2 >> variant)
                                    + lasting);
            case ISOLATE ->
                    now(
                            "isolate = "
                                    + (variant < 2 ? target : "\"%s, %s\"".formatted(target, other))
                                    + lasting);
            case HOLD_LINK -> now("hold = %s to %s".formatted(target, other) + lasting);
            case HOLD_NODE -> now("hold = " + target + lasting);
            case RESET_LINKS -> now("reset-links = " + target);
            case FAILOVER ->
                    now(
                            setting.isCluster()
                                    ? send(node, "CLUSTER FAILOVER")
                                    : "failover = master of slot 0");
            case FORCED_FAILOVER -> now(send(node, "CLUSTER FAILOVER FORCE"));
            case TAKEOVER -> now(send(node, "CLUSTER FAILOVER TAKEOVER"));
            case REPLICATE -> now(replicate());
            case MEET -> now(meet());
            case MOVE_SOME_SLOTS -> now(moveSlots(Setting.BUSY_SLOTS));
            case MOVE_A_SHARD -> now(moveSlots(Setting.SMALL_SHARD));
            case REMOVE ->
                    inTurn(
                            send("all", "CLUSTER FORGET id-of:" + node),
                            send(node, "CLUSTER RESET SOFT"));
            case REJOIN ->
                    join(send(node, variant < 2 ? "CLUSTER RESET SOFT" : "CLUSTER RESET HARD"));
            case REPLACE -> join("restart = %s, disk = lost".formatted(node));
            case LOSE -> inTurn("crash = " + node, "restart = %s, disk = lost".formatted(node));
            case NEW_ADDRESS -> now("delete-pod = " + target);
            case SENTINEL_RESET ->
                    now(
                            send(
                                    Setting.FIRST_SENTINEL_PORT + variant % Setting.SENTINELS,
                                    "SENTINEL RESET *"));
            case MISCONFIGURE_REPLICA ->
                    now(
                            send(
                                    "any replica",
                                    variant < 2
                                            ? "REPLICAOF NO ONE"
                                            : "REPLICAOF 10.255.0.1 6379"));
        };
    }

    private List<String> now(String fault) {
        if (event.isEmpty()) return inTurn(fault);
        return List.of("{ on = %s, from = %sms, times = 1, %s }".formatted(event, atMillis, fault));
    }

    private List<String> inTurn(String... faults) {
        var lines = new ArrayList<String>();
        for (String fault : faults)
            lines.add(
                    "{ at = %sms, %s }"
                            .formatted(
                                    atMillis
                                            + lines.size() * Math.min(millis, Trial.MAX_GAP_MILLIS),
                                    fault));
        return lines;
    }

    private List<String> join(String first) {
        return variant % 2 == 0 ? inTurn(first, meet()) : inTurn(first, meet(), replicate());
    }

    private List<String> openSlot(Setting setting) {
        int slot = setting.slotOf(node);
        return inTurn(
                send(other, "CLUSTER SETSLOT %s IMPORTING id-of:%s".formatted(slot, node)),
                send(node, "CLUSTER SETSLOT %s MIGRATING id-of:%s".formatted(slot, other)));
    }

    private String meet() {
        return send(node, "CLUSTER MEET host-of:%1$s %1$s".formatted(other));
    }

    private String replicate() {
        return send(node, "CLUSTER REPLICATE id-of:" + other);
    }

    private String moveSlots(String slots) {
        return "move-slots = %s, slots = %s, method = %s"
                .formatted(node, slots, variant < 2 ? "auto" : "key-by-key");
    }

    private static String send(Object target, String command) {
        return "send = %s, command = \"%s\"".formatted(target, command);
    }
}
