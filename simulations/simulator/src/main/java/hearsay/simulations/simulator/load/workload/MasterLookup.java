package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.client.connection.Stages;
import hearsay.client.routing.SlotMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A [LibraryClient]'s view of the masters: a fixed address, the answer of a Sentinel, or a slot
/// map.
///
/// Jedis subscribes to the Sentinels' announcements. The other libraries ask them only before they
/// open a connection.
final class MasterLookup {

    private static final long DISCOVERY_RETRY_MILLIS = 200;

    /// `subscribeRetryWaitTimeMillis` of Jedis.
    private static final long RESUBSCRIBE_MILLIS = 5_000;

    private static final ConnectionSettings SENTINEL_LOGIN =
            ConnectionSettings.DEFAULT.withProtocol(2);

    private final LibraryContext context;

    /// Receives the node that identifies a channel, and the former master to which it has led.
    private final BiConsumer<Endpoint, Endpoint> onReplaced;

    private final ClientEnvironment environment;

    /// Identifies the channel for writes outside a cluster.
    private final Endpoint entry;

    /// The Sentinels or nodes to ask, in that order.
    private final List<Endpoint> sources;

    private final Map<Endpoint, Connection> subscriptions = new LinkedHashMap<>();

    /// The callers of the running lookup, which learn whether it has succeeded.
    private final List<Consumer<Boolean>> callers = new ArrayList<>();

    private SlotMap slots = SlotMap.EMPTY;
    private @Nullable Endpoint namedMaster;
    private long nextRefreshNanos = Long.MIN_VALUE;

    MasterLookup(
            LibraryContext context,
            ClientEnvironment environment,
            int clientNumber,
            BiConsumer<Endpoint, Endpoint> onReplaced) {
        this.onReplaced = onReplaced;
        this.context = context;
        this.environment = environment;
        var sentinels = environment.sentinels();
        sources =
                new ArrayList<>(
                        sentinels == null ? environment.seeds() : sentinels.knownBy(clientNumber));
        entry = sources.getFirst();
    }

    boolean hasSentinels() {
        return environment.sentinels() != null;
    }

    boolean isCluster() {
        return !hasSentinels() && environment.readerAddress() == null;
    }

    void discover(Runnable onFound) {
        if (!isCluster() && !hasSentinels()) {
            onFound.run();
            return;
        }
        lookUp(isFound -> {
            if (!isFound) {
                context.after(DISCOVERY_RETRY_MILLIS, () -> discover(onFound));
                return;
            }
            if (hasSentinels() && context.library() == Library.JEDIS)
                List.copyOf(sources).forEach(this::subscribe);
            context.options()
                    .refresh()
                    .map(Duration::toMillis)
                    .ifPresent(period -> refreshAfter(context.rng().nextLong(period), period));
            onFound.run();
        });
    }

    /// Returns all nodes that [#nodeFor] currently returns.
    List<Endpoint> nodes() {
        return isCluster()
                ? slots.masters()
                : Stream.of(entry, nodeFor(0, true)).distinct().toList();
    }

    Endpoint nodeFor(int slot, boolean isRead) {
        if (isRead && environment.options().address() == ConnectionOptions.Address.READER)
            return Objects.requireNonNull(environment.readerAddress());
        if (!isCluster()) return entry;
        var master = slots.master(slot);
        if (master != null) return master;
        onError();
        return sources.getFirst();
    }

    /// Opens a connection for the channel of a node.
    void open(Endpoint node, Consumer<Connection> onOpened, Consumer<ConnectionFailure> onFailed) {
        resolve(
                node,
                address ->
                        context.connector()
                                .open(address, isCluster(), hasSentinels(), onOpened, onFailed),
                onFailed);
    }

    /// Finds the address for a new connection to a node.
    private void resolve(
            Endpoint node, Consumer<Endpoint> onFound, Consumer<ConnectionFailure> onFailed) {
        if (!hasSentinels() || context.library() == Library.JEDIS) {
            onFound.accept(Objects.requireNonNullElse(namedMaster, node));
            return;
        }
        lookUp(isFound -> {
            if (isFound) onFound.accept(Objects.requireNonNull(namedMaster));
            else
                onFailed.accept(
                        new ConnectionFailure(
                                ConnectionFailure.Kind.CONNECT,
                                false,
                                "cannot connect: no Sentinel names a working master"));
        });
    }

    /// Lettuce learns nothing from the redirection itself.
    void onMoved(int slot, Endpoint master) {
        if (context.library() != Library.LETTUCE) slots = slots.with(slot, master);
        onError();
    }

