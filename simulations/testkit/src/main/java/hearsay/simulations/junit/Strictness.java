package hearsay.simulations.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Decides whether warnings fail a test, and whether the nodes that a program has started itself
/// are judged as those of a test.
final class Strictness {
    static final String PROPERTY = "hearsay.strict";

    private static final Set<String> REPORTED_TYPOS = ConcurrentHashMap.newKeySet();

    /// Prefixes of the classes that run tests. Assertion libraries are not among them, because
    /// other programs use those too.
    private static final List<String> TEST_RUNNERS =
            List.of(
                    "org.junit.platform.",
                    "org.junit.runner",
                    "junit.framework.Test",
                    "org.testng.TestNG",
                    "org.scalatest.",
                    "org.specs2.",
                    "munit.",
                    "io.kotest.engine.",
                    "io.cucumber.",
                    "clojure.test$",
                    "org.apache.maven.surefire.",
                    "org.gradle.api.internal.tasks.testing.");

    private Strictness() {}

    /// Returns whether the environment, a system property or JUnit's configuration file turns on
    /// strict mode.
    static boolean isStrict() {
        return parse(System.getenv().getOrDefault("HEARSAY_STRICT", ""))
                || parse(System.getProperty(PROPERTY, configuredValue()));
    }

    /// Returns whether a fault that has tested nothing is an error. It is one in a test, which
    /// would pass falsely. Any other program must ask for that.
    static boolean isJudgedAsTest() {
        return isStrict() || isTestRunning();
    }

    /// An unknown value means strict, so that a typo cannot switch the checks off.
    static boolean parse(String value) {
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "", "0", "false", "no", "off" -> false;
            case "1", "true", "yes", "on" -> true;
            default -> {
                if (REPORTED_TYPOS.add(value))
                    System.err.printf(
                            "Hearsay: strict mode must be true or false, but was '%s'. It counts as true.%n",
                            value);
                yield true;
            }
        };
    }

    private static String configuredValue() {
        var configuration = new Properties();
        try (InputStream file =
                Strictness.class.getResourceAsStream("/junit-platform.properties")) {
            if (file != null) configuration.load(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return configuration.getProperty(PROPERTY, "");
    }

    /// Looks at all threads, because a test may use its nodes on a thread of its own.
    private static boolean isTestRunning() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .map(StackTraceElement::getClassName)
                .anyMatch(name -> TEST_RUNNERS.stream().anyMatch(name::startsWith));
    }
}
