package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ObservabilityTableTest {

    private static final List<String> INVARIANTS =
            Stream.concat(Invariants.names().stream(), Stream.of(PlantedViolations.NO_SERVER_CRASH))
                    .toList();

    @Test
    void every_invariant_has_a_planted_violation() {
        assertThat(
                        Stream.of(
                                        PlantedViolations.ofCluster(),
                                        PlantedViolations.ofSentinels(0),
                                        PlantedViolations.ofAof(),
                                        PlantedViolations.ofSnapshot(),
                                        PlantedViolations.ofClients())
                                .flatMap(rows -> rows.keySet().stream()))
                .containsExactlyInAnyOrderElementsOf(INVARIANTS);
    }

    @Test
    void manual_has_the_generated_table() throws IOException {
        var table =
                new StringBuilder(
                        "| invariant | model | `--server` | JVMs | real servers |\n|---|---|---|---|---|\n");
        for (String name : INVARIANTS) {
            List<String> cells =
                    Stream.of(Observer.values()).map(runtime -> cell(name, runtime)).toList();
            if (!cells.stream().allMatch("yes"::equals))
                table.append("| `%s` | %s |\n".formatted(name, String.join(" | ", cells)));
        }

        assertThat(Files.readString(Path.of("../../docs/reference/invariants.md")))
                .withFailMessage("Put this table into invariants.md:%n%s", table)
                .contains(table);
    }

    private static String cell(String invariant, Observer runtime) {
        if (PlantedViolations.isObservable(invariant, runtime, 2)) return "yes";
        return PlantedViolations.isObservable(invariant, runtime, 1) ? "one master" : "no";
    }
}
