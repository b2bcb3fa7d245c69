package hearsay.simulations.simulator.experiment.runner;

import com.typesafe.config.ConfigFactory;
import hearsay.node.config.Directives;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioKeys;
import hearsay.simulations.simulator.run.syntax.WorldSettings;
import hearsay.simulations.simulator.world.ModelledDirectives;
import hearsay.simulations.simulator.world.ObservedNode;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds out whether the values of a setting reach the runs, by comparing the scenarios that they
/// give.
record SweptSetting(
        String name,
        List<String> values,
        Function<SortedMap<String, String>, Scenario> loader,
        boolean hasRealServers) {

    private static final String NODE_TIMEOUT = "world.node-timeout";
    private static final String DIRECTIVES = "world.redis-conf.";
    private static final String VERSION = DIRECTIVES + "hearsay-version";

    /// Returns why a sweep would approve values that it has not tried.
    ///
    /// @param points all settings of each point
    Optional<String> whyUnused(List<SortedMap<String, String>> points) {
        SortedMap<String, String> first = points.getFirst();
        if (hasRealServers && changedKeys(first).contains(VERSION))
            return Optional.of(
                    "a real server has its own version. Sweep the versions on the model, or run each server by itself.");
        for (String other : first.keySet())
            if (overrides(other, first))
                return Optional.of(
                        "%s is overridden by %s, so its values would not be tried. Remove one of them."
                                .formatted(name, other));
        if (points.stream().anyMatch(this::reachesRun)) return Optional.empty();
        return Optional.of(
                "%s changes nothing that runs, because the scenario does not use it or overrides it, or the model ignores it. Sweep another setting, or change the scenario."
                        .formatted(name));
    }

    /// Another setting overrides this one if this one changes more keys without it.
    private boolean overrides(String other, SortedMap<String, String> point) {
        if (other.equals(name) || loader.apply(point).parameters().containsKey(other)) return false;
        SortedMap<String, String> reduced = without(point, other);
        if (tryLoad(reduced).isEmpty()) return false;
        Set<String> lost = changedKeys(reduced);
        lost.removeAll(changedKeys(point));
        String path = WorldSettings.pathOf(other, ConfigFactory.empty()).orElse(other);
        return lost.contains(path.equals("world.version") ? VERSION : path);
    }

    private boolean reachesRun(SortedMap<String, String> point) {
        Scenario scenario = loader.apply(point);
        Set<String> keys = changedKeys(point);
        // A single value may be the default. It is in use if nonsense in its place is noticed.
        if (keys.isEmpty() && values.size() == 1)
            return tryLoad(with(point, "no such value"))
                    .map(other -> !ScenarioKeys.difference(scenario, other).isEmpty())
                    .orElse(true);
        // The default time to settle follows the node timeout.
        if (keys.contains(NODE_TIMEOUT)) keys.remove("settles");
        return keys.stream()
                .anyMatch(key ->
                        isInEffect(key, scenario.world()) && !isSetByFirstFault(key, scenario));
    }

    private static boolean isSetByFirstFault(String key, Scenario scenario) {
        String directive =
                key.equals(NODE_TIMEOUT) ? "cluster-node-timeout" : key.replace(DIRECTIVES, "");
        for (ScheduledFault scheduled :
                scenario.allFaults()
                        .sorted(Comparator.comparing(SweptSetting::earliestTimeOf))
                        .toList()) {
            if (!(scheduled.fault() instanceof Fault.Order order)) return false;
            String line = order.command().toLowerCase(Locale.ROOT);
            if (scheduled.target().equals(TargetSelector.EVERYONE)
                    && line.matches("\\s*config\\s+set\\s.*")
                    && Stream.of(line.split("\\s+"))
                            .anyMatch(word -> isSameDirective(word, directive))) return true;
        }
        return false;
    }

    private static Duration earliestTimeOf(ScheduledFault scheduled) {
        return scheduled.when() instanceof When.At(Duration time) ? time : Duration.ofNanos(1);
    }

    /// Returns the keys that depend on the value. A single value is compared with the default.
    private Set<String> changedKeys(SortedMap<String, String> point) {
        List<SortedMap<String, String>> others =
                values.size() == 1
                        ? List.of(without(point, name))
                        : values.stream().map(value -> with(point, value)).toList();
        Set<String> keys = new TreeSet<>();
        for (var settings : others)
            tryLoad(settings)
                    .ifPresent(other ->
                            keys.addAll(ScenarioKeys.difference(loader.apply(point), other)));
        return keys;
    }

    private boolean isInEffect(String key, WorldPlan world) {
        if (!world.isCluster()
                && (key.equals(NODE_TIMEOUT) || key.startsWith(DIRECTIVES + "cluster-")))
            return false;
        if (!key.startsWith(DIRECTIVES)) return !key.equals("about") && !key.equals("world.notes");
        String directive = key.substring(DIRECTIVES.length());
        if (!hasRealServers && ModelledDirectives.isIgnored(directive, world)) return false;
        // A directive can have two names, and the later line of redis.conf wins.
        for (String later : world.directives().tailMap(directive).keySet())
            if (!later.equals(directive) && isSameDirective(later, directive)) return false;
        return world.observedNodes().isEmpty()
                || world.observedNodes().stream().anyMatch(node -> !setsItself(node, directive));
    }

    private static boolean setsItself(ObservedNode node, String directive) {
        return node.overrides().directives().keySet().stream()
                .anyMatch(own -> isSameDirective(own, directive));
    }

    static boolean isSameDirective(String first, String second) {
        var known = Directives.find(first);
        return known == null ? first.equals(second) : known.equals(Directives.find(second));
    }

    private Optional<Scenario> tryLoad(SortedMap<String, String> settings) {
        try {
            return Optional.of(loader.apply(settings));
        } catch (InvalidScenarioException _) {
            return Optional.empty();
        }
    }

    private SortedMap<String, String> with(SortedMap<String, String> point, String value) {
        SortedMap<String, String> copy = new TreeMap<>(point);
        copy.put(name, value);
        return copy;
    }

    private static SortedMap<String, String> without(
            SortedMap<String, String> point, String setting) {
        SortedMap<String, String> copy = new TreeMap<>(point);
        copy.remove(setting);
        return copy;
    }
}
