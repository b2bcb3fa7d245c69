package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.IgnoredLine;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.Setting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Lists the lines that no parser understood, and decides whether they can be ignored.
///
/// Titles and comments are harmless. A line that could describe a member or its health prevents the
/// verdict "safe".
final class UnparsedLines {

    /// Maximum number of lines to report, because each adds a sentence to the output.
    private static final int MAX_REPORTED_LINES = 3;

    private static final Pattern SEPARATOR = Pattern.compile("[^\\w.:?-]+");
    private static final Pattern LONG_ID = Pattern.compile("\\p{XDigit}{16,}+");
    private static final Pattern PARTIAL_ID = Pattern.compile("(?=.*\\d)\\p{XDigit}{6,}+");
    private static final Pattern HOST_AND_PORT = Pattern.compile("[a-z][\\w.-]*+:\\d{4,5}");
    private static final Pattern REPLICAOF =
            Pattern.compile("(?i)(?:replicaof|slaveof)\\s++([\\w.:-]{1,253}+)\\s++(\\d{1,5})");
    private static final Pattern ELLIPSIS =
            Pattern.compile("(?i)[\\[(<]?+ *+(?:\\.{2,}+|…|snip|omitted|truncated)[. ]*+[\\])>]?+");

    /// Matches a dash that a word processor has put into a range of slots, or a setting's name.
    private static final Pattern CHANGED_HYPHEN = Pattern.compile("\\w[\\u2010-\\u2015\\u2212]\\w");

    private static final Set<String> ROLES =
            Set.of("master", "slave", "replica", "primary", "myself");
    private static final Set<String> LINK_STATES = Set.of("connected", "disconnected");
    private static final Set<String> HEALTH_TOKENS =
            Set.of(
                    "s_down",
                    "o_down",
                    "fail?",
                    "nofailover",
                    "noaddr",
                    "slave-priority",
                    "master-link-status",
                    "master_link_status",
                    "known-replica",
                    "known-slave",
                    "known-sentinel",
                    "replicates");
    private static final Set<String> FIELD_NAMES =
            Set.of("flags", "health", "quorum", "role", "ip", "fail");

    private enum Risk {
        NONE,
        POSSIBLY_RELEVANT,
        LIKELY_MEMBER
    }

    private final Set<String> knownHosts =
            new HashSet<>(Set.of("127.0.0.1", "localhost", "0.0.0.0"));
    private final Set<String> knownAddresses = new HashSet<>();
    private final Set<String> knownIds = new HashSet<>();
    private final List<IgnoredLine> ignored = new ArrayList<>();
    private final boolean lacksSlots;
    private int riskyCount;

    UnparsedLines(List<Line> lines, List<Deployment> deployments, ParsedInput input) {
        for (Deployment deployment : deployments)
            for (Member member : deployment.members()) addKnownMember(member);
        lacksSlots =
                deployments.stream()
                        .anyMatch(deployment -> !deployment.unassignedSlots().isEmpty());
        String previous = "";
        for (Line line : lines) {
            Matcher master = REPLICAOF.matcher(line.rest());
            if (master.matches()) {
                String address = master.group(1) + ":" + master.group(2);
                if (knownAddresses.contains(address)) continue;
                if (assessRisk(line) != Risk.NONE) {
                    input.notices.doubt(
                            "Line %s makes a server a replica of %s, which is not among the members. Provide the current output of SENTINEL MASTERS and SENTINEL REPLICAS.",
                            line.number(), address);
                    continue;
                }
            }
            Risk risk = assessRisk(line);
            boolean isIgnored = line.isComment() ? risk != Risk.NONE : !line.rest().isEmpty();
            if (isIgnored) {
                ignored.add(IgnoredLine.of(input.source, line.number(), line.rest(), previous));
                if (risk != Risk.NONE) report(risk, ignored.getLast(), input.notices);
            }
            // Pass this line on as context only if it may be a field name whose value is on the
            // next line.
            previous = LineTokens.splitFields(line.text()).size() <= 2 ? line.text() : "";
        }
    }

    List<IgnoredLine> ignored() {
        return ignored;
    }

    int riskyLineCount() {
        return riskyCount;
    }

    private void addKnownMember(Member member) {
        knownIds.add(member.id());
        for (String host : List.of(member.address().host(), member.address().hostname())) {
            knownHosts.add(host);
            knownAddresses.add(host + ":" + member.address().port());
        }
    }

    private void report(Risk risk, IgnoredLine line, Notices notices) {
        if (++riskyCount > MAX_REPORTED_LINES) return;
        String text =
                "Line %s was not understood, and %s: %s. Correct it, or remove it if it is a comment."
                        .formatted(
                                line.lineNumber(),
                                risk == Risk.LIKELY_MEMBER
                                        ? "looks like a node"
                                        : "could be about a node",
                                line.excerpt());
        // The missing slots may be in that line, so "the cluster is down" would be a guess.
        if (risk == Risk.LIKELY_MEMBER || lacksSlots) notices.incomplete("%s", text);
        else notices.doubt("%s", text);
    }

    private Risk assessRisk(Line line) {
        if (line.rest().isEmpty()) return Risk.NONE;
        if (!line.isComment() && CHANGED_HYPHEN.matcher(line.rest()).find())
            return Risk.POSSIBLY_RELEVANT;
        List<String> tokens =
                SEPARATOR
                        .splitAsStream(line.rest().toLowerCase(Locale.ROOT))
                        .map(token ->
                                token.endsWith(".") || token.endsWith(":")
                                        ? token.substring(0, token.length() - 1)
                                        : token)
                        .filter(token -> !token.isEmpty())
                        .toList();
        boolean hasRole = tokens.stream().anyMatch(ROLES::contains);
        boolean hasNumbers = tokens.stream().filter(token -> token.matches("\\d++")).count() >= 2;
        if (hasRole && hasNumbers && tokens.stream().anyMatch(LINK_STATES::contains))
            return Risk.LIKELY_MEMBER;
        if (line.isComment()) return Risk.NONE;
        Pattern id = tokens.size() == 1 ? PARTIAL_ID : LONG_ID;
        boolean startsWithId = !tokens.isEmpty() && id.matcher(tokens.getFirst()).matches();
        if (startsWithId || ELLIPSIS.matcher(line.text()).matches()) return Risk.LIKELY_MEMBER;
        boolean isPossiblyRelevant =
                line.rest().startsWith("[ERR]")
                        || line.rest().startsWith("[WARNING]")
                        || (!tokens.isEmpty()
                                && tokens.size() <= 3
                                && tokens.stream().anyMatch(FIELD_NAMES::contains))
                        || tokens.stream().anyMatch(this::isSignificant);
        return isPossiblyRelevant ? Risk.POSSIBLY_RELEVANT : Risk.NONE;
    }

    private boolean isSignificant(String token) {
        if (HEALTH_TOKENS.contains(token) || Setting.findByName(token).isPresent()) return true;
        if (LONG_ID.matcher(token).matches()) return !knownIds.contains(token);
        if (Address.isIpv4(token)) return !knownHosts.contains(token);
        Optional<Address> address = Address.parse(token);
        boolean isAddress =
                address.isPresent()
                        && (Address.isIpv4(address.get().host())
                                || HOST_AND_PORT.matcher(token).matches());
        return isAddress && !knownAddresses.contains(token);
    }
}
