package hearsay.simulations.launcher.deployment.input;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Place;
import hearsay.simulations.launcher.deployment.input.ClusterView.Flag;
import hearsay.simulations.launcher.deployment.input.ClusterView.Format;
import hearsay.simulations.launcher.deployment.input.ClusterView.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.Set;

/// Parses CLUSTER SHARDS: `slots FIRST LAST ... nodes ENTRY ...` for each shard. Valkey 9.1 adds an
/// `id` of the shard after the entries.
final class ShardsParser {

    private static final Set<String> FIELD_NAMES =
            Set.of(
                    "id",
                    "port",
                    "tls-port",
                    "ip",
                    "endpoint",
                    "hostname",
                    "role",
                    "replication-offset",
                    "health",
                    "availability-zone");

    private final LineTokens tokens;
    private final ParsedInput input;
    private final Set<String> idsInView = new HashSet<>();

    private ShardsParser(LineTokens tokens, ParsedInput input) {
        this.tokens = tokens;
        this.input = input;
    }

    static void parse(LineTokens tokens, ParsedInput input) {
        var parser = new ShardsParser(tokens, input);
        int index = 0;
        while (index < tokens.size())
            index = tokens.get(index).equals("slots") ? parser.parseShard(index) : index + 1;
    }

    /// @return the index at which to continue
    private int parseShard(int start) {
        var slots = new SlotRanges();
        int index = start + 1;
        while (slots.add(tokens.get(index) + "-" + tokens.get(index + 1))) index += 2;
        if (!tokens.get(index).equals("nodes")) return index;
        index++;
        List<Fields> entries = new ArrayList<>();
        while (tokens.get(index).equals("id") && tokens.isSameOutput(start, index + 1)) {
            Fields entry = Fields.read(tokens, index, FIELD_NAMES);
            boolean isShardId = entry.values().size() == 1;
            if (!isShardId && !isValid(entry)) break;
            if (!isShardId) entries.add(entry);
            index = entry.end();
        }
        if (entries.isEmpty()) return index;
        add(entries, slots.toSet(), tokens.line(start).prompt());
        tokens.consume(start, index);
        return index;
    }

    private static boolean isValid(Fields entry) {
        return entry.get("role").matches("master|primary|replica|slave")
                && entry.get("health").matches("online|loading|fail|failed");
    }

    private void add(List<Fields> entries, SlotSet slots, Prompt prompt) {
        // After a failover the dead master keeps its role, and may be listed first.
        List<Fields> masters =
                entries.stream()
                        .filter(ShardsParser::isMaster)
                        .sorted(Comparator.comparing(ShardsParser::hasFailed))
                        .toList();
        String ownerId = masters.isEmpty() ? "" : id(masters.getFirst());
        if (masters.size() > 1 && !hasFailed(masters.get(1)))
            input.notices.incomplete(
                    "CLUSTER SHARDS lists both %s and %s as masters of one shard, and does not show"
                            + " which one has the slots. Provide CLUSTER NODES.",
                    address(masters.get(0)), address(masters.get(1)));
        for (Fields entry : entries) {
            String id = id(entry);
            Member member =
                    isMaster(entry)
                            ? Member.master(
                                    id, address(entry), id.equals(ownerId) ? slots : SlotSet.EMPTY)
                            : Member.replica(id, address(entry), ownerId);
            if (hasFailed(entry)) member = member.with(Health.State.FAILED);
            String offset = entry.get("replication-offset");
            if (offset.matches("\\d{1,18}"))
                member =
                        member.with(
                                member.health()
                                        .withOffset(OptionalLong.of(Long.parseLong(offset))));
            String zone = entry.get("availability-zone");
            if (!zone.isEmpty()) member = member.with(Place.UNKNOWN.inZone(zone));
            Set<Flag> flags =
                    entry.get("health").equals("loading") ? Set.of(Flag.LOADING) : Set.of();
            input.addNode(
                    Format.SHARDS, prompt, new Node(member, 0, 0, flags, List.of()), idsInView);
        }
    }

    private static String id(Fields entry) {
        return entry.get("id").toLowerCase(Locale.ROOT);
    }

    private static boolean isMaster(Fields entry) {
        return entry.get("role").matches("master|primary");
    }

    private static boolean hasFailed(Fields entry) {
        return entry.get("health").startsWith("fail");
    }

    private static Address address(Fields entry) {
        String host = entry.get("ip").isEmpty() ? entry.get("endpoint") : entry.get("ip");
        int port = Address.of(host, entry.get("port")).map(Address::port).orElse(0);
        int tlsPort = Address.of(host, entry.get("tls-port")).map(Address::port).orElse(0);
        boolean isTlsOnly = port == 0 && tlsPort > 0;
        return new Address(
                host.equals("?") ? "" : host,
                isTlsOnly ? tlsPort : port,
                entry.get("hostname"),
                isTlsOnly);
    }
}
