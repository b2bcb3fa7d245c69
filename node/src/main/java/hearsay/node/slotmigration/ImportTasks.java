package hearsay.node.slotmigration;

import hearsay.gossip.migration.ExportJob;
import hearsay.gossip.migration.ImportJob;
import hearsay.gossip.migration.MigrationJob;
import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.model.NodeId;
import hearsay.node.cluster.Membership;
import hearsay.node.server.Component;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The tasks of Redis 8's CLUSTER MIGRATION, which the target drives, on top of [SlotMigrations]. A
/// node takes part in one task at a time.
public final class ImportTasks implements Component {

    /// The number of finished tasks that are reported.
    private static final int ARCHIVE_LENGTH = 32;

    private final Server server;
    private final Membership membership;
    private final SlotMigrations migrations;

    /// Newest first.
    private final ArrayDeque<ImportTask> tasks = new ArrayDeque<>();

    public ImportTasks(Server server, Membership membership, SlotMigrations migrations) {
        this.server = server;
        this.membership = membership;
        this.migrations = migrations;
        migrations.setListener(this::onJobChanged);
    }

    /// Starts importing the slots. There must be no [active task][#activeSpec].
    public void start(MigrationSpec spec, NodeId source) {
        if (tasks.size() > ARCHIVE_LENGTH) tasks.removeLast();
        var task = new ImportTask(server, membership, spec, source);
        tasks.addFirst(task);
        task.attempt();
    }

    /// Returns the import or export that this node takes part in, or null.
    public @Nullable MigrationSpec activeSpec() {
        var task = activeImport();
        if (task != null) return task.spec();
        // A cancelled import is still here until its keys are deleted.
        for (var job : migrations.runningJobs()) if (job.peers() != null) return job.spec();
        return null;
    }

    public boolean isImporting() {
        return activeImport() != null;
    }

    /// Returns whether this node has asked a source for this migration and waits for it to begin.
    public boolean isAwaiting(MigrationSpec spec) {
        var task = activeImport();
        return task != null
                && task.state() == MigrationTask.State.REQUESTING
                && task.spec().equals(spec);
    }

    /// Cancels the active task if its ID matches, and returns whether it did.
    public boolean cancel(Predicate<String> id, String cause) {
        var task = activeImport();
        boolean isCancelled = task != null && id.test(task.spec().name());
        if (task != null && isCancelled) task.cancel(cause);
        int jobs =
                migrations.cancel(job ->
                        id.test(job.spec().name()) && job.state() != MigrationState.CLEANING_UP);
        return isCancelled || jobs > 0;
    }

    /// Handles FLUSHALL and FLUSHDB.
    public void onFlushed() {
        if (isImporting()) cancel(_ -> true, "flushall");
    }

    /// Returns the active and the recently finished tasks, newest first.
    public List<MigrationTask> statuses() {
        var all = new ArrayList<MigrationTask>();
        for (var task : tasks) all.add(task.status());
        for (var status : migrations.statuses())
            if (status.job() instanceof ExportJob export) all.add(MigrationTask.of(export));
        all.sort(Comparator.comparingLong(MigrationTask::createdMillis).reversed());
        return all.subList(
                0, Math.min(all.size(), ARCHIVE_LENGTH + (activeSpec() == null ? 0 : 1)));
    }

    private @Nullable ImportTask activeImport() {
        var newest = tasks.peekFirst();
        return newest == null || newest.hasEnded() ? null : newest;
    }

    private void onJobChanged(MigrationJob job) {
        var task = activeImport();
        if (task != null && job instanceof ImportJob && job.spec().equals(task.spec()))
            task.onJobChanged(job);
    }

    @Override
    public void onSessionEnded(Session session) {
        var task = activeImport();
        if (task != null) task.onSessionEnded(session);
    }

    @Override
    public void tick(long nowMillis) {
        var task = activeImport();
        if (task == null) return;
        if (membership.member().isMaster()) task.tick();
        else task.cancel("switching to replica");
    }

    @Override
    public boolean isIdle() {
        return !isImporting();
    }
}
