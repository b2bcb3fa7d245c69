package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.EachLeadsTo;
import hearsay.client.demonstration.OnlyOnce;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.queue.WorkQueue;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Demonstrates a work queue: workers add jobs and process queued ones. Some jobs always fail and
/// become dead letters.
public final class WorkQueueDemo implements Demonstration {

    private static final String NAME = "mails";
    private static final String ADD_LABEL = "adds job";
    private static final String RUN_LABEL = "does job";
    private static final String FINISH_LABEL = "sees the end of job";
    private static final int POISON_JOB_INTERVAL = 10;

    private final Duration redeliveryTimeout;
    private final Duration maxWorkTime;
    private final int maxAttempts;
    private final Set<String> seenDeadLetters = new HashSet<>();
    private long jobCount;

    /// Settings: `time` is the timeout after which a job is redelivered; `attempts` is the maximum
    /// number of deliveries; `work` is the maximum duration of a job.
    public WorkQueueDemo(Settings settings) {
        redeliveryTimeout = settings.duration("time", Duration.ofSeconds(5));
        maxAttempts = Math.toIntExact(settings.whole("attempts", 3));
        maxWorkTime = settings.duration("work", Duration.ofMillis(500));
    }

    @Override
    public void work(Worker worker) {
        var world = worker.world();
        var queue = new WorkQueue(worker.redis(), world, NAME, redeliveryTimeout, maxAttempts);
        long jobId = worker.number() * 1_000_000L + ++jobCount;
        var addSpan = worker.begins(ADD_LABEL, NAME, jobId);
        queue.add(Long.toString(jobId));
        addSpan.end();

        // Take more jobs than are added, so that the backlog from a fault drains.
        for (int i = 0; i < 2; i++)
            queue.take("worker " + worker.number(), Duration.ofSeconds(1))
                    .filter(WorkQueueDemo::isProcessable)
                    .ifPresent(job -> work(worker, queue, job));
        for (var deadLetter : queue.dead(1_000))
            if (seenDeadLetters.add(deadLetter))
                worker.notes(FINISH_LABEL, NAME, Long.parseLong(deadLetter));
    }

    private void work(Worker worker, WorkQueue queue, WorkQueue.Job job) {
        var world = worker.world();
        long jobId = Long.parseLong(job.text());
        try (var _ = worker.begins(RUN_LABEL, NAME, jobId)) {
            world.sleep(Duration.ofMillis(world.random().nextLong(maxWorkTime.toMillis()) + 1));
        }
        worker.notes(FINISH_LABEL, NAME, jobId);
        queue.done(job);
    }

    private static boolean isProcessable(WorkQueue.Job job) {
        return Long.parseLong(job.text()) % POISON_JOB_INTERVAL != 0;
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                new EachLeadsTo(
                                ADD_LABEL,
                                FINISH_LABEL,
                                redeliveryTimeout.multipliedBy(maxAttempts + 1).plusSeconds(5),
                                "Each job was done, or became a dead letter.",
                                "A job was lost")
                        .unlessDisturbed(),
                new Usually(
                        new OnlyOnce(RUN_LABEL, "No job was done twice.", "A job was done twice")));
    }
}
