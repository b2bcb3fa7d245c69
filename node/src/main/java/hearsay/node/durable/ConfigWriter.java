package hearsay.node.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.persistence.typed.PersistenceId;
import akka.util.ByteString;
import hearsay.node.config.ByteStrings;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.BackgroundIo;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Persists a node's cluster configuration or a Sentinel's state through a [ConfigState]. A node
/// must not announce a vote or a new epoch before it has received [Saved] for it.
///
/// This actor shares its parent's thread. It writes unsynced saves directly, because a write to the
/// page cache is no slower than waking another thread. Only synced saves block another thread.
///
/// Source: Redis Cluster specification, "Replica election and promotion" (nodes must store
/// currentEpoch and lastVoteEpoch before they reply).
public final class ConfigWriter extends AbstractBehavior<ConfigWriter.Command> {

    public sealed interface Command {}

    /// @param sync true if the text must survive a power failure; it always survives a process
    ///   crash
    public record Save(String text, boolean sync, ActorRef<Response> replyTo) implements Command {

        public byte[] bytes() {
            return ByteStrings.encode(text);
        }
    }

    private record WriteCompleted() implements Command {}

    public sealed interface Response {}

    /// The text has been written, and synced if requested. Replies arrive in the order of the
    /// saves.
    public record Saved() implements Response {}

    /// The save failed and no later save will be attempted. The node must exit, as Redis does.
    public record SaveFailed(String reason) implements Response {}

    private final AtomicFile file;
    private final ClusterStore store;
    private final PersistenceId id;
    private final ActorRef<ConfigState.Command> writer;
    private final ActorRef<Done> completionAdapter;
    private final Deque<Save> pendingSaves = new ArrayDeque<>();
    private @Nullable String failureReason;

    /// Reads the file directly. The simulator uses this to start a node within one event; a real
    /// process uses [ConfigRecovery].
    ///
    /// @return the text of nodes.conf, or "" if it does not exist
    public static String load(AtomicFile file) throws IOException {
        return new String(file.readIfExists(), UTF_8);
    }

    /// @param file a node's nodes.conf on a local disk, which must stay locked by [NodesConfLock];
    ///   blocking work runs on that disk's background I/O
    public static Behavior<Command> of(AtomicFile file) {
        return of(file, file.disk().background());
    }

    /// @param io runs the blocking disk operations
    public static Behavior<Command> of(AtomicFile file, BackgroundIo io) {
        return Behaviors.setup(context -> new ConfigWriter(context, file, io));
    }

    private ConfigWriter(ActorContext<Command> context, AtomicFile file, BackgroundIo io) {
        super(context);
        this.file = file;
        store = ClusterStore.of(context.getSystem());
        id = store.open(file, io);
        completionAdapter = context.messageAdapter(Done.class, _ -> new WriteCompleted());
        writer = context.spawn(new ConfigState(id), "writer", DispatcherSelector.sameAsParent());
        context.watch(writer);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Save.class, this::onSave)
                .onMessage(WriteCompleted.class, _ -> onWritten())
                .onSignal(ChildFailed.class, error -> onWriterFailed(error.getCause()))
                .onSignal(PostStop.class, _ -> onPostStop())
                .build();
    }

    private Behavior<Command> onSave(Save save) {
        if (failureReason != null) {
            save.replyTo.tell(new SaveFailed(failureReason));
            return this;
        }
        if (!save.sync && pendingSaves.isEmpty()) return writeUnsynced(save);
        pendingSaves.add(save);
        writer.tell(
                new ConfigState.Write(ByteString.fromArrayUnsafe(save.bytes()), completionAdapter));
        return this;
    }

    private Behavior<Command> writeUnsynced(Save save) {
        try {
            file.replaceUnsynced(save.bytes());
            save.replyTo.tell(new Saved());
        } catch (IOException error) {
            failureReason = ConfigState.reasonOf(error);
            save.replyTo.tell(new SaveFailed(failureReason));
        }
        return this;
    }

    private Behavior<Command> onWritten() {
        pendingSaves.remove().replyTo.tell(new Saved());
        return this;
    }

    private Behavior<Command> onWriterFailed(Throwable cause) {
        String reason = ConfigState.reasonOf(cause);
        failureReason = reason;
        for (var save : pendingSaves) save.replyTo.tell(new SaveFailed(reason));
        pendingSaves.clear();
        return this;
    }

    private Behavior<Command> onPostStop() {
        store.close(id);
        return this;
    }
}
