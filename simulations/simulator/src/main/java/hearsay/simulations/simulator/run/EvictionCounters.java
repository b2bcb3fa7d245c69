package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.simulator.judge.history.Evictions;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Infers the evictions of real servers from samples of their `evicted_keys` counters.
public final class EvictionCounters {

    private static final Pattern MEMORY_LIMIT = Pattern.compile("maxmemory\\W+0*[1-9]");

    private final Evictions evictions;
    private final boolean isNeeded;
    private final boolean hasLimit;
    private final boolean isResettable;

    /// The keys of workloads have no TTL, so only an `allkeys` policy can evict them.
    private final boolean affectsWorkloads;

    private final Map<Integer, Long> lastCounts = new HashMap<>(); // never iterated
    private final Set<Integer> evictingPorts = new HashSet<>(); // never iterated

    public EvictionCounters(Scenario scenario, Evictions evictions) {
        this.evictions = evictions;
        String settings = settingsOf(scenario);
        affectsWorkloads = settings.contains("allkeys-");
        isNeeded = affectsWorkloads || settings.contains("volatile-");
        hasLimit = MEMORY_LIMIT.matcher(settings).find();
        isResettable = settings.contains("resetstat");
    }

    /// Returns a text that contains each `maxmemory` and policy that the scenario configures or
    /// sends.
    private static String settingsOf(Scenario scenario) {
        List<String> texts = new ArrayList<>();
        WorldPlan world = scenario.world();
        for (int port = world.firstPort(); port <= world.lastPort(); port++) {
            texts.add(world.directivesOf(port).getOrDefault("maxmemory-policy", ""));
            texts.add("maxmemory " + world.directivesOf(port).getOrDefault("maxmemory", "0"));
        }
        for (var scheduled : scenario.allFaults().toList()) {
            texts.addAll(scheduled.fault().directives());
            if (scheduled.fault() instanceof Fault.Order order) texts.add(order.command());
        }
        return String.join(" ", texts).toLowerCase(Locale.ROOT);
    }

    /// Returns false if the scenario has no policy that evicts, so that the servers need not be
    /// asked.
    public boolean isNeeded() {
        return isNeeded;
    }

    /// Excludes what a server had evicted before the run.
    public void setBaseline(int port, Map<String, String> stats) {
        String field = stats.get("evicted_keys");
        if (field != null) lastCounts.put(port, Long.parseLong(field));
    }

    /// @param stats the fields of INFO stats; empty if the server did not answer
    /// @param nanos a time after the reply
    public void onSample(int port, Map<String, String> stats, long nanos) {
        String field = stats.get("evicted_keys");
        if (field == null) {
            // The server may have gone on evicting between its last sample and its exit.
            if (evictingPorts.remove(port)) evictions.addUnknownKeys(nanos);
            if (hasLimit && lastCounts.containsKey(port)) evictions.setUndercounted();
            return;
        }
        long count = Long.parseLong(field);
        long previous = lastCounts.getOrDefault(port, 0L);
        lastCounts.put(port, count);
        // A restart or CONFIG RESETSTAT resets the counter.
        if (hasLimit && (isResettable || count < previous)) evictions.setUndercounted();
        long added = count < previous ? count : count - previous;
        evictions.addCount(added);
        if (added > 0 && affectsWorkloads) evictingPorts.add(port);
        if (count != previous && evictingPorts.contains(port)) evictions.addUnknownKeys(nanos);
    }
}
