package hearsay.simulations.actors;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.ConfigFactory;
import hearsay.client.actor.NodeEvent;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeMessage.Execute;
import hearsay.client.actor.NodeMessage.GetView;
import hearsay.client.actor.NodeMessage.Subscribe;
import hearsay.client.actor.NodeView;
import hearsay.client.connection.Reply;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/// A test kit for each test, and shorthands for talking to its nodes.
abstract class ActorFixture {

    static final Duration TIMEOUT = Duration.ofSeconds(60);

    final ActorTestKit testKit =
            ActorTestKit.create(
                    ConfigFactory.parseString(
                            """
                            akka.actor.testkit.typed { single-expect-default = 30s, default-timeout = 30s }
                            """));

    @AfterEach
    void shutDownTestKit() {
        testKit.shutdownTestKit();
    }

    <V extends NodeView> V view(ActorRef<NodeMessage> node, Class<V> type) {
        var views = testKit.createTestProbe(NodeView.class);
        node.tell(new GetView(views.ref()));
        return views.expectMessageClass(type);
    }

    TestProbe<NodeEvent> subscribe(ActorRef<NodeMessage> node) {
        var events = testKit.createTestProbe(NodeEvent.class);
        node.tell(new Subscribe(events.ref()));
        return events;
    }

    /// Returns the events up to and including the first one with this name.
    static List<NodeEvent> until(String name, TestProbe<NodeEvent> events) {
        return events.fishForMessage(
                TIMEOUT,
                event ->
                        event.name().equals(name)
                                ? FishingOutcomes.complete()
                                : FishingOutcomes.continueAndCollect());
    }

    /// One connection to a node.
    final class Client {

        final TestProbe<Reply> replies = testKit.createTestProbe();
        private final ActorRef<NodeMessage> node;

        Client(ActorRef<NodeMessage> node) {
            this.node = node;
        }

        void send(String command) {
            node.tell(new Execute(List.of(command.split(" ")), replies.ref()));
        }

        String next() {
            var reply = replies.receiveMessage();
            return reply instanceof Reply.Bulk ? reply.text() : reply.pretty();
        }

        String call(String command) {
            send(command);
            return next();
        }

        void awaitReply(String command, String part) {
            replies.awaitAssert(TIMEOUT, () -> assertThat(call(command)).contains(part));
        }
    }
}
