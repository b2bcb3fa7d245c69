package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.Flag;
import hearsay.simulations.generated.FinalData.Judgement;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Examines scenarios with drawn writes by their [FinalData]. CONTRIBUTING.md explains the
/// properties.
@ComputeOnly
@Randomized
@Timeout(7200)
class GeneratedWritesIT {

    private static final String FIXED_SEEDS =
            Integer.getInteger("hearsay.draw.scale", 1) > 1 ? "1..300" : "1..10";

    @Test
    void a_limit_of_no_lost_writes_is_met_only_if_the_final_data_has_every_acknowledged_effect(
            @TempDir Path directory) {
        var oracle = new FinalData(directory);
        Map<Judgement, List<Long>> seeds = new EnumMap<>(Judgement.class);
        for (long seed :
                GeneratedScenariosIT.parse(System.getProperty("hearsay.draw.seeds", FIXED_SEEDS))) {
            var scenario = WriteScenario.draw(seed);
            Judgement judgement = oracle.judge(scenario, seed);
            seeds.computeIfAbsent(judgement, _ -> new ArrayList<>()).add(seed);
            if (judgement.compareTo(Judgement.UNDECIDED) > 0)
                System.out.printf("%s with seed %d:%n%s%n%n", judgement, seed, scenario);
        }
        seeds.forEach((judgement, each) ->
                System.out.printf("SUMMARY: %d %s %s%n", each.size(), judgement, each));

        assertThat(seeds)
                .doesNotContainKeys(Judgement.FALSE_PASS, Judgement.FALSE_ALARM, Judgement.UNREAD);
        if (System.getProperty("hearsay.draw.seeds") == null)
            assertThat(seeds).containsKeys(Judgement.MET, Judgement.EXCEEDED);
    }

    @Test
    void every_writing_command_is_drawn() {
        List<String> calls = WriteScenario.commands();
        List<String> missing =
                Commands.allVersions().all().stream()
                        .flatMap(command ->
                                Stream.concat(Stream.of(command), command.subcommands().stream()))
                        .filter(command -> command.is(Flag.WRITE))
                        .map(Command::fullName)
                        .map(name -> name.replace('|', ' ').toUpperCase(Locale.ROOT))
                        .filter(name ->
                                calls.stream()
                                        .noneMatch(call ->
                                                call.matches("(.*')?" + name + "([ '].*)?")))
                        .toList();

        assertThat(missing).containsExactlyInAnyOrder("MIGRATE", "FUNCTION RESTORE");
    }
}
