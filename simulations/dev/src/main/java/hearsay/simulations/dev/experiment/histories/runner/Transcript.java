package hearsay.simulations.dev.experiment.histories.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Everything that was observed during one run of a history.
///
/// @param outputs the lines observed after each step
public record Transcript(List<List<String>> outputs) {

    /// The start of a line with a blocked client's reply. That reply affects nothing else. After an
    /// outage that is shorter than a tick, it depends on when each node's cron runs.
    private static final String BLOCKED_REPLY = "BLPOP ";

    /// The unit of comparison: a step's output, or one blocked client's reply, with the output that
    /// led to it. Blocked clients are compared one by one, because the number of runs needed to see
    /// every combination of their replies grows exponentially.
    ///
    /// @param states the output of each step up to this one, without blocked clients' replies
    /// @param blockedReply empty for the observation of the step's other output
    record Observation(List<List<String>> states, String blockedReply) {

        /// Returns the index of the step.
        int step() {
            return states.size() - 1;
        }
    }

    /// Parses the result of [#format].
    static Transcript parse(String text) {
        return new Transcript(
                Stream.of(text.split("\n\n", -1)).map(output -> output.lines().toList()).toList());
    }

    /// Returns one paragraph per step.
    String format() {
        return outputs.stream()
                .map(lines -> String.join("\n", lines))
                .collect(Collectors.joining("\n\n", "", "\n"));
    }

    /// Returns the observations in step order. Together they contain every line.
    List<Observation> observations() {
        List<List<String>> states = states();
        List<Observation> observations = new ArrayList<>();
        for (int step = 0; step < outputs.size(); step++) {
            List<List<String>> upToStep = states.subList(0, step + 1);
            observations.add(new Observation(upToStep, ""));
            for (String line : outputs.get(step))
                if (line.startsWith(BLOCKED_REPLY))
                    observations.add(new Observation(upToStep, line));
        }
        return observations;
    }

    /// Returns the number of steps before the first difference other than a blocked client's reply.
    int commonSteps(Transcript other) {
        List<List<String>> states = states();
        List<List<String>> otherStates = other.states();
        int count = 0;
        while (count < states.size() && states.get(count).equals(otherStates.get(count))) count++;
        return count;
    }

    /// Returns each step's output with the blocked clients' names, but without their replies.
    private List<List<String>> states() {
        UnaryOperator<String> withoutReply =
                line ->
                        line.startsWith(BLOCKED_REPLY)
                                ? line.substring(0, line.indexOf(':'))
                                : line;
        return outputs.stream().map(lines -> lines.stream().map(withoutReply).toList()).toList();
    }
}
