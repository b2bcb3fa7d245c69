package hearsay.simulations.simulator.judge.history;

import hearsay.gossip.routing.HashSlot;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Flag;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.Value;
import hearsay.node.replication.ReplicationHistory;
import hearsay.simulations.observer.status.KeyspaceView;
import hearsay.simulations.observer.status.Observation;
import hearsay.simulations.simulator.judge.history.ValueLineage.Origin;
import hearsay.simulations.simulator.world.ClientAddresses;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Watches the write commands of modelled nodes, for the [ValueLineage], the [OperatorWrites] and
/// the [OtherWrites] of a history. It does not affect the run.
public final class WriteRecorder {

    private static final ReplicationHistory NO_STREAM =
            ReplicationHistory.of(ReplicationHistory.NO_ID);

    private final Map<String, Host> hostsByName = new HashMap<>(); // never iterated
    private final Set<String> readKeys = new HashSet<>(); // never iterated
    private final World world;
    private final History history;
    private @Nullable WriteTracer tracer;

    public WriteRecorder(World world, History history) {
        this.world = world;
        this.history = history;
    }

    /// Starts to record, unless a real server would leave gaps in the record.
    public void begin(boolean hasWorkloads, boolean hasWorkers) {
        if (!world.plan().observations().contains(Observation.KEYS)) return;
        history.operatorWrites().setTraced();
        tracer = new WriteTracer(world, hasWorkers);
        for (Host host : world.hosts()) {
            String name = host.name();
            hostsByName.put(name, host);
            tracer.attach(
                    host,
                    hasWorkloads ? call -> onWrite(host, name, call) : WriteRecorder::execute);
        }
    }

    /// Decides the fate of the [OtherWrites] from the data that the nodes have now.
    public void finish() {
        if (tracer == null) return;
        history.setOtherWrites(
                tracer.finish(key -> history.containsKey(StoredKeys.historyKeyOf(key))));
    }

    public void onEviction(Host master, String key, Value value) {
        Long number = KeyspaceView.numberIn(value);
        if (number != null)
            history.lineage().addSurvivor(key, number, originAt(master, master.name()));
    }

    /// Records the values that the final reads have found.
    public void onOperation(Operation read) {
        if (read.client() != Operation.READ_BACK || !read.isOk()) return;
        readKeys.add(read.key());
        long[] values =
                switch (read.outcome()) {
                    case OperationOutcome.Ok(RedisReply.Number(long value)) -> new long[] {value};
                    case OperationOutcome.Ok(RedisReply.Numbers accounts)
                            when read.call() == ClientCall.MGET ->
                            accounts.values();
                    default -> new long[0];
                };
        var keys = StoredKeys.of(read);
        Origin reader = originAt(hostsByName.get(read.node()), read.node());
        for (int i = 0; i < values.length; i++)
            history.lineage().addSurvivor(keys.get(i), values[i], reader);
    }

    /// Looks up on the nodes the keys that no final read has reached. A node that is down or
    /// loading may have any value in its files, so all must be up.
    public void inspectUnreadKeys() {
        if (hostsByName.isEmpty() || !world.hosts().stream().allMatch(FinalMasters::hasLoaded))
            return;
        for (String key : history.keys())
            if (!readKeys.contains(key))
                history.of(key).stream()
                        .filter(operation -> operation.isOk() && operation.call().writes())
                        .findFirst()
                        .ifPresent(this::inspect);
    }

    private void inspect(Operation write) {
        List<String> keys = StoredKeys.of(write);
        if (!keys.stream().allMatch(this::isUndisputed)) return;
        List<Long> numbers = new ArrayList<>();
        for (String key : keys) {
            List<Host> holders = holdersOf(key);
            if (holders.isEmpty()) continue;
            Host holder = holders.getFirst();
            Content content = contentAt(holder, key);
            numbers.addAll(content.numbers);
            if (content.string != null)
                history.lineage().addSurvivor(key, content.string, originAt(holder, holder.name()));
        }
        history.setInspectedValue(
                write.key(),
                switch (write.call()) {
                    case SET, GETSET, INCR ->
                            numbers.isEmpty()
                                    ? RedisReply.NIL
                                    : new RedisReply.Number(numbers.getFirst());
                    default ->
                            new RedisReply.Numbers(
                                    numbers.stream().mapToLong(Long::longValue).toArray());
                });
    }

