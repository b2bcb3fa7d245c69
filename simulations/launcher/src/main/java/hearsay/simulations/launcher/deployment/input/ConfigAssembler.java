package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import hearsay.simulations.launcher.deployment.config.ConfigReader;
import hearsay.simulations.launcher.deployment.config.ConfigRules;
import hearsay.simulations.launcher.deployment.config.Configuration;
import hearsay.simulations.launcher.deployment.config.DataLossBug;
import hearsay.simulations.launcher.deployment.config.Flaw;
import hearsay.simulations.launcher.deployment.input.ParsedInput.DirectiveLine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Gives each member the directives that the input shows for it, and reports those that are
/// unknown, that the server would refuse, or that defeat a failover.
final class ConfigAssembler {

    /// Directives that occur in both redis.conf and sentinel.conf.
    private static final String SHARED_DIRECTIVE =
            "port|bind|bind-source-addr|protected-mode|daemonize|pidfile|loglevel|logfile|dir"
                    + "|requirepass|user|aclfile|acllog-max-len|latency-tracking-info-percentiles"
                    + "|(tls|syslog)-.*";

    private static final String CREDENTIAL = "requirepass|masterauth|sentinel";

    private final Deployment deployment;
    private final ParsedInput input;
    private final ConfigReader reader;

    /// The problems reported so far, without their location, because members share most of them.
    private final Set<String> reported = new HashSet<>();

    private ConfigAssembler(Deployment deployment, ParsedInput input) {
        this.deployment = deployment;
        this.input = input;
        reader =
                deployment
                        .version()
                        .map(ReportedVersion::configReader)
                        .orElseGet(ConfigReader::ofAnyVersion);
    }

    static Deployment apply(Deployment deployment, ParsedInput input) {
        return input.directiveLines.isEmpty()
                ? deployment
                : new ConfigAssembler(deployment, input).apply();
    }

    private Deployment apply() {
        var resolver = new ReplySourceResolver(deployment, input);
        Map<String, List<DirectiveLine>> byMember = new LinkedHashMap<>();
        List<DirectiveLine> ofServers = new ArrayList<>();
        List<DirectiveLine> ofSentinels = new ArrayList<>();
        Map<Prompt, Optional<Member>> sources = new HashMap<>();
        NavigableMap<Integer, DirectiveLine> landmarks = landmarks();
        for (DirectiveLine line : input.directiveLines) {
            Optional<Member> source = sources.computeIfAbsent(line.prompt(), resolver::of);
            if (isOfSentinel(line, landmarks)) ofSentinels.add(line);
            else if (source.isPresent() && line.directive().isReported())
                byMember.computeIfAbsent(source.get().id(), _ -> new ArrayList<>()).add(line);
            else if (line.prompt().server().isEmpty()
                    || !line.directive().isReported()
                    || input.isSingleDeployment()) ofServers.add(line);
        }
        input.linesByMember.putAll(byMember);
        input.linesOfServers.addAll(ofServers);
        Configuration common = read(ofServers);
        Configuration sentinel = read(ofSentinels);
        Map<String, Configuration> own = new LinkedHashMap<>();
        byMember.forEach((id, lines) -> own.put(id, read(lines).withFallback(common)));
        Deployment configured =
                deployment.mapMembers(member ->
                        member.with(
                                member.settings()
                                        .with(
                                                member.isSentinel()
                                                        ? sentinel
                                                        : own.getOrDefault(member.id(), common))));
        check(configured, sentinel).forEach(input.notices::flaw);
        DataLossBug.find(
                        configured.members(member -> !member.isSentinel()).stream()
                                .map(server -> server.settings().configuration())
                                .toList(),
                        deployment.version().map(ReportedVersion::release))
                .forEach(input.notices::flaw);
        if (input.directiveLines.stream()
                .anyMatch(line -> line.directive().text().matches("(?i)appendonly \"?no\"?")))
            input.notices.assumption(
                    "No supervisor restarts a crashed master before its failover. With appendonly no, it would return with old data, and its replicas would copy that.");
        checkProcess(false, ofServers, common);
        checkProcess(true, ofSentinels, sentinel);
        byMember.forEach((id, lines) -> checkProcess(false, lines, own.getOrDefault(id, common)));
        return configured;
    }

    private void checkProcess(boolean isSentinel, List<DirectiveLine> lines, Configuration values) {
        new MemberConfigCheck(
                        deployment,
                        isSentinel,
                        lines.stream().map(DirectiveLine::directive).toList(),
                        values,
                        flaw -> {
                            if (isNew(flaw.text())) input.notices.flaw(flaw);
                        })
                .run();
    }

