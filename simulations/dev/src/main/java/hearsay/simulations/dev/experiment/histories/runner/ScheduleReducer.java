package hearsay.simulations.dev.experiment.histories.runner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the shortest schedule that still shows a difference, by leaving out one step at a time.
public final class ScheduleReducer {

    /// Runs a schedule from the initial state.
    public interface Runner {

        /// Returns the difference; empty if there is none, or only a race.
        Optional<Difference> of(List<Step> steps) throws IOException, InterruptedException;
    }

    private final Runner runner;

    public ScheduleReducer(Runner runner) {
        this.runner = runner;
    }

    public Difference reduce(Difference difference) throws IOException, InterruptedException {
        Difference smallest = difference;
        // Keep the last step: there was no difference before it.
        for (int i = smallest.steps().size() - 2; i >= 0; i--) {
            List<Step> candidate = new ArrayList<>(smallest.steps());
            if (i >= candidate.size() - 1) continue;
            candidate.remove(i);
            smallest = runner.of(candidate).orElse(smallest);
        }
        return smallest;
    }
}
