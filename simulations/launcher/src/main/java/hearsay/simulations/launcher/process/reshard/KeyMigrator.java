package hearsay.simulations.launcher.process.reshard;

import hearsay.client.connection.Reply;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/// Moves the keys of open slots from one node to another with MIGRATE.
final class KeyMigrator {

    private final ClusterConnections connections;
    private final SlotMover.Settings settings;
    private final SlotMover.MigrationListener listener;
    private final AtomicLong movedKeyCount = new AtomicLong();

    KeyMigrator(
            ClusterConnections connections,
            SlotMover.Settings settings,
            SlotMover.MigrationListener listener) {
        this.connections = connections;
        this.settings = settings;
        this.listener = listener;
    }

    long movedKeyCount() {
        return movedKeyCount.get();
    }

    /// A MIGRATE request and the number of keys in it.
    private record Batch(byte[][] request, int keys) {}

    private record InFlightBatch(
            Batch batch, NodeLink link, CompletionStage<Reply> reply, int attempt) {
        static InFlightBatch of(Batch batch, NodeLink link, int attempt) {
            return new InFlightBatch(batch, link, link.send(batch.request()), attempt);
        }
    }

    /// Migrates keys until the source has none left in any of the slots.
    ///
    /// @param slots slots that are open on both nodes
    /// @param firstKeyBatches the first batch of keys of each slot
    void migrateAll(
            List<Integer> slots,
            ClusterNodesLine from,
            ClusterNodesLine to,
            List<Reply> firstKeyBatches)
            throws NodeRequestException, InterruptedException {
        List<Integer> remaining = slots;
        List<Reply> replies = firstKeyBatches;
        while (true) {
            List<Integer> nonEmptySlots = new ArrayList<>();
            List<Batch> batches = new ArrayList<>();
            for (int i = 0; i < remaining.size(); i++) {
                List<Reply> keys = replies.get(i).items();
                if (keys.isEmpty()) continue;
                nonEmptySlots.add(remaining.get(i));
                batches.add(new Batch(migrateRequest(to, keys, true), keys.size()));
            }
            if (batches.isEmpty()) return;
            send(from, batches);
            replies = connections.link(from).callAll(getKeysRequests(nonEmptySlots));
            remaining = nonEmptySlots;
        }
    }

    /// Migrates this many keys of a slot that is open on both nodes, or all if it has fewer.
    void migrateSome(int slot, int count, ClusterNodesLine from, ClusterNodesLine to)
            throws NodeRequestException, InterruptedException {
        for (int remaining = count; remaining > 0; ) {
            List<Reply> keys =
                    connections
                            .link(from)
                            .call(
                                    "CLUSTER",
                                    "GETKEYSINSLOT",
                                    "" + slot,
                                    "" + Math.min(remaining, settings.keysPerMigrate()))
                            .items();
            if (keys.isEmpty()) return;
            send(from, List.of(new Batch(migrateRequest(to, keys, true), keys.size())));
            remaining -= keys.size();
        }
    }

    /// Builds a GETKEYSINSLOT request for each slot.
    List<byte[][]> getKeysRequests(List<Integer> slots) {
        List<byte[][]> requests = new ArrayList<>();
        for (int slot : slots)
            requests.add(
                    NodeLink.encode(
                            "CLUSTER",
                            "GETKEYSINSLOT",
                            Integer.toString(slot),
                            Integer.toString(settings.keysPerMigrate())));
        return requests;
    }

    /// Moves the keys of one slot to its owner, which may have keys of the same name. Equal values
    /// are merged into one key; conflicts are resolved as `policy` says.
    ///
    /// @param from a node that has the slot open, so that its keys are accessible
    /// @return the conflicting keys that were left on both nodes
    List<String> migrateToOwner(
            int slot, ClusterNodesLine from, ClusterNodesLine owner, KeyConflictPolicy policy)
            throws NodeRequestException, InterruptedException {
        NodeLink source = connections.link(from);
        String slotArg = Integer.toString(slot);
        String count = source.call("CLUSTER", "COUNTKEYSINSLOT", slotArg).text();
        List<Reply> keys = source.call("CLUSTER", "GETKEYSINSLOT", slotArg, count).items();
        List<String> conflicts = new ArrayList<>();
        for (int i = 0; i < keys.size(); i += settings.keysPerMigrate()) {
            List<Reply> batch =
                    keys.subList(i, Math.min(keys.size(), i + settings.keysPerMigrate()));
            byte[][] request = migrateRequest(owner, batch, false);
            Reply reply = source.await(source.send(request));
            if (!(reply instanceof Reply.Failure failure)) recordMoved(batch.size());
            else if (failure.text().contains("BUSYKEY"))
                for (Reply key : batch) migrateKey(key, from, owner, policy, conflicts);
            else throw source.errorReply(request, failure.text());
        }
        return conflicts;
    }

