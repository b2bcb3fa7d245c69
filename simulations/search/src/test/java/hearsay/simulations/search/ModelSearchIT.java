package hearsay.simulations.search;

import static hearsay.simulations.search.Searches.execute;
import static hearsay.simulations.search.Searches.search;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.command.sim.ReplayCommand;
import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.simulations.simulator.command.specification.ProtocolCommand;
import hearsay.simulations.simulator.experiment.runner.Exploration.Probe;
import hearsay.simulations.simulator.experiment.runner.LocalExplorer;
import hearsay.simulations.simulator.experiment.runner.LocalSeedRunner;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ComputeOnly
class ModelSearchIT {

    private static final Setting THREE_SHARDS =
            new Setting(3, 1, false, 1000, false, false, List.of());

    private static final Symptom OTHER_DATA =
            new Symptom(
                    "replicas-equal-master", "N has the offset of its master N, but other data:");

    @TempDir Path directory;

    @Test
    void every_trial_is_a_valid_scenario_and_every_kind_of_step_is_drawn() {
        var generator = new TrialGenerator(new SplittableRandom(1));
        var kinds = EnumSet.noneOf(StepKind.class);

        for (int i = 0; i < 300; i++) {
            Trial trial = generator.draw(List.of());
            assertThat(trial.toScenario().faults())
                    .hasSizeGreaterThanOrEqualTo(trial.steps().size());
            trial.steps().forEach(step -> kinds.add(step.kind()));
        }

        assertThat(kinds).containsExactly(StepKind.values());
    }

    @Test
    void a_node_that_the_operator_has_removed_is_no_finding() {
        assertThat(symptomOf(new Step(StepKind.REMOVE, 1000, "", 7003, 7000, 500, 0))).isEmpty();
    }

    @Test
    void a_master_that_the_operator_has_replaced_is_no_finding() {
        assertThat(symptomOf(new Step(StepKind.REPLACE, 1000, "", 7000, 7001, 500, 0))).isEmpty();
    }

