package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.input.ClusterView.Format;
import hearsay.simulations.launcher.deployment.input.ClusterView.Node;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the output of `redis-cli --cluster check` and of redis-trib.rb, warnings included:
///
/// ```
/// M: ID 10.0.0.1:6379
///    slots:[0-5460] (5461 slots) master
///    1 additional replica(s)
/// S: ID 10.0.0.4:6379
///    slots: (0 slots) slave
///    replicates ID
/// ```
final class ClusterCheckParser {

    private static final Pattern COUNT = Pattern.compile("\\d{1,5}");
    private static final Pattern FLAGS =
            Pattern.compile("(?:master|primary|slave|replica)(?:,fail\\??|,nofailover){0,2}");
    private static final Pattern OPEN_SLOT_WARNING =
            Pattern.compile(
                    "\\[WARNING] Node (\\S++) has slots in (importing|migrating) state([ (),.\\d]*+)");
    private static final Pattern UNREACHABLE =
            Pattern.compile(
                    "(?:Could not connect to \\w++ at|\\[ERR] Sorry, can't connect to node) (\\S+?):?(?: .*)?");
    private static final Pattern PROGRESS =
            Pattern.compile(
                    ">>> .*|\\[OK] .*|[\\d.]++ keys per slot on average\\.|\\S++ \\(\\p{XDigit}++\\.{3}\\) -> .*"
                            + "|Connecting to node \\S++ OK|Adding replica \\S++ to \\S++"
                            + "|(?:Master|Primary)\\[\\d++] -> Slots .*|\\[WARNING] The following slots are open.*");

    private final ParsedInput input;

    private ClusterCheckParser(ParsedInput input) {
        this.input = input;
    }

    static void parse(List<Line> lines, ParsedInput input) {
        var parser = new ClusterCheckParser(input);
        for (Line line : lines) if (parser.parseMessage(line.rest())) line.consume();
        parser.parseNodes(LineTokens.of(lines, LineTokens::splitFields));
    }

    private boolean parseMessage(String text) {
        Matcher open = OPEN_SLOT_WARNING.matcher(text);
        Matcher unreachable = UNREACHABLE.matcher(text);
        if (text.contains(" slots covered") || text.contains(" slots are covered")) {
            input.isCheckComplete = true;
        } else if (text.startsWith("[ERR] Nodes don't agree")) {
            input.notices.doubt(
                    "The nodes do not agree about the configuration, and this input shows only one"
                            + " view. Wait for them to agree, or review the running cluster (--port).");
        } else if (open.matches() && Address.parse(open.group(1)).isPresent()) {
            Address node = Address.parse(open.group(1)).orElseThrow();
            boolean isImporting = open.group(2).equals("importing");
            for (MatchResult slot : COUNT.matcher(open.group(3)).results().toList())
                input.openSlotWarnings.add(
                        new ParsedInput.OpenSlotWarning(
                                node, isImporting, Integer.parseInt(slot.group())));
        } else if (unreachable.matches() && Address.parse(unreachable.group(1)).isPresent()) {
            input.countEntry();
            input.unreachable.add(Address.parse(unreachable.group(1)).orElseThrow());
        } else {
            return !text.contains(" M: ") && PROGRESS.matcher(text).matches();
        }
        return true;
    }

    private void parseNodes(LineTokens tokens) {
        // `--cluster create` prints its plan before the result, so only the last listing counts.
        Map<String, Node> nodes = new LinkedHashMap<>();
        Map<String, Integer> replicaCounts = new LinkedHashMap<>();
        Prompt prompt = Prompt.NONE;
        for (int index = 0; index < tokens.size(); index++) {
            boolean isMaster = tokens.get(index).equals("M:");
            if (!isMaster && !tokens.get(index).equals("S:")) continue;
            String id = tokens.get(index + 1).toLowerCase(Locale.ROOT);
            Optional<Address> address = Address.parse(tokens.get(index + 2).split("[@,]", 2)[0]);
            if (address.isEmpty()) continue;
            var slots = new SlotRanges();
            int end = parseSlots(tokens, index + 3, slots);
            List<String> flags = List.of(tokens.get(end - 1).split(",", -1));
            String masterId = "";
            if (tokens.get(end).equals("replicates")) {
                masterId = tokens.get(end + 1).toLowerCase(Locale.ROOT);
                end += 2;
            }
            if (isMaster ? end == index + 3 : masterId.isEmpty()) continue;
            if (nodes.containsKey(id)) {
                nodes.clear();
                replicaCounts.clear();
            }
            if (COUNT.matcher(tokens.get(end)).matches()
                    && tokens.get(end + 1).equals("additional")) {
                replicaCounts.put(id, Integer.parseInt(tokens.get(end)));
                end += 3;
            }
            Member member =
                    masterId.isEmpty()
                            ? Member.master(id, address.get(), slots.toSet())
                            : Member.replica(id, address.get(), masterId);
            nodes.put(id, Node.of(NodesParser.withFlags(member, flags)));
            input.checkSize(nodes.size());
            prompt = tokens.line(index).prompt();
            tokens.consume(index, end);
        }
        tokens.updateLines();
        if (nodes.isEmpty()) return;
        input.clusterViews.add(new ClusterView(Format.CHECK, prompt, List.copyOf(nodes.values())));
        checkReplicaCounts(nodes.values(), replicaCounts);
    }

    /// Parses `slots:[0-99],[200-5460] (5361 slots) master`, and checks the count.
    ///
    /// @return the index after it, or `start` if it is malformed
    private static int parseSlots(LineTokens tokens, int start, SlotRanges slots) {
        if (!tokens.get(start).startsWith("slots:")) return start;
        int index = start;
        while (index == start || tokens.get(index).matches("[-,\\d\\[\\]]++")) {
            for (String range : tokens.get(index++).replace("slots:", "").split("[,\\[\\]]", -1))
                if (!range.isEmpty() && !slots.add(range)) return start;
        }
        boolean countMatches =
                tokens.get(index).equals("(" + slots.toSet().size())
                        && tokens.get(index + 1).equals("slots)");
        if (!countMatches) return start;
        return FLAGS.matcher(tokens.get(index + 2)).matches() ? index + 3 : index + 2;
    }

    private void checkReplicaCounts(Collection<Node> nodes, Map<String, Integer> counts) {
        long listedReplicaCount = nodes.stream().filter(node -> node.member().isReplica()).count();
        int reportedReplicaCount = counts.values().stream().mapToInt(Integer::intValue).sum();
        if (listedReplicaCount < reportedReplicaCount)
            input.notices.incomplete(
                    "The check counts %s replicas but lists %s. Provide all of its output.",
                    reportedReplicaCount, listedReplicaCount);
    }
}
