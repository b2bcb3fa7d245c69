package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.LaunchedMember;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A process that a command acts on because it hosts a selected node.
///
/// @param selected the first of the process's nodes that the user selected
/// @param nodes all nodes in the process, in port order
record TargetProcess(Row selected, List<Row> nodes) {

    /// Returns the distinct processes of the given nodes, in the order they are named.
    static List<TargetProcess> of(List<Row> selected, ClusterOverview overview) {
        List<TargetProcess> targets = new ArrayList<>();
        for (Row row : selected) {
            if (targets.stream()
                    .anyMatch(target -> target.selected().member().sharesProcessWith(row.member())))
                continue;
            targets.add(
                    new TargetProcess(
                            row,
                            overview.rows().stream()
                                    .filter(other -> other.member().sharesProcessWith(row.member()))
                                    .toList()));
        }
        return targets;
    }

    List<LaunchedMember> members() {
        return nodes.stream().map(Row::member).toList();
    }

    int port() {
        return selected.member().port();
    }

    void requireRunning() {
        if (selected.member().process().isEmpty())
            throw new CommandFailedException("%s is not running.".formatted(port()));
    }

    /// Returns a description such as `7001 (master, pid 4711), and in the same JVM 7003 (replica of
    /// 7000)`.
    String describe() {
        String first =
                "%s (%s, pid %s)"
                        .formatted(
                                selected.member().port(),
                                ClusterOverview.role(selected),
                                selected.member().pid());
        if (nodes.size() == 1) return first;
        return first
                + ", and in the same JVM "
                + nodes.stream()
                        .filter(row -> row != selected)
                        .map(row ->
                                "%s (%s)".formatted(row.member().port(), ClusterOverview.role(row)))
                        .collect(Collectors.joining(", "));
    }
}
