package hearsay.simulations.launcher.process;

import hearsay.client.connection.Reply;
import hearsay.node.config.ByteStrings;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Checks that the addresses in a cluster's redirects lead to the owners of the slots. CLUSTER
/// SLOTS has the same addresses as MOVED, and asking for it adds no error to a node's statistics.
public final class RedirectCheck {

    private static final int REPLY_TIMEOUT_MILLIS = 5_000;
    private static final int POLL_MILLIS = 50;

    /// The host in a redirect to a node whose hostname is preferred, but unknown.
    private static final String UNKNOWN_HOST = "?";

    private final List<LaunchedMember> nodes;
    private final Function<LaunchedMember, NodeAccess> access;

    /// An entry of CLUSTER SLOTS.
    private record Target(String host, int port, String id) {}

    public RedirectCheck(List<LaunchedMember> nodes, Function<LaunchedMember, NodeAccess> access) {
        this.nodes = nodes;
        this.access = access;
    }

    /// Waits until a client can follow the redirects of every node. Only gossip tells a node the
    /// hostnames of the others.
    ///
    /// @throws CommandFailedException if a redirect leads nowhere
    public void await(int timeoutSeconds) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        Set<Target> confirmed = new HashSet<>();
        for (LaunchedMember node : nodes) {
            try (RespConnection connection =
                    node.connect(access.apply(node), REPLY_TIMEOUT_MILLIS)) {
                List<Target> targets = targetsOf(node, connection);
                while (awaitsGossip(targets, connection) && System.nanoTime() < deadlineNanos) {
                    Thread.sleep(POLL_MILLIS);
                    targets = targetsOf(node, connection);
                }
                for (Target target : targets)
                    if (confirmed.add(target)) requireReachable(target, node);
            } catch (IOException e) {
                throw new CommandFailedException(
                        "Cannot read the redirects of the node on port %s: %s"
                                .formatted(node.port(), e.getMessage()));
            }
        }
    }

    private static List<Target> targetsOf(LaunchedMember node, RespConnection connection)
            throws IOException {
        Reply slots =
                connection.exchange(
                        List.of(ByteStrings.encode("CLUSTER"), ByteStrings.encode("SLOTS")));
        if (slots instanceof Reply.Failure(String error)) throw new IOException(error);
        List<Target> targets = new ArrayList<>();
        for (Reply range : slots.items()) {
            List<Reply> master = range.items().get(2).items();
            // An empty host stands for that of the node that was asked.
            String host = master.getFirst() instanceof Reply.Nil ? "" : master.getFirst().text();
            targets.add(
                    new Target(
                            host.isEmpty() ? node.host() : host,
                            Integer.parseInt(master.get(1).text()),
                            master.get(2).text()));
        }
        return targets;
    }

    /// A master that lacks its own hostname will not learn it.
    private static boolean awaitsGossip(List<Target> targets, RespConnection connection)
            throws IOException {
        List<String> unnamed =
                targets.stream()
                        .filter(target -> target.host.equals(UNKNOWN_HOST))
                        .map(Target::id)
                        .toList();
        return !unnamed.isEmpty() && !unnamed.contains(connection.call("CLUSTER", "MYID"));
    }

    private void requireReachable(Target target, LaunchedMember asked) {
        if (target.host.equals(UNKNOWN_HOST) || !isReachable(target, asked))
            throw CommandFailedException.usage(
                    ("Clients would be redirected to %s:%s, which does not lead to the owner of the slot."
                                    + " Correct cluster-preferred-endpoint-type and the cluster-announce directives.")
                            .formatted(target.host, target.port));
    }

    private boolean isReachable(Target target, LaunchedMember asked) {
        try {
            // A node's own address is used for its name, which its certificate may lack.
            String host = target.host;
            List<InetAddress> addresses = List.of(InetAddress.getAllByName(host));
            for (LaunchedMember node : nodes)
                if (node.port() == target.port
                        && addresses.contains(InetAddress.getByName(node.host())))
                    host = node.host();
            try (RespConnection owner =
                    access.apply(asked).connect(host, target.port, REPLY_TIMEOUT_MILLIS, false)) {
                return owner.call("CLUSTER", "MYID").equals(target.id);
            }
        } catch (IOException _) {
            return false;
        }
    }
}
