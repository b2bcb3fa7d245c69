package hearsay.simulations.simulator.run.syntax;

import static hearsay.simulations.simulator.run.syntax.SavedValues.linesOf;
import static hearsay.simulations.simulator.run.syntax.SavedValues.mapLines;
import static hearsay.simulations.simulator.run.syntax.SavedValues.textOf;
import static hearsay.simulations.simulator.run.syntax.SavedValues.with;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueFactory;
import hearsay.simulations.simulator.world.Login;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Upgrades a saved scenario to format 4. It states what earlier formats left to Hearsay's own
/// defaults, so that the scenario keeps its settings and its client.
final class OldDefaults {
    private static final String DIRECTIVES = "world.redis-conf";
    private static final String SENTINEL_CONF = "world.sentinels.sentinel-conf";

    /// A connection cost four requests, but at most 100 µs, which is four at this capacity.
    private static final double CAPPED_BELOW_COMMANDS = 40_000;

    private static final Map<String, String> LIBRARIES =
            Map.of("redis-py", "redis-py-7", "redis-py-8", "redis-py-8.1");

    private OldDefaults() {}

    static Config state(Config scenario) {
        Config stated = withDirective(scenario, "save", "\"\"");
        stated = withDirective(stated, "rdb-del-sync-files", "yes");
        stated = withConnectionCost(withLogins(stated), "world.capacity");
        for (String node : nodePaths(stated))
            stated = withConnectionCost(stated, node + ".capacity");
        return renameWords(withClients(stated)).withoutPath("world.origins.hearsay");
    }

    /// Replaces the names that format 4 lacks.
    static Config renameWords(Config scenario) {
        Config renamed = withRules(scenario, DIRECTIVES);
        for (String node : nodePaths(scenario)) renamed = withRules(renamed, node + ".redis-conf");

        return mapLines(
                renamed,
                "limits",
                lines ->
                        lines.filter(limit -> !limit.contains("only waited"))
                                .map(limit ->
                                        limit.replace("possible availability", "availability")));
    }

    private static Config withClients(Config scenario) {
        if (!(scenario.root().get("workloads") instanceof ConfigList workloads)) return scenario;
        var renamed =
                workloads.stream()
                        .map(value ->
                                value instanceof ConfigObject workload
                                        ? renameLibrary(workload.toConfig()).root()
                                        : value)
                        .toList();
        return ScenarioFormat.addToWorkloads(
                scenario.withValue("workloads", ConfigValueFactory.fromIterable(renamed)),
                workload ->
                        !workload.hasPath("retry")
                                && !ProgramReader.isProgram(textOf(workload, "kind")),
                "arrivals = after-reply, connection.library = " + LibraryReader.OWN_CLIENT);
    }

    private static Config renameLibrary(Config workload) {
        String name = LIBRARIES.get(textOf(workload, "connection.library"));
        return name == null ? workload : with(workload, "connection.library", name);
    }

    /// Replicas and Sentinels got the clients' login, unless the world was a copy or had its own.
    private static Config withLogins(Config scenario) {
        boolean isCopy =
                linesOf(scenario, "world.notes").stream()
                        .anyMatch(note -> note.startsWith("copied-input: "));
        List<String> password = WorldPlan.wordsOf(textOf(scenario, DIRECTIVES + ".requirepass"));
        Login login =
                Login.ofDefaultUser(
                        linesOf(scenario, DIRECTIVES + ".user"),
                        password.isEmpty() ? "" : password.getLast());
        if (isCopy || login.password().isEmpty()) return scenario;
        boolean hasOwn =
                scenario.entrySet().stream()
                        .anyMatch(entry -> entry.getKey().matches(".*\\.(master|primary)auth"));
        Config stated = scenario;
        if (!hasOwn) stated = withDirective(stated, "masterauth", Login.quote(login.password()));
        if (!hasOwn && !login.user().isEmpty())
            stated = withDirective(stated, "masteruser", login.user());
        List<String> options = new ArrayList<>(linesOf(scenario, SENTINEL_CONF));
        if (!scenario.hasPath("world.sentinels")
                || options.stream().anyMatch(option -> option.startsWith("auth-pass")))
            return stated;
        if (!login.user().isEmpty()) options.add("auth-user " + login.user());
        options.add("auth-pass " + Login.quote(login.password()));
        return with(stated, SENTINEL_CONF, options);
    }

    private static Config withConnectionCost(Config scenario, String capacity) {
        String commands = textOf(scenario, capacity + ".commands");
        boolean wasCapped =
                commands.matches("[0-9]+(\\.[0-9]+)?")
                        && Double.parseDouble(commands) < CAPPED_BELOW_COMMANDS
                        && !scenario.hasPath(capacity + ".connection")
                        && !scenario.hasPath("world.capacity.connection");
        return wasCapped ? with(scenario, capacity + ".connection", "100us") : scenario;
    }

    private static Config withRules(Config scenario, String section) {
        String old = section + ".hearsay-separate-elections";
        String rules = section + ".hearsay-rules";
        if (!scenario.hasPath(old)) return scenario;
        boolean isSelected =
                textOf(scenario, old).matches("(?i)yes|true")
                        && textOf(scenario, rules).matches("(?i)(redis)?");
        Config without = scenario.withoutPath(old);
        return isSelected ? with(without, rules, "separate-elections") : without;
    }

    private static Config withDirective(Config scenario, String name, String value) {
        String path = DIRECTIVES + "." + name;
        return scenario.hasPath(path) ? scenario : with(scenario, path, value);
    }

    private static List<String> nodePaths(Config scenario) {
        return scenario.hasPath("world.nodes")
                        && scenario.getValue("world.nodes") instanceof ConfigObject nodes
                ? nodes.keySet().stream()
                        .sorted()
                        .map(port -> ConfigUtil.joinPath("world", "nodes", port))
                        .toList()
                : List.of();
    }
}
