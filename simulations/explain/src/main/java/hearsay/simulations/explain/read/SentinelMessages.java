package hearsay.simulations.explain.read;

import hearsay.sentinel.model.InstanceAddress;
import hearsay.simulations.observer.serverlog.SentinelLine;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Converts a Sentinel's events to signals.
final class SentinelMessages {

    private static final Set<String> ROUTINE_TYPES =
            Set.of(
                    "+slave",
                    "+sentinel",
                    "+slave-reconf-inprog",
                    "+failover-state-select-slave",
                    "+failover-state-reconf-slaves",
                    "+script-child",
                    "-script-child");

    private SentinelMessages() {}

    /// Returns the meaning of an event; null if it is unknown or truncated.
    static @Nullable Message parse(String text) {
        return SentinelLine.read(text, SentinelMessages::toMessage).orElse(null);
    }

    private static @Nullable Message toMessage(SentinelLine line) {
        if (ROUTINE_TYPES.contains(line.type())) return Message.ROUTINE;
        return switch (line.type()) {
            case "+reset-master",
                    "-monitor",
                    "+failover-end-for-timeout",
                    "-slave-reconf-sent-timeout",
                    "+sentinel-invalid-addr",
                    "-script-error",
                    "-script-timeout" ->
                    Message.of(Signal.PROBLEM);
            case "+set",
                    "-odown",
                    "+config-update-from",
                    "+selected-slave",
                    "+failover-state-send-slaveof-noone",
                    "+slave-reconf-done",
                    "+slave-reconf-sent-be",
                    "+failover-end",
                    "+role-change",
                    "-role-change",
                    "-dup-sentinel",
                    "+sentinel-address-switch",
                    "+sentinel-address-update" ->
                    Message.of(Signal.REMARK);
            case "+tilt" -> Message.of(Signal.TILT);
            case "-tilt" -> Message.of(Signal.TILT_ENDED);
            case "+new-epoch" -> Message.of(Signal.NEW_EPOCH, Long.toString(line.epoch()));
            case "+vote-for-leader" ->
                    Message.of(Signal.LEADER_VOTE, line.leader(), Long.toString(line.epoch()));
            case "+monitor" -> about(Signal.MONITORS, line, Integer.toString(line.quorum()));
            case "+sdown" ->
                    byKind(line, Signal.MASTER_DOWN, Signal.REPLICA_DOWN, Signal.SENTINEL_DOWN);
            case "-sdown" -> byKind(line, Signal.MASTER_UP, Signal.REPLICA_UP, Signal.SENTINEL_UP);
            case "+odown" -> about(Signal.QUORUM_REACHED, line, "");
            case "+try-failover" -> about(Signal.FAILOVER_TRIED, line, "");
            case "+elected-leader" -> about(Signal.LEADER_ELECTED, line, "");
            case "+failover-state-wait-promotion" ->
                    about(Signal.PROMOTION_SENT, line, address(line.master()));
            case "+promoted-slave" -> about(Signal.PROMOTION_SEEN, line, address(line.master()));
            case "+switch-master" ->
                    Message.of(
                            Signal.MASTER_SWITCHED,
                            address(line.instance()),
                            line.masterName(),
                            address(line.master()));
            case "+slave-reconf-sent", "+convert-to-slave", "+fix-slave-config" ->
                    about(Signal.RECONFIGURES, line, "");
            case "+reboot" ->
                    line.isAboutMaster()
                            ? about(Signal.MASTER_REBOOTED, line, "")
                            : Message.of(Signal.PROBLEM);
            case String _ when line.isAbort() ->
                    about(Signal.FAILOVER_ABORTED, line, line.abortReason());
            default -> null;
        };
    }

    private static Message byKind(
            SentinelLine line, Signal master, Signal replica, Signal sentinel) {
        if (line.isAboutMaster()) return about(master, line, "");
        return line.isAboutSentinel()
                ? about(sentinel, line, line.instanceName())
                : about(replica, line, "");
    }

    private static Message about(Signal signal, SentinelLine line, String detail) {
        return Message.of(signal, address(line.instance()), line.masterName(), detail);
    }

    private static String address(InstanceAddress address) {
        return address.ip() + ":" + address.port();
    }
}
