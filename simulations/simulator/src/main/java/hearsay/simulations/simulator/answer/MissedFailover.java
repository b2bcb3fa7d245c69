package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.Optional;

/// No replica took over from a lost master.
///
/// @param nodes the masters that were down, the Sentinels that suspected it, or its outdated
///   replicas, as the reason has them
/// @param refusal the first vote that was refused to one of its replicas, with the voter as the
///   only node
/// @param hasReturned whether the master served again
/// @param neededOperator whether a forced failover replaced the master in the end
public record MissedFailover(
        String master,
        Reason reason,
        List<String> nodes,
        int masterCount,
        Optional<State.VoteRefused> refusal,
        boolean hasReturned,
        boolean neededOperator) {

    public enum Reason {
        NO_REPLICA,
        NO_MAJORITY,
        VOTE_REFUSED,
        SLOW_LOOKUPS,
        TILT,
        NO_QUORUM,
        NO_LEADER,
        STANDALONE,
        UNDETECTED,
        BACK_IN_TIME,
        REPLICAS_DOWN,
        OUTDATED,
        NO_ELECTION_WON,
        FORBIDDEN,
        PROMOTION_UNCONFIRMED,
        NO_GOOD_REPLICA,
        UNKNOWN
    }

    public String describe(WorldPlan world) {
        if (reason == Reason.NO_REPLICA)
            return "No failover is possible, because %s has no replica.".formatted(master);
        String voters = world.isCluster() ? "majority of masters" : "quorum of Sentinels";
        String obstacle =
                switch (reason) {
                    case NO_MAJORITY ->
                            ": %s of %s masters %s down, and only a majority of them can elect one"
                                    .formatted(
                                            nodes.size(),
                                            masterCount,
                                            hasReturned ? "were" : "are");
                    case VOTE_REFUSED ->
                            ": " + nodes.getFirst() + " " + StateText.of(refusal.orElseThrow());
                    case SLOW_LOOKUPS ->
                            ": slow DNS lookups put Sentinels into TILT mode, in which they find no master down";
                    case TILT -> ": Sentinels were in TILT mode, in which they find no master down";
                    case NO_QUORUM ->
                            ": %s Sentinels found %s down, but none got a quorum to confirm it"
                                    .formatted(nodes.size(), master);
                    case NO_LEADER ->
                            ": no Sentinel got the votes of a majority of those that it knows, even if they are down or were replaced. Each tries again after %s, which is twice the failover-timeout"
                                    .formatted(
                                            Durations.format(
                                                    world.sentinelPlan()
                                                            .failoverTimeout()
                                                            .multipliedBy(2)));
                    case STANDALONE -> ": nothing replaces a standalone master";
                    case UNDETECTED -> ": no %s agreed that %s was down".formatted(voters, master);
                    case BACK_IN_TIME ->
                            ": %s is back before a %s has found it down".formatted(master, voters);
                    case REPLICAS_DOWN -> ": the replicas of %s were down too".formatted(master);
                    case OUTDATED ->
                            ": the data of %s is too old for cluster-replica-validity-factor"
                                    .formatted(Words.list(nodes));
                    case NO_ELECTION_WON -> ": no election was won in time";
                    case FORBIDDEN ->
                            ": the replicas of %s have cluster-replica-no-failover yes"
                                    .formatted(master);
                    case PROMOTION_UNCONFIRMED ->
                            ": the chosen replica did not confirm its promotion, for which it must accept MULTI, SLAVEOF, CONFIG and CLIENT";
                    case NO_GOOD_REPLICA ->
                            ": the Sentinels found no replica that they may promote";
                    case NO_REPLICA, UNKNOWN -> "";
                };
        return "No replica takes over from %s%s%s."
                .formatted(master, neededOperator ? " by itself" : "", obstacle);
    }

    /// Returns a sentence fragment; "" if no remedy is known.
    String remedy(WorldPlan world) {
        return switch (reason) {
            case NO_REPLICA ->
                    world.isStandalone() ? "a replica and Sentinels" : "a replica for each master";
            case NO_MAJORITY ->
                    masterCount < 3
                            ? "at least three masters"
                            : "spreading the masters so that no single failure affects half of them";
            case VOTE_REFUSED -> "an operator's CLUSTER FAILOVER TAKEOVER";
            case SLOW_LOOKUPS -> "addresses instead of hostnames";
            case NO_QUORUM -> "links, passwords and ACLs that let the Sentinels ask each other";
            case NO_LEADER ->
                    "a majority of Sentinels that survives this fault, and SENTINEL RESET after one is replaced";
            default -> "";
        };
    }
}
