package hearsay.simulations.run.realtime;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarStyle;
import org.jspecify.annotations.Nullable;

/// A progress bar for a scenario that runs in real time. It is shown only if standard error is a
/// terminal, which the launcher indicates with the `hearsay.terminal` property.
public final class ScenarioProgressBar implements AutoCloseable {

    private final @Nullable ProgressBar bar;

    private ScenarioProgressBar(@Nullable ProgressBar bar) {
        this.bar = bar;
    }

    /// Returns a bar that shows nothing.
    public static ScenarioProgressBar none() {
        return new ScenarioProgressBar(null);
    }

    public static ScenarioProgressBar of(String scenario, Duration duration) {
        if (!Boolean.getBoolean("hearsay.terminal")) return none();
        return new ScenarioProgressBar(
                new ProgressBarBuilder()
                        .setTaskName(scenario)
                        .setInitialMax(duration.toSeconds())
                        .setUnit(" s", 1)
                        .setStyle(ProgressBarStyle.ASCII)
                        .setUpdateIntervalMillis(500)
                        .clearDisplayOnFinish()
                        .build());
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
