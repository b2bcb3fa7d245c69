package hearsay.simulations.launcher.workers;

import akka.Done;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.simulations.simulator.experiment.runner.Exploration.Probe;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Supplier;

/// Takes the place of a [Coordinator] for an exploration, which keeps its own journal. After the
/// last probe it hands out the unfinished ones again, so that a lost machine delays nobody.
public final class ProbeCoordinator {

    private final Supplier<Optional<Probe>> probes;
    private final Coordinator.Listener listener;
    private final Runnable onFinished;
    private final SequencedMap<Long, Probe> unfinished = new LinkedHashMap<>();
    private boolean isExhausted;

    private ProbeCoordinator(
            Supplier<Optional<Probe>> probes, Coordinator.Listener listener, Runnable onFinished) {
        this.probes = probes;
        this.listener = listener;
        this.onFinished = onFinished;
    }

    /// @param onFinished runs when there are no more probes and each has a result
    public static Behavior<Coordinator.Command> create(
            Supplier<Optional<Probe>> probes, Coordinator.Listener listener, Runnable onFinished) {
        return Behaviors.setup(_ -> {
            var coordinator = new ProbeCoordinator(probes, listener, onFinished);
            return Behaviors.receiveMessage(command -> {
                coordinator.on(command);
                return Behaviors.same();
            });
        });
    }

    private void on(Coordinator.Command command) {
        switch (command) {
            case Coordinator.Pull(var replyTo) ->
                    next().ifPresentOrElse(
                                    probe ->
                                            replyTo.tell(
                                                    new Coordinator.Seeds(
                                                            List.of(probe.number()),
                                                            probe.scenarioText())),
                                    onFinished);
            case Coordinator.Submit(var host, var results, var replyTo) -> {
                for (SeedResult result : results)
                    if (unfinished.remove(result.seed()) != null)
                        listener.onResults(host, List.of(result));
                replyTo.tell(Done.done());
                if (isExhausted && unfinished.isEmpty()) onFinished.run();
            }
            case Coordinator.ReportFailure(var host, var reason) ->
                    listener.onHostFailure(host, reason);
        }
    }

    private Optional<Probe> next() {
        Optional<Probe> fresh = probes.get();
        isExhausted = fresh.isEmpty();
        Optional<Probe> next = fresh.or(() -> unfinished.values().stream().findFirst());
        next.ifPresent(probe -> unfinished.putLast(probe.number(), probe));
        return next;
    }
}
