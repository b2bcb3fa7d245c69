package hearsay.simulations.launcher.deployment.config;

import hearsay.gossip.version.Release;
import hearsay.node.command.Commands;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFiles;
import hearsay.node.config.Directives;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.node.version.ServerVersion;
import hearsay.sentinel.config.SentinelConf;
import hearsay.sentinel.member.SentinelMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads directives with the parser of a server version, and sorts them by [DirectiveRole].
///
/// Each directive is parsed on its own, so that one refused line does not hide the others.
public final class ConfigReader {

    /// The stock files have fewer than 100 directives.
    private static final int MAX_LINES = 2000;

    /// The modules that add only data types, which are replicated and saved like any other.
    private static final String BUNDLED_MODULE =
            "(.*/)?(redisbloom|redisearch|rejson|redistimeseries|lib(json|search|valkey_bloom))\\.so";

    /// Values that Redis 8.4 and Valkey 9.1 list when they refuse a wrong one, and that the parser
    /// here lacks.
    private static final String NEWER_REDIS_VALUES =
            "repl-diskless-load flushdb|maxmemory-policy (volatile|allkeys)-lrm"
                    + "|cluster-slot-stats-enabled( (cpu|net|mem))+|tls-auth-clients-user (cn|off)";

    private static final String NEWER_VALKEY_VALUES =
            "repl-diskless-load flush-before-load|tls-auth-clients-user uri";

    /// @param unknown a phrase for each directive whose effect is not known
    /// @param refusals the reasons for which the server does not start
    public record Result(Configuration configuration, List<String> unknown, List<Flaw> refusals) {}

    /// @param refusal the parser's reason; empty if it accepts the lines
    /// @param value in the form of CONFIG GET; empty if it is the default
    private record Parsed(Optional<String> refusal, Optional<String> value) {}

    private final List<ServerVersion> versions;
    private final boolean isVersionExact;
    private final Map<String, Parsed> cache = new HashMap<>();
    private final Map<ServerVersion, LoadedConfig> defaults = new HashMap<>();

    private final Optional<Release> release;
    private @Nullable ConfigReader anyVersion;

    private ConfigReader(
            List<ServerVersion> versions, boolean isVersionExact, Optional<Release> release) {
        this.release = release;
        this.versions = versions;
        this.isVersionExact = isVersionExact;
    }

    /// @param isExact false if the version is only the nearest one that has a parser here
    public static ConfigReader of(ServerVersion version, boolean isExact) {
        return new ConfigReader(
                List.of(version), isExact, Optional.of(version.release()).filter(_ -> isExact));
    }

    /// Returns a reader that also knows the [NewerDirective]s of a release.
    public ConfigReader forRelease(Release reported) {
        return new ConfigReader(versions, isVersionExact, Optional.of(reported));
    }

    /// Returns a reader that accepts what any version accepts.
    public static ConfigReader ofAnyVersion() {
        return new ConfigReader(ServerVersion.lines(), false, Optional.empty());
    }

