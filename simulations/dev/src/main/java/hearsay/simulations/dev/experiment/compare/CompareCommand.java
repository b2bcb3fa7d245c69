package hearsay.simulations.dev.experiment.compare;

import picocli.CommandLine.Command;

/// `hearsay dev compare`: checks whether the simulator's results hold for Redis.
@Command(
        name = "compare",
        mixinStandardHelpOptions = true,
        header = "Compares redis-server, Hearsay JVMs and virtual time.",
        description = {
            "Runs the same experiment on redis-server, on Hearsay JVMs and in virtual time, and compares the results.",
            ""
        },
        commandListHeading = "%nCommands:%n",
        subcommands = {
            CatalogueCommand.class,
            FailoversCommand.class,
            ResyncsCommand.class,
            GossipCommand.class
        },
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev compare failovers"})
public final class CompareCommand {}
