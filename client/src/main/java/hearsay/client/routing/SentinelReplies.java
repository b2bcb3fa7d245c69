package hearsay.client.routing;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Parses a sentinel's replies and events, in RESP2 and RESP3. Input of any other shape yields no
/// result.
///
/// Source: Redis documentation of SENTINEL GET-MASTER-ADDR-BY-NAME, SENTINEL REPLICAS, ROLE, and of
/// the event `+switch-master`.
final class SentinelReplies {

    private SentinelReplies() {}

    /// Returns the master's address, or null if the sentinel knows no master of that name.
    static @Nullable Endpoint parseAddress(Reply reply) {
        if (!(reply instanceof Reply.Array(List<Reply> items)) || items.size() != 2) return null;
        return parseEndpoint(items.get(0).text(), items.get(1).text());
    }

    /// Returns the replicas that can serve reads: those that the sentinel reports as up and in
    /// sync.
    static List<Endpoint> parseUsableReplicas(Reply reply) {
        var usable = new ArrayList<Endpoint>();
        if (!(reply instanceof Reply.Array(List<Reply> items))) return List.of();
        for (var item : items) {
            var fields = parseFields(item);
            var flags = List.of(fields.getOrDefault("flags", "").split(",", -1));
            boolean down =
                    flags.stream().anyMatch(List.of("s_down", "o_down", "disconnected")::contains);
            if (down || !fields.getOrDefault("master-link-status", "").equals("ok")) continue;
            var endpoint =
                    parseEndpoint(fields.getOrDefault("ip", ""), fields.getOrDefault("port", ""));
            if (endpoint != null) usable.add(endpoint);
        }
        return List.copyOf(usable);
    }

    /// Returns `master`, `slave` or `sentinel`, or the formatted reply if it is not a ROLE reply.
    static String parseRole(Reply reply) {
        if (reply instanceof Reply.Array(List<Reply> items) && !items.isEmpty())
            return items.getFirst().text();
        return reply.pretty();
    }

    /// Returns the new master from an event `name old-ip old-port new-ip new-port`, or null if the
    /// event concerns another master.
    static @Nullable Endpoint parseSwitchMaster(String event, String name) {
        var fields = event.split(" ", -1);
        return fields.length == 5 && fields[0].equals(name)
                ? parseEndpoint(fields[3], fields[4])
                : null;
    }

    private static Map<String, String> parseFields(Reply reply) {
        var fields = new LinkedHashMap<String, String>();
        switch (reply) {
            case Reply.Map(List<Reply.Map.Pair> pairs) -> {
                for (var pair : pairs) fields.put(pair.key().text(), pair.value().text());
            }
            case Reply.Array(List<Reply> items) -> {
                for (int i = 0; i + 1 < items.size(); i += 2)
                    fields.put(items.get(i).text(), items.get(i + 1).text());
            }
            default -> {}
        }
        return fields;
    }

    private static @Nullable Endpoint parseEndpoint(String host, String port) {
        try {
            return new Endpoint(host, Integer.parseInt(port));
        } catch (IllegalArgumentException _) {
            return null;
        }
    }
}