    /// @param isComplete true if the lines are all that the process gets
    public Result read(List<ConfigLine> lines, boolean isComplete) {
        List<String> unknown = new ArrayList<>();
        List<Flaw> refusals = new ArrayList<>();
        if (lines.size() > MAX_LINES)
            unknown.add(
                    "more than %s directives (from %s on)"
                            .formatted(MAX_LINES, lines.get(MAX_LINES).location()));
        Map<String, List<ConfigLine>> byName = new LinkedHashMap<>();
        for (ConfigLine line : lines.subList(0, Math.min(lines.size(), MAX_LINES)))
            byName.computeIfAbsent(line.tableName(), _ -> new ArrayList<>()).add(line);
        SortedMap<String, String> values = new TreeMap<>();
        Map<String, List<List<String>>> repeated = new HashMap<>();
        byName.forEach((name, group) -> {
            ConfigLine last = group.getLast();
            Optional<NewerDirective> newer = NewerDirective.find(last, release);
            if (newer.isPresent()) {
                if (!newer.get().isHarmless(last))
                    unknown.add(
                            "the value of %s (%s): %s"
                                    .formatted(name, last.location(), newer.get().effect()));
                return;
            }
            Optional<DirectiveRole> role = DirectiveRole.of(name);
            if (role.isEmpty()) {
                unknown.add("the directive %s (%s)".formatted(printable(name), last.location()));
                return;
            }
            boolean isIrrelevant = role.get().kind() == DirectiveRole.Kind.IRRELEVANT;
            if (isIrrelevant && (last.isReported() || isBeyondParser(name))) return;
            Parsed parsed = parse(group);
            boolean isAcceptedByServer = last.isReported() || hasNewerValue(last);
            if (parsed.refusal().isPresent() && isAcceptedByServer)
                parsed = anyVersion().parse(group);
            if (parsed.refusal().isPresent()) {
                if (!isAcceptedByServer) refusals.add(describeRefusal(group));
                else if (!isIrrelevant)
                    unknown.add("the value of %s (%s)".formatted(name, last.location()));
                return;
            }
            // A scenario's copy needs the options of Sentinels that a review can do without.
            if ((isIrrelevant && !name.endsWith("-reboot-down-after-period"))
                    || isSourceTheOnlyBoundAddress(last, byName)) return;
            if (last.name().matches("sentinel|user|rename-command|loadmodule|include"))
                for (ConfigLine line : group)
                    repeated.computeIfAbsent(line.name(), _ -> new ArrayList<>())
                            .add(line.arguments());
            else if (parsed.value().isPresent() && role.get().allows(parsed.value().get()))
                values.put(name, parsed.value().get());
            else if (parsed.value().isPresent())
                unknown.add(
                        "%s %s (%s), which is not the default: %s"
                                .formatted(
                                        name,
                                        printable(parsed.value().get()),
                                        last.location(),
                                        role.get().reason()));
        });
        for (ConfigLine line : byName.getOrDefault("include", List.of()))
            unknown.add("the file that is included at %s".formatted(line.location()));
        for (List<String> module : repeated.getOrDefault("loadmodule", List.of()))
            if (!module.getFirst().matches(BUNDLED_MODULE))
                unknown.add("the module " + printable(module.getFirst()));
        SortedMap<String, String> renames = new TreeMap<>();
        for (List<String> rename : repeated.getOrDefault("rename-command", List.of()))
            renames.put(
                    rename.getFirst().toLowerCase(Locale.ROOT),
                    rename.getLast().toLowerCase(Locale.ROOT));
        return new Result(
                new Configuration(
                        values,
                        renames,
                        repeated.getOrDefault("user", List.of()),
                        repeated.getOrDefault("sentinel", List.of()),
                        isComplete),
                unknown,
                refusals);
    }

    /// A process that connects from the one address on which it listens is seen at that address.
    /// Pasted lines may be those of several processes, in any order, so all must name that address.
    private static boolean isSourceTheOnlyBoundAddress(
            ConfigLine line, Map<String, List<ConfigLine>> byName) {
        List<ConfigLine> binds = byName.getOrDefault("bind", List.of());
        return line.name().equals("bind-source-addr")
                && !binds.isEmpty()
                && Stream.concat(binds.stream(), byName.getOrDefault(line.name(), binds).stream())
                        .allMatch(other -> other.arguments().equals(line.arguments()));
    }

    /// Returns true if the version accepts this line.
    public boolean accepts(String line) {
        return parse(List.of(new ConfigLine(line, "", false))).refusal().isEmpty();
    }

    /// Redis 8 has directives, those of its modules among them, that the parser here lacks.
    private boolean isBeyondParser(String name) {
        return Directives.find(name) == null
                && !name.startsWith("sentinel")
                && (!isVersionExact || versions.getFirst() == ServerVersion.REDIS_8_4_0);
    }

    private boolean hasNewerValue(ConfigLine line) {
        String text = line.name() + " " + String.join(" ", line.arguments());
        return versions.stream()
                .filter(version -> !isVersionExact || version.release().major() >= 8)
                .map(version -> version.isValkey() ? NEWER_VALKEY_VALUES : NEWER_REDIS_VALUES)
                .anyMatch(text.toLowerCase(Locale.ROOT)::matches);
    }

    private ConfigReader anyVersion() {
        if (anyVersion == null) anyVersion = ofAnyVersion();
        return anyVersion;
    }

