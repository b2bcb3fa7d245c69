package hearsay.simulations.dev.experiment.histories;

import hearsay.simulations.dev.experiment.histories.runner.HistoryClient;
import hearsay.simulations.dev.experiment.histories.runner.ReplyFormatter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Records the replies that a cluster's clients receive. Some clients have an operation in progress
/// when a step happens, and others query every node for every key afterwards.
final class Clients {

    private static final int REPLY_TIMEOUT_MILLIS = 5_000;
    private static final int BLOCKED_TIMEOUT_MILLIS = 20;

    /// Time for the writes of the transactions to reach the replicas.
    private static final int REPLICATION_MILLIS = 50;

    /// A client that is waiting for a reply.
    private record PendingOperation(
            String operation, int node, HistoryClient client, boolean hasTransaction) {}

    private final ComparedCluster cluster;
    private final List<PendingOperation> waiting = new ArrayList<>();

    /// Clients that neither send nor receive until their node's client connections are restored.
    private final List<PendingOperation> delayed = new ArrayList<>();

    Clients(ComparedCluster cluster) {
        this.cluster = cluster;
    }

    /// For each key, blocks one client in BLPOP on the key's master, and opens a transaction there
    /// with a second client.
    void begin() {
        for (int i = 0; i < ComparedCluster.KEYS.size(); i++) {
            Optional<Integer> owner = cluster.ownerOf(ComparedCluster.SLOTS.get(i));
            if (owner.isEmpty() || cluster.isDown(owner.get()) || cluster.isCut(owner.get()))
                continue;
            int node = owner.get();
            String key = ComparedCluster.KEYS.get(i);
            try {
                var blocked = cluster.servers.connect(node);
                blocked.send("BLPOP {%s}list 0".formatted(key));
                waiting.add(
                        new PendingOperation(
                                "BLPOP {%s}list".formatted(key), node, blocked, false));
                var transaction = cluster.servers.connect(node);
                for (String command : List.of("WATCH " + key, "MULTI", "SET " + key + " 1")) {
                    transaction.send(command);
                    transaction.receive(REPLY_TIMEOUT_MILLIS);
                }
                waiting.add(new PendingOperation("EXEC of SET " + key, node, transaction, true));
            } catch (IOException _) {
                // The node is not accepting connections, so this step runs without these clients.
            }
        }
    }

    /// Returns the replies to the operations that were started before the step.
    List<String> finishOperations() {
        List<String> lines = new ArrayList<>();
        for (Iterator<PendingOperation> iterator = delayed.iterator(); iterator.hasNext(); ) {
            PendingOperation pending = iterator.next();
            if (cluster.isCut(pending.node())) continue;
            iterator.remove();
            if (!cluster.isPaused(pending.node())) lines.add(finish(pending) + ", late");
            pending.client().close();
        }
        for (PendingOperation pending : waiting) {
            if (cluster.isCut(pending.node())) {
                delayed.add(pending);
                continue;
            }
            // A paused node's eventual reply is nondeterministic, so it is not compared.
            if (!cluster.isPaused(pending.node())) lines.add(finish(pending));
            pending.client().close();
        }
        waiting.clear();
        return lines;
    }

    /// Returns every running node's number of keys, and its replies to GET and SET of each key.
    List<String> query() throws InterruptedException {
        cluster.servers.sleep(REPLICATION_MILLIS);
        String keyCounts = queryAll("DBSIZE");
        List<String> lines = new ArrayList<>(List.of(keyCounts));
        for (String key : ComparedCluster.KEYS) {
            lines.add(queryAll("GET", key));
            lines.add(queryAll("SET", key, "2"));
        }
        return lines;
    }

    private String finish(PendingOperation pending) {
        if (pending.hasTransaction()) pending.client().send("EXEC");
        int timeoutMillis =
                pending.hasTransaction() ? REPLY_TIMEOUT_MILLIS : BLOCKED_TIMEOUT_MILLIS;
        return "%s at %s: %s"
                .formatted(
                        pending.operation(),
                        pending.node(),
                        cluster.normalize(pending.client().receive(timeoutMillis)));
    }

    private String queryAll(String... command) {
        var replies = new LinkedHashMap<Integer, String>();
        for (int node : cluster.runningNodes())
            replies.put(node, cluster.normalize(cluster.call(node, command)));
        return ReplyFormatter.formatLine(String.join(" ", command), replies);
    }

    void close() {
        for (PendingOperation pending : waiting) pending.client().close();
        for (PendingOperation pending : delayed) pending.client().close();
        waiting.clear();
        delayed.clear();
    }
}
