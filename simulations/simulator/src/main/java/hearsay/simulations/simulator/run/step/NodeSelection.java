package hearsay.simulations.simulator.run.step;

import java.util.List;
import java.util.function.Predicate;

/// The nodes that a step looks at, and how many of them an `expect` needs.
///
/// @param quorum [#EACH], or a number of nodes
record NodeSelection(List<Integer> ports, int quorum) {
    static final int EACH = 0;

    NodeSelection filter(Predicate<Integer> isKept) {
        return new NodeSelection(ports.stream().filter(isKept).toList(), quorum);
    }

    boolean needsEach() {
        return quorum == EACH || quorum == ports.size();
    }

    /// Returns how many of the nodes need not match.
    int spareCount() {
        return needsEach() ? 0 : ports.size() - quorum;
    }

    boolean isMetBy(Predicate<Integer> condition) {
        return quorum == EACH
                ? ports.stream().allMatch(condition)
                : ports.stream().filter(condition).limit(quorum).count() == quorum;
    }
}
