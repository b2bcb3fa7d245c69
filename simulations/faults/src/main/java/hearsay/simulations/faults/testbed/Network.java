package hearsay.simulations.faults.testbed;

import hearsay.simulations.faults.fault.Fault;

/// The network between the nodes of a testbed. Its faults overlap, and end one by one.
public interface Network {

    Effect cut(Cut cut);

    /// Keeps the traffic in the network until the effect ends.
    Effect hold(Target target);

    /// Is called only with the conditions for which the runtime has the capability.
    Effect impair(Target target, LinkCondition condition);

    /// Resets connections, and counts them. Needs [Capability#LINK_RESETS].
    Effect reset(Target target);

    /// Impairs only what the targets send.
    default Effect impairOutbound(Target target, LinkCondition condition) {
        throw new IllegalStateException("this network impairs only both directions");
    }

    /// Needs [Capability#BUS_MESSAGES].
    default Effect holdMessages(Target target, Fault.HoldMessages fault) {
        throw new IllegalStateException("this network does not see single messages");
    }

    /// Delivers up to `count` held messages on a route, and returns their number.
    default int releaseMessages(Route route, int count) {
        throw new IllegalStateException("this network does not see single messages");
    }
}
