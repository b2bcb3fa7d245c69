package hearsay.simulations.actors;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorIdentity;
import akka.actor.Identify;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.pattern.Patterns;
import com.typesafe.config.ConfigFactory;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeMessage.Execute;
import hearsay.client.actor.NodeMessage.GetView;
import hearsay.client.actor.NodeMessage.Subscribe;
import hearsay.client.connection.Reply;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests two actor systems that trust each other and even allow Java serialization.
class RemotingIT {

    private static final String CONFIG =
            """
            akka.actor { provider = remote, allow-java-serialization = on }
            akka.actor.testkit.typed { single-expect-default = 30s, default-timeout = 30s }
            akka.remote.artery.canonical { hostname = 127.0.0.1, port = 0 }
            """;
    private static final List<String> WRITE = List.of("SET", "a", "1");

    private final ActorTestKit home =
            ActorTestKit.create("home", ConfigFactory.parseString(CONFIG));
    private final ActorTestKit peer =
            ActorTestKit.create("peer", ConfigFactory.parseString(CONFIG));
    private final ActorRef<NodeMessage> node = ActorRedis.spawn(home).node();
    private final TestProbe<Reply> replies = home.createTestProbe();

    @AfterEach
    void shutDownTestKits() {
        peer.shutdownTestKit();
        home.shutdownTestKit();
    }

    @Test
    void command_from_another_system_is_not_executed() {
        var remoteNode = export(node, home, peer);
        remoteNode.tell(new Execute(WRITE, export(replies.ref(), home, peer)));
        // Akka answers this later message on the same path, so the path works.
        var identity =
                Patterns.ask(Adapter.toClassic(remoteNode), new Identify(1), ActorFixture.TIMEOUT);
        assertThat(((ActorIdentity) identity.toCompletableFuture().join()).getActorRef())
                .isPresent();
        assertNothingWasWritten();
    }

    /// Such messages would arrive if the user bound a serializer to them.
    @Test
    void messages_with_a_remote_reply_address_are_unhandled() {
        var unhandled = home.createUnhandledMessageProbe();
        ActorRef<Object> remote = export(peer.createTestProbe().ref(), peer, home);
        List<NodeMessage> messages =
                List.of(
                        new Execute(WRITE, remote.narrow()),
                        new GetView(remote.narrow()),
                        new Subscribe(remote.narrow()));
        messages.forEach(node::tell);
        assertNothingWasWritten();
        for (var message : messages)
            assertThat(unhandled.receiveMessage().message()).isEqualTo(message);
    }

    private void assertNothingWasWritten() {
        node.tell(new Execute(List.of("DBSIZE"), replies.ref()));
        replies.expectMessage(new Reply.Int(0));
    }

    private static <T> ActorRef<T> export(ActorRef<T> ref, ActorTestKit from, ActorTestKit to) {
        String path = ActorRefResolver.get(from.system()).toSerializationFormat(ref);
        return ActorRefResolver.get(to.system()).resolveActorRef(path);
    }
}
