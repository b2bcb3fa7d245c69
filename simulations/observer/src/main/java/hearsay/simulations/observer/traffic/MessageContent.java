package hearsay.simulations.observer.traffic;

import java.util.List;
import java.util.Locale;

/// The description of a message. It has no key, value or password of a user.
///
/// @param text its type in the specification's terms, followed by its news
/// @param about the nodes that it reports on or votes for
/// @param details its fields, one in each line
public record MessageContent(Kind kind, String text, List<String> about, List<String> details) {
    public enum Kind {
        /// A heartbeat or a query that tells its receiver nothing new.
        ROUTINE,
        ROUTINE_REPLY,
        /// A master or a Sentinel tells a peer for the first time that a node does not answer.
        REPORT,
        /// A heartbeat with a new owner of slots, a new role or the end of a suspicion, or UPDATE.
        NEWS,
        FAIL,
        VOTE_REQUEST,
        VOTE,
        /// A request that changes its receiver, such as MEET, REPLICAOF or PSYNC.
        REQUEST,
        /// The keys of a MIGRATE.
        KEYS,
        /// MOVED, ASK or TRYAGAIN.
        REDIRECT,
        ASKING;

        public boolean isRoutine() {
            return this == ROUTINE || this == ROUTINE_REPLY;
        }

        public String keyword() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static MessageContent of(Kind kind, String text) {
        return new MessageContent(kind, text, List.of(), List.of());
    }
}
