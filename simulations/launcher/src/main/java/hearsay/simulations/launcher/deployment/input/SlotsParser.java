package hearsay.simulations.launcher.deployment.input;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Place;
import hearsay.simulations.launcher.deployment.input.ClusterView.Format;
import hearsay.simulations.launcher.deployment.input.ClusterView.Node;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Parses CLUSTER SLOTS: `FIRST LAST MASTER REPLICA ...` for each range, where a node is `HOST PORT
/// [ID] [NAME VALUE]...`. Redis 3 omits the ID, and a node that does not know its own address omits
/// the host.
final class SlotsParser {

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{40}|\\p{XDigit}{4,40}\\.{3}");
    private static final Set<String> METADATA = Set.of("ip", "hostname", "availability-zone");

    private record ParsedNode(Member member, int end) {}

    private final LineTokens tokens;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private final Map<String, SlotRanges> slots = new HashMap<>();

    private SlotsParser(LineTokens tokens) {
        this.tokens = tokens;
    }

    static void parse(LineTokens tokens, ParsedInput input) {
        var parser = new SlotsParser(tokens);
        Prompt prompt = Prompt.NONE;
        int index = 0;
        while (index < tokens.size()) {
            int end = parser.parseRange(index);
            if (end > index) prompt = tokens.line(index).prompt();
            input.checkSize(parser.members.size());
            index = Math.max(end, index + 1);
        }
        if (!parser.members.isEmpty())
            input.clusterViews.add(new ClusterView(Format.SLOTS, prompt, parser.nodes()));
    }

    /// @return the index after the range, or `start` if there is none
    private int parseRange(int start) {
        String range = tokens.get(start) + "-" + tokens.get(start + 1);
        if (!SlotRanges.isRange(range)) return start;
        Optional<ParsedNode> master = node(start + 2);
        if (master.isEmpty()) return start;
        String masterId = master.get().member().id();
        members.putIfAbsent(masterId, master.get().member());
        slots.computeIfAbsent(masterId, _ -> new SlotRanges()).add(range);
        int end = master.get().end();
        for (var next = node(end); next.isPresent(); next = node(end)) {
            members.putIfAbsent(
                    next.get().member().id(), next.get().member().asReplicaOf(masterId));
            end = next.get().end();
        }
        tokens.consume(start, end);
        return end;
    }

    private Optional<ParsedNode> node(int start) {
        boolean hasHost = !tokens.get(start).matches("\\d*+");
        int index = hasHost ? start + 1 : start;
        String host = hasHost && !tokens.get(start).equals("?") ? tokens.get(start) : "";
        Optional<Address> parsedAddress = Address.of(host, tokens.get(index++));
        boolean hasId = ID.matcher(tokens.get(index)).matches();
        if (parsedAddress.isEmpty() || !(hasId || Address.isIpv4(host))) return Optional.empty();
        String id =
                hasId
                        ? tokens.get(index++).toLowerCase(Locale.ROOT)
                        : parsedAddress.get().toString();
        Map<String, String> metadata = new HashMap<>();
        while (METADATA.contains(tokens.get(index))) {
            // Redis 7.0.0 prints an empty hostname, so the next word may start a node or a range.
            String value = tokens.get(index + 1);
            boolean startsNode =
                    tokens.get(index + 2).matches("\\d++")
                            && ID.matcher(tokens.get(index + 3)).matches();
            boolean isEmpty = value.matches("\\d*+") || startsNode;
            if (!isEmpty) metadata.put(tokens.get(index), value);
            index += isEmpty ? 1 : 2;
        }
        String hostname = metadata.getOrDefault("hostname", metadata.containsKey("ip") ? host : "");
        var address =
                new Address(
                        metadata.getOrDefault("ip", host),
                        parsedAddress.get().port(),
                        hostname,
                        false);
        Member member = Member.master(id, address, SlotSet.EMPTY);
        String zone = metadata.get("availability-zone");
        if (zone != null) member = member.with(Place.UNKNOWN.inZone(zone));
        return Optional.of(new ParsedNode(member, index));
    }

    private List<Node> nodes() {
        return members.values().stream()
                .map(member -> {
                    SlotRanges ownedSlots = slots.get(member.id());
                    return Node.of(
                            ownedSlots == null ? member : member.asMaster(ownedSlots.toSet()));
                })
                .toList();
    }
}
