package hearsay.simulations.launcher.deployment.input;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigUtil;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.launcher.deployment.config.ConfigLine;
import hearsay.simulations.launcher.deployment.config.ConfigReader;
import hearsay.simulations.launcher.deployment.config.Configuration;
import hearsay.simulations.launcher.deployment.config.DirectiveRole;
import hearsay.simulations.launcher.deployment.config.Login;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The user's directives for the simulated copy, as the fields of a scenario's `redis-conf`.
///
/// Scenarios may be shared, so they get no secret. A renamed command gets a stand-in name. The
/// copy's clients do not log in, so its servers require no password; a replica that its master
/// would refuse gets a `masterauth` that fails in the copy too.
public final class CopiedDirectives {

    private final Deployment deployment;
    private final ConfigReader reader;
    private final Map<String, String> standIns = new HashMap<>();
    private final Map<String, SortedMap<String, String>> byMember = new HashMap<>();
    private final SortedMap<String, String> common = new TreeMap<>();

    public CopiedDirectives(Deployment deployment, List<Member> servers, ServerVersion version) {
        this.deployment = deployment;
        reader = ConfigReader.of(version, true);
        for (Member server : servers) {
            Configuration configuration = server.settings().configuration();
            if (configuration.equals(Configuration.UNKNOWN)) continue;
            SortedMap<String, String> fields = fieldsOf(configuration);
            if (byMember.isEmpty()) common.putAll(fields);
            common.entrySet().retainAll(fields.entrySet());
            byMember.put(server.id(), fields);
        }
    }

    /// Returns the line of `world {}` with the directives that all servers share, or nothing.
    public String formatCommon() {
        return common.isEmpty() ? "" : "  redis-conf { %s }\n".formatted(format(common));
    }

    /// Returns the fields of a server's own `redis-conf`, or an empty string.
    public String formatOwn(Member server, boolean hasBrokenLink) {
        SortedMap<String, String> own =
                new TreeMap<>(byMember.getOrDefault(server.id(), new TreeMap<>()));
        own.keySet().removeAll(common.keySet());
        if (hasBrokenLink || isRefusedByMaster(server)) own.put("masterauth", "wrong");
        return format(own);
    }

    /// Returns the field of `sentinels {}` with their renamed commands, after a comma, or nothing.
    /// Sentinels whose file the input lacks are assumed to use the servers' names.
    public String formatSentinels() {
        List<String> lines = sentinelOptions();
        return lines.isEmpty() ? "" : ", sentinel-conf = " + formatList(lines);
    }

    /// Returns the option with which Sentinels replace a master that has restarted.
    Optional<String> rebootOption() {
        String master = deployment.monitor().orElseThrow().name();
        return Stream.of("master", "primary")
                .flatMap(role ->
                        ofSentinels().sentinelLines(role + "-reboot-down-after-period").stream())
                .filter(line -> line.getFirst().equals(master) && line.getLast().matches("\\d+"))
                .map(line -> "master-reboot-down-after-period " + line.getLast())
                .reduce((_, later) -> later)
                .filter(option -> !option.endsWith(" 0"));
    }

    private Configuration ofSentinels() {
        return deployment.sentinels().stream()
                .findFirst()
                .map(member -> member.settings().configuration())
                .orElse(Configuration.UNKNOWN);
    }

    List<String> sentinelOptions() {
        Configuration sentinel = ofSentinels();
        String master = deployment.monitor().orElseThrow().name();
        SortedMap<String, String> renames = new TreeMap<>();
        if (sentinel.sentinel().isEmpty())
            for (Member server : deployment.members())
                renames.putAll(server.settings().configuration().renames());
        for (List<String> line : sentinel.sentinelLines("rename-command"))
            if (line.size() == 3 && line.getFirst().equals(master))
                renames.put(
                        line.get(1).toLowerCase(Locale.ROOT), line.get(2).toLowerCase(Locale.ROOT));
        renames.values().removeIf(String::isEmpty);
        return renameLines(renames).stream().map("rename-command "::concat).toList();
    }

    /// Returns all directives of a server, with one line for each value.
    SortedMap<String, String> of(Member server) {
        Config fields =
                ConfigFactory.parseString(
                        format(common)
                                + "\n"
                                + formatOwn(server, server.isReplica() && !server.isReplicating()));
        SortedMap<String, String> values = new TreeMap<>();
        fields.root()
                .forEach((name, value) ->
                        values.put(
                                name,
                                value instanceof ConfigList
                                        ? String.join("\n", fields.getStringList(name))
                                        : fields.getString(name)));
        return values;
    }

    private boolean isRefusedByMaster(Member server) {
        Optional<Member> master = deployment.masterOf(server);
        if (!server.isReplica() || master.isEmpty() || server.health().link() == Health.Link.UP)
            return false;
        Configuration own = server.settings().configuration();
        Login login = Login.ofReplica(own);
        return (own.isComplete() || !login.password().isEmpty())
                && login.replicatesFrom(master.get().settings().configuration())
                        == Login.Access.DENIED;
    }

    /// The caller adds the values of [Setting], which the input may show in other ways too.
    private SortedMap<String, String> fieldsOf(Configuration configuration) {
        SortedMap<String, String> fields = new TreeMap<>();
        configuration
                .values()
                .forEach((name, value) -> {
                    String text = value.isEmpty() ? "\"\"" : value;
                    if (DirectiveRole.of(name).orElseThrow().kind() == DirectiveRole.Kind.COPIED
                            && Setting.findByName(name).isEmpty()
                            && !value.contains(ConfigLine.HIDDEN)
                            && reader.accepts(name + " " + text))
                        fields.put(name, ConfigUtil.quoteString(text));
                });
        // A scenario with Sentinels starts without waiting for the first sync, so it must be quick.
        if (!deployment.isCluster()) fields.remove("repl-diskless-sync-delay");
        List<String> renames = renameLines(configuration.renames());
        if (!renames.isEmpty()) fields.put("rename-command", formatList(renames));
        return fields;
    }

    private List<String> renameLines(SortedMap<String, String> renames) {
        List<String> lines = new ArrayList<>();
        renames.forEach((command, name) -> {
            if (command.equals(name)
                    || !command.matches("[a-z_-]+")
                    || !reader.accepts("rename-command %s ''".formatted(command))) return;
            String standIn =
                    name.isEmpty()
                            ? "''"
                            : standIns.computeIfAbsent(
                                    name, _ -> "renamed-" + (standIns.size() + 1));
            lines.add(command + " " + standIn);
        });
        return lines;
    }

    private static String formatList(Collection<String> values) {
        return values.stream()
                .map(ConfigUtil::quoteString)
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static String format(SortedMap<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> field.getKey() + " = " + field.getValue())
                .collect(Collectors.joining(", "));
    }
}
