package hearsay.simulations.simulator.run.step;

import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.TargetSelector.ReplicaOf.Rank;
import hearsay.simulations.faults.fault.TargetSelectorText;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/// The nodes that a step is about: a target or a saved name, or all nodes but those.
///
/// @param savedName "" if the target applies
/// @param join how the members of the target are joined, if it is a list
public record NodeFilter(boolean isNegated, String savedName, TargetSelector target, Join join) {
    /// The filter of a step that names no nodes.
    public static final NodeFilter ANY =
            new NodeFilter(
                    false, "", new TargetSelector.Any(1, TargetSelector.Role.NODE), Join.COMMA);

    public enum Join {
        COMMA(", "),
        AND(" and "),
        OR(" or ");

        private final String text;

        Join(String text) {
            this.text = text;
        }
    }

    public NodeFilter {
        for (TargetSelector member : target.members())
            if ((join == Join.AND && !widen(member).equals(member))
                    || (join == Join.OR && (isAll(member) || countOf(member) > 1)))
                throw new IllegalArgumentException(
                        "'%s' cannot be joined with '%s'; expected single nodes, or a step for each part"
                                .formatted(TargetSelectorText.of(member), join.text.strip()));
    }

    NodeFilter shiftPorts(int offset) {
        return new NodeFilter(isNegated, savedName, target.shiftPorts(offset), join);
    }

    /// Returns the filter that `any` gives in place of `all`.
    NodeFilter withAnyForAll() {
        if (isNegated || !savedName.isEmpty()) return this;
        return new NodeFilter(
                false,
                "",
                TargetSelector.union(target.members().stream().map(NodeFilter::anyOf).toList()),
                join);
    }

    private static TargetSelector anyOf(TargetSelector target) {
        return switch (target) {
            case TargetSelector.All all -> new TargetSelector.Any(1, all.role());
            case TargetSelector.ReplicaOf replica ->
                    isAll(replica)
                            ? new TargetSelector.ReplicaOf(replica.slot(), Rank.ANY)
                            : replica;
            default -> target;
        };
    }

    /// Returns the receivers of a command. Here, `any` is a random choice, as in a fault.
    List<Integer> resolve(StepContext context) {
        return resolve(target, context);
    }

    /// Returns the nodes that a pattern looks at. Here, `any` stands for each candidate.
    ///
    /// @param defaultQuorum applies unless the filter [says][#hasQuantifier] how many nodes it
    ///   needs
    NodeSelection select(StepContext context, int defaultQuorum) {
        List<Integer> ports = resolve(widen(target), context);
        if (!hasQuantifier()) return new NodeSelection(ports, defaultQuorum);
        if (needsEach()) return new NodeSelection(ports, NodeSelection.EACH);
        int quorum =
                switch (target) {
                    case TargetSelector.Majority _ -> ports.size() / 2 + 1;
                    case TargetSelector.Minority _ -> Math.max(1, (ports.size() - 1) / 2);
                    default -> countOf(target);
                };
        return new NodeSelection(ports, quorum);
    }

    /// Returns whether the filter says how many of its nodes must match.
    private boolean hasQuantifier() {
        return !isNegated
                && savedName.isEmpty()
                && (needsEach()
                        || join == Join.OR
                        || target.members().stream()
                                .noneMatch(member -> widen(member).equals(member)));
    }

    /// Returns whether the filter names a group of nodes, but not how many of them must match.
    public boolean lacksQuantifier() {
        boolean isGroup =
                switch (target) {
                    case TargetSelector.Union _,
                            TargetSelector.In _,
                            TargetSelector.PlaceOf _,
                            TargetSelector.WithReplicas _ ->
                            true;
                    default -> false;
                };
        return isGroup && !isNegated && savedName.isEmpty() && !hasQuantifier();
    }

    /// Returns whether only a run shows how many nodes the filter selects.
    boolean refersToEarlierStep() {
        return !isNegated && (!savedName.isEmpty() || target instanceof TargetSelector.It);
    }

    /// Returns a sentence without its subject, which is the step.
    public String describeMissingQuantifier() {
        return "would be met by any one node of '%s'. List the nodes with 'or' if you mean that, or with 'and' if each must match."
                .formatted(format());
    }

    /// Returns whether one number of nodes says when an `expect` is met.
    public boolean isCountable() {
        if (isNegated) return true;
        List<TargetSelector> members = target.members();
        if (members.stream()
                .anyMatch(member ->
                        member instanceof TargetSelector.AnyPlace place && place.count() > 1))
            return false;
        return members.size() == 1
                || needsEach()
                || members.stream().noneMatch(member -> isAll(member) || countOf(member) > 1);
    }

    private boolean needsEach() {
        return join == Join.AND
                || (widen(target).equals(target)
                        && target.members().stream().anyMatch(NodeFilter::isAll));
    }

    private static boolean isAll(TargetSelector target) {
        return switch (target) {
            case TargetSelector.All _ -> true;
            case TargetSelector.ReplicaOf replica -> replica.rank() == Rank.EVERY;
            case TargetSelector.WithReplicas shards -> isAll(shards.masters());
            default -> false;
        };
    }

    private static int countOf(TargetSelector target) {
        return target instanceof TargetSelector.Any any ? any.count() : 1;
    }

    /// Replaces each random choice by its candidates.
    private static TargetSelector widen(TargetSelector target) {
        return switch (target) {
            case TargetSelector.Any any -> new TargetSelector.All(any.role());
            case TargetSelector.AnyPlace _ -> TargetSelector.EVERYONE;
            case TargetSelector.Majority _ -> new TargetSelector.All(TargetSelector.Role.MASTER);
            case TargetSelector.Minority _ -> new TargetSelector.All(TargetSelector.Role.MASTER);
            case TargetSelector.ReplicaOf replica ->
                    replica.rank() == Rank.ANY
                            ? new TargetSelector.ReplicaOf(replica.slot(), Rank.EVERY)
                            : replica;
            case TargetSelector.WithReplicas shards ->
                    new TargetSelector.WithReplicas(widen(shards.masters()));
            case TargetSelector.PlaceOf place ->
                    new TargetSelector.PlaceOf(place.area(), widen(place.nodes()));
            case TargetSelector.Union union ->
                    TargetSelector.union(
                            union.selectors().stream().map(NodeFilter::widen).toList());
            default -> target;
        };
    }

    private List<Integer> resolve(TargetSelector selector, StepContext context) {
        ScenarioTestbed testbed = context.testbed;
        List<String> names;
        if (!savedName.isEmpty()) {
            names = List.of(context.saved.getOrDefault(savedName, "").split(" "));
        } else if (!isNegated && selector.equals(TargetSelector.EVERYONE)) {
            return testbed.ports();
        } else {
            List<Integer> winner = testbed.lastWinner().stream().toList();
            List<Integer> ports =
                    testbed.roles()
                            .resolve(selector, context.it(), winner, new SplittableRandom(0));
            names = ports.stream().map(String::valueOf).toList();
        }
        return testbed.ports().stream()
                .filter(port -> names.contains(port.toString()) != isNegated)
                .toList();
    }

    String format() {
        String members =
                target.members().stream()
                        .map(TargetSelectorText::of)
                        .collect(Collectors.joining(join.text));
        return (isNegated ? "not " : "") + (savedName.isEmpty() ? members : savedName);
    }
}
