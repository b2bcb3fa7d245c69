package hearsay.simulations.review.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.process.ParallelTasks;
import hearsay.tiers.Soak;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The mutation test of `review`: runs each mutant on real servers, and compares the verdicts with
/// what happened. It needs an idle machine: under heavy load, every run times out.
///
/// `-Dhearsay.mutants=REGEX` chooses mutants, and `-Dhearsay.logs=true` prints the logs of harmful
/// ones. `-Dhearsay.outcomes=FILE` keeps the outcomes for [RecordedMutantsIT]; mutants that the
/// file has already are not run again.
@Soak
class RealMutantsIT {

    /// Number of concurrent deployments, each of which has six servers or Sentinels.
    private static final int PARALLELISM = Integer.getInteger("hearsay.parallel", 4);

    @TempDir private Path directory;

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void harmful_mutants_are_never_safe_and_harmless_ones_are_rarely_unsafe() throws Exception {
        Path file = Path.of(System.getProperty("hearsay.outcomes", directory + "/outcomes.tsv"));
        Files.writeString(file, "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Set<String> recorded = MutantRecording.parseAll(Files.readString(file)).keySet();
        List<Mutant> mutants = new ArrayList<>(Mutant.all());
        // Any part of the run is then a random sample.
        Collections.shuffle(mutants, new Random(1));
        mutants.removeIf(
                mutant -> !mutant.toString().matches(System.getProperty("hearsay.mutants", ".*")));
        List<Callable<String>> tasks = new ArrayList<>();
        for (Mutant mutant : mutants)
            if (!recorded.contains(mutant.toString())) tasks.add(() -> record(mutant, file));

        List<String> failures = ParallelTasks.run(PARALLELISM, tasks);

        assertThat(failures).allMatch(String::isEmpty);
        Map<String, MutantRecording> recordings = MutantRecording.parseAll(Files.readString(file));
        RecordedMutantsIT.compareAll(mutants, recordings);
    }

    /// Returns the reason if the mutant could not be run, so that the others still are.
    private static String record(Mutant mutant, Path file) throws Exception {
        try {
            String line = MutantRecording.of(mutant, MutantRun.runUntilSure(mutant)).format();
            Files.writeString(file, line, StandardOpenOption.APPEND);
            return "";
        } catch (RuntimeException e) {
            System.out.println(mutant + ": " + e);
            return mutant + ": " + e;
        }
    }
}