    /// Returns whether no node has a key, or all its masters have the only value that there is.
    private boolean isUndisputed(String key) {
        List<Host> holders = holdersOf(key);
        if (holders.isEmpty()) return true;
        var masters = world.hosts().stream().filter(host -> isMasterOf(key, host)).toList();
        long valueCount =
                holders.stream()
                        .map(host -> Set.copyOf(contentAt(host, key).numbers))
                        .distinct()
                        .count();
        return !masters.isEmpty() && holders.containsAll(masters) && valueCount == 1;
    }

    private List<Host> holdersOf(String key) {
        return world.hosts().stream()
                .filter(host -> !contentAt(host, key).numbers.isEmpty())
                .toList();
    }

    private static boolean isMasterOf(String key, Host host) {
        var member = host.member();
        return Objects.requireNonNull(host.components()).replication().isMaster()
                && (member == null || member.mySlots().contains(HashSlot.of(key)));
    }

    private static Content contentAt(Host host, String key) {
        return contentOf(
                key, Objects.requireNonNull(host.components()).server().keyspaces().get(0));
    }

    private void onWrite(Host host, String name, Call call) {
        var session = call.server().currentRequest().session();
        if (session == null || session.mustObey() || session.isReplicated() || isMigration(call))
            execute(call);
        else if (ClientAddresses.isClientAddress(session.link().remoteAddress()))
            onClientWrite(call, originAt(host, name));
        else onOperatorWrite(call, originAt(host, name));
    }

    private static boolean isMigration(Call call) {
        return call.command().is(Flag.ASKING) || call.command().fullName().equals("migrate");
    }

    private void onClientWrite(Call call, Origin origin) {
        int keyIndex = call.command().singleKeyIndex();
        List<byte[]> keys = keyIndex > 0 ? List.of(call.args().bytes(keyIndex)) : keysOf(call);
        @Nullable Long[] before = new Long[keys.size()];
        for (int i = 0; i < before.length; i++) before[i] = numberAt(keys.get(i), call);
        execute(call);
        for (int i = 0; i < before.length; i++) {
            Long after = numberAt(keys.get(i), call);
            if (after != null)
                history.lineage().addWrite(textOf(keys.get(i)), before[i], after, origin);
        }
    }

    /// Compares the keys that the command names, or all keys if it names none.
    private void onOperatorWrite(Call call, Origin origin) {
        List<byte[]> keys = keysOf(call);
        boolean namesKeys = !keys.isEmpty();
        if (!namesKeys) databaseOf(call).forEach(entry -> keys.add(entry.key()));
        List<Content> contents =
                keys.stream().map(key -> contentOf(textOf(key), databaseOf(call))).toList();
        int expiringCount = databaseOf(call).expiringKeyCount();
        execute(call);
        for (Content before : contents) {
            Content after = contentOf(before.key, databaseOf(call));
            if (namesKeys || !after.equals(before)) addChange(before, after, origin);
            if (databaseOf(call).expiringKeyCount() > expiringCount)
                history.operatorWrites().addUntraced(StoredKeys.historyKeyOf(before.key));
        }
    }

    private void addChange(Content before, Content after, Origin origin) {
        history.operatorWrites()
                .addChange(
                        StoredKeys.historyKeyOf(before.key),
                        origin.nanos(),
                        before.numbers,
                        after.numbers);
        if (after.string != null)
            history.lineage().addWrite(before.key, before.string, after.string, origin);
        else if (before.string != null)
            history.lineage().addSurvivor(before.key, before.string, origin);
    }

    /// @param string the number in the key, if that is a string
    private record Content(String key, @Nullable Long string, List<Long> numbers) {}

    private static Content contentOf(String key, Keyspace database) {
        Value value = database.observe(key.getBytes(StandardCharsets.UTF_8));
        return new Content(
                key,
                KeyspaceView.numberIn(value),
                value == null ? List.of() : KeyspaceView.numbersIn(value).orElse(List.of()));
    }

    private Origin originAt(@Nullable Host host, String name) {
        var components = host == null ? null : host.components();
        if (components == null) return new Origin(name, world.nanos(), NO_STREAM, 0);
        var replication = components.replication();
        return new Origin(name, world.nanos(), replication.history(), replication.offset());
    }

    private static void execute(Call call) {
        call.command().handler().handle(call);
    }

    private static List<byte[]> keysOf(Call call) {
        List<byte[]> keys = new ArrayList<>(1);
        call.command().forEachKey(call.args(), index -> keys.add(call.args().bytes(index)));
        return keys;
    }

    private static @Nullable Long numberAt(byte[] key, Call call) {
        return KeyspaceView.numberIn(databaseOf(call).observe(key));
    }

    /// Returns the database of the workloads.
    private static Keyspace databaseOf(Call call) {
        return call.server().keyspaces().get(0);
    }

    private static String textOf(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }
}
