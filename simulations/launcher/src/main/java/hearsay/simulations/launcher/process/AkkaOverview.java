package hearsay.simulations.launcher.process;

import hearsay.node.remote.MembershipView;
import hearsay.node.remote.MembershipView.Member;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.Table;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The Akka cluster of a launch, merged from the views of the JVMs that answer.
///
/// @param views one for each JVM; empty if the JVMs form no Akka cluster
public record AkkaOverview(List<MembershipView> views) {

    /// @param state the member state, and any disagreement about it
    public record JvmRow(String address, String state, boolean isLeader, List<String> actors) {}

    public static AkkaOverview of(ClusterOverview overview) {
        Map<String, MembershipView> views = new LinkedHashMap<>();
        for (var row : overview.rows())
            row.report()
                    .flatMap(NodeStatus.NodeReport::akka)
                    .ifPresent(view -> views.putIfAbsent(view.self(), view));
        return new AkkaOverview(List.copyOf(views.values()));
    }

    /// Checks that this many JVMs have joined, although the leader may not yet have moved them to
    /// `up`.
    public Optional<String> whyNotJoined(int jvmCount) {
        long joined = views.stream().filter(view -> !view.members().isEmpty()).count();
        return joined == jvmCount
                ? Optional.empty()
                : Optional.of(
                        "only %s of %s JVMs have joined the Akka cluster"
                                .formatted(joined, jvmCount));
    }

    /// Returns whether each JVM sees exactly the JVMs that answer, all up and under the same
    /// leader.
    public boolean isConverged() {
        return views.stream()
                .allMatch(view ->
                        view.leader().equals(views.getFirst().leader())
                                && view.members().size() == views.size()
                                && views.stream()
                                        .allMatch(other ->
                                                view.find(other.self())
                                                        .filter(Member::isUp)
                                                        .isPresent()));
    }

    public List<JvmRow> rows() {
        return views.stream()
                .flatMap(view ->
                        Stream.concat(
                                Stream.of(view.self()),
                                view.members().stream().map(Member::address)))
                .distinct()
                .sorted()
                .map(this::rowOf)
                .toList();
    }

    /// Each side of a partition has a leader, so a JVM counts as one if it says so itself.
    private JvmRow rowOf(String address) {
        var own = views.stream().filter(view -> view.self().equals(address)).findFirst();
        var opinions = views.stream().flatMap(view -> view.find(address).stream()).toList();
        var member =
                own.isPresent()
                        ? own.get().find(address)
                        : opinions.stream()
                                .max(Comparator.comparingInt(each -> each.actors().size()));
        String state = member.map(Member::status).orElse("not joined");
        long unreachable = opinions.stream().filter(each -> !each.isReachable()).count();
        if (unreachable > 0)
            state +=
                    ", unreachable for %s of %s"
                            .formatted(unreachable, views.size() - (own.isPresent() ? 1 : 0));
        else if (own.isEmpty()) state += ", but does not answer";
        return new JvmRow(
                address,
                state,
                own.filter(view -> view.leader().equals(address)).isPresent(),
                member.map(Member::actors).orElse(List.of()));
    }

    public Table table() {
        var table = new Table("Akka member", "state", "actors");
        for (var row : rows())
            table.addRow(
                    row.address,
                    row.state + (row.isLeader ? ", leader" : ""),
                    String.join(" ", row.actors));
        return table;
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("converged", isConverged())
                .put(
                        "members",
                        rows().stream()
                                .map(row ->
                                        new JsonObject()
                                                .put("address", row.address)
                                                .put("state", row.state)
                                                .put("leader", row.isLeader)
                                                .put("actors", row.actors))
                                .toList());
    }
}
