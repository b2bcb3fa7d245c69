package hearsay.simulations.dev.experiment.histories.runner;

import java.util.ArrayList;
import java.util.List;

/// A difference between the two sides' output after the last of these steps.
///
/// @param leftLines the lines that only the first side produced
/// @param rightLines the lines that only the second side produced
public record Difference(
        List<Step> steps,
        String leftName,
        List<String> leftLines,
        String rightName,
        List<String> rightLines) {

    public static Difference of(
            List<Step> steps,
            String leftName,
            List<String> leftLines,
            String rightName,
            List<String> rightLines) {
        return new Difference(
                steps,
                leftName,
                without(leftLines, rightLines),
                rightName,
                without(rightLines, leftLines));
    }

    private static List<String> without(List<String> lines, List<String> others) {
        List<String> remaining = new ArrayList<>(lines);
        remaining.removeAll(others);
        return List.copyOf(remaining);
    }

    @Override
    public String toString() {
        var text = new StringBuilder(Step.format(steps)).append('\n');
        for (String line : leftLines)
            text.append("  ").append(leftName).append(": ").append(line).append('\n');
        for (String line : rightLines)
            text.append("  ").append(rightName).append(": ").append(line).append('\n');
        return text.toString();
    }
}
