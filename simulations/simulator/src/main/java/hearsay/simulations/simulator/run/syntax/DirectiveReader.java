package hearsay.simulations.simulator.run.syntax;

import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFiles;
import hearsay.node.config.Directives;
import hearsay.node.config.RedisConf;
import hearsay.node.version.ServerVersion;
import hearsay.sentinel.config.SentinelConf;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.simulator.world.NodeOverrides;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Parses the parts of a scenario that become redis.conf and sentinel.conf, and checks them with
/// the servers' own parsers.
///
/// ```
/// redis-conf { appendonly = yes, rename-command = ["CONFIG HIDDEN", "FLUSHALL ''"] }
/// sentinels { sentinel-conf = ["rename-command CONFIG HIDDEN"] }
/// ```
final class DirectiveReader {

    /// Directives that the simulator sets itself.
    private static final List<String> RESERVED_DIRECTIVES =
            List.of(
                    "port",
                    "bind",
                    "dir",
                    "pidfile",
                    "logfile",
                    "daemonize",
                    "include",
                    "cluster-enabled",
                    "cluster-config-file",
                    "cluster-node-timeout",
                    "cluster-port",
                    "hearsay-seed-nodes",
                    "hearsay-authority",
                    "replicaof",
                    "slaveof");

    /// Directives that are not settings, so the table of settings lacks them.
    private static final List<String> DECLARATIONS = List.of("rename-command", "user");

    /// Options of a monitored master that have no key of their own in `sentinels`.
    private static final List<String> SENTINEL_OPTIONS =
            List.of("auth-pass", "auth-user", "master-reboot-down-after-period", "rename-command");

    /// A server allocates all its databases when it starts.
    private static final Predicate<String> TOO_MANY_DATABASES =
            Pattern.compile("[1-9][0-9]{6}").asPredicate();

    private DirectiveReader() {}

    /// Reads a `redis-conf` section. A list stands for one line for each of its elements.
    ///
    /// @param version the version of the nodes, whose own directives and values are accepted too
    /// @return the values by directive, as they are written. [DirectiveParts] completes them
    static SortedMap<String, String> readRedisConf(
            ScenarioSection section, Optional<ServerVersion> version) {
        // A saved scenario has its version among the directives.
        Optional<ServerVersion> effective =
                version.or(() ->
                        ServerVersion.fromId(section.text(NodeOverrides.VERSION_DIRECTIVE, "")));
        SortedMap<String, String> directives = new TreeMap<>();
        for (String key : section.keys()) {
            String name = key.toLowerCase(Locale.ROOT);
            List<String> written = section.lines(key);
            if (!written.isEmpty()) directives.put(name, String.join("\n", written));
            List<String> values =
                    written.stream()
                            .map(line -> DirectiveParts.merge(name, "", line))
                            .flatMap(lines -> WorldPlan.valuesOf(lines).stream())
                            .toList();
            if (RESERVED_DIRECTIVES.contains(name))
                section.errors()
                        .add(
                                section.originOf(key),
                                "'" + name + "' is set by the simulator itself, for each node");
            else if (name.equals("databases") && values.stream().anyMatch(TOO_MANY_DATABASES))
                section.errors()
                        .add(
                                section.originOf(key),
                                "databases must be below 1000000, but was " + values.getLast());
            else
                findError(name, values, Optional.empty())
                        .flatMap(_ -> findError(name, values, effective))
                        .ifPresent(error ->
                                section.errors().addForModel(section.originOf(key), error));
        }
        return directives;
    }

    private static Optional<String> findError(
            String name, List<String> values, Optional<ServerVersion> version) {

        if (Directives.find(name) == null && !DECLARATIONS.contains(name))
            return Optional.of(unknownDirectiveMessage(name));
        var text = new StringBuilder();
        version.ifPresent(each -> text.append("hearsay-version " + each.id() + "\n"));
        for (String value : values) text.append(name).append(' ').append(value).append('\n');
        try {
            RedisConf.read(
                    commandLine(text.toString()), ConfigFiles.NONE, DirectiveReader::isCommand);
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.of(name + ": " + extractReason(e));
        }
    }

    /// Returns whether any version has the command.
    private static boolean isCommand(String name) {
        return Stream.of(ServerVersion.values()).anyMatch(each -> Commands.isKnown(each, name));
    }

    /// Reads `sentinel-conf` of a `sentinels` section.
    ///
    /// @return the options, as in [SentinelPlan#options]
    static List<String> readSentinelConf(ScenarioSection sentinels) {
        String key = "sentinel-conf";
        List<String> options = sentinels.lines(key).stream().map(String::strip).toList();
        findSentinelError(options)
                .ifPresent(error ->
                        sentinels
                                .errors()
                                .addForModel(sentinels.originOf(key), key + ": " + error));
        return options;
    }

    private static Optional<String> findSentinelError(List<String> options) {
        if (options.isEmpty()) return Optional.empty();
        for (String option : options) {
            String name = option.split("\\s+", 2)[0];
            if (!SENTINEL_OPTIONS.contains(name))
                return Optional.of(
                        "unknown option '%s'; expected %s"
                                .formatted(
                                        name,
                                        SpellingSuggester.formatChoices(name, SENTINEL_OPTIONS)));
        }
        String text =
                SentinelPlan.NONE.withOptions(options).monitorConfig("master", "10.0.0.1", 6379);
        try {
            SentinelConf.read(
                    RedisConf.readSentinel(commandLine(text), ConfigFiles.NONE, _ -> true),
                    SentinelMachine.NONE);
            return Optional.empty();
        } catch (ConfigException e) {
            return Optional.of(
                    extractReason(e)
                            + " Write each option without the master's name, as in \"rename-command CONFIG HIDDEN\".");
        }
    }

    private static CommandLine commandLine(String text) {
        return new CommandLine(Optional.empty(), false, text);
    }

    private static String unknownDirectiveMessage(String token) {
        List<String> known = new ArrayList<>();
        for (var directive : Directives.ALL) known.add(directive.name());
        return "unknown directive '"
                + token
                + "'; expected "
                + SpellingSuggester.to(token, known)
                        .map(nearest -> "'" + nearest + "', or another")
                        .orElse("one")
                + " of Redis 7.2's redis.conf";
    }

    /// Extracts the reason from the last line of Redis' error message, skipping the location below
    /// it, which does not refer to the scenario file.
    private static String extractReason(ConfigException e) {
        List<String> lines = new ArrayList<>(e.text().strip().lines().toList());
        lines.removeIf(line -> line.startsWith("("));
        return lines.isEmpty() ? "refused" : lines.getLast();
    }
}
