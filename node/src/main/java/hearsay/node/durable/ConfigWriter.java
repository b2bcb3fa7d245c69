package hearsay.node.durable;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.ActorRef;
import akka.actor.typed.BackoffSupervisorStrategy;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.state.javadsl.CommandHandler;
import akka.persistence.typed.state.javadsl.DurableStateBehavior;
import akka.persistence.typed.state.javadsl.Effect;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.BackgroundIo;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Keeps a node's cluster configuration on disk, as a durable state of Akka Persistence in
/// [ClusterStore]. A node says nothing of a vote or a new epoch before it has [Saved] for it.
///
/// It shares the thread of the actor that starts it. What need not be synced it writes itself, at
/// once: what the operating system takes without asking the disk takes no longer than another
/// thread needs to wake up. Only a sync is waited for elsewhere.
///
/// Source: Redis Cluster specification, "Replica election and promotion" (nodes must store
/// currentEpoch and lastVoteEpoch before they reply).
public final class ConfigWriter extends AbstractBehavior<ConfigWriter.Command> {

    public sealed interface Command {}

    /// @param sync whether the text must survive a power cut; the end of the process it survives
    ///   anyway
    public record Save(String text, boolean sync, ActorRef<Answer> replyTo) implements Command {}

    private record Written() implements Command {}

    public sealed interface Answer {}

    /// The text is in the file, and on disk if that was asked for. Answered in the order of saves.
    public record Saved() implements Answer {}

    /// It is not, and no later save will be tried: the node must end, as Redis does.
    public record SaveFailed(String reason) implements Answer {}

    private final AtomicFile file;
    private final ClusterStore store;
    private final PersistenceId id;
    private final ActorRef<Write> writer;
    private final Deque<Save> inWriting = new ArrayDeque<>();
    private @Nullable String failure;

    /// What is there when a node starts, read on the caller's thread before any actor is.
    ///
    /// @return the text of nodes.conf, "" when there is none
    public static String load(AtomicFile file) throws IOException {
        return new String(file.readIfThere(), UTF_8);
    }

    /// @param file nodes.conf of one node on a disk of this machine, to be held by [NodesLock] all
    ///   the while; that disk's background waits for it
    public static Behavior<Command> of(AtomicFile file) {
        return of(file, file.disk().background());
    }

    /// @param io waits for the disk
    public static Behavior<Command> of(AtomicFile file, BackgroundIo io) {
        return Behaviors.setup(context -> new ConfigWriter(context, file, io));
    }

    private ConfigWriter(ActorContext<Command> context, AtomicFile file, BackgroundIo io) {
        super(context);
        this.file = file;
        store = ClusterStore.of(Adapter.toClassic(context.getSystem()));
        id = store.open(file, io);
        writer =
                context.spawn(
                        new Writer(id, context.getSelf()),
                        "writer",
                        DispatcherSelector.sameAsParent());
        context.watch(writer);
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Save.class, this::save)
                .onMessage(Written.class, written -> written())
                .onSignal(ChildFailed.class, failed -> failed(failed.getCause()))
                .onSignal(PostStop.class, stopped -> stopped())
                .build();
    }

    private Behavior<Command> save(Save save) {
        if (failure != null) {
            save.replyTo.tell(new SaveFailed(failure));
            return this;
        }
        if (!save.sync && inWriting.isEmpty()) return writeAtOnce(save);
        inWriting.add(save);
        writer.tell(new Write(save.text));
        return this;
    }

    private Behavior<Command> writeAtOnce(Save save) {
        try {
            file.replaceUnsynced(save.text.getBytes(UTF_8));
            save.replyTo.tell(new Saved());
        } catch (IOException failed) {
            failure = reasonOf(failed);
            save.replyTo.tell(new SaveFailed(failure));
        }
        return this;
    }

    private Behavior<Command> written() {
        inWriting.remove().replyTo.tell(new Saved());
        return this;
    }

    private Behavior<Command> failed(Throwable cause) {
        String reason = reasonOf(cause);
        failure = reason;
        for (var save : inWriting) save.replyTo.tell(new SaveFailed(reason));
        inWriting.clear();
        return this;
    }

    /// The operating system's words, if it was the disk that failed.
    private static String reasonOf(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && !(root instanceof IOException)) root = root.getCause();
        return root instanceof IOException && root.getMessage() != null
                ? root.getMessage()
                : root.toString();
    }

    private Behavior<Command> stopped() {
        store.close(id);
        return this;
    }

    private record Write(String text) {}

    /// The durable state itself: the text as it is on disk.
    private static final class Writer extends DurableStateBehavior<Write, String> {

        /// The node says why it ends, in a line; Akka would write a stack trace before.
        private static final BackoffSupervisorStrategy FAIL_QUIETLY =
                SupervisorStrategy.restartWithBackoff(Duration.ZERO, Duration.ZERO, 0)
                        .withMaxRestarts(0)
                        .withLoggingEnabled(false);

        private final ActorRef<Command> keeper;

        Writer(PersistenceId id, ActorRef<Command> keeper) {
            super(id, FAIL_QUIETLY);
            this.keeper = keeper;
        }

        @Override
        public String durableStateStorePluginId() {
            return ClusterStore.PLUGIN;
        }

        @Override
        public String emptyState() {
            return "";
        }

        @Override
        public CommandHandler<Write, String> commandHandler() {
            return newCommandHandlerBuilder()
                    .forAnyState()
                    .onCommand(
                            Write.class,
                            write ->
                                    Effect()
                                            .persist(write.text)
                                            .thenRun(text -> keeper.tell(new Written())))
                    .build();
        }
    }
}
