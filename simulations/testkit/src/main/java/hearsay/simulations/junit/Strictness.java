package hearsay.simulations.junit;

import java.util.Arrays;
import java.util.List;

/// Decides whether every fault without effect is an error. It is one in a test, which would pass
/// falsely. Any other program must ask for that.
final class Strictness {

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

    static boolean isStrict() {
        return StrictLevel.requested() != StrictLevel.OFF || isTestRunning();
    }

    /// Looks at all threads, because a test may use its nodes on a thread of its own.
    private static boolean isTestRunning() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .map(StackTraceElement::getClassName)
                .anyMatch(name -> TEST_RUNNERS.stream().anyMatch(name::startsWith));
    }
}
