package hearsay.node.remote;

import akka.actor.typed.ActorRef;
import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.remote.LinkMessage.ConnectionId;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Generates seeded random messages of every type, with fields covering their full ranges.
final class RandomMessages {

    private final RandomGenerator random;

    RandomMessages(RandomGenerator random) {
        this.random = random;
    }

    LinkMessage linkMessage(ActorRef<LinkMessage> sender) {
        var connection = new ConnectionId(random.nextLong(), random.nextLong());
        return switch (random.nextInt(10)) {
            case 0 -> new LinkMessage.Open(connection, random.nextInt(65_536), sender);
            case 1 -> new LinkMessage.Accepted(connection, sender);
            case 2 -> new LinkMessage.Refused(connection);
            case 3 -> new LinkMessage.Closed(connection, random.nextBoolean());
            case 4 -> new LinkMessage.Ack(connection, random.nextBoolean(), random.nextLong());
            default ->
                    new LinkMessage.Envelope(
                            connection,
                            random.nextBoolean(),
                            random.nextLong(),
                            busMessage(),
                            sender);
        };
    }

    BusMessage busMessage() {
        var header = header();
        return switch (random.nextInt(10)) {
            case 0 -> new BusMessage.Ping(header, gossip(), extensions());
            case 1 -> new BusMessage.Pong(header, gossip(), extensions());
            case 2 -> new BusMessage.Meet(header, gossip(), extensions());
            case 3 -> new BusMessage.Fail(header, id());
            case 4 -> new BusMessage.Publish(header, payload(), payload());
            case 5 -> new BusMessage.VoteRequest(header);
            case 6 -> new BusMessage.Vote(header);
            case 7 -> new BusMessage.Update(header, id(), random.nextLong(), slots());
            case 8 -> new BusMessage.ManualFailoverStart(header);
            default -> new BusMessage.PublishShard(header, payload(), payload());
        };
    }

    private Header header() {
        return new Header(
                id(),
                nonNegativeLong(),
                nonNegativeLong(),
                random.nextLong(),
                slots(),
                random.nextBoolean() ? id() : null,
                ip(),
                port(),
                port(),
                port(),
                random.nextInt(1 << 10),
                random.nextBoolean(),
                random.nextInt(4));
    }

    private Gossip gossip() {
        var entries =
                IntStream.range(0, random.nextInt(6))
                        .mapToObj(_ ->
                                new GossipEntry(
                                        id(),
                                        unixSeconds(),
                                        unixSeconds(),
                                        ip(),
                                        port(),
                                        port(),
                                        port(),
                                        random.nextInt(1 << 10)))
                        .toList();
        return Gossip.of(entries);
    }

    /// Unsigned 32 bits, as on Redis' own bus.
    private long unixSeconds() {
        return Integer.toUnsignedLong(random.nextInt());
    }

    private Extensions extensions() {
        if (random.nextBoolean()) return Extensions.NONE;
        var forgotten =
                IntStream.range(0, random.nextInt(3))
                        .mapToObj(_ -> new Extensions.Forgotten(id(), nonNegativeLong()))
                        .toList();
        return new Extensions(
                "höst-" + random.nextInt(100), "", random.nextBoolean() ? id() : null, forgotten);
    }

    /// Returns a node ID: usually hexadecimal like Redis', sometimes with other letters, which
    /// Redis accepts.
    private NodeId id() {
        if (random.nextInt(5) > 0) return NodeId.random(random);
        var text = new StringBuilder();
        while (text.length() < NodeId.LENGTH) {
            text.append("0123456789abcdefghijklmnopqrstuvwxyz".charAt(random.nextInt(36)));
        }
        return new NodeId(text.toString());
    }

    private SlotSet slots() {
        return switch (random.nextInt(5)) {
            case 0 -> SlotSet.EMPTY;
            case 1 -> SlotSet.ALL;
            case 2 -> SlotSet.of(random.nextInt(16384), random.nextInt(16384));
            case 3 -> SlotSet.range(random.nextInt(5000), 5000 + random.nextInt(11384));
            default -> {
                var scattered = new SlotSet.Builder();
                for (int i = random.nextInt(2000); i >= 0; i--)
                    scattered.add(random.nextInt(16384));
                yield scattered.build();
            }
        };
    }

    private Payload payload() {
        var bytes = new byte[random.nextInt(300)];
        random.nextBytes(bytes);
        return new Payload(bytes);
    }

    private long nonNegativeLong() {
        return random.nextLong() >>> random.nextInt(1, 64);
    }

    private String ip() {
        return random.nextInt(4) == 0 ? "" : "10.0.0." + random.nextInt(256);
    }

    private int port() {
        return random.nextInt(65536);
    }
}
