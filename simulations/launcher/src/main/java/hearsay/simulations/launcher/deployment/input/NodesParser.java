package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.OpenSlot;
import hearsay.simulations.launcher.deployment.Place;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.input.ClusterView.Flag;
import hearsay.simulations.launcher.deployment.input.ClusterView.Format;
import hearsay.simulations.launcher.deployment.input.ClusterView.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Parses CLUSTER NODES and nodes.conf of all versions since Redis 3.0:
///
/// ```
/// ID IP:PORT[@BUS[,HOSTNAME[,KEY=VALUE]...]] FLAGS MASTER PING PONG EPOCH LINK SLOT...
/// ```
///
/// It reads words, not lines, so entries may be wrapped, run together, or have a prefix or a
/// remark.
final class NodesParser {

    private static final int FIXED_FIELDS = 8;
    private static final int ID_LENGTH = 40;

    private static final Set<String> FLAGS =
            Set.of(
                    "myself",
                    "master",
                    "primary",
                    "slave",
                    "replica",
                    "fail?",
                    "fail",
                    "handshake",
                    "noaddr",
                    "nofailover",
                    "noflags");
    private static final Pattern ID = Pattern.compile("[\\w.*<>-]{1,64}");
    private static final Pattern FULL_ID = Pattern.compile("\\p{XDigit}{40}");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
    private static final Pattern OPEN_SLOT =
            Pattern.compile("\\[(\\d{1,5})-([<>])-([\\w.]{1,64})]");
    private static final Pattern VARS =
            Pattern.compile("vars currentEpoch \\d+ lastVoteEpoch \\d+");

    private final LineTokens tokens;
    private final ParsedInput input;

    private NodesParser(LineTokens tokens, ParsedInput input) {
        this.tokens = tokens;
        this.input = input;
    }

    static void parse(List<Line> lines, ParsedInput input) {
        Set<Prompt> configFilePrompts = new HashSet<>();
        for (Line line : lines) {
            Matcher vars = VARS.matcher(line.rest());
            if (!vars.find()) continue;
            configFilePrompts.add(line.prompt());
            line.leave(vars.replaceAll("").strip());
        }
        new NodesParser(LineTokens.of(lines, NodesParser::split), input).parse(configFilePrompts);
    }

    /// Separates an id from the end of the previous entry if the line break between them was lost.
    private static List<String> split(String text) {
        List<String> fields = new ArrayList<>();
        for (String token : LineTokens.splitFields(text)) {
            int start = token.length() - ID_LENGTH;
            String prefix = start > 0 ? token.substring(0, start) : "";
            boolean endsEntry =
                    !fields.isEmpty()
                            && (prefix.endsWith("connected")
                                    || prefix.endsWith("]")
                                    || SlotRanges.isRange(prefix));
            if (endsEntry && FULL_ID.matcher(token.substring(start)).matches())
                Collections.addAll(fields, prefix, token.substring(start));
            else fields.add(token);
        }
        return fields;
    }

    private void parse(Set<Prompt> configFilePrompts) {
        Set<String> idsInView = new HashSet<>();
        Optional<Node> previous = Optional.empty();
        int index = 0;
        while (index < tokens.size()) {
            if (!isEntry(index)) {
                index++;
                continue;
            }
            int end = endOfSlots(index + FIXED_FIELDS);
            Node node = node(index, end);
            Prompt prompt = tokens.line(index).prompt();
            Format format = configFilePrompts.contains(prompt) ? Format.NODES_CONF : Format.NODES;
            boolean isDuplicate =
                    previous.equals(Optional.of(node)) && tokens.isSameOutput(index - 1, index);
            if (!isDuplicate) input.addNode(format, prompt, node, idsInView);
            previous = Optional.of(node);
            tokens.consume(index, end);
            index = end;
        }
        tokens.updateLines();
    }

    private boolean isEntry(int index) {
        String link = tokens.get(index + 7);
        if (!link.equalsIgnoreCase("connected") && !link.equalsIgnoreCase("disconnected"))
            return false;
        return isId(tokens.get(index))
                && Address.parse(firstPart(tokens.get(index + 1))).isPresent()
                && FLAGS.containsAll(parseFlags(index))
                && ID.matcher(tokens.get(index + 3)).matches()
                && IntStream.range(4, 7)
                        .allMatch(i -> NUMBER.matcher(tokens.get(index + i)).matches());
    }

