package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Reads and changes the values of a saved scenario, for the steps of [ScenarioFormat].
final class SavedValues {
    private SavedValues() {}

    /// Leaves a list that does not change as it is, so that errors name the right line.
    static Config mapLines(Config scenario, String path, UnaryOperator<Stream<String>> change) {
        List<String> lines = linesOf(scenario, path);
        List<String> changed = change.apply(lines.stream()).toList();
        return changed.equals(lines) ? scenario : with(scenario, path, changed);
    }

    static List<String> linesOf(Config config, String path) {
        if (!config.hasPath(path)) return List.of();
        Object value = config.getAnyRef(path);
        return (value instanceof List<?> list ? list : List.of(value))
                .stream().map(String::valueOf).toList();
    }

    static String textOf(Config config, String path) {
        return String.join(" ", linesOf(config, path));
    }

    static Config with(Config config, String path, Object value) {
        return config.withValue(path, ConfigValueFactory.fromAnyRef(value, "the saved format"));
    }
}
