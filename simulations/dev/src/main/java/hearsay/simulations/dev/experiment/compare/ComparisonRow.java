package hearsay.simulations.dev.experiment.compare;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The result of comparing one scenario on two runtimes.
///
/// @param outage the two medians, as text
/// @param notes observations that are not differences
/// @param isSilentlySafer whether the simulation looked safer, and its answer had no warning
record ComparisonRow(
        String outage,
        String lostWrites,
        List<String> differences,
        List<String> notes,
        boolean isSilentlySafer) {

    JsonObject toJson() {
        return new JsonObject()
                .put("outage", outage)
                .put("lostWrites", lostWrites)
                .put("differences", differences)
                .put("notes", notes)
                .put("silentlySafer", isSilentlySafer);
    }

    /// @param subject everything on which the result depends
    void save(Path file, String subject) throws IOException {
        toJson().put("subject", subject).writeTo(file);
    }

    /// Returns a saved row, unless it is incomplete or has another subject.
    static Optional<ComparisonRow> load(Path file, String subject) {
        try {
            Config json = ConfigFactory.parseFile(file.toFile());
            if (!json.getString("subject").equals(subject)) return Optional.empty();
            return Optional.of(
                    new ComparisonRow(
                            json.getString("outage"),
                            json.getString("lostWrites"),
                            json.getStringList("differences"),
                            json.getStringList("notes"),
                            json.getBoolean("silentlySafer")));
        } catch (ConfigException _) {
            return Optional.empty();
        }
    }
}
