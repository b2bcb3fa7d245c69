/// Atomic slot migration in a node: runs the state machines of `hearsay.gossip.migration` against
/// the node's links, keys and cluster membership.
@org.jspecify.annotations.NullMarked
package hearsay.node.slotmigration;
