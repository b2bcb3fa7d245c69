package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A period in which a node was down or out of reach, or in which a master was replaced.
final class Failure {

    final Node node;

    /// The events that reveal the failure, in the order of time. There is at least one.
    final List<Event> signs = new ArrayList<>();

    final List<ClusterOutage> clusterOutages = new ArrayList<>();
    boolean isMaster;
    @Nullable Promotion promotion;

    /// The first event that shows the node at work again.
    @Nullable Event recovery;

    Failure(Node node, Event firstSign) {
        this.node = node;
        signs.add(firstSign);
    }

    Event firstSign() {
        return signs.getFirst();
    }

    long startMillis() {
        return firstSign().millis();
    }

    Stream<Event> signs(Signal... signals) {
        return signs.stream().filter(sign -> sign.is(signals));
    }

    Optional<Event> first(Signal... signals) {
        return signs(signals).findFirst();
    }

    /// Returns the time of the recovery, or `otherwise` if the logs show none.
    long recoveryMillisOr(long otherwise) {
        return recovery == null ? otherwise : recovery.millis();
    }

    /// Returns the time at which the shard had a master again; the maximum if the logs show none.
    long repairedMillis() {
        return promotion != null ? promotion.event().millis() : recoveryMillisOr(Long.MAX_VALUE);
    }

    /// Returns the time of the last event that belongs to the failure, except a late recovery.
    long endMillis() {
        return repairedMillis() == Long.MAX_VALUE ? signs.getLast().lastMillis() : repairedMillis();
    }

    /// Returns whether the promotion was assigned to this failure only because the logs have no
    /// other.
    boolean isSuccessorGuessed() {
        return promotion != null
                && !promotion.former().equals(Optional.of(node))
                && !firstSign().equals(promotion.order().orElse(promotion.event()));
    }

    /// Returns whether Sentinels watch the node.
    boolean isUnderSentinels() {
        return first(Signal.MASTER_DOWN, Signal.MASTER_REBOOTED).isPresent()
                || (promotion != null && promotion.event().log().isSentinel())
                || (promotion != null
                        && promotion.event().line().text().contains("name=sentinel-"));
    }
}
