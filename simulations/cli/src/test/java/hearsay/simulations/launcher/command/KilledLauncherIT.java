package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Kills the launcher with SIGKILL at random moments, and checks that the next command loses no
/// process and no key. `-Dhearsay.kill.seed` draws other moments.
class KilledLauncherIT {

    private static final long SEED = Long.getLong("hearsay.kill.seed", 1);

    private enum Victim {
        FIRST_UP,
        RESTART,
        DOWN,
        RESUMING_UP
    }

    private final Path directory;
    private final CliProcesses launchers;
    private final ClusterCommands hearsay;
    private final LaunchedKeys keys;
    private final int port = FreePorts.reserveRangeWithBuses(6);

    /// The time from each command's lock to its exit, from a run that is not killed.
    private final Map<Victim, Long> durationNanos = new EnumMap<>(Victim.class);

    private SplittableRandom random = new SplittableRandom(SEED);
    private String launch = "";
    private int killCount;

    KilledLauncherIT(@TempDir Path parent) throws IOException {
        ExternalTools.require("redis-server");
        directory = parent.toRealPath().resolve("cluster");
        launchers = new CliProcesses(parent);
        hearsay = new ClusterCommands(directory);
        keys = new LaunchedKeys(directory);
    }

    @AfterEach
    void purge() throws InterruptedException {
        launchers.close();
        hearsay.run("down --purge");
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void a_kill_of_each_command_loses_nothing() throws Exception {
        prepare("--on redis-server --cluster no --rdb-key-save-delay 200");
        for (Victim victim : Victim.values()) measure(victim);
        for (Victim victim : Victim.values()) killAndRecover(victim);
    }

    @Soak
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--on hearsay",
                "--on redis-server --rdb-key-save-delay 1000",
                "--on redis-server --sentinels 3 --sentinel-port 0 --rdb-key-save-delay 500",
                "--on redis-server --managed --rdb-key-save-delay 500"
            })
    void thirty_kills_lose_nothing(String options) throws Exception {
        prepare(options);
        for (Victim victim : Victim.values()) measure(victim);
        while (killCount < 30)
            for (Victim victim : Victim.values()) if (killCount < 30) killAndRecover(victim);
    }

    private void prepare(String options) {
        launch = "up --port %s --timeout 300 %s".formatted(port, options);
        random = new SplittableRandom(SEED + options.hashCode());
    }

    private void measure(Victim victim) throws Exception {
        Process launcher = start(victim);
        long startNanos = System.nanoTime();
        assertThat(launcher.waitFor()).as(launchers.output("victim")).isZero();
        durationNanos.put(victim, System.nanoTime() - startNanos);
        recover(victim);
    }

    private void killAndRecover(Victim victim) throws Exception {
        Process launcher = start(victim);
        long delayNanos = random.nextLong(durationNanos.getOrDefault(victim, 0L));
        boolean hasFinished = launcher.waitFor(delayNanos, TimeUnit.NANOSECONDS);
        launcher.destroyForcibly().waitFor();
        if (!hasFinished) killCount++;
        System.out.printf(
                "Seed %s: %s %s after %s ms%n",
                SEED, victim, hasFinished ? "had finished" : "was killed", delayNanos / 1_000_000);
        recover(victim);
    }

    /// Returns when the command has taken its lock. Until then, it has changed nothing.
    private Process start(Victim victim) throws IOException {
        String command =
                switch (victim) {
                    case FIRST_UP -> {
                        hearsay.run("down --purge");
                        yield launch;
                    }
                    case RESTART -> {
                        keys.write();
                        yield "restart all --timeout 300";
                    }
                    case DOWN -> {
                        keys.write();
                        yield "down";
                    }
                    case RESUMING_UP -> {
                        keys.write();
                        hearsay.require("down");
                        yield launch;
                    }
                };
        Path lock = directory.resolve(ClusterDirectoryOption.LOCK_FILE);
        Files.deleteIfExists(lock);
        List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
        arguments.add(1, "--dir=" + directory);
        Process launcher = launchers.start("victim", arguments.toArray(String[]::new));
        Eventually.holds(() -> assertThat(lock).exists());
        return launcher;
    }

    /// Continues with `down` or with `up`, and leaves a healthy cluster.
    private void recover(Victim victim) throws IOException {
        if (random.nextBoolean() || victim == Victim.RESTART) {
            String output = hearsay.run("down");
            if (victim != Victim.FIRST_UP) assertThat(output).endsWith("exit 0");
            // A process that was never recorded exits without running its program.
            Eventually.holds(() -> assertThat(processes()).as(output).isEmpty());
        }
        String output = hearsay.run(launch);
        if (!output.endsWith("exit 0")) assertThat(output).contains("There is a cluster in");
        hearsay.require("wait healthy --timeout 300");
        assertThat(StateFile.read(directory).orElseThrow().members())
                .allMatch(member -> member.process().isPresent());
        if (victim != Victim.FIRST_UP) keys.assertAllPresent();
    }

    /// Returns the processes that write to a log of the cluster, whatever its state file says.
    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses().filter(this::writesLog).toList();
    }

    private boolean writesLog(ProcessHandle process) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/fd/1"))
                    .startsWith(directory);
        } catch (IOException _) {
            return false;
        }
    }
}
