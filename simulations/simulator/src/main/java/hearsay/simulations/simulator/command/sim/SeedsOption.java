package hearsay.simulations.simulator.command.sim;

import hearsay.simulations.console.ValueConverter;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import java.util.OptionalLong;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// The value of `--seeds`: a number of seeds, or a range such as `5..9`.
///
/// @param first the first seed of a range; empty for a number, where `--seed` or the command
///   chooses it
public record SeedsOption(OptionalLong first, int count) {

    public static final String LABEL = "N|A..B";

    public static SeedsOption ofCount(int count) {
        return new SeedsOption(OptionalLong.empty(), count);
    }

    /// Returns the seeds, which begin with `defaultFirst` unless a range was given.
    public SeedRange toRange(long defaultFirst) {
        return SeedRange.of(first.orElse(defaultFirst), count);
    }

    /// Refuses a command line on which both `--seed` and a range name the first seed.
    public void checkAgainstSeed(CommandSpec command) {
        if (first.isPresent() && command.commandLine().getParseResult().hasMatchedOption("--seed"))
            throw new ParameterException(
                    command.commandLine(),
                    "--seeds %s already names the first seed. Remove --seed.".formatted(this));
    }

    @Override
    public String toString() {
        return first.isPresent() ? toRange(1).toString() : Integer.toString(count);
    }

    public static final class Converter extends ValueConverter<SeedsOption> {
        @Override
        protected SeedsOption parse(String text) {
            boolean isRange = text.contains("..");
            if (!isRange && SeedRange.parseSeed(text) < 1)
                throw new IllegalArgumentException(
                        "the number of seeds must be at least 1, but was " + text);
            SeedRange range = SeedRange.parse(text);
            return isRange
                    ? new SeedsOption(OptionalLong.of(range.from()), range.count())
                    : ofCount(range.count());
        }
    }
}
