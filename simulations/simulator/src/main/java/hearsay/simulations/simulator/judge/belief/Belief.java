package hearsay.simulations.simulator.judge.belief;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.SlotSet;

/// A node's view of another node or of itself: a line of CLUSTER NODES without the timestamps.
///
/// @param master the name of its master; "" if it has none
/// @param slots the slots that it serves
/// @param isLinked whether there is a connection to it
public record Belief(
        boolean isMaster,
        String master,
        Health health,
        long configEpoch,
        SlotSet slots,
        boolean isLinked) {}
