package hearsay.simulations.experiment;

import hearsay.simulations.experiment.compare.CompareCommand;
import hearsay.simulations.experiment.histories.HistoriesCommand;
import hearsay.simulations.experiment.pods.CalibrateCommand;
import hearsay.simulations.experiment.pods.KubernetesCommand;
import hearsay.simulations.experiment.reviewcheck.ReviewExperimentCommand;
import hearsay.simulations.measure.MeasureCommand;
import hearsay.simulations.run.RunCommand;
import picocli.CommandLine.Command;

/// `hearsay experiment`, the released name of both `run` and `dev`.
@Command(
        name = "experiment",
        exitCodeOnInvalidInput = 64,
        sortOptions = false,
        commandListHeading = "%nCommands:%n",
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
public final class ExperimentCommand extends RunCommand {}
