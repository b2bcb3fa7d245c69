package hearsay.simulations.search;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.NodeFilter;
import hearsay.simulations.simulator.run.step.Step;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/// Rewrites the shrunk scenario of a trial as a protocol test.
final class FindingSteps {

    /// Steps take a little time, so a race may need another seed.
    private static final int OTHER_SEEDS = 8;

    private FindingSteps() {}

    /// Keeps what the symptom needs of the fixture and the invariants, and turns the faults into
    /// steps. They stay timed faults if the symptom depends on their exact times.
    static Scenario of(Scenario shrunk, Symptom symptom, Predicate<Scenario> shows) {
        List<String> violated =
                shrunk.invariants().stream().filter(symptom.invariant()::equals).toList();
        Scenario test = shrunk;
        if (!violated.isEmpty())
            test = prefer(test.withInvariants(violated, violated), test, shows);
        List<Step> waits =
                test.expectations().steps().stream()
                        .filter(step -> step.action() instanceof Step.Wait)
                        .toList();
        test = prefer(test.withSteps(waits), test, shows);
        return test.faults().stream().allMatch(fault -> fault.when() instanceof When.At)
                ? prefer(withFaultsAsSteps(test), test, shows)
                : test;
    }

    private static Scenario prefer(Scenario simpler, Scenario current, Predicate<Scenario> shows) {
        return LongStream.concat(current.seed().stream(), LongStream.rangeClosed(1, OTHER_SEEDS))
                .mapToObj(simpler::withSeed)
                .filter(shows)
                .findFirst()
                .orElse(current);
    }

    /// Puts the faults in the place of the step that waits for them.
    private static Scenario withFaultsAsSteps(Scenario scenario) {
        List<Step> steps = new ArrayList<>();
        for (Step step : scenario.expectations().steps()) {
            if (step.action() instanceof Step.Wait(var duration))
                steps.addAll(toSteps(scenario.faults(), duration));
            else steps.add(step);
        }
        return scenario.with(scenario.workloads(), List.of()).withSteps(steps);
    }

    private static List<Step> toSteps(List<ScheduledFault> faults, Duration end) {
        List<Step.Action> actions = new ArrayList<>();
        Duration now = Duration.ZERO;
        for (ScheduledFault fault :
                faults.stream().sorted(Comparator.comparing(FindingSteps::timeOf)).toList()) {
            if (timeOf(fault).compareTo(now) > 0)
                actions.add(new Step.Wait(timeOf(fault).minus(now)));
            now = timeOf(fault);
            actions.add(toAction(fault));
        }
        if (end.compareTo(now) > 0) actions.add(new Step.Wait(end.minus(now)));
        return actions.stream().map(action -> new Step(0, action, Optional.empty())).toList();
    }

    private static Duration timeOf(ScheduledFault fault) {
        return ((When.At) fault.when()).time().truncatedTo(ChronoUnit.MILLIS);
    }

    /// A server that is fixed may refuse a command, or never send a message.
    private static Step.Action toAction(ScheduledFault fault) {
        if (!(fault.fault() instanceof Fault.Order order))
            return new Step.Inject(
                    new ScheduledFault(
                            new When.At(Duration.ZERO),
                            fault.fault(),
                            fault.target(),
                            fault.duration(),
                            /* isOptional= */ true));
        var nodes = new NodeFilter(false, "", fault.target(), NodeFilter.Join.COMMA);
        return new Step.Send(nodes, order, Optional.of("*"), Duration.ZERO, "", false);
    }
}
