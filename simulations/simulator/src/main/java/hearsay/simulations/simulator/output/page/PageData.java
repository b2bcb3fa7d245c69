package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import java.math.BigDecimal;

/// The data that a page displays.
public interface PageData {

    /// Version of the data format. Incremented when a page can no longer read older data.
    int FORMAT = 1;

    String title();

    /// Returns plain text for viewers that run no scripts, such as an email preview.
    String summary();

    /// Returns one JSON object, whose `kind` member tells the page how to render it.
    String json();

    /// Returns the members that the data of every kind of page starts with.
    ///
    /// @param command the command that reproduces the page
    static JsonObject header(String kind, String title, String description, String command) {
        return new JsonObject()
                .put("format", FORMAT)
                .put("kind", kind)
                .put("title", title)
                .put("about", description)
                .put("command", command)
                .put("made", generatorInfo());
    }

    /// Describes the program version and machine that generate a page. Reports get compared, and
    /// their metrics depend on both.
    static String generatorInfo() {
        String commit = System.getProperty("hearsay.commit", "");
        return "Hearsay %s%s, JDK %s, %s cores, %s %s"
                .formatted(
                        ProgramVersion.version(),
                        commit.isEmpty() ? "" : " (" + commit + ")",
                        Runtime.version(),
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("os.name"),
                        System.getProperty("os.arch"));
    }

    /// Converts a reading of the runtime's timer to a time on the page.
    static Number time(ScenarioClock clock, long timerNanos) {
        return millis(clock.micros(timerNanos) * 1000);
    }

    /// Converts to the unit of all page data: milliseconds with up to three decimals.
    static Number millis(long nanos) {
        long micros = nanos / 1000;
        return micros % 1000 == 0 ? Long.valueOf(micros / 1000) : BigDecimal.valueOf(micros, 3);
    }
}
