package hearsay.simulations.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The warnings that fail a test, unless it accepts them by name.
enum StrictLevel {
    OFF,
    /// Doubts fail, and caveats do not.
    STRICT,
    ALL;

    static final String PROPERTY = "hearsay.strict";

    private static final Set<String> REPORTED_TYPOS = ConcurrentHashMap.newKeySet();

    /// Returns the higher of the levels in the system property and in the environment.
    static StrictLevel requested() {
        return parse(System.getProperty(PROPERTY, ""))
                .max(parse(System.getenv().getOrDefault("HEARSAY_STRICT", "")));
    }

    /// Also reads JUnit's configuration file, for callers that have no extension context.
    static boolean isAllRequested() {
        var configuration = new Properties();
        try (InputStream file =
                StrictLevel.class.getResourceAsStream("/junit-platform.properties")) {
            if (file != null) configuration.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String configured = System.getProperty(PROPERTY, configuration.getProperty(PROPERTY, ""));
        return requested().max(parse(configured)) == ALL;
    }

    /// An unknown value means strict, so that a typo cannot switch the checks off.
    static StrictLevel parse(String value) {
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "", "0", "false", "no", "off" -> OFF;
            case "1", "true", "yes", "on" -> STRICT;
            case "all" -> ALL;
            default -> {
                if (REPORTED_TYPOS.add(value))
                    System.err.printf(
                            "Hearsay: the strict level '%s' is unknown, and counts as true. Use false, true or all.%n",
                            value);
                yield STRICT;
            }
        };
    }

    StrictLevel max(StrictLevel other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