    private void migrateKey(
            Reply key,
            ClusterNodesLine from,
            ClusterNodesLine owner,
            KeyConflictPolicy policy,
            List<String> conflicts)
            throws NodeRequestException, InterruptedException {
        NodeLink source = connections.link(from);
        byte[][] request = migrateRequest(owner, List.of(key), false);
        Reply reply = source.await(source.send(request));
        if (!(reply instanceof Reply.Failure failure)) {
            recordMoved(1);
            return;
        }
        if (!failure.text().contains("BUSYKEY")) throw source.errorReply(request, failure.text());
        byte[] name = ((Reply.Bulk) key).bytes();
        if (policy == KeyConflictPolicy.COPY
                || hasSameValue(name, source, connections.link(owner))) {
            source.call(migrateRequest(owner, List.of(key), true));
            recordMoved(1);
        } else if (policy == KeyConflictPolicy.OWNER) {
            source.callAll(List.of(NodeLink.encode("ASKING"), new byte[][] {utf8("DEL"), name}));
        } else {
            conflicts.add(new String(name, StandardCharsets.UTF_8));
        }
    }

    /// Compares a key's values by DEBUG DIGEST-VALUE, which ignores the order of unordered types.
    /// Falls back to DUMP if DEBUG is not allowed.
    private static boolean hasSameValue(byte[] key, NodeLink source, NodeLink owner)
            throws NodeRequestException, InterruptedException {
        byte[][] digest = {utf8("DEBUG"), utf8("DIGEST-VALUE"), key};
        Reply sourceDigest = source.await(source.send(digest));
        Reply ownerDigest = owner.await(owner.send(digest));
        if (!(sourceDigest instanceof Reply.Failure) && !(ownerDigest instanceof Reply.Failure))
            return sourceDigest.equals(ownerDigest);
        byte[][] dump = {utf8("DUMP"), key};
        List<Reply> replies = source.pipeline(List.of(NodeLink.encode("ASKING"), dump));
        return replies.getLast().equals(owner.await(owner.send(dump)));
    }

    /// Sends a few MIGRATEs at a time, each on its own connection, so that a node with non-blocking
    /// MIGRATE runs them concurrently.
    private void send(ClusterNodesLine from, List<Batch> batches)
            throws NodeRequestException, InterruptedException {
        List<NodeLink> links =
                connections.acquireLinks(
                        from, Math.min(settings.migratesInFlight(), batches.size()));
        Deque<InFlightBatch> inFlight = new ArrayDeque<>();
        for (Batch batch : batches) {
            NodeLink freeLink =
                    inFlight.size() < links.size()
                            ? links.get(inFlight.size())
                            : awaitCompletion(inFlight.removeFirst());
            inFlight.add(InFlightBatch.of(batch, freeLink, 1));
        }
        while (!inFlight.isEmpty()) awaitCompletion(inFlight.removeFirst());
    }

    /// Waits for a MIGRATE to complete, retrying it if allowed.
    ///
    /// @return the connection, which is now free
    private NodeLink awaitCompletion(InFlightBatch inFlightBatch)
            throws NodeRequestException, InterruptedException {
        NodeLink link = inFlightBatch.link();
        Reply reply = link.await(inFlightBatch.reply());
        if (!(reply instanceof Reply.Failure failure)) {
            recordMoved(inFlightBatch.batch().keys());
            return link;
        }
        if (!SlotMover.shouldRetry(failure.text(), inFlightBatch.attempt()))
            throw link.errorReply(inFlightBatch.batch().request(), failure.text());
        return awaitCompletion(
                InFlightBatch.of(inFlightBatch.batch(), link, inFlightBatch.attempt() + 1));
    }

    private void recordMoved(int keys) {
        movedKeyCount.addAndGet(keys);
        listener.keys(keys);
    }

    /// MIGRATE host port "" 0 timeout [REPLACE] [AUTH ...] KEYS key ...
    byte[][] migrateRequest(ClusterNodesLine to, List<Reply> keys, boolean replace) {
        List<byte[]> args = new ArrayList<>();
        for (String arg :
                List.of(
                        "MIGRATE",
                        to.host(),
                        Integer.toString(to.port()),
                        "",
                        "0",
                        Long.toString(settings.timeoutMillis()))) args.add(utf8(arg));
        if (replace) args.add(utf8("REPLACE"));
        for (String arg : connections.access().migrateLogin()) args.add(utf8(arg));
        args.add(utf8("KEYS"));
        for (Reply key : keys) args.add(((Reply.Bulk) key).bytes());
        return args.toArray(byte[][]::new);
    }

    private static byte[] utf8(String arg) {
        return arg.getBytes(StandardCharsets.UTF_8);
    }
}