    /// Redis never suspects a node at whose address another ID answers. Valkey declares it failed.
    @ParameterizedTest
    @CsvSource({
        "redis-7.2.11, 3, 100, N does not take its lost master for failed",
        "redis-7.2.11, 3, 3000,",
        "redis-7.2.11, 2, 100,",
        "valkey-9.1, 3, 100,"
    })
    void a_lost_master_must_be_replaced_if_a_majority_is_left(
            String version, int masters, int downMillis, String expected) {
        var setting =
                new Setting(
                        masters,
                        1,
                        false,
                        1000,
                        false,
                        false,
                        List.of(Setting.ALWAYS_ELIGIBLE, "hearsay-version = " + version));
        var trial =
                new Trial(
                        setting,
                        List.of(new Step(StepKind.LOSE, 1000, "", 7000, 7001, downMillis, 0)),
                        1);

        assertThat(Symptom.of(trial.toScenario()).map(Symptom::text))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void a_forgotten_master_that_still_runs_need_not_be_replaced() {
        String text =
                """
                about = "All but its replica forget a master, and learn of it again after a restart."
                lasts = 4s, settles = 10s, workloads = []
                world { node-timeout = 1s, redis-conf { %s } }
                invariants { members-agree = on }
                faults = [
                  { at = 700ms, send = all, command = "CLUSTER FORGET id-of:7002" }
                  { at = 2500ms, crash = all, for = 20ms }
                ]
                """
                        .formatted(Setting.ALWAYS_ELIGIBLE);
        Scenario scenario =
                ScenarioFile.read(text, "forgotten.conf", new TreeMap<>())
                        .with(List.of("members-agree"));

        assertThat(SeedRuns.of(scenario, 1).verdicts())
                .isNotEmpty()
                .noneMatch(InvariantResult::isFailure);
    }

    @Test
    void a_replica_that_has_not_noticed_its_masters_power_cut_has_not_settled() {
        String text =
                """
                about = "No RST tells 7002 that its master has restarted, until TCP retransmits."
                lasts = 11915ms, settles = 75s, workloads = []
                world {
                  masters = 2, replicas = 3, node-timeout = 1s, nodes { 7001 { slots = 16381-16383 } }
                  redis-conf { repl-diskless-sync-delay = 0, repl-timeout = 15 }
                }
                invariants { members-agree = on }
                faults = [
                  { at = 3136ms, send = 7006, command = "CLUSTER FAILOVER" }
                  { at = 3915ms, isolate = "7006, 7000", for = 1888ms }
                  { at = 6064ms, power-cut = 7006, for = 4770ms }
                ]
                """;
        Scenario scenario =
                ScenarioFile.read(text, "silent.conf", new TreeMap<>())
                        .with(List.of("members-agree", "replicas-equal-master"));

        assertThat(SeedRuns.of(scenario, 889905).verdicts())
                .hasSize(2)
                .noneMatch(InvariantResult::isFailure);
    }

    @ParameterizedTest
    @CsvSource({"crash", "power-cut"})
    void a_reset_whose_reply_is_lost_is_no_finding(String fault) {
        String text =
                """
                about = "A master ends while it syncs the nodes.conf of its reset."
                lasts = 3s, settles = 20s, workloads = []
                world { node-timeout = 1s, disk { sync = 100ms } }
                invariants { members-agree = on }
                faults = [
                  { at = 1s, send = 7001, command = "CLUSTER RESET SOFT" }
                  { at = 1150ms, %s = 7001, for = 20ms }
                ]
                """
                        .formatted(fault);
        Scenario scenario =
                ScenarioFile.read(text, "unanswered.conf", new TreeMap<>())
                        .with(List.of("members-agree"));

        var result = SeedRuns.of(scenario, 1);

        assertThat(result.eventLog().entries())
                .anyMatch(entry -> entry.text().endsWith("SOFT: closed without a reply"));
        assertThat(result.verdicts()).singleElement().isInstanceOf(InvariantResult.Satisfied.class);
    }

    @Test
    void a_role_that_the_operator_has_put_back_is_no_finding() {
        assertThat(
                        symptomOf(
                                new Step(StepKind.TAKEOVER, 1000, "", 7003, 7000, 500, 0),
                                new Step(StepKind.RESTORE, 3000, "", 7003, 7000, 500, 0)))
                .isEmpty();
    }

    @Test
    void slots_that_have_vanished_with_a_restored_node_are_no_finding() {
        var exact =
                new Setting(
                        3, 1, false, 3000, false, false, List.of("hearsay-version = redis-7.2.11"));
        var steps =
                List.of(
                        new Step(StepKind.ISOLATE, 900, "", 7003, 7001, 5500, 0),
                        new Step(StepKind.MOVE_SOME_SLOTS, 1400, "", 7000, 7001, 500, 2),
                        new Step(StepKind.RESTORE, 3000, "", 7000, 7001, 500, 0));

        assertThat(SeedRuns.of(new Trial(exact, steps, 1).toScenario(), 1).verdicts())
                .noneMatch(InvariantResult::isFailure);
    }

    @Test
    void a_migration_moves_a_key_that_clients_write_and_its_data_is_checked() {
        var setting = new Setting(3, 1, false, 1000, false, true, List.of());
        var move = new Step(StepKind.MOVE_SOME_SLOTS, 3000, "", 7000, 7001, 500, 2);
        Scenario scenario = new Trial(setting, List.of(move), 1).toScenario();

        assertThat(scenario.invariants())
                .contains("acknowledged-writes")
                .doesNotContain("epochs-differ");
        assertThat(SeedRuns.of(scenario, 1).history().of("counter:0"))
                .filteredOn(Operation::isOk)
                .extracting(Operation::node)
                .contains("7001", "7000");
        assertThat(new Trial(setting, List.of(move, move), 1).toScenario().invariants())
                .doesNotContain("acknowledged-writes");
    }

    @Test
    void replicas_are_compared_although_an_operator_has_discarded_data() {
        Trial trial = chainAfterDualChannelSync();

        assertThat(Symptom.of(trial.toScenario())).contains(OTHER_DATA);
        assertThat(
                        Trigger.of(
                                        Trigger.reduce(
                                                trial,
                                                each -> Symptom.of(each.toScenario()).isPresent()))
                                .actions())
                .containsExactly(
                        "REPLICAOF",
                        "REPLICAOF NO ONE",
                        "SELECT",
                        DataDirectives.DUAL_CHANNEL,
                        "write");
    }

    @Test
    void writes_that_a_sync_discards_everywhere_are_no_finding() {
        Trial chain = chainAfterDualChannelSync();
        var trial = new Trial(chain.setting().withDirectives(List.of()), chain.steps(), 1);

        assertThat(SeedRuns.of(trial.toScenario(), 1).verdicts())
                .noneMatch(InvariantResult::isFailure)
                .contains(new InvariantResult.Satisfied(Invariants.EQUAL_REPLICAS, 2));
    }

    @Test
    void a_finding_is_a_protocol_test_in_steps() throws IOException {
        var findings = new FindingWriter(directory, List.of());
        var _ =
                findings.write(
                        chainAfterDualChannelSync().toScenario(), OTHER_DATA, 1, () -> false);
        Path test = findings.folderOf(OTHER_DATA, 1).resolve("story.conf");

        assertThat(test)
                .content()
                .contains("REPLICAOF NO ONE")
                .doesNotContain("{ at =", "write-fixture", "BGSAVE");
        assertThat(execute(new ProtocolCommand(), test.toString()).exitCode()).isEqualTo(1);
        assertThat(
                        execute(
                                        new ProtocolCommand(),
                                        test.toString(),
                                        "--set",
                                        "dual-channel-replication-enabled=no")
                                .exitCode())
                .isZero();
    }

    /// The model of Valkey then applies a write to the wrong database, as Valkey does.
    private static Trial chainAfterDualChannelSync() {
        var directives = List.of("hearsay-version = valkey-9.1.0", DataDirectives.DUAL_CHANNEL);
        return new Trial(
                new Setting(0, 2, false, 1000, false, false, directives, true),
                List.of(
                        new Step(StepKind.PROMOTE, 600, "", 7002, 7002, 0, 0),
                        Step.write(700, 7002, 0, false),
                        Step.write(800, 7000, 0, true),
                        new Step(StepKind.SAVE, 900, "", 7000, 7001, 0, 0),
                        new Step(StepKind.REPARENT, 1500, "", 7002, 7001, 0, 0),
                        Step.write(3000, 7000, 1, true)),
                1);
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2.11, restore, 2", "valkey-9.1.0, syncslots, 0"})
    void a_held_message_delays_a_migration_whose_keys_are_then_checked(
            String version, String type, int method) {
        var setting = THREE_SHARDS.withDirectives(List.of("hearsay-version = " + version));
        var hold = new Step(StepKind.HOLD_MESSAGE, 999, "", 7000, 7001, 400, 0, type);
        var move = new Step(StepKind.MOVE_SOME_SLOTS, 1000, "", 7000, 7001, 500, method);
        var flush =
                new Trial.Additions(
                        Map.of(), List.of("{ at = 2s, send = 7000, command = FLUSHALL }"));
        Scenario scenario = new Trial(setting, List.of(hold, move), 1).toScenario();
        var result = SeedRuns.of(scenario, 1);

        assertThat(result.verdicts()).noneMatch(InvariantResult::isFailure);
        assertThat(result.injectedFaults()).hasSize(2);
        assertThat(result.doubts()).noneMatch(doubt -> doubt.kind() == Doubt.Kind.MISSING_FAULT);
        var planted = new Trial(setting, List.of(), 1).toScenario("flush", "1s", flush).faults();
        assertThat(Symptom.of(scenario.withExtraFaults(planted)).map(Symptom::invariant))
                .contains("steps");
    }

    @Test
    void a_node_loses_power_as_it_sends_a_message() {
        var force = new Step(StepKind.FORCED_FAILOVER, 1000, "", 7003, 7000, 500, 0);
        var powerCut = new Step(StepKind.POWER_CUT, 1000, "auth-req", 7000, 7001, 500, 1);
        var scenario = new Trial(THREE_SHARDS, List.of(force, powerCut), 1).toScenario();

        assertThat(SeedRuns.of(scenario, 1).eventLog().entries())
                .filteredOn(entry -> entry.type().matches("asks-for-votes|power-cut|votes|elected"))
                .extracting(entry -> entry.source() + " " + entry.type())
                .startsWith("7003 asks-for-votes", "7003 power-cut")
                .contains("7001 votes");
    }

    /// The model shares this defect with Redis 7.2: RESET SOFT keeps the ID of the shard.
    @Test
    void finds_shrinks_and_replays_a_defect_of_the_model() throws IOException {
        var outcome = search(directory, "--seed", "8", "--runs", "10", "--examples", "1");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.output())
                .contains("10 runs", "N lists the masters N and N in one shard")
                .containsPattern("\\d+ s +RESET +\\S+288f/1")
                .doesNotContain("could not be judged");
        Path finding = directory.resolve("lists-the-masters-and-in-one-shard-288f/1");
        assertThat(finding.resolve("finding.txt"))
                .content()
                .contains("Expected: After the last fault", "CLUSTER RESET SOFT");
        assertThat(finding.resolve("run.html")).isNotEmptyFile();
        assertThat(Files.readAllLines(finding.resolve("story.conf")))
                .filteredOn(line -> line.contains("{ send ="))
                .hasSizeBetween(1, 3);
        assertThat(execute(new ReplayCommand(), finding.toString()).output())
                .contains("VIOLATED members-agree", "in one shard");
    }

    @Test
    void a_trigger_has_only_the_sorts_of_steps_that_the_symptom_needs() {
        var rejoin = new Step(StepKind.REJOIN, 1000, "", 7003, 7001, 500, 0);
        var trial =
                new Trial(
                        THREE_SHARDS,
                        List.of(
                                new Step(StepKind.PAUSE, 700, "", 7002, 7001, 100, 0),
                                rejoin,
                                new Step(StepKind.CRASH, 5000, "", 7005, 7001, 100, 0)),
                        1);
        Optional<Symptom> symptom = Symptom.of(trial.toScenario());

        Trial reduced =
                Trigger.reduce(trial, each -> Symptom.of(each.toScenario()).equals(symptom));

        assertThat(Trigger.of(trial)).hasToString("RESET + delay + restart");
        assertThat(reduced.steps()).containsExactly(rejoin);
    }

    @Test
    void a_trigger_loses_a_step_that_only_a_removed_step_made_necessary() {
        var rejoin = new Step(StepKind.REJOIN, 1000, "", 7003, 7001, 500, 0);
        var pause = new Step(StepKind.PAUSE, 700, "", 7002, 7001, 100, 0);
        var crash = new Step(StepKind.CRASH, 5000, "", 7005, 7001, 100, 0);
        var withSymptom = List.of(List.of(rejoin, pause), List.of(rejoin));

        Trial reduced =
                Trigger.reduce(
                        new Trial(THREE_SHARDS, List.of(rejoin, pause, crash), 1),
                        each -> withSymptom.contains(each.steps()));

        assertThat(reduced.steps()).containsExactly(rejoin);
    }

    @Test
    void runs_with_one_symptom_are_one_finding_unless_they_need_other_steps() {
        var tally = new Tally();
        var symptom = new Symptom("members-agree", "N follows a replica, N");

        for (List<StepKind> kinds :
                List.of(
                        List.of(StepKind.FAILOVER, StepKind.HOLD_LINK),
                        List.of(StepKind.PAUSE, StepKind.TAKEOVER, StepKind.TAKEOVER),
                        List.of(StepKind.REPLICATE, StepKind.PAUSE),
                        List.of(StepKind.CRASH, StepKind.ISOLATE, StepKind.FAILOVER))) {
            var steps = kinds.stream().map(kind -> new Step(kind, 1000, "", 7003, 7000, 500, 0));
            var trial = new Trial(THREE_SHARDS, steps.toList(), 1);
            long run = tally.runCount() + 1;
            var _ = tally.add(new Journal.Line(run, run, Optional.of(trial), Optional.of(symptom)));
        }

        assertThat(tally.symptoms().get(symptom))
                .containsExactly(
                        new Tally.Finding(
                                symptom, 1, new Trigger(List.of("delay", "failover")), 3, 1),
                        new Tally.Finding(
                                symptom, 2, new Trigger(List.of("REPLICATE", "delay")), 1, 3));
    }

    @Test
    void neither_a_failure_nor_the_seed_of_an_old_agent_counts_as_a_trial() {
        Scenario scenario = new Trial(THREE_SHARDS, List.of(), 17).toScenario();
        var oldAgent = new LocalSeedRunner(seed -> SeedRuns.of(scenario, seed));

        assertThat(
                        List.of(
                                LocalExplorer.run(
                                        new Probe(1, ScenarioFormatter.of(scenario)),
                                        ServerPlan.MODEL),
                                LocalExplorer.run(new Probe(2, "world {"), ServerPlan.MODEL),
                                oldAgent.runSeed(3)))
                .extracting(SeedResult::isOfCompletedProbe)
                .containsExactly(true, false, false);
    }

    @Test
    void a_turn_that_only_looked_endless_leaves_no_finding() throws IOException {
        Scenario scenario = new Trial(THREE_SHARDS, List.of(), 17).toScenario();
        var findings = new FindingWriter(directory, List.of());

        assertThat(findings.write(scenario, Symptom.ENDLESS_LOOP, 1, () -> true)).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_run_without_a_verdict_is_kept_with_its_seed() throws IOException {
        Scenario scenario = new Trial(THREE_SHARDS, List.of(), 17).toScenario();

        Path folder =
                new FindingWriter(directory, List.of("--server", "my server"))
                        .writeUnjudged(scenario, "N hangs", "7000 hangs");

        assertThat(folder.getFileName().toString()).startsWith("not-judged-hangs-");
        assertThat(folder.resolve("error.txt"))
                .content()
                .contains("7000 hangs", "story.conf --server 'my server'");
        assertThat(execute(new SimCommand(), folder.resolve("story.conf").toString()).output())
                .contains("seed 17");
    }

    @Test
    void a_turn_that_never_ends_is_a_symptom_and_another_failure_is_not() {
        Function<ServerException.Reason, Optional<Symptom>> symptomOf =
                reason -> {
                    var runner =
                            new LocalSeedRunner(_ -> {
                                throw new ServerException(reason, "It failed.");
                            });
                    return Symptom.of(runner.runSeed(1).failedVerdicts());
                };

        assertThat(symptomOf.apply(ServerException.Reason.ENDLESS_TURN))
                .contains(Symptom.ENDLESS_LOOP);
        assertThat(symptomOf.apply(ServerException.Reason.OTHER)).isEmpty();
    }

    @Test
    void resumes_after_a_line_that_was_cut_short() throws IOException {
        var _ = search(directory, "--runs", "2", "--examples", "0");
        Files.writeString(
                directory.resolve(Journal.FILE_NAME),
                "{\"runs\":3,\"mil",
                StandardOpenOption.APPEND);

        assertThat(search(directory, "--runs", "1", "--examples", "0").output()).contains("3 runs");
        assertThat(search(directory, "--runs", "1", "--examples", "0").output()).contains("4 runs");
    }

    @Test
    void a_finding_whose_shrinking_was_interrupted_is_written_when_the_search_resumes()
            throws IOException {
        var trial =
                new Trial(
                        THREE_SHARDS,
                        List.of(new Step(StepKind.REJOIN, 1000, "", 7003, 7001, 500, 0)),
                        1);
        Symptom symptom = Symptom.of(trial.toScenario()).orElseThrow();
        var _ = search(directory, "--runs", "1", "--examples", "0");
        new Journal(directory)
                .append(new Journal.Line(2, 900, Optional.of(trial), Optional.of(symptom)));

        assertThat(search(directory, "--runs", "1").output()).contains("3 runs");

        var findings = new FindingWriter(directory, List.of());
        assertThat(findings.folderOf(symptom, 1).resolve("finding.txt"))
                .content()
                .contains("CLUSTER RESET SOFT");
        assertThat(search(directory, "--runs", "1").output()).contains("4 runs");
        assertThat(findings.folderOf(symptom, 2)).doesNotExist();
    }

    @Test
    void the_journal_returns_the_trials_and_symptoms_that_it_was_given() throws IOException {
        var journal = new Journal(directory);
        assertThat(journal.open("a search that could not start")).isEmpty();
        assertThat(journal.open("the model")).isEmpty();
        var line =
                new Journal.Line(
                        5,
                        1200,
                        Optional.of(new TrialGenerator(new SplittableRandom(2)).draw(List.of())),
                        Optional.of(new Symptom("whole-files", "N \"cannot\" start")));

        journal.append(line);

        assertThat(journal.open("the model")).containsExactly(line);
        assertThatThrownBy(() -> journal.open("Valkey 9.1.0"))
                .hasMessageContaining("belongs to a search of the model");
    }

    @Test
    void a_damaged_journal_is_refused_and_kept() throws IOException {
        String text = "{\"subject\":\"the model\"}\n{\"runs\":\n{}\n";
        Path file = Files.writeString(directory.resolve(Journal.FILE_NAME), text);

        assertThatThrownBy(() -> new Journal(directory).open("the model"))
                .hasMessageContaining("is damaged near line 2");
        assertThat(file).hasContent(text);
    }

    @Test
    void a_journal_cannot_add_text_to_a_scenario() throws IOException {
        Files.writeString(
                directory.resolve(Journal.FILE_NAME),
                """
                {"subject":"the model"}
                {"runs":1,"millis":1,"trial":{"masters":1,"replicas":1,"spare":false,"timeout":1000,"pods":false,"clients":false,\
                "seed":1,"steps":[],"directives":["}, nodes.7000 { server = program"]}}
                """);

        assertThatThrownBy(() -> new Journal(directory).open("the model"))
                .hasMessageContaining("is damaged near line 2");
    }

    /// The model may keep the disagreements of Redis 7.2, but must have no other kind of defect.
    @Test
    @Soak
    void the_model_violates_nothing_but_agreement() {
        var outcome = search(directory, "--runs", "1000", "--examples", "0");

        assertThat(Stream.of(outcome.output().split("\\R\\R")).skip(1))
                .isNotEmpty()
                .allMatch(paragraph -> paragraph.startsWith("members-agree: "));
    }

    private static Optional<Symptom> symptomOf(Step... steps) {
        Scenario scenario = new Trial(THREE_SHARDS, Stream.of(steps).toList(), 1).toScenario();
        return Symptom.of(SeedRuns.of(scenario, 1).verdicts());
    }
}
