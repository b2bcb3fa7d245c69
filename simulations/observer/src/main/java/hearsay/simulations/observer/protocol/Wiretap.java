package hearsay.simulations.observer.protocol;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.faults.testbed.Target;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// Sees each message between two servers as it is sent, and can hold it back. The simulator and the
/// test kit pass their traffic through it.
///
/// It is thread-safe. Listeners and transmissions run under its lock.
public final class Wiretap {

    /// The field that says whether a message had to wait.
    private static final String HELD = "held";

    private final Object lock;
    private final LongSupplier nanos;
    private final BiConsumer<Long, Runnable> timer;
    private final List<Consumer<Occurrence>> listeners = new CopyOnWriteArrayList<>();
    private final List<Hold> holds = new CopyOnWriteArrayList<>();

    /// The packets that a hold has caught, oldest first.
    private final List<Packet> caught = new ArrayList<>();

    /// Counts the times that tapping has begun. A channel has missed the writes in between.
    private final AtomicInteger period = new AtomicInteger();

    /// @param lock the lock under which the network sends
    /// @param timer runs a task after some nanoseconds
    public Wiretap(Object lock, LongSupplier nanos, BiConsumer<Long, Runnable> timer) {
        this.lock = lock;
        this.nanos = nanos;
        this.timer = timer;
    }

