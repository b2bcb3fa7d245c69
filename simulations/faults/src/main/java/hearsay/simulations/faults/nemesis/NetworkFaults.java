package hearsay.simulations.faults.nemesis;

import hearsay.simulations.faults.fault.Capability;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Fault.Partition;
import hearsay.simulations.faults.fault.MessageType;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.Cut;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Network;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.faults.testbed.Testbed;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Injects faults into the network between nodes, and logs their start and end.
final class NetworkFaults {

    private final Testbed testbed;

    NetworkFaults(Testbed testbed) {
        this.testbed = testbed;
    }

    Effect partition(Partition partition, Target target, RandomGenerator rng, Steps steps) {
        var network = network(steps);
        Cut cut = sidesOf(partition, target, rng);
        if (cut.shape() == Partition.Shape.RING)
            steps.validate(
                    cut.isolated().size() >= 4,
                    "fault",
                    "a ring cuts links only among 4 nodes or more");
        else
            steps.validate(
                    !cut.isolated().isEmpty() && !cut.others().isEmpty(),
                    "target",
                    "expected at least one node on each side");
        String isolated = Target.names(cut.isolated());
        String sides = isolated + " | " + Target.names(cut.others());
        String text =
                switch (cut.shape()) {
                    case ISOLATE, HALVES -> sides;
                    case BRIDGE -> sides + ", bridge " + target.ports().getFirst();
                    case RING -> "each reaches only the next and the one before";
                    case MUTE -> "messages from " + isolated + " are dropped";
                    case DEAF -> "messages to " + isolated + " are dropped";
                };
        String start = "cut off: " + text;
        testbed.log(
                FaultEvent.ofWorld(FaultEvent.Type.PARTITION, start, cut.isolated())
                        .with(cut.isLink() ? new Fact.LinksCut(cut.others()) : Fact.Kind.NONE));
        Effect onClients = cutOffClients(cut);
        Effect effect = Effect.all(List.of(network.cut(cut), onClients));
        return effect.withUndo(() -> {
            effect.undo().run();
            testbed.log(
                    FaultEvent.ofWorld(FaultEvent.Type.HEAL, "healed: " + text, cut.isolated())
                            .with(new Fact.FaultEnded(start)));
        });
    }

    /// Clients that have no machines of their own are cut off by a silence on the other side.
    private Effect cutOffClients(Cut cut) {
        if (cut.clients() == Partition.Clients.EVERYWHERE
                || testbed.runtime().has(Capability.CLIENT_MACHINES)) return Effect.none("");
        var unreachable =
                cut.clients() == Partition.Clients.WITH_TARGETS ? cut.others() : cut.isolated();
        return testbed.addClientFault(
                ClientFaultSyntax.parse("silence", Map.of()), Target.of(unreachable));
    }

    private Cut sidesOf(Partition partition, Target target, RandomGenerator rng) {
        var shape = partition.shape();
        var all = testbed.ports();
        var ports = target.ports();
        if (target.isLink())
            return new Cut(shape, ports, otherSideOf(target), partition.clients(), true);
        if (shape == Partition.Shape.RING)
            return new Cut(shape, all, List.of(), Partition.Clients.EVERYWHERE, false);
        var divided = shape == Partition.Shape.BRIDGE ? without(all, ports.subList(0, 1)) : all;
        boolean isRandom = shape == Partition.Shape.HALVES || shape == Partition.Shape.BRIDGE;
        var isolated = isRandom ? smallerHalf(divided, ports.getFirst(), rng) : ports;
        return new Cut(shape, isolated, without(divided, isolated), partition.clients(), false);
    }

    /// `7000, 7003 from all` keeps the two together. If no other node is named, as in `all
    /// sentinels from all sentinels`, the cut is among the targets themselves.
    private static List<Integer> otherSideOf(Target link) {
        List<Integer> rest = without(link.others(), link.ports());
        return rest.isEmpty() && link.ports().size() > 1 ? link.others() : rest;
    }

    /// Returns a random half of the nodes, rounded down, that does not contain `excluded`.
    static List<Integer> smallerHalf(List<Integer> all, int excluded, RandomGenerator rng) {
        var remaining = new ArrayList<>(without(all, List.of(excluded)));
        while (remaining.size() > all.size() / 2) remaining.remove(rng.nextInt(remaining.size()));
        return remaining;
    }

    private static List<Integer> without(List<Integer> ports, List<Integer> excluded) {
        Set<Integer> removed = new HashSet<>(excluded);
        return ports.stream().filter(port -> !removed.contains(port)).toList();
    }

