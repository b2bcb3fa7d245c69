package hearsay.simulations.testkit.embedded;

import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Machines;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.group.GroupTestbed;
import java.util.Optional;

/// The nodes of a group inside this JVM, as the nemesis sees them. Thread-safe.
final class EmbeddedTestbed extends GroupTestbed {

    private final Group group;
    private final EmbeddedBackend backend;
    private final EmbeddedMachines machines;

    EmbeddedTestbed(Group group, EmbeddedBackend backend) {
        super(group);
        this.group = group;
        this.backend = backend;
        machines = new EmbeddedMachines(group, backend);
    }

    @Override
    public Processes processes() {
        return machines;
    }

    @Override
    public Optional<Machines> machines() {
        return Optional.of(machines);
    }

    @Override
    public Effect impair(Target target, LinkCondition condition) {
        group.forgetOrderedFailovers();
        var hits = new HitCounter(backend.eventLog());
        Route route = target.route();
        if (condition instanceof LinkCondition.Drop drop) {
            route = target.route(drop.isFromTargets());
            hits.logAs("bus", "drops " + drop.type().word());
        }
        return new Effect(
                backend.exchange().conditions().add(route, condition, hits),
                hits::count,
                NO_TRAFFIC);
    }

    @Override
    public Effect reset(Target target) {
        var hits = new HitCounter(backend.eventLog());
        backend.exchange().reset(target.route(), hits::hit);
        for (var node : backend.nodes()) {
            var process = node.process();
            if (process != null) process.resetLinks(target.route(), hits::hit);
        }
        return Effect.done(
                hits::count,
                "its nodes had no connection to another node; to affect clients, use reset-connection");
    }
}
