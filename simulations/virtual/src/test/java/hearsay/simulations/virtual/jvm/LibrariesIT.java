package hearsay.simulations.virtual.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Client libraries in virtual time")
@EnabledIf("hearsay.simulations.virtual.jvm.VirtualJvm#isSupported")
@ComputeOnly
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

    /// The second JVM runs the seeds in another order, and shares one core with a busy loop.
    @Soak
    @Test
    void a_thousand_seeds_give_the_same_logs_in_two_jvms(@TempDir Path directory) throws Exception {
        var pinned = List.of(ExternalTools.require("taskset").toString(), "-c", "0");
        Path forward = directory.resolve("forward.log");
        Path backward = directory.resolve("backward.log");
        var busyLoop = new ArrayList<>(pinned);
        busyLoop.addAll(List.of("sh", "-c", "while :; do :; done"));
        var processes = new ArrayList<Process>();
        try {
            processes.add(fork(List.of(), "forward", forward));
            processes.add(fork(pinned, "backward", backward));
            processes.add(new ProcessBuilder(busyLoop).start());
            assertThat(processes.get(0).waitFor()).as("exit code; see %s", forward).isZero();
            assertThat(processes.get(1).waitFor()).as("exit code; see %s", backward).isZero();
        } finally {
            processes.forEach(Process::destroyForcibly);
        }

        assertThat(sortedHashes(forward))
                .hasSize(SOAK_SEEDS * Library.values().length)
                .isEqualTo(sortedHashes(backward));
    }

    private static Process fork(List<String> prefix, String order, Path output) throws IOException {
        var command = new ArrayList<>(prefix);
        command.addAll(ForkedJvm.command(SeedHashes.class, "-Xmx1g"));
        command.addAll(List.of("1-" + SOAK_SEEDS, order));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    private static List<String> sortedHashes(Path output) throws IOException {
        return Files.readAllLines(output).stream()
                .filter(line -> line.startsWith("seed "))
                .sorted()
                .toList();
    }
}
