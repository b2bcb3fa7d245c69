package hearsay.simulations.run.option;

import hearsay.simulations.console.TimeOption;
import hearsay.simulations.faults.fault.Quantities;
import java.time.Duration;
import picocli.CommandLine.TypeConversionException;

/// The numeric options that mean the same in every experiment that has them.
public enum NumberOption {
    // spotless:off
    RUNS        ("--runs",         "N",       1, "Number of runs"),
    SEEDS       ("--seeds",        "N|A..B",  1, "Number of runs in virtual time"),
    AT_ONCE     ("--parallel",     "N",       1, "Number of clusters that run concurrently"),
    MASTERS     ("--masters",      "N",       1, "Number of masters"),
    REPLICAS    ("--replicas",     "N",       0, "Number of replicas per master"),
    RATE        ("--rate",         "N",       1, "Writes per second, over all clients"),
    NODE_TIMEOUT("--node-timeout", "TIME",    1, "cluster-node-timeout"),
    PORT        ("--port",         "PORT",    1, "First port; each cluster takes the next free ones"),
    TIMEOUT     ("--timeout",      "TIME",    1, "Timeout for launching the nodes");
    // spotless:on

    /// The highest port whose cluster bus port, 10000 above it, is still valid.
    private static final int MAX_PORT = 55_535;

    final String flag;
    final String label;
    final String description;
    private final int min;

    NumberOption(String flag, String label, int min, String description) {
        this.flag = flag;
        this.label = label;
        this.min = min;
        this.description = description;
    }

    /// Formats a default value as a user would write it.
    String format(int value) {
        return switch (this) {
            case NODE_TIMEOUT -> Quantities.of(Duration.ofMillis(value));
            case TIMEOUT -> value + "s";
            default -> Integer.toString(value);
        };
    }

    int parse(String text) {
        int value =
                switch (this) {
                    case NODE_TIMEOUT -> new TimeOption.IntMillis().convert(text);
                    case TIMEOUT -> new TimeOption.Seconds().convert(text);
                    default -> parseWholeNumber(text);
                };
        if (value < min)
            throw new TypeConversionException(
                    "must be at least %s, but was %s".formatted(min, value));
        if (this == PORT && value > MAX_PORT)
            throw new TypeConversionException(
                    "must be at most %s, but was %s".formatted(MAX_PORT, value));
        return value;
    }

    private static int parseWholeNumber(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            throw new TypeConversionException("must be a whole number, but was '" + text + "'");
        }
    }
}
