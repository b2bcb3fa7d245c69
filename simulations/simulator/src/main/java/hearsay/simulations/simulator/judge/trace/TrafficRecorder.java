package hearsay.simulations.simulator.judge.trace;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.traffic.BusReader;
import hearsay.simulations.observer.traffic.MessageContent;
import hearsay.simulations.observer.traffic.RecordedMessage;
import hearsay.simulations.observer.traffic.StreamReader;
import hearsay.simulations.observer.traffic.Traffic;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.StreamTap;
import hearsay.simulations.simulator.world.network.Tap;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Records the messages of a simulated world, without affecting it.
public final class TrafficRecorder implements Tap, StreamTap {
    /// Finding the news takes memory for each pair of nodes, and time for each heartbeat.
    public static final int MAX_NODES_WITH_HEARTBEATS = 200;

    private record Process(String name, boolean isSentinel) {}

    private static final Process CLIENT = new Process(RecordedMessage.CLIENT, false);

    private final World world;
    private final Traffic traffic;
    private final BusReader bus;
    private final StreamReader streams;
    private final Consumer<String> onSlotsChanged;
    private final boolean readsHeartbeats;
    private final Map<String, Process> processes = new HashMap<>(); // never iterated
    private boolean isPongNext;

    /// @param routineFromNanos the time from which routine messages are kept
    /// @param onSlotsChanged receives a node that has got keys of a migration, or a reply to them
    public TrafficRecorder(World world, long routineFromNanos, Consumer<String> onSlotsChanged) {
        this.world = world;
        this.onSlotsChanged = onSlotsChanged;
        int nodeCount = world.processes().size();
        readsHeartbeats = nodeCount <= MAX_NODES_WITH_HEARTBEATS;
        traffic = new Traffic(nodeCount, readsHeartbeats ? routineFromNanos : Long.MAX_VALUE);
        bus = new BusReader(world.eventLog().names());
        streams = new StreamReader(world.eventLog().names());
        var _ = world.eventLog().subscribe(WorldEvent.START, entry -> bus.onStart(entry.source()));
    }

    public Traffic traffic() {
        return traffic;
    }

    @Override
    public void onDelivered(
            long sentNanos, long arrivedNanos, String fromIp, String toIp, BusMessage message) {
        if (!readsHeartbeats
                && (message instanceof BusMessage.Ping || message instanceof BusMessage.Pong))
            return;
        bus.read(
                sentNanos,
                arrivedNanos,
                processAt(fromIp).name,
                processAt(toIp).name,
                message,
                traffic);
    }

    @Override
    public void onLost(long sentNanos, String fromIp, String toIp, BusMessage message) {
        onDelivered(sentNanos, RecordedMessage.NEVER, fromIp, toIp, message);
    }

    @Override
    public boolean wantsRepeats() {
        return false;
    }

    /// Each exchange reports its PING and then its PONG.
    @Override
    public void onRepeated(long arrivedNanos, String fromIp, String toIp) {
        boolean isPong = isPongNext;
        isPongNext = !isPong;
        if (traffic.wantsRoutine(arrivedNanos))
            traffic.add(
                    arrivedNanos,
                    arrivedNanos,
                    processAt(fromIp).name,
                    processAt(toIp).name,
                    BusReader.repetition(isPong));
    }

    @Override
    public void onData(
            long sentNanos,
            long arrivedNanos,
            String fromIp,
            String toIp,
            boolean isRequest,
            byte[] bytes,
            int length) {
        Process from = processAt(fromIp);
        Process to = processAt(toIp);
        Process caller = isRequest ? from : to;
        boolean isOfClient = caller.equals(CLIENT);
        if (isOfClient
                ? !mayConcernSlots(bytes, length, isRequest)
                : !caller.isSentinel && !isRequest) return;
        var text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
        List<MessageContent> found;
        if (isOfClient) found = StreamReader.ofClient(text, isRequest);
        else if (caller.isSentinel) found = streams.ofSentinel(from.name, to.name, text, isRequest);
        else found = StreamReader.ofServer(text);
        for (MessageContent content : found) {
            traffic.add(sentNanos, arrivedNanos, from.name, to.name, content);
            if (content.kind() == MessageContent.Kind.KEYS)
                List.of(from.name, to.name).forEach(onSlotsChanged);
        }
    }

    /// Spares the requests and replies of the load a search with patterns: a redirect has a minus
    /// sign, and ASKING is a command without arguments.
    private static boolean mayConcernSlots(byte[] bytes, int length, boolean isRequest) {
        for (int i = 0; i + 2 < length; i++)
            if (isRequest
                    ? bytes[i] == '*' && bytes[i + 1] == '1' && bytes[i + 2] == '\r'
                    : bytes[i] == '-' && bytes[i + 1] >= 'A') return true;
        return false;
    }

    private Process processAt(String ip) {
        return processes.computeIfAbsent(ip, this::findProcess);
    }

    private Process findProcess(String ip) {
        for (Host host : world.processes())
            if (host.ip().equals(ip))
                return new Process(host.name(), world.sentinels().contains(host));
        return CLIENT;
    }
}
