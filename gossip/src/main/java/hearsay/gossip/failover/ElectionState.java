package hearsay.gossip.failover;

import hearsay.gossip.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Where a replica stands in its own attempt to replace its master.
sealed interface ElectionState {

    /// No attempt is under way or was made lately.
    record Idle() implements ElectionState {}

    /// The election is planned; replicas with more data have until `startsAtMillis` to go first.
    ///
    /// @param forOthersMillis how much of the delay is for the replicas of other masters
    record Delayed(long startsAtMillis, int rank, long forOthersMillis) implements ElectionState {

        /// The same with as much time for the others as they need now.
        Delayed withOthers(long millis) {
            return millis == forOthersMillis
                    ? this
                    : new Delayed(startsAtMillis + millis - forOthersMillis, rank, millis);
        }
    }

    /// Votes were asked for under `epoch`; what arrives after `expiresAtMillis` is void.
    ///
    /// @param voters in the order of their ids
    record AwaitingVotes(long epoch, long expiresAtMillis, long retryAtMillis, List<NodeId> voters)
            implements ElectionState {

        public AwaitingVotes {
            voters = List.copyOf(voters);
        }

        AwaitingVotes with(NodeId voter) {
            int found = Collections.binarySearch(voters, voter);
            if (found >= 0) return this;
            var more = new ArrayList<>(voters);
            more.add(-found - 1, voter);
            return new AwaitingVotes(epoch, expiresAtMillis, retryAtMillis, more);
        }
    }

    /// No replica won in time, or it was never begun in time; not again before `retryAtMillis`.
    ///
    /// @param epoch of the election; 0 if it was never begun
    record Expired(long retryAtMillis, long epoch, int votes) implements ElectionState {}
}
