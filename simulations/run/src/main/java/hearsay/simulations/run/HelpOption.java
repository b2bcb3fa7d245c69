package hearsay.simulations.run;

import picocli.CommandLine.Option;

/// `--help` for a command with a `--version` of its own, where picocli adds no standard options.
public final class HelpOption {

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help message and exit.")
    boolean isRequested;
}
