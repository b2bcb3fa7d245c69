package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.recovery.Series;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Records the requests of one workload that were due but never sent. Their keys come from a
/// generator of their own, so that recording them does not change the run.
final class UnsentRequests {

    /// A client can be millions of requests behind, so a sample stands for them.
    private static final int MAX_SAMPLES = 1_000;

    private final Workload workload;
    private final KeyNames keys;
    private final History history;
    private final long timeLimitNanos;
    private final RandomGenerator rng = new SplittableRandom(0);

    UnsentRequests(Workload workload, KeyNames keys, History history) {
        this.workload = workload;
        this.keys = keys;
        this.history = history;
        timeLimitNanos = workload.timeLimitNanos();
    }

    /// Records the requests that became due between two times, while their client was busy or could
    /// not connect.
    void addBacklog(
            int client,
            ArrivalSchedule arrivals,
            long fromNanos,
            long untilNanos,
            OperationOutcome outcome) {
        long total = arrivals.countBetween(fromNanos, untilNanos) * workload.pipeline();
        long step = Math.ceilDiv(total, MAX_SAMPLES);
        for (long done = 0; done < total; done += step) {
            long dueNanos = arrivals.advance(fromNanos, (double) done / workload.pipeline());
            add(client, dueNanos, outcome, Math.min(step, total - done));
        }
    }

    /// Records a pipeline for which the queue has no room.
    void addDropped(int client, long dueNanos) {
        history.dropped().add(Series.tickOf(dueNanos), workload.pipeline());
        add(client, dueNanos, Request.DROPPED, workload.pipeline());
    }

    private void add(int client, long dueNanos, OperationOutcome outcome, long count) {
        String key = keys.name(keys.choose(rng));
        var operation =
                new Operation(
                        client, key, drawCall(), 0, Operation.NEVER, Operation.NEVER, outcome, "");
        history.requests()
                .addUnsent(
                        new Request(
                                operation,
                                dueNanos,
                                dueNanos + timeLimitNanos,
                                Operation.NEVER,
                                outcome,
                                count));
    }

    /// GET and SET stand for any read and write.
    private ClientCall drawCall() {
        return switch (workload.kind()) {
            case PUBSUB -> ClientCall.PUBLISH;
            case STREAMS -> ClientCall.XADD;
            case COUNTERS, REGISTERS, LISTS, SETS, TRANSFERS, SCRIPTS ->
                    keys.shouldRead(rng) ? ClientCall.GET : ClientCall.SET;
        };
    }
}
