package hearsay.node.slotmigration;

import hearsay.gossip.migration.ExportJob;
import hearsay.gossip.migration.ImportJob;
import hearsay.gossip.migration.MigrationEvent;
import hearsay.gossip.migration.MigrationJob;
import hearsay.gossip.migration.MigrationLimits;
import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.migration.MigrationState;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.cluster.Membership;
import hearsay.node.config.SlotMigrationSettings;
import hearsay.node.server.Component;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Pause;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The atomic slot migrations of a cluster node, running and recently finished.
///
/// Jobs react to events at once, but touch keys only in [#work], which the node calls between
/// commands. While no job runs, no command passes through this class.
public final class SlotMigrations implements Component {

    /// A job as CLUSTER GETSLOTMIGRATIONS reports it.
    ///
    /// @param lagBytes the writes that the source has not sent yet
    public record Status(MigrationJob job, long lagBytes) {}

    /// Interval at which work that waits for a link is retried, since links do not report when they
    /// have drained.
    private static final long BACKPRESSURE_POLL_MILLIS = 2;

    private final Server server;
    private final Membership membership;
    private final JobRunner.Host host = new JobHost();
    private final List<JobRunner> running = new ArrayList<>();

    /// All jobs that are reported, newest first.
    private final ArrayDeque<JobRunner> log = new ArrayDeque<>();

    private final Set<MigrationState> heldStates = EnumSet.noneOf(MigrationState.class);
    private Consumer<MigrationJob> listener = _ -> {};
    private LongConsumer scheduler = _ -> {};
    private boolean isWorkScheduled;

    public SlotMigrations(Server server, Membership membership) {
        this.server = server;
        this.membership = membership;
        server.keyspaces().setReplacementListener(this::onDataReplaced);
    }

    /// Sets the function that has [#work] called in a later turn, after the given milliseconds.
    public void setScheduler(LongConsumer newScheduler) {
        scheduler = newScheduler;
    }

    /// Sets the listener that is called when a job may have changed its state.
    void setListener(Consumer<MigrationJob> newListener) {
        listener = newListener;
    }

    // ---- Starting and ending jobs. ----

    /// Starts moving slots of this node to a known node.
    public ExportJob startExport(MigrationSpec spec, NodeId target) {
        var member = membership.member();
        var peers = new MigrationJob.Peers(member.myId(), target);
        var job = new ExportJob(spec, peers, server.nowMillis());
        add(job, null).connect(Objects.requireNonNull(member.addressOf(target)));
        return job;
    }

    /// Accepts the import that a source has requested on this session, and replies to it.
    public void acceptImport(MigrationSpec spec, NodeId source, Session session) {
        var peers = new MigrationJob.Peers(source, membership.member().myId());
        // Leftover keys would be merged with the imported ones.
        SlotKeyDeleter.drop(server, spec.slots());
        session.kind(Session.Kind.SLOT_IMPORT);
        server.limits().apply(session);
        server.pushBuffer(session).ok();
        addImport(ImportJob.accepted(spec, peers, server.nowMillis()), session);
    }

    /// Records an import of this node's master, or one that a file records.
    public void mirrorImport(MigrationSpec spec) {
        addImport(ImportJob.mirrored(spec, server.nowMillis()), null);
    }

    private void addImport(ImportJob job, @Nullable Session session) {
        server.keyspaces().importing().add(job.spec());
        server.log().notice("New slot import job created: " + job.description() + ".");
        add(job, session);
    }

    private JobRunner add(MigrationJob job, @Nullable Session session) {
        var runner = new JobRunner(server, host, job, session);
        running.add(runner);
        log.addFirst(runner);
        listener.accept(job);
        return runner;
    }

    /// Ends the mirrored import with this name, and returns whether there was one.
    public boolean finishMirrored(String name, boolean isSuccess, String message) {
        return deliver(
                        job -> job.peers() == null && job.spec().name().equals(name),
                        new MigrationEvent.FinishReported(isSuccess, message))
                > 0;
    }

    /// Cancels the matching jobs that this node takes part in, and returns their number.
    public int cancel(Predicate<MigrationJob> filter) {
        return deliver(filter.and(job -> job.peers() != null), new MigrationEvent.Cancelled());
    }

    private int deliver(Predicate<MigrationJob> filter, MigrationEvent event) {
        int count = 0;
        for (var runner : List.copyOf(running)) {
            if (!filter.test(runner.job())) continue;
            runner.on(event);
            count++;
        }
        return count;
    }

    // ---- Queries. ----

    /// Returns the running and the recently finished jobs, newest first.
    public List<Status> statuses() {
        return log.stream().map(runner -> new Status(runner.job(), runner.lagBytes())).toList();
    }

    /// Returns the jobs that have not finished, oldest first.
    public List<MigrationJob> runningJobs() {
        return running.stream().map(JobRunner::job).toList();
    }

    public SlotSet exportingSlots() {
        return slotsOf(job -> job instanceof ExportJob);
    }

    private SlotSet slotsOf(Predicate<MigrationJob> filter) {
        var slots = SlotSet.EMPTY;
        for (var runner : running)
            if (filter.test(runner.job())) slots = slots.union(runner.job().slots());
        return slots;
    }

    // ---- Holding jobs, for tests. ----

    /// Sets whether jobs stop when they reach a state. They can still fail and time out there.
    public void setHeld(MigrationState state, boolean isHeld) {
        if (isHeld) heldStates.add(state);
        else heldStates.remove(state);
        scheduleWork();
    }

    // ---- Events of the node. ----

