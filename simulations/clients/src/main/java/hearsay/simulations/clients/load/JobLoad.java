package hearsay.simulations.clients.load;

import hearsay.simulations.clients.driver.Call;
import hearsay.simulations.clients.driver.Order;
import hearsay.simulations.clients.driver.Session;
import hearsay.simulations.console.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// A producer that adds one job at a time, and a worker.
final class JobLoad implements Load {

    private static final int JOB_MILLIS = 10;

    /// Time for the worker to acknowledge its last job.
    private static final long ACKNOWLEDGE_MILLIS = 1_500;

    /// Time for which the producer waits for a job to run, so that a slow worker builds no backlog.
    private static final long BACKPRESSURE_MILLIS = 2_000;

    private final Session session;

    JobLoad(Session session) {
        this.session = session;
        session.send(Order.of(Order.Op.WORK, new JsonObject().put("millis", JOB_MILLIS)));
    }

    @Override
    public void tick(Phase phase, int master) {
        List<Call> calls = session.calls(Order.Op.ENQUEUE);
        if (phase != Phase.DRAIN && (calls.isEmpty() || isDone(calls.getLast())))
            session.send(
                    Order.about(Order.Op.ENQUEUE, "job", "job" + calls.size(), new JsonObject()));
    }

    private boolean isDone(Call call) {
        if (!call.succeeded()) return call.isAnswered();
        return haveRun(List.of(call))
                || System.currentTimeMillis() - call.answeredAt() > BACKPRESSURE_MILLIS;
    }

    private List<Call.Message> runs() {
        return session.calls(Order.Op.WORK).getFirst().messages();
    }

    /// The newest job is left out, because it has had no time to run.
    @Override
    public boolean worksSince(long time) {
        List<Call> calls = session.calls(Order.Op.ENQUEUE);
        if (calls.isEmpty()) return false;
        List<Call> accepted =
                calls.subList(0, calls.size() - 1).stream().filter(Call::succeeded).toList();
        return haveRun(accepted)
                && accepted.stream().filter(call -> call.sentAt() >= time).count() >= STREAK;
    }

    private boolean haveRun(List<Call> accepted) {
        Set<String> jobs = runs().stream().map(Call.Message::text).collect(Collectors.toSet());
        return accepted.stream().allMatch(call -> jobs.contains(call.order().subject()));
    }

    @Override
    public boolean isDrained() {
        List<Call> calls = session.calls(Order.Op.ENQUEUE);
        long limit = System.currentTimeMillis() - ACKNOWLEDGE_MILLIS;
        return calls.stream().allMatch(Call::isAnswered)
                && haveRun(calls.stream().filter(Call::succeeded).toList())
                && runs().stream().allMatch(run -> run.at() < limit);
    }
}
