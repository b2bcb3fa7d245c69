package hearsay.simulations.simulator.run.testbed;

import hearsay.node.fault.ClientFaultRule;
import hearsay.node.fault.ClientFaults;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.World;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;

/// Injects client faults, and records the commands that they hit in the event log.
final class ClientConnectionFaults {

    /// A rule without a count may hit every command, which would drown the event log.
    private static final int MAX_LOGGED_HITS = 1000;

    /// A rule that has been added to the world.
    private static final class Rule {
        final ClientFaultRule rule;
        long hits;

        Rule(ClientFaultRule rule) {
            this.rule = rule;
        }

        boolean isUsedUp() {
            return hits >= rule.times();
        }
    }

    private final World world;
    private final Map<Long, Rule> active = new LinkedHashMap<>();
    private final Map<ClientFaultRule, Long> hitsByRule = new LinkedHashMap<>();
    private int rejectedCount;

    ClientConnectionFaults(World world) {
        this.world = world;
        world.clientFaults().onApplied(this::onHit);
    }

    Effect inject(ClientFaultRule rule, Target target) {
        String text =
                ClientFaultSyntax.format(rule)
                        + (target.isEverywhere() ? ", everywhere" : ", " + target.names());
        if (!makeRoom()) {
            rejectedCount++;
            log("too many client faults are active for " + text, target, Fact.Kind.NONE);
            return Effect.none("too many client faults were active");
        }
        var ports = new TreeSet<>(target.ports());
        long id = world.clientFaults().add(rule, ports);
        var injection = new Rule(rule);
        active.put(id, injection);
        hitsByRule.putIfAbsent(rule, 0L);
        log(text, target, Fact.Kind.NONE);
        return new Effect(
                () -> {
                    remove(id);
                    log(
                            "over: %s; hits: %s".formatted(text, injection.hits),
                            target,
                            new Fact.FaultEnded(text));
                },
                () -> injection.hits,
                "no command matched it");
    }

    /// Returns how many commands each injected rule has hit, in order of first injection.
    Map<ClientFaultRule, Long> hitsByRule() {
        return hitsByRule;
    }

    /// Returns how many rules were not injected because too many were active.
    int rejectedCount() {
        return rejectedCount;
    }

    /// At the limit, removes the oldest rule that has used up its count.
    private boolean makeRoom() {
        if (active.size() < ClientFaults.MAX_RULES) return true;
        var usedUp =
                active.entrySet().stream()
                        .filter(entry -> entry.getValue().isUsedUp())
                        .map(Map.Entry::getKey)
                        .findFirst();
        usedUp.ifPresent(this::remove);
        return usedUp.isPresent();
    }

    private void remove(long id) {
        if (active.remove(id) != null) world.clientFaults().remove(id);
    }

    private void onHit(ClientFaults.Hit hit) {
        var injection = active.get(hit.id());
        if (injection == null) return;
        hitsByRule.merge(hit.rule(), 1L, Long::sum);
        if (++injection.hits > MAX_LOGGED_HITS) return;
        String text =
                "%s hits %s from %s%s"
                        .formatted(
                                hit.rule().action().keyword(),
                                hit.command().isEmpty()
                                        ? "the connection"
                                        : hit.command().toUpperCase(Locale.ROOT),
                                hit.address(),
                                injection.hits == MAX_LOGGED_HITS
                                        ? "; its further hits are not logged"
                                        : "");
        world.eventLog()
                .note(
                        Integer.toString(hit.node()),
                        WorldEvent.of(WorldEvent.CLIENT_FAULT, text)
                                .with(new Fact.RuleHit(hit.rule())));
    }

    private void log(String text, Target target, Fact fact) {
        world.eventLog()
                .note(
                        EventLogEntry.WORLD,
                        WorldEvent.of(WorldEvent.FAULT, text)
                                .with(fact)
                                .withDetail(WorldEvent.NODES, target.names())
                                .withDetail(WorldEvent.CLIENTS_ONLY, true));
    }
}
