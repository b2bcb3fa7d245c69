package hearsay.simulations.experiment;

import hearsay.simulations.experiment.compare.CompareCommand;
import hearsay.simulations.experiment.histories.HistoriesCommand;
import hearsay.simulations.experiment.pods.CalibrateCommand;
import hearsay.simulations.experiment.pods.KubernetesCommand;
import hearsay.simulations.experiment.reviewcheck.ReviewExperimentCommand;
import hearsay.simulations.measure.MeasureCommand;
import picocli.CommandLine.Command;

/// `hearsay dev`: the project's own benchmarks, and its comparisons with real servers.
@Command(
        name = "dev",
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND",
        description = "Benchmarks Hearsay, and checks its accuracy against real servers.",
        footer = {"", "Example:", "  ${ROOT-COMMAND-NAME} dev compare failovers"},
        subcommands = {
            KillMasterCommand.class,
            LostWritesCommand.class,
            ReshardExperimentCommand.class,
            MigrationExperimentCommand.class,
            SentinelFailoverCommand.class,
            RecoveryCommand.class,
            GossipCostCommand.class,
            GossipPropagationCommand.class,
            CompareCommand.class,
            HistoriesCommand.class,
            MeasureCommand.class,
            ReviewExperimentCommand.class,
            CalibrateCommand.class,
            KubernetesCommand.class
        })
public final class DevCommand {}
