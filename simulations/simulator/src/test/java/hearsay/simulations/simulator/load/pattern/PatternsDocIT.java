package hearsay.simulations.simulator.load.pattern;

import static hearsay.simulations.simulator.load.pattern.PatternsDocTest.GUIDE_PATH;
import static hearsay.simulations.simulator.load.pattern.PatternsDocTest.scenario;

import hearsay.simulations.simulator.run.Races;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs the scenarios in the last column of the tables in patterns.md.
@ComputeOnly
class PatternsDocIT {

    private static final Pattern COMMAND_PATTERN = Pattern.compile("`([^`]+)`");

    static List<String> commandsInTables() throws IOException {
        return Files.readString(GUIDE_PATH)
                .lines()
                .filter(line -> line.startsWith("|"))
                .map(row -> row.substring(row.lastIndexOf(" | ") + 1))
                .flatMap(lastCell -> COMMAND_PATTERN.matcher(lastCell).results())
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }

    @ParameterizedTest(name = "./hearsay sim {0}")
    @MethodSource("commandsInTables")
    @DisplayName("lists for each pattern a command that breaks its promise")
    void documented_command_violates_a_guarantee(String command) {
        Races.find(scenario(command), PatternsDocIT::breaksPromise);
    }

    private static boolean breaksPromise(RunResult result) {
        var records = result.history().workerRecords();
        return records.guarantees().stream()
                .anyMatch(promise -> !promise.breaches(records.entries()).isEmpty());
    }
}
