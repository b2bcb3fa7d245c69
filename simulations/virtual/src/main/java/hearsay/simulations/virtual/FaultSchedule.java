package hearsay.simulations.virtual;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.simulator.run.scenario.CommandLogPlan;
import hearsay.simulations.simulator.run.scenario.Expectations;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Schedule;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.simulations.testkit.hosting.Simulator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The faults that a test's annotation schedules, as opposed to those that its code injects.
final class FaultSchedule {

    private static final String RANDOM_FAULTS =
            """
            { weight = 3, crash = any master, for = [100ms, 10s] }
            { weight = 1, crash = any node, for = [100ms, 10s] }
            { weight = 2, pause = any node, for = [100ms, 5s] }
            { weight = 2, pause-worker = any, for = [100ms, 10s] }
            { weight = 1, delay = any node, latency = 50ms..500ms, for = [1s, 5s] }
            { weight = 1, reset-links = any node }
            { weight = 1, drop-reply = all, command = "@write", times = 1, for = [1s, 3s] }
            { weight = 1, silence = any master, for = [100ms, 3s] }
            """;

    private static final String RANDOM_PARTITIONS =
            """
            { weight = 2, isolate = any master, for = [1s, 10s] }
            { weight = 1, isolate = any node, clients = with-others, for = [1s, 10s] }
            """;

    private final Simulator.Plan plan;
    private final List<String> texts = new ArrayList<>();
    private List<ScheduledFault> faults = List.of();
    private @Nullable FaultScheduler nemesis;

    FaultSchedule(Simulator.Plan plan) {
        this.plan = plan;
    }

    /// Schedules the faults. Their times are relative to this call.
    ///
    /// @throws IllegalArgumentException if one is invalid in this world
    void begin(World world) {
        texts.addAll(plan.faults());
        if (plan.hasRandomFaults()) texts.add(randomFaults(world.plan()));
        var scenario =
                new Scenario(
                        "test",
                        "",
                        new TreeMap<>(),
                        world.plan(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        plan.timeLimit(),
                        Duration.ZERO,
                        OptionalLong.empty(),
                        CommandLogPlan.OFF,
                        List.of(),
                        Expectations.NONE,
                        Schedule.DEFAULT);
        for (String text : texts)
            scenario = scenario.withExtraFaults(List.of(parse(text, scenario)));
        try {
            faults = RealServers.apply(scenario, world.plan().servers().initial()).faults();
        } catch (InvalidScenarioException e) {
            throw new IllegalArgumentException("invalid fault " + e.text(), e);
        }
        nemesis = SimulatedTestbed.schedulerFor(world);
        nemesis.begin(faults);
    }

    private String randomFaults(WorldPlan world) {
        var choices = new StringBuilder(RANDOM_FAULTS);
        if (world.nodeCount() > 1) choices.append(RANDOM_PARTITIONS);
        if (!world.sentinelPlan().isNone())
            choices.append("{ weight = 1, crash = any sentinel, for = [100ms, 10s] }\n");
        if (world.replicas() > 0 && world.managed().isPresent())
            choices.append("{ weight = 1, failover = any master }\n");
        if (world.replicas() > 0 && world.isCluster() && !hasPassword(world))
            choices.append("{ weight = 1, failover = any replica }\n");
        return "between = [500ms, %ss], mean = 4s, random = [%s]"
                .formatted(plan.timeLimit().toSeconds(), choices);
    }

    private static ScheduledFault parse(String text, Scenario scenario) {
        ScheduledFault scheduled;
        try {
            scheduled = ScenarioFile.parseFault(text, "'" + text + "'", scenario, Duration.ZERO);
        } catch (InvalidScenarioException e) {
            throw new IllegalArgumentException("invalid fault " + e.text(), e);
        }
        if (hasPassword(scenario.world()) && sendsCommands(scheduled.fault()))
            throw new IllegalArgumentException(
                    "the fault '%s' sends commands without a password, which these nodes need; inject it from the test's code"
                            .formatted(text));
        return scheduled;
    }

    private static boolean hasPassword(WorldPlan world) {
        return !world.platform().loopback().orElseThrow().password().isEmpty();
    }

    private static boolean sendsCommands(Fault fault) {
        if (fault instanceof Fault.Random(var choices))
            return choices.stream().anyMatch(choice -> sendsCommands(choice.fault()));
        return fault instanceof Fault.ManualFailover
                || fault instanceof Fault.Reshard
                || fault instanceof Fault.Order;
    }

    /// Ends the active faults and cancels the others.
    void stop() {
        if (nemesis != null) nemesis.stop();
    }

    int injectedCount() {
        return nemesis == null ? 0 : nemesis.injected().size();
    }

    /// Returns the faults that have affected nothing, as the annotation has them, with the reasons.
    Map<String, String> findIdle() {
        var idle = new LinkedHashMap<String, String>();
        for (int i = 0; i < faults.size(); i++) {
            String text = i < plan.faults().size() ? texts.get(i) : "randomFaults";
            Objects.requireNonNull(nemesis)
                    .whyNoHits(faults.get(i))
                    .ifPresent(reason -> idle.put(text, reason));
        }
        return idle;
    }

    private boolean hasTriggered(int index) {
        return nemesis != null && nemesis.triggered().contains(faults.get(index));
    }

    /// Describes the first fault that should have taken effect and did not; empty if there is none.
    /// A random one need not occur with every seed.
    String findMissed() {
        for (int i = 0; i < faults.size(); i++) {
            var scheduled = faults.get(i);
            boolean isRandom =
                    scheduled.when() instanceof When.Between
                            || scheduled.fault() instanceof Fault.Random;
            if (!isRandom && !hasTriggered(i))
                return "the fault '%s' never took effect, so the test did not exercise it"
                        .formatted(texts.get(i));
        }
        return "";
    }
}
