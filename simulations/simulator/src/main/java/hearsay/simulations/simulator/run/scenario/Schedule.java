package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.world.WorldAge;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The settings of a scenario that decide when its faults come and when it ends.
///
/// @param healthyTime the run ends once its faults are over and the group has been healthy for this
///   long; empty to run for the whole duration
/// @param cases those of an `each` target, until one has been chosen
/// @param age that of the world at the scenario's start
public record Schedule(Optional<Duration> healthyTime, List<String> cases, WorldAge age) {
    public static final Schedule DEFAULT =
            new Schedule(Optional.empty(), List.of(), WorldAge.DRAWN);
    public static final String AGE = "world.age";
    public static final String EACH = "each";

    public static final String ENDS_WHEN_HEALTHY = "ends-when-healthy";

    public static Schedule read(ScenarioSection root, EachTarget each, WorldAge age) {
        return new Schedule(
                root.read(ENDS_WHEN_HEALTHY, Optional.empty(), Schedule::parseHealthyTime),
                root.build(each::openCases).orElse(List.of()),
                age);
    }

    private static Optional<Duration> parseHealthyTime(String text) {
        if (text.strip().equalsIgnoreCase("off")) return Optional.empty();
        Duration time = Quantities.parseDuration(text);
        ArgumentChecks.requirePositive("the time", time);
        return Optional.of(time);
    }

    /// Steps expect things at exact times, and have been written against a young world.
    public static WorldAge defaultAge(boolean hasSteps) {
        return hasSteps ? WorldAge.YOUNG : WorldAge.DRAWN;
    }

    Schedule withoutEarlyEnd() {
        return new Schedule(Optional.empty(), cases, age);
    }

    public List<String> toLines() {
        List<String> lines = new ArrayList<>();
        healthyTime.ifPresent(time -> lines.add(ENDS_WHEN_HEALTHY + " = " + Quantities.of(time)));

        lines.add(AGE + " = " + ScenarioSection.keyword(age));
        return lines;
    }

    /// @throws InvalidScenarioException if the scenario stands for several cases
    public void requireOneCase() {
        if (cases.isEmpty()) return;
        String text =
                "this runs one scenario, but the target has %s cases. Choose one, as with --set \"each=%s\", or try all with sim, run or Experiment.of";
        throw new InvalidScenarioException(
                List.of(
                        new InvalidScenarioException.Problem(
                                EACH, 0, text.formatted(cases.size(), cases.getFirst()))));
    }

    /// Schedules the faults of a run.
    public void begin(FaultScheduler scheduler, List<ScheduledFault> faults, long seed) {
        requireOneCase();
        scheduler.begin(faults, seed);
    }
}
