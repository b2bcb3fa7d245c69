package hearsay.simulations.launcher.deployment.input;

import hearsay.gossip.model.Slot;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.faults.syntax.CopiedConfig;
import hearsay.simulations.faults.syntax.FileLine;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.IgnoredLine;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.places.PlaceAssigner;
import hearsay.simulations.launcher.deployment.places.PlacesFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads any supported input. Input that is incomplete gives an inventory with notices; input that
/// describes no deployment at all throws [InputException].
public final class InventoryReader {

    private static final Pattern INCLUDE = Pattern.compile("(?im)^[ \\t]*+include[ \\t].*");

    private record ParseAttempt(
            List<Deployment> deployments, ParsedInput input, UnparsedLines unparsedLines) {

        boolean isRecognized() {
            return !deployments.isEmpty() || !input.notices.texts(Notice.Kind.INCOMPLETE).isEmpty();
        }

        /// Returns a score that is 0 for input that is fully parsed and complete.
        long defectScore() {
            long problems =
                    unparsedLines.riskyLineCount()
                            + input.notices.texts(Notice.Kind.INCOMPLETE).size()
                            + (deployments.isEmpty() ? Integer.MAX_VALUE : 0L);
            return problems * Slot.COUNT
                    + deployments.stream()
                            .mapToInt(deployment -> deployment.unassignedSlots().size())
                            .sum();
        }
    }

    private InventoryReader() {}

    public static String readText(String file) {
        return file.equals("-")
                ? TextFileReader.readPasted(System.in, sourceName(file))
                : TextFileReader.readPasted(Path.of(file));
    }

    /// Replaces each `include` in the text of a file with its directives, which count as that line.
    /// An `include` whose files cannot be read stays in the text, and leaves the answer undecided.
    ///
    /// @param fileCheck may refuse any file before it is read
    public static String withIncludes(String text, String file, Consumer<Path> fileCheck) {
        if (file.equals("-")) return text;
        return INCLUDE.matcher(text)
                .replaceAll(line ->
                        Matcher.quoteReplacement(
                                CopiedConfig.follow(line.group(), Path.of(file), fileCheck)
                                        .map(InventoryReader::asOneLine)
                                        .orElse(line.group())));
    }

    private static String asOneLine(List<FileLine> directives) {
        return directives.stream().map(FileLine::text).collect(Collectors.joining("<br>"));
    }

    public static String sourceName(String file) {
        return file.equals("-") ? "standard input" : file;
    }

    /// Returns whether a text has INFO with `used_memory`, and lists no members.
    public static boolean isOnlyInfo(String text, String source) {
        return isOnlyInfo(text, source, false);
    }

    static boolean isOnlyInfo(String text, String source, boolean completesFiles) {
        return InfoDataReader.find(text, source).isPresent()
                && parse(text, source, completesFiles).deployments().isEmpty();
    }

    /// Reads a complete cluster, for commands that copy its structure.
    public static Deployment readCluster(String text, String file, Optional<Path> places) {
        Inventory inventory = read(text, sourceName(file), places.map(PlacesFile::read));
        if (inventory.deployments().stream().anyMatch(deployment -> !deployment.isCluster()))
            throw new InputException(
                    sourceName(file),
                    "describes Sentinels, not a cluster; provide the output of CLUSTER NODES");
        return firstIfComplete(inventory, file);
    }

    /// Returns the one complete cluster or Sentinel group of a file.
    static Deployment onlyDeployment(Inventory inventory, String file) {
        if (inventory.deployments().size() > 1)
            throw new InputException(
                    sourceName(file), "describes several groups; keep the lines of only one");
        return firstIfComplete(inventory, file);
    }

    private static Deployment firstIfComplete(Inventory inventory, String file) {
        for (Notice notice : inventory.notices())
            if (notice.kind() == Notice.Kind.INCOMPLETE)
                throw new InputException(sourceName(file), notice.text());
        return inventory.deployments().getFirst();
    }

    /// @param source the input's name in messages
    public static Inventory read(String text, String source, Optional<PlacesFile> places) {
        return read(text, source, places, false);
    }

    /// @param completesFiles see [ParsedInput#completesFiles]
    static Inventory read(
            String text, String source, Optional<PlacesFile> places, boolean completesFiles) {
        ParseAttempt attempt = parse(text, source, completesFiles);
        if (attempt.deployments().isEmpty() && attempt.input().logLineCount > 0)
            throw new InputException(
                    source,
                    "is a server's log, which does not list the members; "
                            + ProgramName.NAME
                            + " explain reads logs. To review a cluster, provide the output of CLUSTER NODES. For Sentinels, provide a sentinel.conf, or SENTINEL MASTERS, REPLICAS and SENTINELS.");
        if (attempt.deployments().isEmpty()
                && text.lines().anyMatch(line -> line.stripTrailing().equals("services:")))
            throw new InputException(
                    source,
                    "is a Compose file, which review does not read. Start its services, and review them with --host and --port.");
        if (!attempt.isRecognized()) throw unrecognized(attempt, source);
        Notices notices = attempt.input().notices;
        var placement = new PlaceAssigner(places, notices);
        List<Deployment> placed = placement.apply(attempt.deployments());
        List<IgnoredLine> ignored = new ArrayList<>(attempt.unparsedLines().ignored());
        ignored.addAll(placement.ignoredLines());
        return new Inventory(placed, placement.unusedPlaces(), notices.toList(), ignored);
    }