    /// Returns the action that ends the subscription.
    public Runnable subscribe(Consumer<Occurrence> listener) {
        if (isIdle()) period.incrementAndGet();
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    public Hold hold(Target target, Fault.HoldMessages fault) {
        Route route = target.route(fault.from());
        String connection = fault.connection().name().toLowerCase(Locale.ROOT);
        return begin(
                new Hold(
                        message ->
                                (target.isEverywhere()
                                                || route.includes(
                                                        message.node(), message.receiver()))
                                        && fault.type()
                                                .map(type -> type.keyword().equals(message.name()))
                                                .orElse(true)
                                        && (fault.connection() == Fault.HoldMessages.Connection.ANY
                                                || connection.equals(
                                                        message.fields().get("connection"))),
                        fault.count() == 0 ? Integer.MAX_VALUE : fault.count(),
                        OptionalLong.empty(),
                        fault.type()));
    }

    /// Holds each selected message for a time. The selector sees each message once.
    public Hold delay(Predicate<Occurrence> selector, long delayNanos) {
        return begin(
                new Hold(
                        selector,
                        Integer.MAX_VALUE,
                        OptionalLong.of(delayNanos),
                        Optional.empty()));
    }

    private Hold begin(Hold hold) {
        if (isIdle()) period.incrementAndGet();
        holds.add(hold);
        return hold;
    }

    private boolean isIdle() {
        return listeners.isEmpty() && holds.isEmpty();
    }

    /// Delivers up to `count` of the caught messages on a route, oldest first, and returns their
    /// number.
    public int release(Route route, int count) {
        synchronized (lock) {
            var packets =
                    caught.stream()
                            .filter(packet ->
                                    route.includes(packet.channel.from, packet.channel.to))
                            .limit(count)
                            .toList();
            packets.forEach(packet -> packet.free(_ -> true));
            return packets.size();
        }
    }

    /// Delivers a message and all that precede it on its connection. Returns false unless it was
    /// caught.
    public boolean release(Occurrence message) {
        synchronized (lock) {
            var found =
                    caught.stream().filter(packet -> packet.messages.contains(message)).findFirst();
            found.ifPresent(packet -> {
                while (caught.contains(packet)) packet.channel.queue.getFirst().free(_ -> true);
            });
            return found.isPresent();
        }
    }

    public void endAllHolds() {
        holds.forEach(Hold::end);
    }

    /// A rule that catches messages.
    public final class Hold {
        private final Predicate<Occurrence> selector;
        private final int maxCount;
        private final OptionalLong delayNanos;
        private final Optional<MessageType> type;
        private final AtomicInteger count = new AtomicInteger();

        private Hold(
                Predicate<Occurrence> selector,
                int maxCount,
                OptionalLong delayNanos,
                Optional<MessageType> type) {
            this.selector = selector;
            this.maxCount = maxCount;
            this.delayNanos = delayNanos;
            this.type = type;
        }

        private void examine(Occurrence message, Packet packet) {
            if (count.get() == maxCount || !selector.test(message)) return;
            count.incrementAndGet();
            packet.holders.add(this);
            delayNanos.ifPresent(delay -> timer.accept(delay, () -> packet.free(this::equals)));
        }

        /// Stops catching messages, and delivers those that only this rule holds.
        public void end() {
            synchronized (lock) {
                holds.remove(this);
                List.copyOf(caught).forEach(packet -> packet.free(this::equals));
            }
        }

        public Effect toEffect() {
            return new Effect(this::end, count::get, "no such message was sent on its route");
        }
    }

    /// The messages of one write.
    private final class Packet {
        final Channel channel;
        final int bytes;
        final Runnable transmission;
        final List<Occurrence> messages = new ArrayList<>();
        final List<Hold> holders = new ArrayList<>();

        Packet(Channel channel, int bytes, Runnable transmission) {
            this.channel = channel;
            this.bytes = bytes;
            this.transmission = transmission;
        }

        void free(Predicate<Hold> isOver) {
            synchronized (lock) {
                if (!holders.removeIf(isOver) || !holders.isEmpty()) return;
                caught.remove(this);
                channel.flush();
            }
        }
    }

    /// The bytes of a write from `start` to before `end`, and the messages that begin in them.
    public record Part(int start, int end, List<ProtocolMessage> messages) {}

    /// One direction of one connection.
    public final class Channel {
        private final int from;
        private final int to;
        private final boolean isOutbound;
        private final ArrayDeque<Packet> queue = new ArrayDeque<>();
        private volatile boolean isBlocked;
        private SyncDecoder syncDecoder = new SyncDecoder();
        private int decodedPeriod;

        /// @param isOutbound whether the sender has opened the connection
        public Channel(int from, int to, boolean isOutbound) {
            this.from = from;
            this.to = to;
            this.isOutbound = isOutbound;
        }

        /// Returns whether a sender may transmit at once, without decoding anything.
        public boolean canBeBypassed() {
            return !isBlocked && isIdle();
        }

        /// Decodes the next write to a stream. The caller must [#send] each part.
        ///
        /// A small snapshot is a single write. It is split where a hold asks for its start or its
        /// end, so that the replica receives all that comes before.
        public List<Part> decode(byte[] bytes, int length) {
            var text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
            var ofSync = isOutbound ? List.<SyncDecoder.Found>of() : decodeSync(text);
            if (ofSync.isEmpty())
                return List.of(new Part(0, length, ProtocolMessage.findIn(text, isOutbound)));
            List<Part> parts = new ArrayList<>();
            List<ProtocolMessage> messages = new ArrayList<>();
            int start = 0;
            for (var found : ofSync) {
                var type = Optional.of(found.message().type());
                if (found.position() > start
                        && holds.stream().anyMatch(hold -> hold.type.equals(type))) {
                    parts.add(new Part(start, found.position(), List.copyOf(messages)));
                    messages.clear();
                    start = found.position();
                }
                messages.add(found.message());
            }
            parts.add(new Part(start, length, messages));
            return parts;
        }

        private List<SyncDecoder.Found> decodeSync(String write) {
            int current = period.get();
            if (decodedPeriod != current) syncDecoder = new SyncDecoder();
            decodedPeriod = current;
            return syncDecoder.decode(write);
        }

        /// Runs a transmission, now or when neither it nor an earlier one is held.
        public void send(List<ProtocolMessage> messages, int bytes, Runnable transmission) {
            synchronized (lock) {
                var packet = new Packet(this, bytes, transmission);
                for (var message : messages) {
                    Occurrence sent = occurrenceOf(message);
                    packet.messages.add(sent);
                    holds.forEach(hold -> hold.examine(sent, packet));
                    sent.fields()
                            .put(HELD, FieldType.format(isBlocked || !packet.holders.isEmpty()));
                    listeners.forEach(listener -> listener.accept(sent));
                }
                if (!packet.holders.isEmpty()) caught.add(packet);
                queue.add(packet);
                flush();
            }
        }

        /// Reports a message that a fault has dropped. No hold catches it.
        public void reportDropped(ProtocolMessage message) {
            synchronized (lock) {
                listeners.forEach(listener -> listener.accept(occurrenceOf(message)));
            }
        }

        private Occurrence occurrenceOf(ProtocolMessage message) {
            var fields = new LinkedHashMap<>(message.fields());
            fields.put("connection", isOutbound ? "outbound" : "inbound");
            fields.put(HELD, FieldType.format(false));
            return new Occurrence(nanos.getAsLong(), message.type().keyword(), from, to, fields);
        }

        public long heldBytes() {
            synchronized (lock) {
                return isBlocked ? queue.stream().mapToLong(packet -> packet.bytes).sum() : 0;
            }
        }

        private void flush() {
            while (!queue.isEmpty() && queue.getFirst().holders.isEmpty())
                queue.removeFirst().transmission.run();
            isBlocked = !queue.isEmpty();
        }
    }
}