    Effect impairBus(Target target, LinkCondition condition, Steps steps) {
        steps.validate(
                testbed.topology() == Topology.Kind.CLUSTER,
                "fault",
                "acts on the cluster bus; expected a cluster");
        return impair(target, condition, steps);
    }

    Effect impair(Target target, LinkCondition condition, Steps steps) {
        String text =
                switch (condition) {
                    case LinkCondition.Delay(var latency) ->
                            "packets take " + latency + where(target);
                    case LinkCondition.Loss(var probability) ->
                            "loss of " + percent(probability) + where(target);
                    case LinkCondition.Bandwidth(var limit) ->
                            limit + " bytes per second" + where(target);
                    case LinkCondition.Duplication(var probability) ->
                            "duplication of " + percent(probability) + where(target);
                    case LinkCondition.Reordering(var probability, var late) ->
                            "reordering, %s up to %s late%s"
                                    .formatted(
                                            percent(probability),
                                            Quantities.of(late),
                                            where(target));
                    case LinkCondition.Drop drop -> describe(drop, target);
                };
        return logged(text, target, network(steps).impair(target, condition));
    }

    private static String describe(LinkCondition.Drop drop, Target target) {
        var text = new StringBuilder("drops ");
        if (drop.probability() != 1) text.append(percent(drop.probability())).append(" of ");
        if (drop.maxCount() != Integer.MAX_VALUE)
            text.append("the next ").append(drop.maxCount()).append(' ');
        text.append(drop.type().word());
        if (!target.isEverywhere())
            text.append(drop.isFromTargets() ? " from " : " to ")
                    .append(Target.names(target.ports()));
        if (target.isLink())
            text.append(drop.isFromTargets() ? " to " : " from ")
                    .append(Target.names(target.others()));
        return text.toString();
    }

    Effect impairLookups(Fault.Lookups fault, Target target, ScenarioTestbed.Platform platform) {
        String text =
                (fault.fail() ? "lookups of names fail after " : "lookups of names take ")
                        + Quantities.of(fault.time());
        return logged(text + where(target), target, platform.impairLookups(fault, target.ports()));
    }

    Effect hold(Target target, Steps steps) {
        return logged("holds what is sent" + where(target), target, network(steps).hold(target));
    }

    Effect holdMessages(Target target, Fault.HoldMessages fault, Steps steps) {
        String type = fault.type().map(MessageType::keyword).orElse("messages");
        steps.validate(
                fault.type().map(each -> each.occursIn(testbed.topology())).orElse(true),
                "type",
                "these nodes never send " + type);
        return logged(
                "holds " + type + where(target),
                target,
                network(steps).holdMessages(target, fault));
    }

    Effect releaseMessages(Target target, int maxCount, Steps steps) {
        Route route = target.isLink() ? target.route(true) : target.route();
        int count =
                network(steps)
                        .releaseMessages(target.isEverywhere() ? (_, _) -> true : route, maxCount);
        log(
                FaultEvent.Type.FAULT,
                "delivers %s of the held messages%s".formatted(count, where(target)),
                target.all());
        return Effect.done(() -> count, "no message of its nodes was being held");
    }

    Effect reset(Target target, Steps steps) {
        Effect effect = network(steps).reset(target);
        log(
                FaultEvent.Type.FAULT,
                "reset " + effect.hits().getAsLong() + " connections" + where(target),
                target.all());
        return effect;
    }

    private Network network(Steps steps) {
        steps.validate(
                testbed.ports().size() > 1,
                "fault",
                "acts between nodes, but this group has only one; expected a client fault such as silence, delay-reply or reset-connection");
        return testbed.network().orElseThrow();
    }

    private Effect logged(String text, Target target, Effect effect) {
        log(FaultEvent.Type.FAULT, text, target.all());
        return effect.withUndo(() -> {
            effect.undo().run();
            testbed.log(
                    FaultEvent.ofWorld(FaultEvent.Type.FAULT, "over: " + text, target.all())
                            .with(new Fact.FaultEnded(text)));
        });
    }

    private void log(FaultEvent.Type type, String text, List<Integer> ports) {
        testbed.log(FaultEvent.ofWorld(type, text, ports));
    }

    private static String where(Target target) {
        return target.isEverywhere() ? ", everywhere" : ", " + target.names();
    }

    private static String percent(double probability) {
        return Math.round(probability * 1000) / 10.0 + "%";
    }
}
