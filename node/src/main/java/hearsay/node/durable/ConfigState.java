package hearsay.node.durable;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.BackoffSupervisorStrategy;
import akka.actor.typed.SupervisorStrategy;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.state.javadsl.CommandHandlerWithReply;
import akka.persistence.typed.state.javadsl.DurableStateBehaviorWithEnforcedReplies;
import akka.persistence.typed.state.javadsl.ReplyEffect;
import akka.util.ByteString;
import java.io.IOException;
import java.time.Duration;

/// The durable state actor for one nodes.conf or sentinel.conf in [ClusterStore].
///
/// The state is the file's bytes rather than its text, because an operator's sentinel.conf may have
/// any encoding. The actor stops if the store fails; its parent gets the cause by watching it.
final class ConfigState
        extends DurableStateBehaviorWithEnforcedReplies<ConfigState.Command, ByteString> {

    sealed interface Command {}

    /// Requests the current state, which is empty if the file does not exist.
    record Read(ActorRef<ByteString> replyTo) implements Command {}

    /// Replaces the state. The reply is sent once the new state survives a power failure.
    record Write(ByteString content, ActorRef<Done> replyTo) implements Command {}

    /// Fails without logging. The node reports the reason in one line, and Akka would precede it
    /// with a stack trace.
    private static final BackoffSupervisorStrategy FAIL_QUIETLY =
            SupervisorStrategy.restartWithBackoff(Duration.ZERO, Duration.ZERO, 0)
                    .withMaxRestarts(0)
                    .withLoggingEnabled(false);

    ConfigState(PersistenceId id) {
        super(id, FAIL_QUIETLY);
    }

    /// Returns the operating system's message for an I/O failure, or else a description of the root
    /// cause.
    static String reasonOf(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && !(root instanceof IOException)) root = root.getCause();
        return root instanceof IOException && root.getMessage() != null
                ? root.getMessage()
                : root.toString();
    }

    @Override
    public String durableStateStorePluginId() {
        return ClusterStore.PLUGIN;
    }

    @Override
    public ByteString emptyState() {
        return ByteString.emptyByteString();
    }

    @Override
    public CommandHandlerWithReply<Command, ByteString> commandHandler() {
        return newCommandHandlerWithReplyBuilder()
                .forAnyState()
                .onCommand(Read.class, (state, read) -> Effect().reply(read.replyTo, state))
                .onCommand(Write.class, this::onWrite)
                .build();
    }

    private ReplyEffect<ByteString> onWrite(Write write) {
        return Effect().persist(write.content).thenReply(write.replyTo, _ -> Done.done());
    }
}