    /// Refreshes the slot map, unless an error has just caused that.
    void onError() {
        if (!isCluster() || !context.options().adaptiveRefresh()) return;
        if (context.loop().nanoTime() < nextRefreshNanos) return;
        nextRefreshNanos =
                context.loop().nanoTime() + context.library().refreshGapMillis() * 1_000_000;
        lookUp(_ -> {});
    }

    /// Asks for the slots, and then continues whether or not a node has answered.
    void refresh(Runnable next) {
        lookUp(_ -> next.run());
    }

    void close() {
        subscriptions.values().forEach(Connection::close);
    }

    private void refreshAfter(long delayMillis, long periodMillis) {
        context.after(delayMillis, () -> lookUp(_ -> refreshAfter(periodMillis, periodMillis)));
    }

    private void lookUp(Consumer<Boolean> caller) {
        if (context.isClosed()) return;
        callers.add(caller);
        if (callers.size() > 1) return;
        if (isCluster()) Collections.shuffle(sources, context.rng());
        askNext(sources.size());
    }

    private void askNext(int remaining) {
        Endpoint source = sources.getFirst();
        Stages.onCompletion(
                isCluster() ? askNode(source) : askSentinel(source),
                (result, _) -> {
                    if (context.isClosed()) return;
                    boolean isFound = Boolean.TRUE.equals(result);
                    if (!isFound) sources.add(sources.removeFirst());
                    if (isFound || remaining == 1) finishLookup(isFound);
                    else askNext(remaining - 1);
                });
    }

    private void finishLookup(boolean isFound) {
        var waiting = List.copyOf(callers);
        callers.clear();
        waiting.forEach(caller -> caller.accept(isFound));
    }

    private CompletionStage<Boolean> askNode(Endpoint node) {
        var connector = context.connector();
        return connector
                .query(node, connector.settings(), LibraryConnector.command("CLUSTER", "SLOTS"))
                .thenApply(reply -> setSlots(SlotMap.parse(reply, node)));
    }

    private boolean setSlots(SlotMap next) {
        if (next.masters().isEmpty()) return false;
        var members = membersOf(next);
        var departed = membersOf(slots);
        departed.removeAll(members);
        slots = next;
        members.addAll(environment.seeds());
        sources.clear();
        sources.addAll(members);
        for (Endpoint node : departed) onReplaced.accept(node, node);
        return true;
    }

    private static Set<Endpoint> membersOf(SlotMap map) {
        var members = new LinkedHashSet<>(map.masters());
        for (var shard : map.shards()) members.addAll(shard.replicas());
        return members;
    }

    /// Only redis-py refuses a master that the Sentinel holds to be down.
    private CompletionStage<Boolean> askSentinel(Endpoint sentinel) {
        boolean checksFlags = context.library().isRedisPy();
        var command =
                LibraryConnector.command(
                        "SENTINEL",
                        checksFlags ? "MASTER" : "GET-MASTER-ADDR-BY-NAME",
                        masterName());
        return context.connector()
                .query(sentinel, SENTINEL_LOGIN, command)
                .thenApply(reply -> {
                    List<String> items = reply.items().stream().map(Reply::text).toList();
                    if (!checksFlags) setMaster(items.get(0), items.get(1));
                    else if (field(items, "flags").contains("_down")) return false;
                    else setMaster(field(items, "ip"), field(items, "port"));
                    return true;
                });
    }

    private static String field(List<String> pairs, String name) {
        return pairs.get(pairs.indexOf(name) + 1);
    }

    private void setMaster(String host, String port) {
        var former = namedMaster;
        namedMaster = new Endpoint(host, Integer.parseInt(port));
        if (former != null && !former.equals(namedMaster)) onReplaced.accept(entry, former);
    }

    private void subscribe(Endpoint sentinel) {
        Connection.openListening(
                        sentinel, SENTINEL_LOGIN, context.connector().ports(), this::onAnnouncement)
                .thenCompose(opened -> {
                    subscriptions.put(sentinel, opened);
                    opened.tell(LibraryConnector.command("SUBSCRIBE", "+switch-master"));
                    if (context.isClosed()) opened.close();
                    lookUp(_ -> {});
                    return opened.closed();
                })
                .whenComplete(
                        (_, _) -> context.after(RESUBSCRIBE_MILLIS, () -> subscribe(sentinel)));
    }

    /// The message has the master's name, its old host and port, and its new host and port.
    private void onAnnouncement(Reply reply) {
        if (!(reply instanceof Reply.Array(var items))
                || !items.getFirst().text().equals("message")) return;
        String[] words = items.getLast().text().split(" ", -1);
        if (words[0].equals(masterName())) setMaster(words[3], words[4]);
    }

    private String masterName() {
        return Objects.requireNonNull(environment.sentinels()).master();
    }
}
