package hearsay.simulations.junit;

import java.util.ArrayList;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Reports that a test has passed, but may not have tested its application.
final class DoubtfulPass {
    private DoubtfulPass() {}

    /// Returns the failure for what the strict level rejects, and warns about the rest.
    static @Nullable AssertionError report(
            ExtensionContext context, Collection<String> doubts, Collection<String> caveats) {
        String configured = context.getConfigurationParameter(StrictLevel.PROPERTY).orElse("");
        StrictLevel level = StrictLevel.requested().max(StrictLevel.parse(configured));
        var reasons = new ArrayList<>(doubts);
        if (level == StrictLevel.ALL) reasons.addAll(caveats);
        else warnOfCaveats(context, caveats);
        if (reasons.isEmpty()) return null;
        String text =
                "%s passed, but may not have tested the application:\n  %s"
                        .formatted(context.getDisplayName(), String.join("\n  ", reasons));
        if (level != StrictLevel.OFF) return new AssertionError(text);
        context.publishReportEntry("hearsay.warning", text);
        // Maven and Gradle do not show report entries.
        System.err.println(
                "Hearsay warning: " + text + "\nTo make this an error, set -Dhearsay.strict=true.");
        return null;
    }

    private static void warnOfCaveats(ExtensionContext context, Collection<String> caveats) {
        if (caveats.isEmpty()) return;
        String text =
                "Hearsay cannot tell whether a fault of %s reached the application, or a check is complete:\n  %s"
                        .formatted(context.getDisplayName(), String.join("\n  ", caveats));
        context.publishReportEntry("hearsay.caveat", text);
        System.err.println(text + "\nTo make this warning an error, set -Dhearsay.strict=all.");
    }
}