    private static boolean isId(String token) {
        return ID.matcher(token).matches()
                && !token.contains("connected")
                && !token.matches("\\d*-\\d*");
    }

    /// Slots continue on the next line only if that line has nothing else.
    private int endOfSlots(int start) {
        int end = start;
        while (isSlot(tokens.get(end)) && !isEntry(end)) {
            if (tokens.startsLine(end) && !isLineOfSlots(end)) break;
            end++;
        }
        return end;
    }

    private boolean isLineOfSlots(int start) {
        if (!tokens.isSameOutput(start - 1, start)) return false;
        for (int i = start + 1; i < tokens.size() && !tokens.startsLine(i); i++)
            if (!isSlot(tokens.get(i))) return false;
        return true;
    }

    private static boolean isSlot(String token) {
        return SlotRanges.isRange(token) || OPEN_SLOT.matcher(token).matches();
    }

    private Node node(int index, int end) {
        String id = lowerCase(index);
        var slots = new SlotRanges();
        List<OpenSlot> openSlots = new ArrayList<>();
        for (int i = index + FIXED_FIELDS; i < end; i++) {
            Matcher open = OPEN_SLOT.matcher(lowerCase(i));
            if (slots.add(tokens.get(i)) || !open.matches()) continue;
            int slot = Integer.parseInt(open.group(1));
            openSlots.add(
                    open.group(2).equals(">")
                            ? new OpenSlot(slot, id, open.group(3))
                            : new OpenSlot(slot, open.group(3), id));
        }
        List<String> flags = parseFlags(index);
        String field = tokens.get(index + 1);
        String masterId = tokens.get(index + 3).equals("-") ? "" : lowerCase(index + 3);
        Member member =
                flags.contains("slave") || flags.contains("replica")
                        ? Member.replica(id, parseAddress(field), masterId)
                        : Member.master(id, parseAddress(field), slots.toSet());
        member = withFlags(member, flags);
        String zone = auxField(field, "availability-zone");
        if (!zone.isEmpty()) member = member.with(Place.UNKNOWN.inZone(zone));

        Set<Flag> viewFlags = EnumSet.noneOf(Flag.class);
        if (flags.contains("myself")) viewFlags.add(Flag.MYSELF);
        if (flags.contains("handshake")) viewFlags.add(Flag.HANDSHAKE);
        if (lowerCase(index + 7).equals("disconnected")) viewFlags.add(Flag.DISCONNECTED);
        return new Node(
                member,
                Long.parseLong(tokens.get(index + 6)),
                parseBusPort(field),
                viewFlags,
                openSlots);
    }

    static Member withFlags(Member member, List<String> flags) {
        Health.State state = flags.contains("fail?") ? Health.State.SUSPECTED : Health.State.UP;
        if (flags.contains("fail") || flags.contains("noaddr")) state = Health.State.FAILED;
        return member.with(state)
                .with(Setting.NO_FAILOVER, flags.contains("nofailover") ? "yes" : "no");
    }

    private static Address parseAddress(String field) {
        Address plain = Address.parse(firstPart(field)).orElseThrow();
        String[] parts = field.split(",", -1);
        String hostname = parts.length > 1 && !parts[1].contains("=") ? parts[1] : "";
        // The nodes.conf of a TLS-only node has port 0, and the real one in an auxiliary field.
        Optional<Address> tls = Address.of(plain.host(), auxField(field, "tls-port"));
        boolean isTlsOnly = plain.port() == 0 && tls.isPresent() && tls.get().port() > 0;
        int port = isTlsOnly ? tls.orElseThrow().port() : plain.port();
        return new Address(plain.host(), port, hostname, isTlsOnly);
    }

    private static int parseBusPort(String field) {
        String[] parts = field.split("[@,]", -1);
        return field.contains("@") ? Address.of("", parts[1]).map(Address::port).orElse(0) : 0;
    }

    private static String auxField(String field, String name) {
        for (String part : field.split(",", -1))
            if (part.startsWith(name + "=")) return part.substring(name.length() + 1);
        return "";
    }

    private static String firstPart(String field) {
        return field.split("[@,]", 2)[0];
    }

    private List<String> parseFlags(int index) {
        return List.of(lowerCase(index + 2).split(",", -1));
    }

    private String lowerCase(int index) {
        return tokens.get(index).toLowerCase(Locale.ROOT);
    }
}
