package hearsay.simulations.junit;

import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Reports that a test has passed, but may not have tested its application.
final class DoubtfulPass {
    private DoubtfulPass() {}

    /// Warns, even if the run is strict.
    static void reportCaveats(ExtensionContext context, Collection<String> caveats) {
        if (caveats.isEmpty()) return;
        String text =
                "Hearsay cannot tell whether a fault of %s reached the application:\n  %s"
                        .formatted(context.getDisplayName(), String.join("\n  ", caveats));
        context.publishReportEntry("hearsay.caveat", text);
        System.err.println(text);
    }

    /// Warns, or returns the failure if the run is strict.
    static @Nullable AssertionError report(ExtensionContext context, Collection<String> doubts) {
        if (doubts.isEmpty()) return null;
        String text =
                "%s passed, but may not have tested the application:\n  %s"
                        .formatted(context.getDisplayName(), String.join("\n  ", doubts));
        if (Strictness.isRequested()
                || context.getConfigurationParameter(Strictness.PROPERTY)
                        .filter(Strictness::isEnabled)
                        .isPresent()) return new AssertionError(text);
        context.publishReportEntry("hearsay.warning", text);
        // Maven and Gradle do not show report entries.
        System.err.println(
                "Hearsay warning: " + text + "\nTo make this an error, set -Dhearsay.strict=true.");
        return null;
    }
}
