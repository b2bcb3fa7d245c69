package hearsay.simulations.nemesis;

import hearsay.gossip.migration.MigrationMethod;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.network.NetworkEndpoint;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A simulated operator who runs redis-cli on a separate machine.
final class Operator {

    private static final String IP = "10.255.255.254";
    private static final long TIMEOUT_MILLIS = 5000;
    private static final Pattern NODE_ID_PLACEHOLDER = Pattern.compile("id-of:([0-9]+)");

    private final World world;
    private final CurrentRoles roles;
    private @Nullable NetworkEndpoint endpoint;

    Operator(World world, CurrentRoles roles) {
        this.world = world;
        this.roles = roles;
    }

    /// Migrates slots, retrying after failures. See [Fault.Reshard].
    void reshard(Fault.Reshard spec, Host destination, RandomGenerator rng) {
        var links = endpoint().links();
        var dialect = AtomicResharding.dialectOf(world);
        if (spec.method() != MigrationMethod.KEY_BY_KEY && dialect.isPresent()) {
            new AtomicResharding(world, roles, links, spec, destination, dialect.get()).begin(rng);
        } else if (spec.method() == MigrationMethod.ATOMIC) {
            var text =
                    "slots " + spec.slots() + " are not moved: not all nodes have atomic migration";
            world.eventLog().note(destination.name(), WorldEvent.of(WorldEvent.OPERATOR, text));
        } else {
            new Resharding(world, roles, links, spec, destination).begin();
        }
    }

    /// Sends a command to several nodes. See [Fault.Order].
    void sendToAll(List<Host> hosts, String command) {
        String resolved =
                NODE_ID_PLACEHOLDER
                        .matcher(command)
                        .replaceAll(port -> resolveNodeId(port.group(1)));
        for (var host : hosts) send(host, resolved);
    }

    /// Returns the ID of the node at a port, or the port itself if there is no such node, so that
    /// it shows up in the event log.
    private String resolveNodeId(String port) {
        for (var host : world.hosts()) {
            var member = host.member();
            if (member != null && host.name().equals(port)) return member.myId().hex();
        }
        return port;
    }

    private NetworkEndpoint endpoint() {
        if (endpoint == null) endpoint = world.network().attach(IP);
        return endpoint;
    }

    /// Sends one command and records the outcome in the event log.
    void send(Host host, String command) {
        endpoint()
                .links()
                .open(
                        host.address().ip(),
                        host.port(),
                        TIMEOUT_MILLIS,
                        new CommandExchange(host, command));
    }

    private final class CommandExchange implements LinkListener {

        private final Host host;
        private final String command;

        CommandExchange(Host host, String command) {
            this.host = host;
            this.command = command;
        }

        @Override
        public void opened(Link link) {
            var bytes = (command + "\r\n").getBytes(StandardCharsets.US_ASCII);
            link.write(bytes, 0, bytes.length);
            link.flush();
        }

        @Override
        public void refused(String reason) {
            logOutcome(reason);
        }

        @Override
        public void received(Link link, Incoming bytes) {
            var reply = new byte[bytes.length()];
            bytes.copyTo(reply, 0);
            var lines = new String(reply, StandardCharsets.UTF_8).strip().split("\\R", 2);
            logOutcome(lines[0]);
            link.close(true);
        }

        @Override
        public void closed(Link link) {}

        private void logOutcome(String outcome) {
            world.eventLog()
                    .note(host.name(), WorldEvent.of(WorldEvent.FAULT, command + ": " + outcome));
        }
    }
}
