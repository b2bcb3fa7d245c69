package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.observer.status.Observation;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The behaviour that a scenario requires, beyond its invariants.
public record Expectations(List<Step> steps, Criteria criteria) {

    public static final Expectations NONE = new Expectations(List.of(), Criteria.NONE);

    public Expectations {
        steps = List.copyOf(steps);
    }

    /// Returns the faults of the steps, and their commands as faults.
    Stream<ScheduledFault> faults() {
        return steps.stream()
                .flatMap(step ->
                        switch (step.action()) {
                            case Step.Inject inject -> Stream.of(inject.fault());
                            case Step.Send send ->
                                    Stream.of(
                                            new ScheduledFault(
                                                    new When.At(Duration.ZERO),
                                                    send.command(),
                                                    send.nodes().target(),
                                                    Optional.empty()));
                            default -> Stream.empty();
                        });
    }

    public List<Step.Requires> requirements() {
        return steps.stream()
                .map(Step::action)
                .filter(Step.Requires.class::isInstance)
                .map(Step.Requires.class::cast)
                .toList();
    }

    Expectations shiftPorts(int offset, WorldPlan world) {
        return new Expectations(
                steps.stream()
                        .map(step -> step.shiftPorts(offset, world.allPorts()::contains))
                        .toList(),
                criteria);
    }

    /// Names what the steps need and an observer cannot see, as in `the message ping in line 7`.
    public List<String> findUnobservable(WorldPlan world, Observer observer) {
        boolean seesMessages =
                observer.observations(1).contains(Observation.BUS_MESSAGES)
                        && world.heartbeatMode() == HeartbeatMode.EXACT;
        return steps.stream()
                .flatMap(Step::flatten)
                .flatMap(step ->
                        step
                                .pattern()
                                .filter(pattern ->
                                        !pattern.isView()
                                                && !(pattern.isMessage()
                                                        ? seesMessages
                                                        : world.eventNames(observer)
                                                                .contains(pattern.name())))
                                .map(pattern ->
                                        "the %s %s in line %s"
                                                .formatted(
                                                        pattern.isMessage() ? "message" : "event",
                                                        pattern.name(),
                                                        step.line()))
                                .stream())
                .toList();
    }

    boolean excludesEvents() {
        return steps.stream()
                .flatMap(Step::flatten)
                .anyMatch(step ->
                        step.action() instanceof Step.Never never
                                && !never.pattern().isMessage()
                                && !never.pattern().isView());
    }

    public boolean mentions(String event) {
        return steps.stream()
                .flatMap(Step::flatten)
                .flatMap(step -> step.pattern().stream())
                .anyMatch(pattern -> pattern.name().equals(event));
    }
}
