package hearsay.simulations.serve;

import hearsay.client.connection.Reply;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.testkit.embedded.GroupControl;
import hearsay.simulations.testkit.hosting.ClientKeys;
import hearsay.simulations.testkit.hosting.CommandRecord;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import hearsay.simulations.testkit.hosting.NodeGroup;
import hearsay.simulations.testkit.hosting.ServerGroup;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateEncodingException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The JSON forms of groups, faults, commands and events, as `openapi.json` describes them.
final class JsonViews {

    private static final String HOST = "127.0.0.1";

    private static final int MAX_FAULT_COMMANDS = 100;

    private JsonViews() {}

    static JsonObject group(ServedGroup group) {
        GroupSpec spec = group.spec();
        var nodes = group.control().nemesis().testbed().roles().snapshot();
        List<Integer> seeds = seedsOf(group, nodes);
        var json =
                new JsonObject()
                        .put("id", group.id())
                        .put("type", spec.type())
                        .put("version", spec.versionName())
                        .put(
                                "server",
                                spec.server()
                                        .map(real -> real.program().toString())
                                        .orElse("model"))
                        .putAll(hostAndPort(seeds.getFirst()))
                        .put("url", url(urlPortOf(group, seeds), spec))
                        .put("seeds", seeds.stream().map(JsonViews::hostAndPort).toList());
        if (spec.hasSentinels()) json.put("masterName", spec.masterName());
        if (group.nodes() instanceof ManagedGroup managed)
            json.put("reader", address(managed.readerPort(), spec));
        ClientKeys keys = group.nodes().clientKeys();
        if (keys != null) json.put("tls", tls(keys));
        return json.put("nodes", nodes.stream().map(node -> node(group, node)).toList());
    }

    /// Returns the port for a client that takes one URL. A Sentinel's would refuse its commands.
    private static int urlPortOf(ServedGroup group, List<Integer> seeds) {
        boolean hasSentinels = group.spec().hasSentinels();
        return hasSentinels ? ((ServerGroup) group.nodes()).master() : seeds.getFirst();
    }

    /// Returns the ports that a client is configured with.
    private static List<Integer> seedsOf(
            ServedGroup group, List<LiveTargetResolver.Node<Integer>> nodes) {
        if (group.nodes() instanceof ManagedGroup managed) return List.of(managed.primaryPort());
        boolean hasSentinels = group.spec().hasSentinels();
        return nodes.stream()
                .filter(node -> !hasSentinels || node.role() == TargetSelector.Role.SENTINEL)
                .map(LiveTargetResolver.Node::port)
                .toList();
    }

    static JsonObject node(ServedGroup group, LiveTargetResolver.Node<Integer> node) {
        NodeGroup nodes = group.nodes();
        int port = node.port();
        return address(port, group.spec())
                .put("id", node.id())
                .put("role", word(node.role()))
                .put("state", !nodes.isUp(port) ? "down" : nodes.isPaused(port) ? "paused" : "up")
                .put("master", node.master().orElse(null))
                .put(
                        "slots",
                        node.slots().ranges().stream()
                                .map(range -> List.of(range.first(), range.last()))
                                .toList());
    }

    private static JsonObject address(int port, GroupSpec spec) {
        return hostAndPort(port).put("url", url(port, spec));
    }

    private static String url(int port, GroupSpec spec) {
        return (spec.tls() ? "rediss" : "redis") + "://" + HOST + ":" + port;
    }

    private static JsonObject hostAndPort(int port) {
        return new JsonObject().put("host", HOST).put("port", port);
    }

    private static JsonObject tls(ClientKeys keys) {
        try {
            return new JsonObject()
                    .put("ca", pem("CERTIFICATE", keys.authority().getEncoded()))
                    .put("cert", pem("CERTIFICATE", keys.certificate().getEncoded()))
                    .put("key", pem("PRIVATE KEY", keys.key().getEncoded()));
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Source: RFC 7468.
    private static String pem(String label, byte[] der) {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, base64, label);
    }

    static JsonObject fault(InjectedFault fault) {
        boolean isUnmatched = fault.isUnmatched();
        OptionalLong applied = fault.appliedCount();
        return new JsonObject()
                .put("id", fault.id())
                .put("text", fault.fault().text())
                .put("nodes", fault.fault().ports())
                .put("active", fault.fault().injection().isActive())
                .put("applied", applied.isPresent() ? applied.getAsLong() : null)
                .put("unmatched", isUnmatched)
                .put("required", fault.isRequired())
                .put("reason", isUnmatched ? fault.reason() : null)
                .put("connections", fault.fault().watch().connections())
                .put(
                        "commands",
                        fault.fault().watch().commands().stream()
                                .limit(MAX_FAULT_COMMANDS)
                                .map(JsonViews::command)
                                .toList());
    }

    static JsonObject command(CommandRecord command) {
        return new JsonObject()
                .put("sequence", command.sequence())
                .put("timeMillis", command.timeMillis())
                .put("node", command.node())
                .put("connection", command.connection())
                .put("address", command.address())
                .put("client", command.client())
                .put("library", command.library())
                .put("user", command.user())
                .put("command", command.command())
                .put("args", command.args())
                .put("keys", command.keys())
                .put("outcome", word(command.outcome()))
                .put("reply", command.reply())
                .put("delivery", word(command.delivery()));
    }

    static JsonObject event(GroupControl.Event event) {
        return new JsonObject()
                .put("id", event.id())
                .put("seconds", Math.max(0, event.nanos() / 1_000_000) / 1000.0)
                .put("source", event.source())
                .put("text", event.text());
    }

    /// Returns a RESP2 reply as a JSON value. An error and a binary string are objects, so that
    /// they differ from text.
    static @Nullable Object reply(Reply reply) {
        return switch (reply) {
            case Reply.Failure failure -> new JsonObject().put("error", failure.text());
            case Reply.Int number -> number.value();
            case Reply.Array array -> array.items().stream().map(JsonViews::reply).toList();
            case Reply.Nil _ -> null;
            case Reply.Bulk bulk
                    when !Arrays.equals(
                            bulk.bytes(), bulk.text().getBytes(StandardCharsets.UTF_8)) ->
                    new JsonObject()
                            .put("base64", Base64.getEncoder().encodeToString(bulk.bytes()));
            default -> reply.text();
        };
    }

    private static String word(Object constant) {
        return constant.toString().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
