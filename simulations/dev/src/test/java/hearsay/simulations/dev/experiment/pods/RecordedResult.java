package hearsay.simulations.dev.experiment.pods;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// The known differences between the simulator and plain servers. Each is the first number of a
/// table row in `docs/results/simulator-accuracy.md`, and applies to its test's default settings.
enum RecordedResult {
    NEEDLESS_REJECTIONS("It does not approve, although they are fine."),
    CLOSE_LOSS_LIMIT("The limit."),
    LOSS_AT_CLOSE_LIMIT("The worst run on plain servers."),
    OVERESTIMATED_PEAKS("Estimates that are more than 15 % too high, and outside their range."),
    PEAK_ERROR_PERCENT("The largest error of these."),
    OVERLOAD_AGREEMENTS("The simulator predicts whether they recover."),
    FALSE_RECOVERIES("It predicts a recovery that does not happen, with or without a warning.");

    private static final Path PAGE = Path.of("../../docs/results/simulator-accuracy.md");

    private final String label;

    RecordedResult(String label) {
        this.label = label;
    }

    /// Returns the highest result that passes: the target, or the recorded one if that is worse.
    int upperBound(int target, boolean hasDefaultSettings) {
        return hasDefaultSettings ? Math.max(target, value()) : target;
    }

    /// Like [#upperBound], for a result that is worse when it is lower.
    int lowerBound(int target, boolean hasDefaultSettings) {
        return hasDefaultSettings ? Math.min(target, value()) : target;
    }

    int value() {
        try {
            return valueIn(Files.readString(PAGE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int valueIn(String page) {
        List<String> values =
                Pattern.compile("(?m)^\\| " + Pattern.quote(label) + " \\| \\+?(\\d+)( %)? \\|")
                        .matcher(page)
                        .results()
                        .map(row -> row.group(1))
                        .toList();
        if (values.size() != 1)
            throw new IllegalStateException(
                    "%s must have one row '%s' with a whole number, but has %s"
                            .formatted(PAGE, label, values.size()));
        return Integer.parseInt(values.getFirst());
    }
}
