package hearsay.simulations.simulator.experiment.rerun;

import static hearsay.simulations.simulator.experiment.rerun.AdviceFixture.settled;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IdealClientTest {
    private static final String HANG = "pause = master of slot 0";

    private static RunResult run(String fault, String client) {
        String text =
                """
                about = test, world.node-timeout = 1s, lasts = 15s, limits = ["worst outage < 10s"]
                workloads = [{ kind = sets, reads = 0, clients = 2, rate = 10, timeout = 500ms %s }]
                faults = [{ at = 1s, %s }]
                """
                        .formatted(client, fault);
        return SeedRuns.of(ScenarioFile.read(text, "test.conf", new TreeMap<>()), 1);
    }

    @Test
    void limit_that_a_library_exceeds_is_undecided_and_one_line_has_the_cure() {
        Answer answer = settled(run(HANG, ""));

        assertThat(answer.verdict().outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(answer.verdict().limits().getFirst().detail())
                .contains("exceeded with Lettuce 7.9, so name your client");
        assertThat(answer.premises())
                .singleElement()
                .asString()
                .contains("With Lettuce 7.9")
                .endsWith("--set workloads.connection.refresh=5s cures that.");
    }

    @Test
    void named_client_decides() {
        assertThat(outcomeWith("jedis")).isEqualTo(Outcome.PASSED);
        assertThat(outcomeWith("hearsay")).isEqualTo(Outcome.PASSED);
        assertThat(outcomeWith("lettuce")).isEqualTo(Outcome.VIOLATED);
    }

    private static Outcome outcomeWith(String library) {
        return settled(run(HANG, ", connection.library = " + library)).verdict().outcome();
    }

    @Test
    void verdict_without_second_runs_stands_and_says_that_its_client_is_ideal() {
        Answer answer = Answer.of(run(HANG, ""));

        assertThat(answer.verdict().outcome()).isEqualTo(Outcome.PASSED);
        assertThat(answer.premises()).singleElement().asString().startsWith("The client is ideal");
    }

    @Test
    void libraries_that_fare_as_well_get_no_line() {
        Answer answer = settled(run("crash = first replica of slot 0", ""));

        assertThat(answer.verdict().outcome()).isEqualTo(Outcome.PASSED);
        assertThat(answer.premises()).isEmpty();
    }

    @Test
    void client_remains_ideal_if_the_second_runs_fill_the_heap() throws Exception {
        var first = VariantResults.of(List.of(run(HANG, "")));
        var rerunner =
                new Rerunner(
                        AdviceFixture.rerunnerOf(first, OptionalInt.empty()).loader(),
                        OptionalInt.empty(),
                        _ -> {
                            throw new OutOfMemoryError();
                        });

        SecondRuns runs = rerunner.settle(first);

        Answer answer = runs.addTo(runs.applyTo(first).answer());
        assertThat(answer.verdict().has(Kind.IDEAL_CLIENT)).isTrue();
        assertThat(answer.findings().advice())
                .anyMatch(text -> text.matches("Not tried .*library=lettuce.*"));
    }
}
