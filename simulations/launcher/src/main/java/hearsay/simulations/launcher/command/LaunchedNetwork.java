package hearsay.simulations.launcher.command;

import hearsay.simulations.faults.testbed.Cut;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Network;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.packets.PacketConditions;
import hearsay.simulations.launcher.process.PrivateNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/// The network of a [ProcessTestbed]. Links can be cut and, on a private network, given packet loss
/// and latency.
///
/// Faults may overlap. When the last one on a link ends, the link gets back what it had before the
/// first, which an earlier command may have set.
final class LaunchedNetwork implements Network {

    private record Impairment(
            long number, SortedSet<DirectedLink> links, LinkCondition condition) {}

    private final ProcessTestbed testbed;

    /// The number of active faults that cut each link. Links that were cut before are not listed.
    private final Map<DirectedLink, Integer> cutCounts = new TreeMap<>();

    /// Later impairments apply on top of earlier ones.
    private final List<Impairment> impairments = new ArrayList<>();

    private final Map<DirectedLink, PacketConditions> originals = new TreeMap<>();
    private long impairmentCount;

    LaunchedNetwork(ProcessTestbed testbed) {
        this.testbed = testbed;
    }

    @Override
    public Effect cut(Cut cut) {
        return cut(cut.route());
    }

    /// Cuts the links between nodes. Their clients are not affected.
    @Override
    public Effect hold(Target target) {
        return cut(target.route());
    }

    synchronized Effect cut(Route route) {
        var links = DirectedLink.on(route, testbed.ports());
        changeCuts(cuts -> {
            links.removeIf(link -> cuts.contains(link) && !cutCounts.containsKey(link));
            cuts.addAll(links);
        });
        links.forEach(link -> cutCounts.merge(link, 1, Integer::sum));
        return new Effect(() -> reconnect(links), links::size, "its links were already cut");
    }

    private synchronized void reconnect(SortedSet<DirectedLink> links) {
        changeCuts(cuts ->
                cuts.removeIf(
                        link -> links.contains(link) && cutCounts.getOrDefault(link, 0) == 1));
        links.forEach(link ->
                cutCounts.computeIfPresent(link, (_, count) -> count == 1 ? null : count - 1));
    }

    private void changeCuts(Consumer<SortedSet<DirectedLink>> change) {
        var cluster = testbed.cluster();
        var cuts = new TreeSet<>(cluster.activeCuts(cluster.state()));
        change.accept(cuts);
        try {
            testbed.warn(cluster.setCuts(cuts, cluster.state()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Unless the target is a link, the traffic of its clients is impaired too.
    @Override
    public Effect impair(Target target, LinkCondition condition) {
        return impair(target, condition, false);
    }

    @Override
    public Effect impairOutbound(Target target, LinkCondition condition) {
        return impair(target, condition, true);
    }

    private synchronized Effect impair(Target target, LinkCondition condition, boolean isOneWay) {
        var plan = privateNetwork().plan();
        var links =
                target.isLink()
                        ? DirectedLink.between(target.ports(), target.others(), isOneWay)
                        : plan.linksOf(target.ports(), isOneWay);
        links.forEach(link -> originals.putIfAbsent(link, plan.conditionsOf(link)));
        var impairment = new Impairment(impairmentCount++, links, condition);
        impairments.add(impairment);
        applyImpairments(links);
        return Effect.uncounted(() -> end(impairment));
    }

    private synchronized void end(Impairment impairment) {
        if (!impairments.remove(impairment)) return;
        applyImpairments(impairment.links);
        originals
                .keySet()
                .removeIf(
                        link -> impairments.stream().noneMatch(each -> each.links.contains(link)));
    }

    private void applyImpairments(SortedSet<DirectedLink> links) {
        var network = privateNetwork();
        var plan = network.plan();
        var conditions = new TreeMap<>(plan.links());
        for (DirectedLink link : links) {
            var impaired = originals.getOrDefault(link, PacketConditions.NONE);
            for (var each : impairments)
                if (each.links.contains(link)) impaired = impaired.with(each.condition);
            conditions.put(link, impaired.withCut(plan.conditionsOf(link).cut()));
        }
        network.setConditions(conditions);
    }

    private PrivateNetwork privateNetwork() {
        return PrivateNetwork.of(testbed.cluster().directory()).orElseThrow();
    }

    @Override
    public Effect reset(Target target) {
        throw new IllegalStateException("the links between real processes cannot be reset");
    }
}
