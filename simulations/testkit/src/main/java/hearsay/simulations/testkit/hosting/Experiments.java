package hearsay.simulations.testkit.hosting;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Runs experiments in virtual time. The implementation is in `hearsay:virtual-time`.
public interface Experiments {

    /// Name of the implementing class, which has a no-argument constructor.
    String IMPLEMENTATION = "hearsay.simulations.virtual.VirtualExperiments";

    /// The options of the command line that have the same names.
    enum Option {
        SET,
        SWEEP,
        SEEDS,
        LIMIT,
        CONFIDENCE,
        STRICT,

        SERVER,
        PARALLEL,
        OUT,
        ACCEPT
    }

    /// @param values for a setting, its name comes first; a limit is its text, or a metric and the
    ///   worst value allowed
    record Argument(Option option, List<String> values) {}

    /// @param isProtocolTest true to run it as `check protocol` does, and false as `sim` does
    record Plan(String scenario, boolean isProtocolTest, List<Argument> arguments) {}

    /// The results of an experiment, or of some points of a sweep.
    interface Answer {

        /// Returns the name of a constant of the public `Verdict`.
        String outcome();

        String text();

        List<String> warnings();

        List<String> doubts();

        /// Returns the reason for which a protocol test is marked to fail, if it did.
        Optional<String> knownFailure();

        Answer at(String name, String value);

        List<Map<String, String>> passingSettings();

        /// Returns the value in each run, in the order of the seeds.
        double[] values(String metric);

        double percentile(String metric, double percent);

        long worstSeed(String metric);

        double worstValue(String metric);

        String command(long seed);

        String timeline(long seed);

        String eventLog(long seed);

        void writeReport(Path file) throws IOException;
    }

    /// Returns the plan with the path of its scenario, if that is a resource of the test.
    Plan locate(Plan plan) throws IOException;

    /// Returns the scenarios in the plan's directory or section, or else its one scenario.
    List<String> list(Plan plan) throws IOException;

    Answer run(Plan plan) throws IOException, InterruptedException;
}
