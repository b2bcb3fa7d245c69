/// Serves the messages of [hearsay.client.actor] in a node's actor. This package is not an API.
@org.jspecify.annotations.NullMarked
package hearsay.client.mailbox;