    /// Returns the lines that can be in only one kind of file, by their number.
    private NavigableMap<Integer, DirectiveLine> landmarks() {
        NavigableMap<Integer, DirectiveLine> landmarks = new TreeMap<>();
        if (deployment.isCluster()) return landmarks;
        for (DirectiveLine line : input.directiveLines)
            if (!line.directive().isReported()
                    && !line.directive().name().matches(SHARED_DIRECTIVE))
                landmarks.put(line.number(), line);
        return landmarks;
    }

    /// A directive that both kinds of file have belongs to the file of the nearest landmark.
    private static boolean isOfSentinel(
            DirectiveLine line, NavigableMap<Integer, DirectiveLine> landmarks) {
        if (line.directive().name().equals("sentinel")) return true;
        if (line.directive().isReported()) return false;
        DirectiveLine nearest = null;
        for (Map.Entry<Integer, DirectiveLine> entry :
                Arrays.asList(
                        landmarks.floorEntry(line.number()),
                        landmarks.ceilingEntry(line.number()))) {
            if (entry == null || !entry.getValue().prompt().equals(line.prompt())) continue;
            if (nearest == null
                    || entry.getKey() - line.number() <= line.number() - nearest.number())
                nearest = entry.getValue();
        }
        return nearest != null && nearest.directive().name().equals("sentinel");
    }

    /// A pasted file may be an excerpt, and CONFIG GET shows no users. So only `CONFIG GET *` with
    /// ACL LIST is complete.
    private Configuration read(List<DirectiveLine> lines) {
        if (lines.isEmpty()) return Configuration.UNKNOWN;
        Map<String, ConfigLine> distinct = new LinkedHashMap<>();
        for (DirectiveLine line : lines) {
            distinct.remove(line.directive().text());
            distinct.put(line.directive().text(), line.directive());
        }
        List<ConfigLine> directives = new ArrayList<>(distinct.values());
        boolean showsUsers =
                directives.stream()
                        .anyMatch(line -> line.isReported() && line.name().equals("user"));
        if (showsUsers) directives.removeIf(line -> line.name().equals("aclfile"));
        checkCredentials(directives);
        ConfigReader.Result result =
                reader.read(
                        directives,
                        showsUsers
                                && lines.stream()
                                        .anyMatch(line -> line.prompt().command().contains("*")));
        for (String unknown : result.unknown())
            if (isNew(unknown)) input.notices.unknown("%s", unknown);
        // Pasting may have added the remark or the line break that the parser objects to.
        for (Flaw refusal : result.refusals())
            if (isNew(refusal.text())) input.notices.flaw(Flaw.possible(refusal.text()));
        return result.configuration();
    }

    private boolean isNew(String problem) {
        return reported.add(problem.replaceAll("\\(.*?\\)", ""));
    }

    /// The last of several lines wins in one file, but these may be the files of several members.
    private void checkCredentials(List<ConfigLine> lines) {
        Map<List<String>, List<String>> seen = new HashMap<>();
        for (ConfigLine line : lines) {
            if (!line.name().matches(CREDENTIAL)) continue;
            List<String> arguments = line.arguments();
            if (arguments.isEmpty()
                    || (line.name().equals("sentinel") && !arguments.getFirst().endsWith("-pass")))
                continue;
            List<String> key = new ArrayList<>(arguments.subList(0, arguments.size() - 1));
            key.addFirst(line.name());
            if (!seen.computeIfAbsent(key, _ -> arguments).equals(arguments))
                input.notices.doubt(
                        "The input has different passwords for %s (%s), and does not show which member has which. Review the running servers (--port).",
                        line.name().equals("sentinel") ? "sentinel " + key.get(1) : line.name(),
                        line.location());
        }
    }

    /// A replica whose link is down is already in the model as such.
    private static List<Flaw> check(Deployment deployment, Configuration sentinel) {
        List<Member> servers =
                deployment.members(
                        member -> member.isReplicating() || (member.isMaster() && member.isUp()));
        var rules =
                new ConfigRules(
                        servers.stream()
                                .map(server -> server.settings().configuration())
                                .filter(config -> !config.equals(Configuration.UNKNOWN))
                                .toList(),
                        deployment.members().size(),
                        servers.stream()
                                .filter(Member::isReplica)
                                .allMatch(replica -> replica.health().link() == Health.Link.UP));
        return deployment.isCluster()
                ? rules.ofCluster()
                : rules.ofGroup(List.of(sentinel), deployment.monitor().map(MonitorSettings::name));
    }
}
