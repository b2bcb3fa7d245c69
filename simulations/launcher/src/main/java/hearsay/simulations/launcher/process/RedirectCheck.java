package hearsay.simulations.launcher.process;

import hearsay.client.connection.Reply;
import hearsay.node.config.ByteStrings;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Checks that the addresses in a node's redirects lead to the owners of the slots. CLUSTER SLOTS
/// has the same addresses as MOVED, and asking for it adds no error to the node's statistics.
final class RedirectCheck {

    private final Path directory;
    private final Map<String, LaunchedMember> membersById = new HashMap<>();
    private final int timeoutMillis;

    /// @param ids the nodes' IDs by port
    RedirectCheck(
            Path directory,
            List<LaunchedMember> members,
            Map<Integer, String> ids,
            int timeoutMillis) {
        this.directory = directory;
        this.timeoutMillis = timeoutMillis;
        for (LaunchedMember member : members)
            membersById.put(Objects.requireNonNull(ids.get(member.port())), member);
    }

    /// Describes a redirect that gossip has still to complete; empty if there is none.
    ///
    /// @throws CommandFailedException if a redirect leads nowhere
    String findProblem(LaunchedMember member, RespConnection node) throws IOException {
        Reply slots =
                node.exchange(List.of(ByteStrings.encode("CLUSTER"), ByteStrings.encode("SLOTS")));
        if (!(slots instanceof Reply.Array(var ranges))) return "";
        List<String> unnamed = new ArrayList<>();
        for (Reply range : ranges) {
            List<Reply> master = range.items().get(2).items();
            LaunchedMember owner = membersById.get(master.get(2).text());
            if (owner == null) continue;
            // An empty host stands for that of the node that was asked.
            String host = master.getFirst() instanceof Reply.Nil ? "" : master.getFirst().text();
            int port = Integer.parseInt(master.get(1).text());
            if (host.equals("?") && !owner.equals(member)) unnamed.add(owner.port() + "");
            else if (!leadsTo(
                    owner, host.isEmpty() ? member.host() : host, port, master.get(2).text()))
                throw CommandFailedException.usage(
                        ("Clients would be redirected to %s:%s, which does not lead to the node on port %s."
                                        + " Correct cluster-preferred-endpoint-type and the cluster-announce directives.")
                                .formatted(host, port, owner.port()));
        }
        return unnamed.isEmpty() ? "" : "lacks the hostname of " + unnamed.getFirst();
    }

    private boolean leadsTo(LaunchedMember owner, String host, int port, String id) {
        if (host.equals(owner.host()) && port == owner.port()) return true;
        try {
            // Another name of the node's address needs no login, and no certificate of its own.
            if (port == owner.port()
                    && List.of(InetAddress.getAllByName(host))
                            .contains(InetAddress.getByName(owner.host()))) return true;
            try (RespConnection node =
                    owner.access(directory).connect(host, port, timeoutMillis, false)) {
                return node.call("CLUSTER", "MYID").equals(id);
            }
        } catch (IOException _) {
            return false;
        }
    }
}