    /// Handles a subcommand of CLUSTER SYNCSLOTS, and returns false if the session belongs to no
    /// job.
    public boolean onSubcommand(Session session, String subcommand) {
        var runner = runnerOf(session);
        if (runner != null) runner.onSubcommand(subcommand);
        return runner != null;
    }

    /// Fails the import whose source sent a command that was answered with this error.
    public void onImportError(Session session, String error) {
        var runner = runnerOf(session);
        if (runner == null) return;
        server.log()
                .warning(
                        "== CRITICAL == This slot-import-target is sending an error to its slot-import-source: '%s' after processing the command '%s'"
                                .formatted(error, session.lastCommand()));
        runner.on(
                new MigrationEvent.Aborted(
                        error.startsWith("OOM")
                                ? "Ran out of memory (OOM) during slot import"
                                : "Failed to process command during slot migration. Check logs for more information"));
    }

    /// Must be called when slots have changed owner or this node its role, before any keys are
    /// deleted for that reason: a running export would forward the deletions.
    public void onTopologyChanged() {
        var member = membership.member();
        for (var runner : List.copyOf(running)) {
            var owner = member.ownerOf(runner.job().slots());
            runner.on(new MigrationEvent.TopologyChanged(member.isMaster(), owner));
        }
    }

    /// Fails the mirrored imports, because this node is now the master and has no link to their
    /// source.
    public void abortMirrored(String reason) {
        deliver(job -> job.peers() == null, new MigrationEvent.Aborted(reason));
    }

    /// Handles FLUSHALL and FLUSHDB. A replica waits for its master's FINISH.
    public void onFlushed() {
        deliver(job -> job.peers() != null, new MigrationEvent.Aborted("Data was flushed"));
    }

    /// Handles CLUSTER FLUSHSLOT. Valkey lets the migration continue, and so restores or loses
    /// keys.
    public void onSlotFlushed(int slot) {
        deliver(
                job -> job.peers() != null && job.slots().contains(slot),
                new MigrationEvent.Aborted("Data was flushed"));
    }

    private void onDataReplaced(List<MigrationSpec> imports) {
        var reason = "A new RDB is being loaded";
        deliver(job -> job instanceof ExportJob, new MigrationEvent.Aborted(reason));
        deliver(job -> job instanceof ImportJob, new MigrationEvent.FinishReported(false, reason));
        imports.forEach(this::mirrorImport);
        // DEBUG RELOAD. At a start, the AOF may still report the end of an import.
        if (membership.member().isMaster() && !server.conditions().isSet(Condition.LOADING))
            abortMirrored(reason);
    }

    @Override
    public void onSessionEnded(Session session) {
        var runner = runnerOf(session);
        if (runner != null) runner.onSessionClosed();
    }

    private @Nullable JobRunner runnerOf(Session session) {
        for (int i = 0; i < running.size(); i++)
            if (running.get(i).uses(session)) return running.get(i);
        return null;
    }

    @Override
    public void tick(long nowMillis) {
        if (log.isEmpty()) return;
        // CLUSTER FORGET and DELSLOTS change owners too.
        onTopologyChanged();
        for (var runner : List.copyOf(running)) runner.tick();
        trimLog();
    }

    private void trimLog() {
        long maxLength = SlotMigrationSettings.of(server.settings()).logLength();
        var oldest = log.descendingIterator();
        while (log.size() > maxLength && oldest.hasNext())
            if (oldest.next().job().state().isFinal()) oldest.remove();
    }

    @Override
    public boolean isIdle() {
        return running.isEmpty();
    }

    // ---- Work between commands. ----

    /// Takes the next steps of all jobs, and copies a slice of each running snapshot.
    public void work() {
        isWorkScheduled = false;
        // A busy script has changed keys and not yet propagated that. The next tick retries.
        var conditions = server.conditions();
        if (conditions.isSet(Condition.BUSY) || conditions.isSet(Condition.LOADING)) return;
        onTopologyChanged();
        for (var runner : List.copyOf(running)) runner.work();
        scheduleWork();
    }

    private void scheduleWork() {
        if (isWorkScheduled) return;
        var waiting = running.stream().filter(JobRunner::hasWork).toList();
        if (waiting.isEmpty()) return;
        isWorkScheduled = true;
        boolean mustWait = waiting.stream().allMatch(JobRunner::isBackpressured);
        scheduler.accept(mustWait ? BACKPRESSURE_POLL_MILLIS : 0);
    }

    private final class JobHost implements JobRunner.Host {

        @Override
        public Membership membership() {
            return membership;
        }

        @Override
        public MigrationLimits limits() {
            return SlotMigrationSettings.of(server.settings()).limits();
        }

        @Override
        public boolean isHeld(MigrationState state) {
            return heldStates.contains(state);
        }

        @Override
        public long maxLagBytes() {
            return SlotMigrationSettings.of(server.settings()).maxLagBytes();
        }

        @Override
        public void onChanged(JobRunner runner) {
            var job = runner.job();
            if (job.state().isFinal() && !running.remove(runner)) return;
            membership
                    .member()
                    .setGrantedSlots(
                            slotsOf(other -> other.state() == MigrationState.AWAITING_TAKEOVER));
            boolean needsPause =
                    running.stream()
                            .anyMatch(other ->
                                    other.job() instanceof ExportJob export
                                            && export.isPausingWrites());
            if (job instanceof ExportJob && job.state().isFinal() && !needsPause)
                server.unpause(Pause.Purpose.SLOT_MIGRATION);
            listener.accept(job);
            scheduleWork();
        }
    }
}
