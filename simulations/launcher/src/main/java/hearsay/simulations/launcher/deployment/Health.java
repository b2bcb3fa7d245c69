package hearsay.simulations.launcher.deployment;

import java.util.OptionalLong;

/// The health of a member.
///
/// @param link the state of a replica's link to its master
/// @param offset the replication offset, if the input shows it
public record Health(State state, Link link, OptionalLong offset) {

    public static final Health UP = new Health(State.UP, Link.UNKNOWN, OptionalLong.empty());

    /// Ordered from best to worst.
    public enum State {
        UP,
        /// At least one member cannot reach it, shown as `fail?` in CLUSTER NODES.
        SUSPECTED,
        FAILED
    }

    /// The state of a replication link. Ordered so that [Health#merge] can keep the greater of two
    /// reports.
    public enum Link {
        UNKNOWN,
        UP,
        DOWN
    }

    public Health with(State other) {
        return new Health(other, link, offset);
    }

    public Health with(Link other) {
        return new Health(state, other, offset);
    }

    public Health withOffset(OptionalLong other) {
        return new Health(state, link, other);
    }

    /// Combines two reports about one member. The worse state and link status win.
    public Health merge(Health other) {
        return new Health(
                state.compareTo(other.state) > 0 ? state : other.state,
                link.compareTo(other.link) > 0 ? link : other.link,
                other.offset.isPresent() ? other.offset : offset);
    }
}