    private Flaw describeRefusal(List<ConfigLine> group) {
        ConfigLine culprit =
                group.stream()
                        .filter(line -> parse(List.of(line)).refusal().isPresent())
                        .findFirst()
                        .orElse(group.getLast());
        boolean isCertain = isVersionExact || anyVersion().parse(group).refusal().isPresent();
        ServerVersion version = versions.getFirst();
        return new Flaw(
                isCertain,
                "%s %s to start with %s (%s): %s. Correct or remove that line."
                        .formatted(
                                isVersionExact ? "a server of " + version.lineId() : "the server",
                                isCertain ? "refuses" : "may refuse",
                                culprit.tableName(),
                                culprit.location(),
                                printable(parse(group).refusal().orElseThrow())
                                        .replaceFirst("\\.$", "")));
    }

    /// @param group all lines of one directive, because some add to earlier ones
    private Parsed parse(List<ConfigLine> group) {
        ConfigLine last = group.getLast();
        String name = last.name();
        if (name.equals("include")) return new Parsed(Optional.empty(), Optional.empty());
        if (last.hasHiddenValue())
            return new Parsed(Optional.empty(), Optional.of(String.join(" ", last.arguments())));
        String text =
                group.stream()
                        .filter(line -> !line.hasHiddenValue())
                        .map(line -> line.isReported() ? renamed(line) : line.text())
                        .distinct()
                        .collect(Collectors.joining("\n", "", "\n"));
        return cache.computeIfAbsent(
                text,
                _ -> {
                    Parsed first = parse(text, group, versions.getFirst());
                    if (first.refusal().isEmpty()) return first;
                    return versions.stream()
                            .skip(1)
                            .map(version -> parse(text, group, version))
                            .filter(parsed -> parsed.refusal().isEmpty())
                            .findFirst()
                            .orElse(first);
                });
    }

    /// A reply may use an alias of a version that the input does not name.
    private static String renamed(ConfigLine line) {
        return line.name() + line.text().substring(line.text().indexOf(' '));
    }

    private Parsed parse(String text, List<ConfigLine> group, ServerVersion version) {
        String name = group.getFirst().name();
        try {
            if (name.equals("sentinel")) {
                group.stream()
                        .filter(line -> !line.hasHiddenValue())
                        .forEach(line -> parseSentinelLine(line, version));
                return new Parsed(Optional.empty(), Optional.empty());
            }
            List<String> names = List.of(name);
            String value = load(text, version).settings().get(names).get(name);
            String defaultValue =
                    defaults.computeIfAbsent(version, _ -> load("", version))
                            .settings()
                            .get(names)
                            .get(name);
            return new Parsed(
                    Optional.empty(),
                    Optional.ofNullable(value)
                            .filter(any -> !any.equals(defaultValue))
                            .map(ByteStrings::toText));
        } catch (ConfigException e) {
            return new Parsed(Optional.of(e.reason()), Optional.empty());
        }
    }

    private static LoadedConfig load(String text, ServerVersion version) {
        return RedisConf.read(commandLine(text, version), ConfigFiles.NONE, Commands::isKnown);
    }

    /// A start script often adds the `monitor` line, so one is supplied here.
    private static void parseSentinelLine(ConfigLine line, ServerVersion version) {
        List<String> arguments = line.arguments();
        String context = "sentinel resolve-hostnames yes\n";
        if (arguments.size() > 2 && !line.tableName().equals("sentinel monitor"))
            context +=
                    "sentinel monitor %s 127.0.0.1 6379 1\n"
                            .formatted(ConfigLine.quote(arguments.get(1)));
        SentinelConf.read(
                RedisConf.readSentinel(
                        commandLine(context + line.text() + "\n", version),
                        ConfigFiles.NONE,
                        _ -> true),
                SentinelMachine.ANY);
    }

    private static CommandLine commandLine(String text, ServerVersion version) {
        return new CommandLine(
                Optional.empty(),
                false,
                "hearsay-version " + version.id() + "\n" + ByteStrings.of(text));
    }

    private static String printable(String text) {
        String line = text.replace(ConfigLine.HIDDEN, "?").replaceAll("\\p{Cc}", "?");
        return line.length() > 160 ? line.substring(0, 160) + "..." : line;
    }
}
