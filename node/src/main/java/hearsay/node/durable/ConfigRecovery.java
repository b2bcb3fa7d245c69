package hearsay.node.durable;

import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.persistence.typed.PersistenceId;
import akka.util.ByteString;
import hearsay.node.disk.AtomicFile;
import hearsay.node.remote.Jvm;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Recovers nodes.conf or sentinel.conf through Akka Persistence when a process starts.
///
/// Recovery precedes the node's own actor, because a process with a damaged file must exit before
/// it binds a port, and because sentinel.conf names that port. This actor starts a [ConfigState],
/// reads its recovered state and stops. Later changes go through a [ConfigWriter].
public final class ConfigRecovery extends AbstractBehavior<ByteString> {

    private final ClusterStore store;
    private final PersistenceId id;
    private final CompletableFuture<ByteString> result;

    /// Blocks until the state has been recovered, so it must not be called by an actor.
    ///
    /// @return the file's content, or an empty array if it does not exist
    /// @throws IOException with the operating system's message if the file cannot be read
    public static byte[] recover(Jvm jvm, AtomicFile file) throws IOException {
        var result = new CompletableFuture<ByteString>();
        jvm.spawnAnonymous(
                Behaviors.<ByteString>setup(context -> new ConfigRecovery(context, file, result)),
                Props.empty());
        try {
            return result.join().toArray();
        } catch (CompletionException failure) {
            throw new IOException(ConfigState.reasonOf(failure), failure);
        }
    }

    private ConfigRecovery(
            ActorContext<ByteString> context,
            AtomicFile file,
            CompletableFuture<ByteString> result) {
        super(context);
        this.result = result;
        store = ClusterStore.of(context.getSystem());
        id = store.open(file, file.disk().background());
        var state = context.spawn(new ConfigState(id), "state");
        context.watch(state);
        state.tell(new ConfigState.Read(context.getSelf()));
    }

    @Override
    public Receive<ByteString> createReceive() {
        return newReceiveBuilder()
                .onAnyMessage(this::onRecovered)
                .onSignal(ChildFailed.class, failed -> onFailed(failed.getCause()))
                .onSignal(PostStop.class, _ -> onPostStop())
                .build();
    }

    private Behavior<ByteString> onRecovered(ByteString content) {
        result.complete(content);
        return Behaviors.stopped();
    }

    private Behavior<ByteString> onFailed(Throwable cause) {
        result.completeExceptionally(cause);
        return Behaviors.stopped();
    }

    private Behavior<ByteString> onPostStop() {
        store.close(id);
        if (!result.isDone()) result.completeExceptionally(new IOException("Recovery was aborted"));
        return this;
    }
}
