package hearsay.client.actor;

import static java.util.Objects.requireNonNull;

import akka.actor.typed.ActorRef;
import hearsay.client.connection.Reply;
import java.util.List;

/// A message to a node or a Sentinel.
///
/// These messages are local: they have no serializer, and a node does not handle one whose
/// `replyTo` is in another actor system.
public sealed interface NodeMessage {

    /// Returns the actor that receives the answers.
    ActorRef<?> replyTo();

    /// Executes a command, with the same access control and redirects as on a TCP connection.
    ///
    /// Each `replyTo` is one connection, which lasts until that actor stops. It has its own user,
    /// transaction and subscriptions, and gets its replies in order. Once the node has closed the
    /// connection, each unanswered or later command gets a failure with the code `CLOSED`.
    ///
    /// @param command the name and the arguments, which are sent in UTF-8
    record Execute(List<String> command, ActorRef<Reply> replyTo) implements NodeMessage {
        public Execute {
            command = List.copyOf(command);
            requireNonNull(replyTo, "replyTo");
            if (command.isEmpty())
                throw new IllegalArgumentException("a command needs a name, but the list is empty");
        }
    }

    /// Asks for the node's current view. It needs no authentication.
    record GetView(ActorRef<NodeView> replyTo) implements NodeMessage {
        public GetView {
            requireNonNull(replyTo, "replyTo");
        }
    }

    /// Subscribes to the node's future events, until the subscriber or the node stops. It needs no
    /// authentication, and repeating it has no effect.
    record Subscribe(ActorRef<NodeEvent> replyTo) implements NodeMessage {
        public Subscribe {
            requireNonNull(replyTo, "replyTo");
        }
    }
}
