package hearsay.node.remote;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import hearsay.node.remote.LinkMessage.Open;
import hearsay.node.remote.LinkMessage.Refused;
import java.util.HashMap;
import java.util.Map;

/// Forwards each `Open` to the endpoint of the node it names. If this JVM has no such endpoint, the
/// `Open` is refused, as the kernel refuses a connection to a port with no listener.
///
/// The receptionist cannot do this, because the bus must work between JVMs that are not in one Akka
/// cluster. This is the only path below `/user` that other JVMs may select; see
/// `trusted-selection-paths` in jvm.conf.
final class EndpointFinder extends AbstractBehavior<EndpointFinder.Command> {

    static final String NAME = "endpoints";

    sealed interface Command permits Open, Register, EndpointStopped {}

    /// Makes an endpoint reachable until it stops.
    record Register(int port, ActorRef<LinkMessage> endpoint) implements Command {}

    record EndpointStopped(int port, ActorRef<LinkMessage> endpoint) implements Command {}

    private final Map<Integer, ActorRef<LinkMessage>> endpoints = new HashMap<>();

    static Behavior<Command> create() {
        return Behaviors.setup(EndpointFinder::new);
    }

    /// Sends a request to the finder of a JVM. Only an actor selection gets through a quarantine,
    /// and selections have no typed equivalent.
    static void send(ActorContext<?> sender, Address jvm, Open request) {
        Adapter.toClassic(sender)
                .actorSelection(jvm + "/user/" + NAME)
                .tell(request, akka.actor.ActorRef.noSender());
    }

    private EndpointFinder(ActorContext<Command> context) {
        super(context);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder().onMessage(Command.class, this::on).build();
    }

    private Behavior<Command> on(Command command) {
        switch (command) {
            case Open open -> forward(open);
            case Register(int port, var endpoint) -> {
                endpoints.put(port, endpoint);
                getContext().watchWith(endpoint, new EndpointStopped(port, endpoint));
            }
            // A successor may already have registered for the port.
            case EndpointStopped(int port, var endpoint) -> endpoints.remove(port, endpoint);
        }
        return this;
    }

    private void forward(Open open) {
        var endpoint = endpoints.get(open.port());
        // Until it has begun to bootstrap, this JVM must not claim that it will join the asking
        // one.
        if (endpoint == null && open.port() == ClusterBootstrap.PORT) return;
        if (endpoint == null) {
            open.opener().tell(new Refused(open.connection()));
        } else {
            endpoint.tell(open);
        }
    }
}
