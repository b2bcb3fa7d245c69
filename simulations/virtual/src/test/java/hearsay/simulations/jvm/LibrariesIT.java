package hearsay.simulations.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Client libraries in virtual time")
@EnabledIf("hearsay.simulations.jvm.VirtualJvm#isSupported")
class LibrariesIT {

    private static final int SOAK_SEEDS = Integer.getInteger("hearsay.virtual.seeds", 1000);

    /// The first run of each setup loads its classes, and the second must not differ.
    @ParameterizedTest
    @EnumSource
    void every_setup_works_and_repeats_after_other_seeds(Library library) {
        var hashes = new ArrayList<Long>();
        for (int seed = 0; seed < library.setups().size(); seed++) {
            var result = SeedHashes.run(Sandbox.LOADER, library, seed);
            assertThat(result.succeeded()).as("%s", library.setupFor(seed)).isGreaterThan(20);
            hashes.add(result.hash());
        }
        for (int seed = hashes.size() - 1; seed >= 0; seed--)
            assertThat(SeedHashes.run(Sandbox.LOADER, library, seed).hash())
                    .as("%s", library.setupFor(seed))
                    .isEqualTo(hashes.get(seed));
    }

    @Test
    void lettuce_waits_a_minute_for_a_dead_master() {
        assertThat(Sandbox.run("DeadMaster.lettuce"))
                .isEqualTo("RedisCommandTimeoutException after 60 s");
    }

    /// The second JVMs of all libraries compete for one core, and run the seeds backwards.
    @Soak
    @Test
    void a_thousand_seeds_give_the_same_logs_in_two_jvms(@TempDir Path directory) throws Exception {
        var pinned = List.of(ExternalTools.require("taskset").toString(), "-c", "0");
        var processes = new EnumMap<Library, List<Process>>(Library.class);
        try {
            for (var library : Library.values())
                processes.put(
                        library,
                        List.of(
                                fork(List.of(), library, 1, SOAK_SEEDS, directory),
                                fork(pinned, library, SOAK_SEEDS, 1, directory)));
            for (var library : Library.values()) {
                for (var process : processes.get(library))
                    assertThat(process.waitFor()).as("exit code for %s", library).isZero();
                assertThat(hashes(directory, library, 1))
                        .hasSize(SOAK_SEEDS)
                        .isEqualTo(hashes(directory, library, SOAK_SEEDS).reversed());
            }
        } finally {
            processes.values().forEach(pair -> pair.forEach(Process::destroyForcibly));
        }
    }

    private static Process fork(
            List<String> prefix, Library library, int first, int last, Path directory)
            throws IOException {
        var command = new ArrayList<>(prefix);
        command.addAll(
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+EnableDynamicAgentLoading",
                        "-Xmx1g",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SeedHashes.class.getName(),
                        library.name(),
                        Integer.toString(first),
                        Integer.toString(last)));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output(directory, library, first).toFile())
                .start();
    }

    private static List<String> hashes(Path directory, Library library, int first)
            throws IOException {
        return Files.readAllLines(output(directory, library, first)).stream()
                .filter(line -> line.startsWith("seed "))
                .toList();
    }

    private static Path output(Path directory, Library library, int first) {
        return directory.resolve(library + "-from-" + first + ".log");
    }
}
