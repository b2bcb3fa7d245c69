package hearsay.node.remote;

import akka.actor.AbstractActor;
import akka.actor.Address;
import akka.actor.Props;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.io.Tcp;
import akka.io.TcpMessage;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import scala.util.control.NoStackTrace;

/// An idle TCP connection to another JVM's remoting port, used to detect failures that remoting
/// hides. It shows immediately that no JVM is listening, or that the JVM has died, because the
/// kernel then closes its connections. A hung JVM keeps the connection open.
///
/// Reports [Connected] when connected. Stops after reporting one [Disconnected], unless its parent
/// stops it first.
///
/// This is a classic actor because Akka I/O has no typed API: it identifies a new connection only
/// as the sender of `Connected`. Its parents and its own protocol are typed.
final class PeerProbe extends AbstractActor {

    sealed interface Event {}

    record Connected(long id) implements Event {}

    /// @param refused true if no JVM listens on the port, so it is gone rather than unresponsive
    record Disconnected(long id, boolean refused, String reason) implements Event {}

    private final long id;
    private final InetSocketAddress remote;
    private final Duration timeout;
    private final ActorRef<Event> replyTo;

    /// Starts a probe as a child of a typed actor.
    ///
    /// @param jvm the address of the other JVM's actor system
    /// @return the child, which accepts no messages
    static ActorRef<Void> spawn(
            akka.actor.typed.javadsl.ActorContext<?> parent,
            long id,
            Address jvm,
            Duration timeout,
            ActorRef<Event> replyTo) {
        var props = Props.create(PeerProbe.class, () -> new PeerProbe(id, jvm, timeout, replyTo));
        return Adapter.toTyped(Adapter.actorOf(parent, props));
    }

    private PeerProbe(long id, Address jvm, Duration timeout, ActorRef<Event> replyTo) {
        this.id = id;
        remote = new InetSocketAddress(jvm.getHost().orElse(""), jvm.getPort().orElse(0));
        this.timeout = timeout;
        this.replyTo = replyTo;
    }

    @Override
    public void preStart() {
        var connect = TcpMessage.connect(remote, null, List.of(), timeout, false);
        Tcp.get(getContext().getSystem()).getManager().tell(connect, getSelf());
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Tcp.Connected.class, _ -> onConnected())
                .match(Tcp.CommandFailed.class, this::onFailed)
                .match(Tcp.ConnectionClosed.class, _ -> onDisconnected(false, "connection closed"))
                .matchAny(_ -> {})
                .build();
    }

    private void onConnected() {
        getSender().tell(TcpMessage.register(getSelf()), getSelf());
        replyTo.tell(new Connected(id));
    }

    /// Handles a failed connect. Akka also reports its own timeout as a ConnectException, but
    /// without a stack trace.
    private void onFailed(Tcp.CommandFailed failed) {
        var cause = failed.cause().getOrElse(() -> null);
        boolean refused = cause instanceof ConnectException && !(cause instanceof NoStackTrace);
        onDisconnected(
                refused,
                refused ? "connection refused" : "no connection" + failed.causedByString());
    }

    private void onDisconnected(boolean refused, String reason) {
        replyTo.tell(new Disconnected(id, refused, reason));
        getContext().stop(getSelf());
    }
}
