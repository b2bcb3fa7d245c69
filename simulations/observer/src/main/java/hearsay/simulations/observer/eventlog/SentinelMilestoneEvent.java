package hearsay.simulations.observer.eventlog;

import hearsay.sentinel.model.InstanceAddress;
import hearsay.sentinel.model.Milestone;
import java.util.ArrayList;
import java.util.List;

/// A log entry for a milestone that a Sentinel has reached in a failover.
public record SentinelMilestoneEvent(Milestone milestone) implements EntryContent {

    public static final String ELECTED = "sentinel-elected";
    public static final String SEES_PROMOTION = "sentinel-sees-promotion";

    static final List<String> TYPES =
            List.of(
                    "sentinel-votes",
                    ELECTED,
                    "sentinel-orders-promotion",
                    SEES_PROMOTION,
                    "sentinel-switches",
                    "sentinel-gives-up");

    @Override
    public String type() {
        return switch (milestone) {
            case Milestone.Voted _ -> "sentinel-votes";
            case Milestone.Elected _ -> ELECTED;
            case Milestone.PromotionRequested _ -> "sentinel-orders-promotion";
            case Milestone.Promoted _ -> SEES_PROMOTION;
            case Milestone.Switched _ -> "sentinel-switches";
            case Milestone.Aborted _ -> "sentinel-gives-up";
        };
    }

    @Override
    public String text() {
        String subject = milestone.master() + " in epoch " + milestone.epoch();
        return switch (milestone) {
            case Milestone.Voted e ->
                    "votes for " + e.leader() + " to lead the failover of " + subject;
            case Milestone.Elected e ->
                    e.forced()
                            ? "leads the failover of " + subject + " by order"
                            : "is elected to lead the failover of %s, by %s of %s"
                                    .formatted(subject, e.votes(), e.voters());
            case Milestone.PromotionRequested e ->
                    "tells " + formatAddress(e.replica()) + " to become the master of " + subject;
            case Milestone.Promoted e ->
                    formatAddress(e.replica()) + " is the master of " + subject;
            case Milestone.Switched e ->
                    "switches from %s to %s for %s"
                            .formatted(formatAddress(e.from()), formatAddress(e.to()), subject);
            case Milestone.Aborted e ->
                    "gives up the failover of " + subject + ", in the state " + e.state();
        };
    }

    @Override
    public List<Detail> details() {
        List<Detail> details =
                new ArrayList<>(
                        List.of(
                                new Detail("master", milestone.master()),
                                new Detail("epoch", milestone.epoch())));
        if (milestone instanceof Milestone.Voted vote)
            details.add(new Detail("candidate", vote.leader()));
        return details;
    }

    private static String formatAddress(InstanceAddress address) {
        return address.ip() + ":" + address.port();
    }
}
