package hearsay.simulations.simulator.world;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.client.connection.ConnectionSettings;
import hearsay.node.config.ConfigTokenizer;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.link.LinkListener.Incoming;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The credentials with which the simulator's clients and tools log in to the nodes.
///
/// @param user empty for the default user
/// @param password empty if none is needed
public record Login(String user, String password) {
    public static final Login NONE = new Login("", "");

    /// The user that is added to those of a scenario, whose passwords may be hashed.
    private static final Login OWN = new Login("hearsay", "simulated");

    /// Returns the login of workloads, operators and probes.
    public static Login ofClients(WorldPlan plan) {
        var loopback = plan.platform().loopback();
        if (loopback.isPresent())
            return new Login(loopback.get().user(), loopback.get().password());
        Map<String, String> directives = plan.directivesOf(plan.firstPort());
        if (directives.containsKey("aclfile"))
            return new Login(
                    valueOf(directives, "masteruser", "primaryuser"),
                    valueOf(directives, "masterauth", "primaryauth"));
        return ofDefaultUser(
                WorldPlan.valuesOf(directives.getOrDefault("user", "")),
                valueOf(directives, "requirepass"));
    }

    /// Returns the login for a server with these `user` lines and this `requirepass`.
    public static Login ofDefaultUser(List<String> userLines, String requirepass) {
        for (String line : userLines) {
            List<String> rules = WorldPlan.wordsOf(line);
            if (rules.indexOf("default") == 0)
                return rules.containsAll(List.of("on", "nopass")) ? NONE : OWN;
        }
        return new Login("", requirepass);
    }

    /// Returns the login with which a real server is asked for its status.
    static Login ofObserver(WorldPlan plan, int port) {
        Map<String, String> directives = plan.directivesOf(port);
        if (directives.containsKey("user")) return OWN;
        return directives.containsKey("aclfile") || plan.platform().loopback().isPresent()
                ? ofClients(plan)
                : new Login("", valueOf(directives, "requirepass"));
    }

    /// Returns the line of redis.conf that lets the simulator log in, if the scenario has users.
    static String nodeDirectives(WorldPlan plan, int port) {
        return plan.directivesOf(port).containsKey("user")
                ? "user %s on >%s ~* &* +@all\n".formatted(OWN.user, OWN.password)
                : "";
    }

    static List<Doubt> doubts(WorldPlan plan) {
        if (!plan.directivesOf(plan.firstPort()).containsKey("user")) return List.of();
        return List.of(
                Kind.ADDITION.about(
                        "user " + OWN.user,
                        "The simulator added the user %s, as which its clients and tools can log in."
                                .formatted(OWN.user)));
    }

    private static String valueOf(Map<String, String> directives, String... names) {
        return Stream.of(names)
                .flatMap(name -> WorldPlan.wordsOf(directives.getOrDefault(name, "")).stream())
                .reduce("", (_, later) -> later);
    }

    /// Returns a word as redis.conf has it.
    public static String quote(String word) {
        return ConfigTokenizer.quote(new String(word.getBytes(UTF_8), ISO_8859_1));
    }

    /// Returns the arguments of AUTH; empty if none is needed.
    public List<String> arguments() {
        if (password.isEmpty()) return List.of();
        return user.isEmpty() ? List.of(password) : List.of(user, password);
    }

    public ConnectionSettings applyTo(ConnectionSettings settings) {
        return password.isEmpty() ? settings : settings.withUser(user, password);
    }

    /// Returns links that are reported as open once AUTH has been answered. If it has failed, the
    /// next command gets NOAUTH.
    public Links applyTo(Links links) {
        if (password.isEmpty()) return links;
        byte[] command =
                arguments().stream()
                        .map(Login::quote)
                        .collect(Collectors.joining(" ", "AUTH ", "\r\n"))
                        .getBytes(UTF_8);
        return (host, port, timeoutMillis, listener) ->
                links.open(host, port, timeoutMillis, new Handshake(command, listener));
    }

    private static final class Handshake implements LinkListener {
        private final byte[] command;
        private final LinkListener next;
        private boolean isDone;

        Handshake(byte[] command, LinkListener next) {
            this.command = command;
            this.next = next;
        }

        @Override
        public void opened(Link link) {
            link.write(command, 0, command.length);
            link.flush();
        }

        @Override
        public void refused(String reason) {
            next.refused(reason);
        }

        @Override
        public void received(Link link, Incoming bytes) {
            if (isDone) next.received(link, bytes);
            else next.opened(link);
            isDone = true;
        }

        @Override
        public void closed(Link link) {
            if (isDone) next.closed(link);
            else next.refused("Connection closed");
        }
    }
}
