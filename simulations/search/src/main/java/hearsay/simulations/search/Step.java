package hearsay.simulations.search;

import hearsay.simulations.faults.fault.MessageType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// An action of a trial, which may consist of several faults.
///
/// @param event the type of event or message that triggers it from its time on; empty if its time
///   does
/// @param node the port of the node that it is done to
/// @param other the port of a second node: the end of a link, a new master, or a node to meet
/// @param millis how long it lasts, or the time between its parts
/// @param variant chooses among the forms that its kind has
/// @param held the type of message that it holds; empty for the other kinds
record Step(
        StepKind kind,
        int atMillis,
        String event,
        int node,
        int other,
        int millis,
        int variant,
        String held) {

    private static final String SELECT = "SELECT";
    private static final List<String> WRITES = List.of("RPUSH", "APPEND", "SADD");
    static final int WRITE_TYPES = WRITES.size();

    Step(StepKind kind, int atMillis, String event, int node, int other, int millis, int variant) {
        this(kind, atMillis, event, node, other, millis, variant, "");
    }

    /// @param type below [#WRITE_TYPES]
    static Step write(int atMillis, int node, int type, boolean isInOtherDatabase) {
        return new Step(
                StepKind.WRITE,
                atMillis,
                "",
                node,
                node,
                0,
                2 * type + (isInOtherDatabase ? 1 : 0));
    }

    /// Returns this step with another trigger.
    Step at(int newMillis, String newEvent) {
        return new Step(kind, newMillis, newEvent, node, other, millis, variant, held);
    }

    Step lasting(int newMillis) {
        return new Step(kind, atMillis, event, node, other, newMillis, variant, held);
    }

    /// Names the sort of this step, and its database. Each type of held message is a sort of its
    /// own.
    Stream<String> actions() {
        String sort = (kind.action() + " " + held).strip();
        return selectsDatabase() ? Stream.of(sort, SELECT) : Stream.of(sort);
    }

    /// Returns what is left of this step without one of the [#actions].
    Optional<Step> without(String action) {
        if (actions().noneMatch(action::equals)) return Optional.of(this);
        return action.equals(SELECT)
                ? Optional.of(write(atMillis, node, variant / 2, false))
                : Optional.empty();
    }

    private boolean selectsDatabase() {
        return kind == StepKind.WRITE && variant % 2 == 1;
    }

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
            case FAILOVER -> now(failover(setting));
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
            case PROMOTE -> now(send(node, "REPLICAOF NO ONE"));
            case REPARENT -> now(send(node, "REPLICAOF host-of:%1$s %1$s".formatted(other)));
            case SAVE -> now(send(node, variant < 3 ? "BGSAVE" : "BGREWRITEAOF"));
            case WRITE -> now(send(node, write(setting)));
            case HOLD_MESSAGE -> now(holdMessage(setting) + lasting);
        };
    }

    private String failover(Setting setting) {
        if (setting.isCluster()) return send(node, "CLUSTER FAILOVER");
        if (setting.hasSentinels()) return "failover = master of slot 0";
        String successor = variant < 2 ? "" : "TO host-of:%1$s %1$s FORCE ".formatted(other);
        return send(node, "FAILOVER %sTIMEOUT %s".formatted(successor, millis));
    }

    /// The values differ but have one length, so that two histories can reach the same offset. Each
    /// write stays visible after later ones.
    private String write(Setting setting) {
        String command = WRITES.get(variant / 2 % WRITE_TYPES);
        String key =
                command.toLowerCase(Locale.ROOT)
                        + (setting.isCluster()
                                ? "{%s}".formatted(Setting.tagOf(setting.slotOf(node)))
                                : "");
        String value = "%s-%s".formatted(node, 100_000 + atMillis);
        if (!selectsDatabase()) return String.join(" ", command, key, value);
        return "EVAL \\\"redis.call('SELECT', 5) return redis.call('%s', KEYS[1], '%s')\\\" 1 %s"
                .formatted(command, value, key);
    }

    private String holdMessage(Setting setting) {
        String everyone = setting.hasSentinels() ? "\"all, all sentinels\"" : "all";
        // A hold that waits for a message of its own type is aimed at the next one.
        boolean isSingle = variant < 2 || event.equals(held);
        return "hold = %s, type = %s%s"
                .formatted(
                        variant == 3 && !isSingle ? node : everyone,
                        held,
                        isSingle ? ", count = 1" : "");
    }

    private List<String> now(String fault) {
        if (event.isEmpty()) return inTurn(fault);
        // An atomic migration has several messages of this type.
        int nth = event.equals(MessageType.SYNCSLOTS.keyword()) ? 1 + millis % 5 : 1;
        return List.of(
                "{ on = %s, nth = %s, from = %sms, times = 1, %s }"
                        .formatted(event, nth, atMillis, fault));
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
