package hearsay.simulations.scenario;

import hearsay.simulations.fault.ArgumentChecks;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.fault.ScheduledFault;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.syntax.ScenarioSection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The settings of a scenario that decide when its faults come and when it ends.
///
/// @param healthyTime the run ends once its faults are over and the group has been healthy for this
///   long; empty to run for the whole duration
/// @param pairsFaults whether the random choices of a fault depend only on the seed and on its
///   place in the list, so that different worlds get the same ones
public record Schedule(Optional<Duration> healthyTime, boolean pairsFaults) {
    public static final Schedule DEFAULT = new Schedule(Optional.empty(), false);
    public static final String PAIRED_FAULTS = "paired-faults";
    public static final String ENDS_WHEN_HEALTHY = "ends-when-healthy";

    static Schedule read(ScenarioSection root) {
        return new Schedule(
                root.read(ENDS_WHEN_HEALTHY, Optional.empty(), Schedule::parseHealthyTime),
                root.flag(PAIRED_FAULTS, false));
    }

    private static Optional<Duration> parseHealthyTime(String text) {
        if (text.strip().equalsIgnoreCase("off")) return Optional.empty();
        Duration time = Quantities.parseDuration(text);
        ArgumentChecks.requirePositive("the time", time);
        return Optional.of(time);
    }

    List<String> toLines() {
        List<String> lines = new ArrayList<>();
        healthyTime.ifPresent(time -> lines.add(ENDS_WHEN_HEALTHY + " = " + Quantities.of(time)));
        if (pairsFaults) lines.add(PAIRED_FAULTS + " = on");
        return lines;
    }

    /// Schedules the faults of a run.
    public void begin(FaultScheduler scheduler, List<ScheduledFault> faults, long seed) {
        if (pairsFaults) scheduler.beginPaired(faults, seed);
        else scheduler.begin(faults);
    }
}
