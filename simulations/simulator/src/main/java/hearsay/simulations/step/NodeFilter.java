package hearsay.simulations.step;

import hearsay.simulations.fault.TargetSelector;
import hearsay.simulations.fault.TargetSelectorText;
import hearsay.simulations.testbed.ScenarioTestbed;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// The nodes that a step is about: a target or a saved name, or all nodes but those.
///
/// @param savedName "" if the target applies
public record NodeFilter(boolean isNegated, String savedName, TargetSelector target) {

    public static final NodeFilter ANY = new NodeFilter(false, "", TargetSelector.EVERYONE);

    NodeFilter shiftPorts(int offset) {
        return new NodeFilter(isNegated, savedName, target.shiftPorts(offset));
    }

    /// Returns the ports by the current roles.
    List<Integer> resolve(ScenarioTestbed testbed, Map<String, String> saved, List<Integer> it) {
        if (equals(ANY)) return testbed.ports();
        List<String> names =
                savedName.isEmpty()
                        ? testbed
                                .roles()
                                .resolve(
                                        target,
                                        it,
                                        testbed.lastWinner().stream().toList(),
                                        new SplittableRandom(0))
                                .stream()
                                .map(String::valueOf)
                                .toList()
                        : List.of(saved.getOrDefault(savedName, "").split(" "));
        return testbed.ports().stream()
                .filter(port -> names.contains(port.toString()) != isNegated)
                .toList();
    }

    String format() {
        return (isNegated ? "not " : "")
                + (savedName.isEmpty() ? TargetSelectorText.of(target) : savedName);
    }
}
