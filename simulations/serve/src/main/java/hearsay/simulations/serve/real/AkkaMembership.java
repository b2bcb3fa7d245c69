package hearsay.simulations.serve.real;

import hearsay.node.remote.MembershipView;
import hearsay.simulations.launcher.process.AkkaOverview;
import hearsay.simulations.testkit.hosting.Launching;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The Akka cluster of a group's JVMs, as they report it in INFO.
final class AkkaMembership {
    private final RealServers servers;

    /// The remoting address of each node's JVM, by port. It stays the same across restarts.
    private final Map<Integer, String> addresses = new ConcurrentHashMap<>();

    AkkaMembership(RealServers servers) {
        this.servers = servers;
    }

    /// Learns the addresses, while all nodes are running.
    void learnAddresses() {
        if (hasAkkaBus())
            servers.nodes().forEach(node -> addresses.put(node.port(), viewOf(node).self()));
    }

    List<Launching.Member> seenBy(RealNode node) {
        var view = viewOf(node);
        return view.members().stream().map(member -> describe(member, view.leader())).toList();
    }

    private Launching.Member describe(MembershipView.Member member, String leader) {
        String address = member.address();
        List<Integer> ports =
                servers.nodes().stream()
                        .map(RealNode::port)
                        .filter(port -> address.equals(addresses.get(port)))
                        .toList();
        return new Launching.Member(
                address, member.status(), member.isReachable(), address.equals(leader), ports);
    }

    /// Returns whether this many JVMs are running, and each sees exactly those as members that are
    /// up.
    boolean hasConvergedAt(int count) {
        try {
            var overview = overview();
            return overview.views().size() == count && overview.isConverged();
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    String describeState() {
        return overview().rows().stream()
                .map(row -> row.address() + "  " + row.state() + "\n")
                .collect(Collectors.joining());
    }

    private AkkaOverview overview() {
        Map<String, MembershipView> views = new TreeMap<>();
        servers.nodes().stream()
                .filter(RealNode::isResponsive)
                .map(this::viewOf)
                .forEach(view -> views.put(view.self(), view));
        return new AkkaOverview(List.copyOf(views.values()));
    }

    private MembershipView viewOf(RealNode node) {
        if (!hasAkkaBus())
            throw new IllegalStateException(
                    "These processes form no Akka cluster. Use jvms with bus = AKKA.");
        if (!node.isResponsive()) throw new IllegalStateException(node + " is down or paused");
        Map<String, String> fields = new TreeMap<>();
        for (String line : node.call(List.of("INFO", "akka")).orThrow().text().lines().toList()) {
            String[] field = line.split(":", 2);
            if (field.length == 2) fields.put(field[0], field[1]);
        }
        return MembershipView.parse(fields)
                .orElseThrow(() ->
                        new UncheckedIOException(
                                new IOException(node + " has not started its remoting yet")));
    }

    private boolean hasAkkaBus() {
        return servers.program() instanceof NodeProgram.Jvms jvms && jvms.overAkka();
    }
}
