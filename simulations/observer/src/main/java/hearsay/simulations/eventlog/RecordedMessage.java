package hearsay.simulations.eventlog;

import hearsay.gossip.bus.BusMessage;

/// A recorded cluster bus message.
///
/// @param arrivedNanos [#NEVER] if it was lost
/// @param from the sender's name
/// @param to the recipient's name
public record RecordedMessage(
        long sentNanos, long arrivedNanos, String from, String to, BusMessage message) {

    public static final long NEVER = Long.MAX_VALUE;

    public RecordedMessage {
        if (arrivedNanos < sentNanos)
            throw new IllegalArgumentException("arrived before it was sent");
    }

    public boolean isLost() {
        return arrivedNanos == NEVER;
    }

    /// Returns whether the message drives a decision. The others, hundreds of PINGs and PONGs per
    /// second, only keep nodes up to date.
    public static boolean isDecisive(BusMessage message) {
        return switch (message.type()) {
            case FAIL, VOTE_REQUEST, VOTE, UPDATE, MANUAL_FAILOVER_START, MEET -> true;
            case PING, PONG, PUBLISH, PUBLISH_SHARD, MODULE -> false;
        };
    }

    /// Describes the message in the specification's terms: `FAIL about 7000`, `FAILOVER_AUTH_ACK in
    /// epoch 7`.
    public String text(NodeNames names) {
        long epoch = message.header().currentEpoch();
        return switch (message) {
            case BusMessage.Ping ping -> "PING";
            case BusMessage.Pong pong -> "PONG";
            case BusMessage.Meet meet -> "MEET";
            case BusMessage.Fail fail -> "FAIL about " + names.of(fail.failing());
            case BusMessage.Publish publish -> "PUBLISH";
            case BusMessage.PublishShard publish -> "PUBLISHSHARD";
            case BusMessage.VoteRequest request -> "FAILOVER_AUTH_REQUEST in epoch " + epoch;
            case BusMessage.Vote vote -> "FAILOVER_AUTH_ACK in epoch " + epoch;
            case BusMessage.Update update ->
                    "UPDATE about %s, config epoch %s"
                            .formatted(names.of(update.node()), update.configEpoch());
            case BusMessage.ManualFailoverStart start -> "MFSTART";
            case BusMessage.Module module -> "MODULE";
        };
    }
}
