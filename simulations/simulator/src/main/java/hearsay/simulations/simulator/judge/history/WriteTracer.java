package hearsay.simulations.simulator.judge.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.Flag;
import hearsay.node.server.Session;
import hearsay.simulations.simulator.judge.history.WriteLedger.Client;
import hearsay.simulations.simulator.judge.history.WriteLedger.Effects;
import hearsay.simulations.simulator.world.ClientAddresses;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Enters the commands of modelled nodes into a [WriteLedger] and its [WriteTree]. It knows no
/// command by its effect: a write is whatever changes a node's data.
final class WriteTracer {

    /// The commands of the operations for which [WriteAccounting#isAccountable] holds.
    private static final Set<String> WORKLOAD_COMMANDS =
            Set.of("set", "getset", "incr", "incrby", "decrby", "rpush", "sadd", "xadd");

    private record ClientId(int port, int startCount, long sessionId) {}

    private final World world;
    private final boolean hasWorkers;
    private final WriteTree tree = new WriteTree();
    private final ReplicationStreams streams = new ReplicationStreams();
    private final List<DataTracker> trackers = new ArrayList<>();
    private final WriteLedger ledger;
    private final Map<String, Integer> rootsByStream = new HashMap<>(); // never iterated
    private final Map<ClientId, Client> clients = new HashMap<>(); // never iterated

    /// The data set from which MIGRATE has last read each key.
    private final Map<String, WriteTree.State> migrated = new HashMap<>(); // never iterated

    /// The effects of the script or transaction that is running.
    private @Nullable Effects enclosing;

    /// @param hasWorkers whether there are other clients than those of the workloads
    WriteTracer(World world, boolean hasWorkers) {
        this.world = world;
        this.hasWorkers = hasWorkers;
        ledger = new WriteLedger(world, tree, trackers);
    }

    /// Traces the commands of a host from now on.
    ///
    /// @param executor executes each write command
    void attach(Host host, Command.Handler executor) {
        var node = new DataTracker(host, tree, streams, trackers);
        trackers.add(node);
        node.begin(rootsByStream);
        host.interceptCalls(call -> onCall(node, call, executor));
    }

    OtherWrites finish(Predicate<String> isWorkloadKey) {
        return ledger.finish(isWorkloadKey);
    }

    private void onCall(DataTracker node, Call call, Command.Handler executor) {
        Command command = call.command();
        Session session = call.server().currentRequest().session();
        if (command.is(Flag.WRITE)) {
            onWrite(node, session, call, executor);
        } else if (enclosing != null
                || session == null
                || session.isReplicated()
                || session.mustObey()) {
            command.handler().handle(call);
        } else if (command.is(Flag.RUNS_SCRIPT) || command.is(Flag.RUNS_QUEUED)) {
            traceRequest(node, session, call, command.handler());
        } else {
            if (command.fullName().startsWith("wait") && !isWorkload(session))
                clientOf(node, session).hasWaited = true;
            command.handler().handle(call);
        }
    }

    private void onWrite(
            DataTracker node, @Nullable Session session, Call call, Command.Handler executor) {
        if (session != null && (session.isReplicated() || session.mustObey())) {
            if (!ledger.isEmpty()) onRepeatedWrite(node, session, call);
            executor.handle(call);
        } else if (call.command().is(Flag.MOVES_KEYS)) {
            for (String key : keysOf(call))
                if (tree.contains(key)) migrated.put(key, tree.stateAt(node.position()));
            executor.handle(call);
        } else if (session != null && isFromMigration(session, call)) {
            executor.handle(call);
            onRestored(node, keysOf(call).getFirst());
        } else if (session == null
                || (isWorkload(session) && WORKLOAD_COMMANDS.contains(call.command().fullName()))) {
            executor.handle(call);
        } else if (enclosing != null) {
            collectEffects(session, call, executor, enclosing);
        } else {
            traceRequest(node, session, call, _ -> onWrite(node, session, call, executor));
        }
    }

    private void onRepeatedWrite(DataTracker node, Session session, Call call) {
        if (session.isMaster()) node.onReplicatedWrite();
        if (session.kind() != Session.Kind.SLOT_IMPORT) return;
        for (String key : keysOf(call))
            if (tree.contains(key)) node.addChange(parent -> tree.addImported(parent, key));
    }

    private boolean isFromMigration(Session session, Call call) {
        if (enclosing != null
                || !call.command().fullName().startsWith("restore")
                || isClient(session)) return false;
        if (call.command().is(Flag.ASKING)) return true;
        String address = session.link().remoteAddress();
        return world.hosts().stream()
                .anyMatch(host -> address.startsWith(host.address().ip() + ":"));
    }

    private void onRestored(DataTracker node, String key) {
        WriteTree.State source = migrated.get(key);
        if (source != null && node.isMaster())
            node.addChange(parent -> tree.addRestored(parent, key, source));
    }

    /// Runs a request, and enters it as one write if it changes data and gets no error.
    private void traceRequest(
            DataTracker node, Session session, Call call, Command.Handler handler) {
        var effects = new Effects();
        int replyStart = session.replies().length();
        enclosing = effects;
        try {
            handler.handle(call);
        } finally {
            enclosing = null;
        }
        if (effects.isEmpty() || session.isMuted()) return;
        var replies = session.replies();
        if (replies.length() > replyStart && replies.bytes()[replyStart] == '-') return;
        // A script that goes on in a later turn has no reply yet.
        long replyEnd = session.outputBytes() + Math.max(replies.length(), replyStart + 1);
        String name = call.command().fullName().replace('|', ' ').toUpperCase(Locale.ROOT);
        ledger.add(clientOf(node, session), name, effects, replyEnd);
    }

    private static void collectEffects(
            Session session, Call call, Command.Handler executor, Effects effects) {
        long before = call.server().changes().count();
        List<String> keys = keysOf(call);
        executor.handle(call);
        if (!call.hasChangedData(before)) return;
        effects.keys.addAll(keys);
        effects.isKeyless |= keys.isEmpty();
        effects.isRestricted |= call.server().propagation().isRestricted();
        effects.resemblesWorkload &=
                isClient(session) && WORKLOAD_COMMANDS.contains(call.command().fullName());
    }

    private boolean isWorkload(Session session) {
        return !hasWorkers && isClient(session);
    }

    private static boolean isClient(Session session) {
        return ClientAddresses.isClientAddress(session.link().remoteAddress());
    }

    private Client clientOf(DataTracker node, Session session) {
        Host host = node.host();
        return clients.computeIfAbsent(
                new ClientId(host.port(), host.startCount(), session.id()),
                _ ->
                        new Client(
                                node,
                                host.deliveryTo(session.link().remoteAddress()),
                                !isClient(session)));
    }

    private static List<String> keysOf(Call call) {
        List<String> keys = new ArrayList<>(1);
        call.command()
                .forEachKey(
                        call.args(),
                        index -> keys.add(new String(call.args().bytes(index), UTF_8)));
        return keys;
    }
}
