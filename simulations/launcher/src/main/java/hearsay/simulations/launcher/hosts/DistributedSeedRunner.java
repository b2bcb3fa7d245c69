package hearsay.simulations.launcher.hosts;

import com.typesafe.config.Config;
import hearsay.simulations.launcher.workers.CampaignJournal;
import hearsay.simulations.launcher.workers.CampaignSpec;
import hearsay.simulations.launcher.workers.Coordinator;
import hearsay.simulations.launcher.workers.EarlierJournal;
import hearsay.simulations.simulator.command.sim.SeedProgressBar;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRunner;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/// Runs the seeds of a campaign on the hosts, and keeps their results in a journal.
///
/// @param directory the state of this machine's agent
/// @param journals the directory of the journals
/// @param overrides Akka settings that override command.conf
record DistributedSeedRunner(
        AgentDirectory directory,
        Path journals,
        Config overrides,
        CampaignSpec spec,
        boolean resume,
        SeedProgressBar bar)
        implements SeedRunner {

    @Override
    @SuppressWarnings("try") // The lock only has to be held.
    public void run(SeedRange seeds, Consumer<SeedResult> onComplete)
            throws IOException, InterruptedException {
        var journal = CampaignJournal.of(journals, spec);
        try (Closeable _ = journal.lock()) {
            runLocked(seeds, onComplete, journal);
        }
    }

    @SuppressWarnings("try") // The connection only keeps the database open.
    private void runLocked(
            SeedRange seeds, Consumer<SeedResult> onComplete, CampaignJournal journal)
            throws IOException, InterruptedException {
        if (resume && !Files.exists(journal.file()))
            bar.printMessage(
                    "No campaign of this scenario and version was interrupted; starting from the first seed.");
        List<EarlierJournal> earlier;
        CampaignProgress progress;
        try (Connection _ = journal.open(resume)) {
            earlier = resume ? EarlierJournal.findAll(journal, spec) : List.of();
            for (EarlierJournal old : earlier) {
                bar.printMessage(old.describe());
                onComplete = onComplete.andThen(old::compare);
            }
            progress = new CampaignProgress(seeds, onComplete, bar);
            new HostLeases(directory, overrides.withFallback(journal.config()), spec)
                    .run(Coordinator.create(seeds, progress), progress);
        } catch (SQLException | ExecutionException e) {
            throw journal.failure(e);
        }
        if (progress.hasSeedsOutsideRange())
            bar.printMessage(
                    "%s is kept for --resume, because it has seeds outside %s."
                            .formatted(journal.file(), seeds));
        else Files.deleteIfExists(journal.file());
        for (EarlierJournal old : earlier)
            if (old.hasResults()) bar.printMessage(old.describeComparison());
    }
}
