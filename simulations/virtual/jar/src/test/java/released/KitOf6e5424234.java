package released;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterOptions;
import hearsay.simulations.junit.MessageType;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/// A program for the test kit of 6e5424234. Never change it to make a test pass.
public final class KitOf6e5424234 {

    private KitOf6e5424234() {}

    public static void main(String[] arguments) throws IOException {
        try (var cluster = Cluster.start(new ClusterOptions(3, 1, 60_000, List.of()))) {
            recordMessages(cluster);
            listLostWrites(cluster);
        }
    }

    private static void recordMessages(Cluster cluster) {
        var protocol = cluster.protocol();
        var sender = cluster.master(0);
        var receiver = cluster.master(16383);
        var view = protocol.view(receiver, sender);
        System.out.println("master: " + view.isMaster() + ", slots: " + view.slots().cardinality());

        var published = protocol.messages(MessageType.PUBLISH).from(sender).to(receiver);
        var drop = cluster.bus().to(receiver).times(1).drop(MessageType.PUBLISH);
        sender.call("PUBLISH", "news", "first");
        drop.awaitCaught(1);
        System.out.println("dropped: " + published.next().text("message"));

        published.hold();
        sender.call("PUBLISH", "news", "second");
        var held = published.where(message -> message.is("held")).next().deliver();
        System.out.println("held: " + held.text("message"));
        System.out.println(
                "route: " + (held.from() == sender.port() && held.to() == receiver.port()));
        cluster.heal();

        protocol.clear();
        published.never(Duration.ofMillis(10));
        System.out.println("after clear: " + published.list().size());
    }

    private static void listLostWrites(Cluster cluster) throws IOException {
        var promotions = cluster.protocol().events("takeover");
        var loss = cluster.loseWrites("master of key b");
        try (var client = new Socket("127.0.0.1", cluster.master(0).port())) {
            client.getOutputStream().write("INCR b\r\n".getBytes(UTF_8));
            System.out.println(
                    "reply: " + new String(client.getInputStream().readNBytes(2), UTF_8));
            loss.failover();
        }
        System.out.println(
                "connections: "
                        + loss.connections().size()
                        + ", commands: "
                        + loss.commands().size());
        System.out.println("promoted: " + (promotions.next().from() == cluster.master(0).port()));
    }
}
