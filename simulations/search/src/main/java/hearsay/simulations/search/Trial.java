package hearsay.simulations.search;

import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A run of a search: a world, what happens to it, and the seed of everything else.
record Trial(Setting setting, List<Step> steps, long seed) {

    /// The longest time between the parts of a step.
    static final int MAX_GAP_MILLIS = 3000;

    /// A forgotten node is ignored for 60 s, which is the longest timer of the protocol.
    private static final String SETTLE_TIME = "75s";

    /// The invariants that hold whatever an operator does.
    private static final List<String> ALWAYS =
            List.of(
                    "whole-files",
                    "members-agree",
                    "one-sentinel-vote-per-epoch",
                    "priority-0-never-promoted",
                    "nothing-twice");

    private static final List<String> EPOCHS =
            List.of(
                    "one-owner-per-slot",
                    "votes-suffice",
                    "epochs-never-go-back",
                    "elections-raise-the-epoch",
                    "epochs-differ",
                    "one-leader-per-epoch",
                    "tilt-does-nothing");

    private static final List<String> DATA =
            List.of("acknowledged-writes", "replicas-equal-master");

    Trial {
        steps = List.copyOf(steps);
    }

    /// Returns this trial on plain machines; empty if it has no pods, or needs them.
    Optional<Trial> withoutPods() {
        if (!setting.hasPods()
                || steps.stream().anyMatch(step -> step.kind() == StepKind.NEW_ADDRESS))
            return Optional.empty();
        var plain =
                new Setting(
                        setting.masters(),
                        setting.replicas(),
                        setting.hasSpare(),
                        setting.timeoutMillis(),
                        false,
                        setting.hasClients(),
                        setting.directives());
        return Optional.of(new Trial(plain, steps, seed));
    }

    /// Returns the scenario, with the invariants that the documentation promises for it.
    Scenario toScenario() {
        return toScenario("trial", SETTLE_TIME, Additions.NONE);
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
                ScenarioFile.read(text, name + ".conf", new TreeMap<>(additions.settings));
        var promised = new ArrayList<>(ALWAYS);
        long moveCount = steps.stream().filter(step -> step.kind().movesSlots()).count();
        long openCount = steps.stream().filter(step -> step.kind() == StepKind.OPEN_SLOT).count();
        // The target of a migration takes a new epoch without a vote.
        if (moveCount == 0
                && steps.stream().noneMatch(step -> step.kind().overridesProtocol(setting)))
            promised.addAll(EPOCHS);
        // Operators who move a slot at the same time undo each other's SETSLOT.
        if (moveCount + openCount <= 1
                && steps.stream().noneMatch(step -> step.kind().mayDiscardData(setting)))
            promised.addAll(DATA);
        // Old files have forgotten the votes.
        if (steps.stream().noneMatch(step -> step.kind() == StepKind.RESTORE))
            promised.add("one-vote-per-epoch");
        // A Sentinel that is reset while a node is down forgets that node.
        if (steps.stream().noneMatch(step -> step.kind() == StepKind.SENTINEL_RESET))
            promised.add("one-master-in-the-end");
        return scenario.with(scenario.invariants().stream().filter(promised::contains).toList())
                .withSeed(seed);
    }
}
