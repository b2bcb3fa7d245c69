package hearsay.simulations.launcher.workers;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import hearsay.simulations.launcher.machines.JsonSerializable;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Hands out the seeds of a campaign and records their results, each exactly once.
///
/// Only results are events. Seeds are handed out in ascending order, and after the last one again
/// from the first that has no result. So an idle core repeats the seeds of a slow or lost machine,
/// and nobody has to tell the two apart. The first result counts, since both are identical.
public final class Coordinator
        extends EventSourcedBehavior<
                Coordinator.Command, Coordinator.SeedsCompleted, Coordinator.State> {

    public sealed interface Command extends JsonSerializable {}

    record Pull(ActorRef<Seeds> replyTo) implements Command {}

    /// Acknowledged when the results are in the journal.
    public record Submit(String host, List<SeedResult> results, ActorRef<Done> replyTo)
            implements Command {}

    record ReportFailure(String host, String reason) implements Command {}

    /// @param probeText for a probe, its scenario, and the only seed is its number; otherwise null
    record Seeds(List<Long> seeds, @Nullable String probeText) implements JsonSerializable {}

    public record SeedsCompleted(List<SeedResult> results) implements JsonSerializable {}

    /// Receives the campaign's progress, on the coordinator's thread.
    public interface Listener {

        /// Precedes [#onRecovered] if the journal also has results of other seeds.
        void onSeedsOutsideRange();

        void onRecovered(List<SeedResult> results);

        void onResults(String host, List<SeedResult> results);

        void onHostFailure(String host, String reason);

        void onJournalFailure(Throwable cause);
    }

    /// The results so far. The journal may also hold seeds of another range, which are ignored.
    public static final class State {
        final List<SeedResult> results = new ArrayList<>();

        /// Indexed by the distance from the first seed.
        final BitSet done = new BitSet();

        boolean hasSeedsOutsideRange;
    }

    /// Work items grow with the campaign's rate, so that their number, and with it the number of
    /// messages and transactions, stays near this.
    private static final int ITEMS_PER_SECOND = 50;

    /// Bounds a message of results, and the work that a lost core takes with it.
    private static final int MAX_SEEDS_PER_ITEM = 50;

    /// Items shrink when fewer than this many are left, so that all cores finish together.
    private static final int FINAL_ITEMS = 200;

    private final SeedRange range;
    private final Listener listener;
    private final long startNanos = System.nanoTime();
    private int recoveredCount;
    private int cursor;

    public static Behavior<Command> create(SeedRange range, Listener listener) {
        return Behaviors.setup(_ -> new Coordinator(range, listener));
    }

    private Coordinator(SeedRange range, Listener listener) {
        super(
                PersistenceId.ofUniqueId("campaign"),
                SupervisorStrategy.restartWithBackoff(
                                Duration.ofSeconds(1), Duration.ofSeconds(1), 0)
                        .withLoggingEnabled(false));
        this.range = range;
        this.listener = listener;
    }

    @Override
    public State emptyState() {
        return new State();
    }

    @Override
    public CommandHandler<Command, SeedsCompleted, State> commandHandler() {
        return (state, command) ->
                switch (command) {
                    case Pull(var replyTo) ->
                            state.results.size() == range.count()
                                    ? Effect().noReply()
                                    : Effect().reply(replyTo, new Seeds(nextSeeds(state), null));
                    case Submit submit -> onSubmit(state, submit);
                    case ReportFailure(var host, var reason) ->
                            Effect().none().thenRun(() -> listener.onHostFailure(host, reason));
                };
    }

    private List<Long> nextSeeds(State state) {
        double perSecond =
                (state.results.size() - recoveredCount)
                        / (1 + (System.nanoTime() - startNanos) / 1e9);
        int remaining = range.count() - state.results.size();
        long wanted = Math.min((long) perSecond / ITEMS_PER_SECOND, remaining / FINAL_ITEMS);
        List<Long> seeds = new ArrayList<>();
        while (seeds.size() < Math.clamp(wanted, 1, MAX_SEEDS_PER_ITEM)) {
            cursor = state.done.nextClearBit(cursor);
            if (cursor >= range.count()) cursor = state.done.nextClearBit(0);
            seeds.add(range.from() + cursor++);
        }
        return seeds;
    }

    private Effect<SeedsCompleted, State> onSubmit(State state, Submit submit) {
        List<SeedResult> fresh =
                submit.results.stream().filter(result -> isMissing(state, result)).toList();
        if (fresh.isEmpty()) return Effect().reply(submit.replyTo, Done.done());
        return Effect()
                .persist(new SeedsCompleted(fresh))
                .thenRun(() -> listener.onResults(submit.host, fresh))
                .thenReply(submit.replyTo, _ -> Done.done());
    }

    private boolean isMissing(State state, SeedResult result) {
        return range.contains(result.seed()) && !state.done.get(indexOf(result));
    }

    private int indexOf(SeedResult result) {
        return (int) (result.seed() - range.from());
    }

    @Override
    public EventHandler<State, SeedsCompleted> eventHandler() {
        return (state, event) -> {
            for (SeedResult result : event.results) {
                if (!range.contains(result.seed())) state.hasSeedsOutsideRange = true;
                if (!isMissing(state, result)) continue;
                state.done.set(indexOf(result));
                state.results.add(result);
            }
            return state;
        };
    }

    @Override
    public SignalHandler<State> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(
                        RecoveryCompleted.instance(),
                        state -> {
                            recoveredCount = state.results.size();
                            if (state.hasSeedsOutsideRange) listener.onSeedsOutsideRange();
                            listener.onRecovered(List.copyOf(state.results));
                        })
                .onSignal(
                        RecoveryFailed.class,
                        (_, signal) -> listener.onJournalFailure(signal.failure()))
                .onSignal(
                        PreRestart.instance(),
                        _ -> listener.onJournalFailure(new IOException("a write has failed")))
                .build();
    }
}
