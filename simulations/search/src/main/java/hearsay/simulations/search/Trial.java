package hearsay.simulations.search;

import hearsay.gossip.model.Slot;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A run of a search: a world, what happens to it, and the seed of everything else.
record Trial(Setting setting, List<Step> steps, long seed) {

    /// The longest time between the parts of a step.
    static final int MAX_GAP_MILLIS = 3000;

    /// A forgotten node is ignored for 60 s, which is the longest timer of the protocol.
    private static final String SETTLE_TIME = "75s";

    /// Plain servers have nothing to agree on, and need only the time for a few syncs.
    private static final String PLAIN_SETTLE_TIME = "6s";

    /// The invariants that hold whatever an operator does.
    private static final List<String> ALWAYS =
            List.of(
                    "whole-files",
                    "members-agree",
                    "one-sentinel-vote-per-epoch",
                    "priority-0-never-promoted",
                    "nothing-twice",
                    "replicas-equal-master");

    private static final List<String> EPOCHS =
            List.of(
                    "one-owner-per-slot",
                    "votes-suffice",
                    "epochs-never-go-back",
                    "elections-raise-the-epoch",
                    "epochs-differ",
                    "one-leader-per-epoch",
                    "tilt-does-nothing");

    Trial {
        steps = List.copyOf(steps);
    }

    /// Returns this trial on plain machines; empty if it has no pods, or needs them.
    Optional<Trial> withoutPods() {
        if (!setting.hasPods() || has(step -> step.kind() == StepKind.NEW_ADDRESS))
            return Optional.empty();
        return Optional.of(new Trial(setting.withoutPods(), steps, seed));
    }

    /// Returns the scenario, with data of every kind and the invariants that the documentation
    /// promises for it.
    Scenario toScenario() {
        Scenario timed =
                toScenario(
                        "trial",
                        setting.isPlain() ? PLAIN_SETTLE_TIME : SETTLE_TIME,
                        Additions.NONE);
        var invariants = new LinkedHashSet<>(timed.invariants());
        // Whatever an operator discards, a replica that is in sync must have discarded too.
        invariants.add(Invariants.EQUAL_REPLICAS.name());
        Scenario steered =
                ScenarioFile.read(
                        "about = steps\n%s\nsteps = [%s]"
                                .formatted(setting.toScenarioText(), dataSteps(timed.duration())),
                        "trial.conf",
                        new TreeMap<>(),
                        /* isForRealServers= */ true);
        return timed.withSteps(steered.expectations().steps())
                .withInvariants(
                        List.copyOf(invariants),
                        invariants.stream().filter(Invariants::needsSettling).toList());
    }

    /// Writes the fixture to a slot that may move, and waits while the faults run.
    private String dataSteps(Duration duration) {
        int slot =
                has(step -> step.kind() == StepKind.MOVE_A_SHARD)
                        ? Slot.COUNT - 1
                        : Setting.BUSY_SLOT;
        String master = setting.isCluster() ? "master of slot " + slot : "" + Setting.FIRST_PORT;
        // With fields that expire, Valkey 9.1.0 completes no dual-channel sync (valkey#4105).
        String without =
                setting.directives().contains(DataDirectives.DUAL_CHANNEL)
                        ? ", without = \"HEXPIRE, HSETEX\""
                        : "";
        String text =
                "{ write-fixture = %s, tag = %s%s }, { wait = %sms }"
                        .formatted(master, Setting.tagOf(slot), without, duration.toMillis());
        // MIGRATE sends the remaining time to live, so its delay postpones the expiry.
        return movesKeysSafely()
                ? text
                        + ", { expect = fixture, node = %s, functions = no, ttl-drift = 10s, within = 1s }"
                                .formatted(master)
                : text;
    }

    /// Returns whether slots move once, and nothing can cause a failover that loses their keys.
    private boolean movesKeysSafely() {
        List<Step> others =
                steps.stream()
                        .filter(step -> step.kind() != StepKind.WRITE && !step.kind().movesSlots())
                        .toList();
        return steps.stream().filter(step -> step.kind().movesSlots()).count() == 1
                && others.stream().allMatch(step -> step.kind().delays())
                && others.stream().mapToInt(Step::millis).sum() < setting.timeoutMillis();
    }

    private boolean has(Predicate<Step> condition) {
        return steps.stream().anyMatch(condition);
    }

    /// Further parts of a trial's scenario, as `--set` and a scenario's file take them.
    record Additions(Map<String, String> settings, List<String> faults) {
        static final Additions NONE = new Additions(Map.of(), List.of());
    }

    Scenario toScenario(String name, String settleTime, Additions additions) {
        int endMillis =
                steps.stream()
                        .mapToInt(step ->
                                step.atMillis()
                                        + Math.max(
                                                step.millis(),
                                                2 * Math.min(step.millis(), MAX_GAP_MILLIS)))
                        .max()
                        .orElse(0);
        String text =
                """
                about = "A trial of a search."
                %s
                lasts = %sms
                settles = %s
                invariants { members-agree = on }
                faults = [
                %s
                ]
                """
                        .formatted(
                                setting.toScenarioText(),
                                endMillis + 2 * setting.timeoutMillis(),
                                settleTime,
                                Stream.concat(
                                                steps.stream()
                                                        .flatMap(step ->
                                                                step.toFaults(setting).stream()),
                                                additions.faults.stream())
                                        .collect(Collectors.joining("\n")));
        Scenario scenario =
                ScenarioFile.read(
                        text,
                        name + ".conf",
                        new TreeMap<>(additions.settings),
                        /* isForRealServers= */ !DataDirectives.of(setting).isEmpty());
        var promised = new ArrayList<>(ALWAYS);
        long moveCount = steps.stream().filter(step -> step.kind().movesSlots()).count();
        long openCount = steps.stream().filter(step -> step.kind() == StepKind.OPEN_SLOT).count();
        // The target of a migration takes a new epoch without a vote.
        if (moveCount == 0 && !has(step -> step.kind().overridesProtocol(setting)))
            promised.addAll(EPOCHS);
        // Operators who move a slot at the same time undo each other's SETSLOT.
        if (moveCount + openCount <= 1 && !has(step -> step.kind().mayDiscardData(setting)))
            promised.add("acknowledged-writes");
        // Old files have forgotten the votes.
        if (!has(step -> step.kind() == StepKind.RESTORE)) promised.add("one-vote-per-epoch");
        // A Sentinel that is reset while a node is down forgets that node.
        if (!has(step -> step.kind() == StepKind.SENTINEL_RESET))
            promised.add("one-master-in-the-end");
        return scenario.with(scenario.invariants().stream().filter(promised::contains).toList())
                .withSeed(seed);
    }
}
