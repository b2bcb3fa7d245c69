package hearsay.simulations.dev.experiment.pods;

import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.faults.text.Durations;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// The real and the simulated runs of a failure mode.
record ModeComparison(FailureMode mode, List<Timeline> real, List<Timeline> simulated) {

    private static final double TOLERANCE = 0.2;

    boolean agrees() {
        return outcomes(real).equals(outcomes(simulated))
                && Math.abs(error().orElse(Double.POSITIVE_INFINITY)) <= TOLERANCE;
    }

    String describeOutcome() {
        return outcomes(real).equals(outcomes(simulated))
                ? outcomes(real)
                : "real: %s; simulated: %s".formatted(outcomes(real), outcomes(simulated));
    }

    String describeError() {
        if (error().isEmpty()) return "";
        long percent = Math.round(100 * error().getAsDouble());
        return (percent > 0 ? "+" : "") + percent + " %";
    }

    OptionalDouble realMillis() {
        return medianMillis(mode, real);
    }

    OptionalDouble simulatedMillis() {
        return medianMillis(mode, simulated);
    }

    /// Returns empty if any run does not reach the milestone.
    static OptionalDouble medianMillis(FailureMode mode, List<Timeline> runs) {
        List<OptionalLong> times = runs.stream().map(mode.time()).toList();
        return times.stream().anyMatch(OptionalLong::isEmpty)
                ? OptionalDouble.empty()
                : OptionalDouble.of(Sample.of(times, OptionalLong::getAsLong).median());
    }

    static String format(OptionalDouble millis) {
        return millis.isEmpty() ? "never" : Durations.formatSeconds(millis.getAsDouble() / 1000, 1);
    }

    private OptionalDouble error() {
        return realMillis().isEmpty() || simulatedMillis().isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(
                        simulatedMillis().getAsDouble() / realMillis().getAsDouble() - 1);
    }

    private String outcomes(List<Timeline> runs) {
        return runs.stream()
                .map(mode.outcome())
                .distinct()
                .sorted()
                .collect(Collectors.joining(" or "));
    }
}
