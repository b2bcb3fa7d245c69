package hearsay.simulations.simulator.experiment.runner;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.StoredData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@ComputeOnly
class ExperimentIT {

    private static final Scenario CALM =
            QuickScenario.read(
                    "about = test, lasts = 1s, settles = 1s, world.replicas = 0",
                    "calm.conf",
                    new TreeMap<>());

    @TempDir Path directory;

    private final List<Long> simulated = new ArrayList<>();
    private final List<String> messages = new ArrayList<>();

    private Experiment experiment(Scenario scenario, List<Path> programs, boolean resumes) {
        simulated.clear();
        Variant variant =
                Variant.of(scenario, new SeedRange(7, 9))
                        .simulatedBy(seed -> {
                            simulated.add(seed);
                            return SeedResult.of(SeedRuns.of(scenario, seed));
                        });
        return new Experiment(List.of(variant))
                .threads(1)
                .journal(Optional.of(new RunJournal(directory, programs, resumes)))
                .listener(
                        new Experiment.Listener() {
                            @Override
                            public void onMessage(String text) {
                                messages.add(text);
                            }
                        });
    }

    @Test
    void stopped_experiment_has_its_finished_runs_and_does_not_pass() throws Exception {
        Results partial = experiment(CALM, List.of(), true).until(run -> run.seed() == 8).run();

        assertThat(partial.first().runs()).extracting(SeedResult::seed).containsExactly(7L, 8L);
        assertThat(partial.verdict().gaps()).containsExactly("Only 2 of 3 runs were made.");

        Results resumed =
                experiment(
                                CALM.withCriteria(
                                        new Criteria(
                                                List.of(),
                                                OptionalDouble.empty(),
                                                true,
                                                List.of())),
                                List.of(),
                                true)
                        .run();

        assertThat(simulated).containsExactly(9L);
        assertThat(resumed.first().runs())
                .startsWith(partial.first().runs().toArray(SeedResult[]::new));
        assertThat(resumed.verdict().outcome()).isEqualTo(Outcome.PASSED);
    }

    @Test
    void runs_of_a_rebuilt_program_are_not_reused() throws Exception {
        Path program = Files.writeString(directory.resolve("server"), "one");
        experiment(CALM, List.of(program), true).run();
        Files.writeString(program, "two");
        experiment(CALM, List.of(program), true).run();

        assertThat(simulated).hasSize(3);
        assertThat(messages)
                .singleElement()
                .asString()
                .contains("3 saved runs are not reused", "another build");
    }

    @Test
    void runs_of_another_build_are_not_blamed_on_the_scenario() throws Exception {
        StoredData.copy(
                "sweeps/428715858/seeds/" + RunJournal.FILE, directory.resolve(RunJournal.FILE));
        experiment(CALM, List.of(), true).run();

        assertThat(messages).singleElement().asString().contains("another build");
    }

    @Test
    void altered_line_is_run_again() throws Exception {
        experiment(CALM, List.of(), true).run();
        Path journal = directory.resolve(RunJournal.FILE);
        Files.writeString(
                journal,
                Files.readString(journal)
                        .replaceFirst("\"value\":0", "\"value\":1")
                        .replace("\n", "\r\n"));
        experiment(CALM, List.of(), true).run();

        assertThat(simulated).containsExactly(7L);
    }

    @Test
    void fresh_start_discards_earlier_runs_for_good() throws Exception {
        experiment(CALM, List.of(), true).run();
        experiment(CALM, List.of(), false).until(_ -> true).run();
        experiment(CALM, List.of(), true).run();

        assertThat(simulated).containsExactly(8L, 9L);
    }
}
