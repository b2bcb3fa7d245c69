package hearsay.simulations.launcher.deployment.input;

import hearsay.node.config.Directive;
import hearsay.node.config.Directives;
import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import hearsay.simulations.launcher.deployment.config.DirectiveRole;
import hearsay.simulations.launcher.deployment.input.ParsedInput.DirectiveLine;
import hearsay.simulations.simulator.world.ModelledDirectives;
import hearsay.simulations.simulator.world.WorldConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The settings that an input shows for its servers, in the form of CONFIG GET. Unlike a review, a
/// scenario needs the stock values too, because they replace its own defaults.
final class ShownSettings {

    /// Matches the addresses, files and logins, of which a copy has its own.
    private static final Pattern IDENTITY =
            Pattern.compile(
                    "(cluster-)?port|bind.*|protected-mode|replicaof|.*-announce-.*|availability-zone|unixsocket.*|tls-.*"
                            + "|dir|(pid|log|acl|cluster-config-)file|.*(file|dir)name|daemonize|supervised|user|hash-seed|sentinel|hearsay-.*");

    /// Matches the directives that Hearsay needs in order to observe a server, and those that would
    /// open a real one to attack.
    private static final Pattern RESERVED = Pattern.compile("log.*|enable-.*");

    private static final String SYNC_DELAY = "repl-diskless-sync-delay";

    /// A scenario waits 30 s for the first syncs.
    private static final int MAX_SYNC_DELAY_SECONDS = 20;

    private final ParsedInput input;
    private final StockConfig stock;

    private final Map<String, SortedMap<String, String>> bySource =
            new HashMap<>(); // never iterated
    private final SortedSet<String> unknown = new TreeSet<>();

    ShownSettings(ParsedInput input, ServerVersion version) {
        this.input = input;
        stock = new StockConfig(version);
    }

    /// Returns the settings of an input that lists no members.
    SortedMap<String, String> ofOnlyServer() {
        return read(input.directiveLines);
    }

    /// A server whose directives are missing is assumed to have those of the first one that shows
    /// any.
    SortedMap<String, String> of(Member server, boolean isCluster) {
        boolean isShown =
                input.linesByMember.containsKey(server.id()) || !input.linesOfServers.isEmpty();
        String source =
                isShown
                        ? server.id()
                        : input.linesByMember.keySet().stream().findFirst().orElse("");
        var values =
                new TreeMap<>(
                        bySource.computeIfAbsent(
                                input.linesByMember.containsKey(source) ? source : "",
                                this::readMember));
        for (Setting setting : Setting.values())
            if (setting.appliesTo(isCluster) && server.settings().isKnown(setting))
                values.put(setting.directive(), server.settings().get(setting));
        // The topology implies the first, and cluster mode overrides the second.
        if (isCluster) values.keySet().removeAll(Set.of("cluster-enabled", "databases"));
        else if (server.isReplica()) values.remove(Setting.PRIORITY.directive());
        return values;
    }

    /// Returns the names of the directives that were read so far, and that the model lacks.
    SortedSet<String> unknown() {
        return unknown;
    }

    /// See [ParsedInput#guesses].
    List<String> guesses() {
        return input.guesses;
    }

    /// Returns the directives with which a copy has these settings, as far as it can.
    SortedMap<String, String> toDirectives(Map<String, String> shown) {
        SortedMap<String, String> directives = new TreeMap<>();
        shown.forEach((name, value) -> {
            String text = value.isEmpty() ? "\"\"" : value;
            if (canCopy(name, text) && !stock.isDefault(name, text)) directives.put(name, text);
        });
        return directives;
    }

    private boolean canCopy(String name, String value) {
        Directive<?> directive = Directives.find(name);
        Optional<DirectiveRole> role = DirectiveRole.of(name);
        if (directive == null || role.isEmpty() || stock.normalize(name, value).isEmpty())
            return false;
        // One server's own part in a failover says nothing about the others.
        if (!Setting.findByName(name).map(Setting::isUsuallyShared).orElse(true)) return false;
        if (name.equals(SYNC_DELAY)) return Integer.parseInt(value) <= MAX_SYNC_DELAY_SECONDS;
        return switch (role.get().kind()) {
            case COPIED -> !name.equals(WorldConfig.NODE_TIMEOUT);
            case IRRELEVANT ->
                    ModelledDirectives.roleOf(directive) == ModelledDirectives.Role.ACTS
                            && !RESERVED.matcher(name).matches();
            case CHECKED, DEFAULT_ONLY -> false;
        };
    }

    private SortedMap<String, String> readMember(String id) {
        List<DirectiveLine> lines = new ArrayList<>(input.linesOfServers);
        lines.addAll(input.linesByMember.getOrDefault(id, List.of()));
        return read(lines);
    }

    private SortedMap<String, String> read(List<DirectiveLine> numbered) {
        List<ConfigLine> lines = numbered.stream().map(DirectiveLine::directive).toList();
        SortedMap<String, String> values = new TreeMap<>();
        if (input.completesFiles && isWholeFile(lines))
            for (String name : stock.names()) values.put(name, stock.get(name).orElseThrow());
        Map<String, List<ConfigLine>> byName =
                lines.stream()
                        .collect(
                                Collectors.groupingBy(
                                        ConfigLine::name, TreeMap::new, Collectors.toList()));
        byName.forEach((name, group) -> {
            if (isIdentity(name)) return;
            if (stock.get(name).isPresent()) values.put(name, valueOf(name, group));
            else if (!name.equals("rename-command") || input.deploymentCount == 0)
                unknown.add(name);
        });
        for (var value : input.configValues)
            if (value.setting().isUsuallyShared()
                    || value.prompt().server().isEmpty()
                    || input.deploymentCount == 0)
                values.put(value.setting().directive(), value.value());
        values.keySet().removeIf(ShownSettings::isIdentity);
        return values;
    }

    /// A running server's reply is the whole value, whereas the lines of a file may add up.
    private String valueOf(String name, List<ConfigLine> lines) {
        List<ConfigLine> reported = lines.stream().filter(ConfigLine::isReported).toList();
        List<ConfigLine> effective =
                reported.isEmpty() ? lines.reversed() : List.of(reported.getLast());
        List<String> arguments =
                effective.stream()
                        .map(line -> line.text().replaceFirst("\\S+\\s*", ""))
                        .distinct()
                        .toList();
        return stock.normalize(name, String.join("\n", arguments.reversed()))
                .orElse(String.join(" ", effective.getFirst().arguments()));
    }

    /// An excerpt says nothing about the directives that it lacks. It would hardly have the port or
    /// the directory.
    private static boolean isWholeFile(List<ConfigLine> lines) {
        List<String> names =
                lines.stream().filter(line -> !line.isReported()).map(ConfigLine::name).toList();
        return (names.contains("port") || names.contains("dir")) && !names.contains("include");
    }

    private static boolean isIdentity(String name) {
        Directive<?> directive = Directives.find(name);
        return IDENTITY.matcher(name).matches()
                || (directive != null && directive.is(Directive.Trait.SENSITIVE));
    }
}
