package hearsay.simulations.run.realtime;

import hearsay.simulations.simulator.command.sim.TerminalProgress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A progress bar for a scenario that runs in real time.
public final class ScenarioProgressBar implements AutoCloseable {

    private final @Nullable TerminalProgress bar;

    private ScenarioProgressBar(@Nullable TerminalProgress bar) {
        this.bar = bar;
    }

    /// Returns a bar that shows nothing.
    public static ScenarioProgressBar none() {
        return new ScenarioProgressBar(null);
    }

    public static ScenarioProgressBar of(String scenario, Duration duration) {
        return new ScenarioProgressBar(TerminalProgress.bar(scenario, duration.toSeconds(), "s"));
    }

    /// @param nanos time since the start of the scenario
    void update(long nanos) {
        if (bar != null) bar.stepTo(TimeUnit.NANOSECONDS.toSeconds(nanos));
    }

    @Override
    public void close() {
        if (bar != null) bar.close();
    }
}
