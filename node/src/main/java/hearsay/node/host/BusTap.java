package hearsay.node.host;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.wire.PacketReader;
import hearsay.gossip.wire.PacketWriter;
import hearsay.node.bus.BusListener;
import hearsay.node.fault.FaultControl;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Keeps the bus messages that a node has just received, but only while a page asks for them with
/// `HEARSAY MESSAGES`. This class is both ends of that private command, and is thread-safe.
public final class BusTap {
    public static final String SUBCOMMAND = "MESSAGES";

    private static final int CAPACITY = 512;
    private static final long LEASE_MICROS = TimeUnit.SECONDS.toMicros(3);

    /// @param micros the Unix time of its arrival
    public record Entry(long micros, BusMessage message) {}

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private volatile boolean isOn;
    private long askedMicros;

    /// Returns a listener that passes all events on.
    public BusListener around(BusListener node) {
        return new BusListener() {
            @Override
            public void opened(long linkId) {
                node.opened(linkId);
            }

            @Override
            public void closed(long linkId) {
                node.closed(linkId);
            }

            @Override
            public void accepted(long linkId, String remoteIp) {
                node.accepted(linkId, remoteIp);
            }

            @Override
            public void accepted(long linkId, String remoteIp, String localIp) {
                node.accepted(linkId, remoteIp, localIp);
            }

            @Override
            public void received(long linkId, BusMessage message) {
                if (isOn) add(message);
                node.received(linkId, message);
            }
        };
    }

    private synchronized void add(BusMessage message) {
        long now = nowMicros();
        if (now - askedMicros > LEASE_MICROS) {
            isOn = false;
            entries.clear();
            return;
        }
        // These carry the data of users.
        if (message instanceof BusMessage.Publish
                || message instanceof BusMessage.PublishShard
                || message instanceof BusMessage.Module) return;
        if (entries.size() == CAPACITY) entries.removeFirst();
        entries.add(new Entry(now, message));
    }

    /// Returns the time and the packet of each later message, and keeps the tap on for a while.
    public synchronized List<String> after(long micros) {
        askedMicros = nowMicros();
        isOn = true;
        List<String> words = new ArrayList<>();
        for (Entry entry : entries) {
            if (entry.micros <= micros) continue;
            ByteBuffer packet = new PacketWriter().write(entry.message);
            var bytes = new byte[packet.remaining()];
            packet.get(bytes);
            words.add(Long.toString(entry.micros));
            words.add(Base64.getEncoder().encodeToString(bytes));
        }
        return words;
    }

    public static String[] request(long afterMicros) {
        return new String[] {FaultControl.COMMAND, SUBCOMMAND, Long.toString(afterMicros)};
    }

    /// Reads the reply to a [#request].
    public static List<Entry> parse(List<String> reply) throws IOException {
        List<Entry> entries = new ArrayList<>();
        try {
            for (int i = 0; i + 1 < reply.size(); i += 2)
                entries.add(
                        new Entry(
                                Long.parseLong(reply.get(i)),
                                new PacketReader()
                                        .read(
                                                ByteBuffer.wrap(
                                                        Base64.getDecoder()
                                                                .decode(reply.get(i + 1))))));
        } catch (PacketReader.MalformedPacketException e) {
            throw new IOException(e);
        }
        return entries;
    }

    private static long nowMicros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }
}
