/// The messages with which an actor is a client of a node or a Sentinel in its own actor system.
@org.jspecify.annotations.NullMarked
package hearsay.client.actor;
