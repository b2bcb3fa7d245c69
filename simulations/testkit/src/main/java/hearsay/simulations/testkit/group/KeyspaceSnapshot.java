package hearsay.simulations.testkit.group;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.client.connection.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A snapshot of all keys of a group, used to reset it.
final class KeyspaceSnapshot {

    private static final Pattern DATABASE_PATTERN = Pattern.compile("(?m)^db(\\d+):");
    private static final int SCAN_COUNT = 500;

    /// @param payload the value as serialized by DUMP
    private record Key(int database, byte[] name, long expiresInMillis, byte[] payload) {}

    private final List<Key> keys = new ArrayList<>();

    private KeyspaceSnapshot() {}

    /// @param nodes all masters
    static KeyspaceSnapshot of(OperatorConnections operator, List<GroupNode> nodes) {
        var snapshot = new KeyspaceSnapshot();
        for (var node : nodes) {
            var databases =
                    DATABASE_PATTERN.matcher(operator.callOrThrow(node, "INFO", "keyspace").text());
            while (databases.find())
                snapshot.dumpKeys(operator, node, Integer.parseInt(databases.group(1)));
        }
        return snapshot;
    }

    boolean isEmpty() {
        return keys.isEmpty();
    }

    private void dumpKeys(OperatorConnections operator, GroupNode node, int database) {
        select(operator, node, database);
        var cursor = "0";
        do {
            var page =
                    operator.callOrThrow(
                                    node, "SCAN", cursor, "COUNT", Integer.toString(SCAN_COUNT))
                            .items();
            cursor = page.getFirst().text();
            dumpKeys(operator, node, database, page.getLast().items());
        } while (!cursor.equals("0"));
        select(operator, node, 0);
    }

    private void dumpKeys(
            OperatorConnections operator, GroupNode node, int database, List<Reply> names) {
        var requests = new ArrayList<byte[][]>();
        for (var name : names) {
            requests.add(new byte[][] {bytes("DUMP"), bytes(name)});
            requests.add(new byte[][] {bytes("PTTL"), bytes(name)});
        }
        var replies = operator.pipeline(node, requests);
        for (int i = 0; i < names.size(); i++) {
            // Skip a key that has expired in the meantime.
            if (!(replies.get(2 * i) instanceof Reply.Bulk payload)) continue;
            long ttlMillis = Long.parseLong(replies.get(2 * i + 1).text());
            keys.add(
                    new Key(
                            database,
                            bytes(names.get(i)),
                            Math.max(0, ttlMillis),
                            payload.bytes()));
        }
    }

    /// Restores the keys into an empty group.
    ///
    /// @param ownerOf maps a key to the node that owns it
    void restore(OperatorConnections operator, Function<byte[], GroupNode> ownerOf) {
        for (var key : keys) {
            var node = ownerOf.apply(key.name);
            if (key.database != 0) select(operator, node, key.database);
            operator.pipeline(
                    node,
                    List.<byte[][]>of(
                            new byte[][] {
                                bytes("RESTORE"),
                                key.name,
                                bytes(Long.toString(key.expiresInMillis)),
                                key.payload,
                                bytes("REPLACE")
                            }));
            if (key.database != 0) select(operator, node, 0);
        }
    }

    private static void select(OperatorConnections operator, GroupNode node, int database) {
        operator.callOrThrow(node, "SELECT", Integer.toString(database));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] bytes(Reply name) {
        return name instanceof Reply.Bulk bulk ? bulk.bytes() : bytes(name.text());
    }
}