    /// Returns the settings that a text shows for each member of its cluster, in the form of CONFIG
    /// GET.
    public static List<SortedMap<String, String>> settingsOfMembers(
            String text, Deployment cluster) {
        ShownSettings shown = readSettings(text, "", cluster.version(), true);
        return cluster.members().stream().map(member -> shown.of(member, true)).toList();
    }

    static ShownSettings readSettings(
            String text, String source, Optional<ReportedVersion> version, boolean completesFiles) {
        return new ShownSettings(
                parse(text, source, completesFiles).input(),
                version.map(ReportedVersion::nearest).orElse(ServerVersion.DEFAULT));
    }

    /// Reads a text that has only directives.
    static ShownSettings readSettings(String text, ServerVersion version) {
        return new ShownSettings(parse(text, "", false, false).input(), version);
    }

    /// Parses the text as it is, or with its wrapped lines joined if that leaves fewer defects.
    private static ParseAttempt parse(String text, String source, boolean completesFiles) {
        ParseAttempt attempt = parse(text, source, completesFiles, false);
        if (attempt.defectScore() == 0) return attempt;
        ParseAttempt unwrapped = parse(text, source, completesFiles, true);
        return unwrapped.defectScore() < attempt.defectScore() ? unwrapped : attempt;
    }

    private static ParseAttempt parse(
            String text, String source, boolean completesFiles, boolean unwrap) {
        var input = new ParsedInput(source);
        input.completesFiles = completesFiles;
        List<Line> lines = Transcript.lines(text, unwrap);
        ServerLog.skip(lines, input);
        ConfigReplyParser.parseRefusals(lines, input);
        NodesParser.parse(lines, input);
        ClusterCheckParser.parse(lines, input);
        SentinelConfParser.parse(lines, input);
        InfoParser.parse(lines, input);
        LineTokens tokens = LineTokens.ofReplies(lines);
        SentinelReplyParser.parse(tokens, input);
        ShardsParser.parse(tokens, input);
        SlotsParser.parse(tokens, input);
        tokens.updateLines();
        ConfigReplyParser.parse(lines, input);
        ConfigParser.parseFiles(lines, input);
        LineTokens remaining = LineTokens.ofReplies(lines);
        ConfigParser.parseSettings(remaining, input);
        remaining.updateLines();
        List<Deployment> deployments = assemble(input);
        return new ParseAttempt(deployments, input, new UnparsedLines(lines, deployments, input));
    }

    private static List<Deployment> assemble(ParsedInput input) {
        List<Deployment> deployments = new ArrayList<>();
        if (!input.clusterViews.isEmpty()) {
            deployments.add(ClusterAssembler.assemble(input));
            ManagedServiceDetector.check(deployments.getFirst(), input);
        }
        if (!input.sentinelViews.isEmpty()) deployments.addAll(SentinelAssembler.assemble(input));
        if (input.clusterViews.isEmpty() && input.sentinelViews.isEmpty())
            reportMissingMembers(input);
        input.deploymentCount = deployments.size();
        Set<ParsedInput.Info> attributed = Collections.newSetFromMap(new IdentityHashMap<>());
        deployments.replaceAll(deployment ->
                ReplicationHealth.apply(
                        SettingsAssembler.apply(deployment, input), input, attributed));
        deployments.replaceAll(deployment -> ConfigAssembler.apply(deployment, input));
        if (!deployments.isEmpty()) ReplicationHealth.checkUnattributed(input, attributed);
        return deployments;
    }

    private static void reportMissingMembers(ParsedInput input) {
        Set<String> fields = new HashSet<>();
        input.infos.forEach(info -> fields.addAll(info.fields().keySet()));
        if (fields.contains("cluster_state"))
            input.notices.incomplete(
                    "CLUSTER INFO does not list the nodes. Provide the output of CLUSTER NODES.");
        else if (fields.contains("sentinel_masters") || fields.contains("role"))
            input.notices.incomplete(
                    "INFO does not list all members. For a cluster, provide CLUSTER NODES. For Sentinels,"
                            + " provide SENTINEL MASTERS, SENTINEL REPLICAS NAME and SENTINEL SENTINELS NAME.");
    }

    private static InputException unrecognized(ParseAttempt attempt, String source) {
        List<IgnoredLine> lines = attempt.unparsedLines().ignored();
        return new InputException(
                source,
                """
                describes no cluster and no Sentinels. %s
                For a cluster, provide the output of: redis-cli -p PORT cluster nodes
                For Sentinels, provide a sentinel.conf, or SENTINEL MASTERS, REPLICAS and SENTINELS.\
                """
                        .formatted(
                                lines.isEmpty()
                                        ? "It has no output of a server."
                                        : "It begins with: " + lines.getFirst().excerpt()));
    }
}
