package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.EachLeadsTo;
import hearsay.client.demonstration.NotBefore;
import hearsay.client.demonstration.OnlyOnce;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.queue.DelayedJobs;
import java.time.Duration;
import java.util.List;

/// Demonstrates delayed jobs: workers schedule jobs and run those that are due.
public final class DelayedJobsDemo implements Demonstration {

    private static final String NAME = "reminders";
    private static final String ADD_LABEL = "puts off reminder";
    private static final String RUN_LABEL = "sends reminder";

    private final Duration redeliveryTimeout;
    private final Duration delay;
    private final Duration maxWorkTime;
    private long jobCount;

    /// Settings: `time` is the timeout after which a job is redelivered; `delay` is the delay of
    /// each job; `work` is the maximum duration of a job.
    public DelayedJobsDemo(Settings settings) {
        redeliveryTimeout = settings.duration("time", Duration.ofSeconds(5));
        delay = settings.duration("delay", Duration.ofSeconds(10));
        maxWorkTime = settings.duration("work", Duration.ofMillis(500));
    }

    @Override
    public void work(Worker worker) {
        var world = worker.world();
        var jobs = new DelayedJobs(worker.redis(), world, NAME, redeliveryTimeout);
        long jobId = worker.number() * 1_000_000L + ++jobCount;
        var addSpan = worker.begins(ADD_LABEL, NAME, jobId);
        jobs.add(Long.toString(jobId), "pay, please", delay);
        addSpan.end();

        // Take more jobs than are added, so that the backlog from a fault drains quickly.
        for (int i = 0; i < 2; i++)
            jobs.take(Duration.ofSeconds(1)).ifPresent(job -> work(worker, jobs, job));
    }

    private void work(Worker worker, DelayedJobs jobs, DelayedJobs.Job job) {
        var world = worker.world();
        try (var _ = worker.begins(RUN_LABEL, NAME, Long.parseLong(job.id()))) {
            world.sleep(Duration.ofMillis(world.random().nextLong(maxWorkTime.toMillis()) + 1));
        }
        jobs.done(job);
    }

    @Override
    public List<Promise> promises() {
        var timeout = delay.plus(redeliveryTimeout.multipliedBy(3)).plusSeconds(5);
        return List.of(
                new EachLeadsTo(
                                ADD_LABEL,
                                RUN_LABEL,
                                timeout,
                                "Each scheduled reminder was sent.",
                                "A reminder was lost")
                        .unlessDisturbed(),
                new NotBefore(
                                ADD_LABEL,
                                RUN_LABEL,
                                // Redis has millisecond resolution, and its clock may be slightly
                                // fast.
                                delay.minusMillis(10),
                                "No reminder was sent before its time.",
                                "A reminder was sent too early")
                        .unlessDisturbed(),
                new Usually(
                        new OnlyOnce(
                                RUN_LABEL,
                                "No reminder was sent twice.",
                                "A reminder was sent twice")));
    }
}
