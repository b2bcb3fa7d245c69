package hearsay.simulations.launcher.live;

import hearsay.node.remote.MembershipView;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.launcher.process.AkkaOverview;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.NodeStatus.NodeReport;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Describes the JVMs of a launch for the page, each with its nodes and its state in the Akka
/// cluster.
final class JvmBoxes {
    /// A JVM that is paused or has exited no longer reports its address, but the others still have
    /// an opinion.
    private final Map<Integer, String> addressesByPort = new HashMap<>(); // never iterated

    void learnAddresses(ClusterOverview overview) {
        for (var row : overview.rows())
            row.report()
                    .flatMap(NodeReport::akka)
                    .map(MembershipView::self)
                    .ifPresent(address -> addressesByPort.put(row.member().port(), address));
    }

    List<JsonObject> describe(ClusterOverview overview) {
        List<LaunchedMember> members =
                overview.rows().stream()
                        .map(ClusterOverview.Row::member)
                        .filter(member -> member.kind().isHearsay())
                        .toList();
        List<AkkaOverview.JvmRow> akka = AkkaOverview.of(overview).rows();
        List<JsonObject> jvms = new ArrayList<>();
        for (LaunchedMember first : LaunchedMember.onePerProcess(members)) {
            String address = addressesByPort.getOrDefault(first.port(), "");
            String state =
                    akka.stream()
                            .filter(row -> row.address().equals(address))
                            .map(row -> row.state() + (row.isLeader() ? ", leader" : ""))
                            .findFirst()
                            .orElse(address.isEmpty() || akka.isEmpty() ? "" : "no member");
            boolean isPaused =
                    overview.rows().stream()
                            .anyMatch(row ->
                                    row.member().equals(first)
                                            && row.condition() == NodeStatus.Condition.PAUSED);
            var nodes =
                    members.stream()
                            .filter(first::sharesProcessWith)
                            .map(member -> Integer.toString(member.port()));
            jvms.add(
                    new JsonObject()
                            .put("nodes", nodes.toList())
                            .put("address", address)
                            .put("state", isPaused && state.isEmpty() ? "paused" : state)
                            .put("machine", first.machine()));
        }
        return jvms;
    }
}
