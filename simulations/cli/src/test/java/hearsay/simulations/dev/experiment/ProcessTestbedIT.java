package hearsay.simulations.dev.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs scenarios on real processes, whose faults must mean what they mean in the simulator.
class ProcessTestbedIT {

    /// The command reserves the first free ports from here on.
    private static final String SEARCH_FROM_PORT = "12300";

    @TempDir private Path directory = Path.of("");

    private final StringWriter output = new StringWriter();

    @Test
    void a_cluster_takes_triggers_targeted_heals_migrations_and_client_faults() throws IOException {
        List<String> log =
                run(
                        "jvms",
                        """
                        about = "Faults that real processes share with the simulator."
                        world { masters = 3, replicas = 0, node-timeout = 20s }
                        workloads = [{ kind = counters, rate = 100 }]
                        lasts = 7s
                        settles = 60s
                        faults = [
                          { at = 0s, pause = 7002, for = 10ms }
                          { at = 0s, hold = 7000 to 7001 }
                          { at = 0s, heal = 7002, what = network }
                          { at = 0s, lose-file = 7000, file = marker }
                          { at = 0s, release = 7000 }
                          { on = pause, send = it, command = "ECHO 'it is me'" }
                          { at = 0s, delay-reply = all, by = 10ms }
                          { at = 0s, drop-reply = all, key = "no such key" }
                          { at = 1s, reshard = 7001, slots = 0-19 }
                          { at = 1s, move-slots = 7001, slots = 20-21 }
                        ]
                        """);

        assertThat(log)
                .containsSubsequence(
                        "7000 fault the file marker is lost",
                        "world fault over: holds what is sent, 7000 to 7001")
                .contains(
                        "7001 fault slots 0-19 have been moved here",
                        "7001 fault slots 20-21 have been moved here",
                        "7002 fault ECHO 'it is me': \"it is me\"")
                .anyMatch(line -> line.matches("world fault over: delay-reply.*hits: [1-9]\\d*"));
        assertThat(output.toString().lines().filter(line -> line.contains("The fault '")))
                .singleElement()
                .asString()
                .contains("drop-reply");
        assertThat(output.toString()).contains("never matched a command").doesNotEndWith("exit 0");
    }

    @Test
    void sentinels_order_the_failover_and_restart_first() throws IOException {
        ExternalTools.require("redis-sentinel");
        List<String> log =
                run(
                        "redis-server",
                        """
                        about = "An operator's procedures under Sentinels."
                        world { masters = 1, replicas = 1, sentinels { count = 3, down-after = 20s } }
                        workloads = []
                        lasts = 8s
                        settles = 60s
                        faults = [
                          # A run does not wait for the end of a random operation.
                          { at = 0s, random = [{ rolling-restart = "replica of slot 0, all sentinels", signal = kill, down = 10ms, gap = 1m }] }
                          { at = 0s, failover = master of slot 0 }
                          { on = start, pause = it, for = 10ms }
                          { on = restart, heal = it, what = network }
                        ]
                        """);

        assertThat(log).anyMatch(line -> line.matches("26380 fault SENTINEL FAILOVER \\S+: OK"));
        assertThat(log.stream().filter(line -> line.matches("\\d+ (crash|restart|pause) .*")))
                .extracting(line -> line.replaceFirst(" is .*", ""))
                .containsExactly("26379 crash", "26379 restart", "26379 pause");
        assertThat(output.toString()).endsWith("exit 0");
    }

    /// Returns the event log without its times, and with the ports that the scenario names.
    private List<String> run(String runtime, String scenario) throws IOException {
        Path file = Files.writeString(directory.resolve("faults.conf"), scenario);
        Path out = directory.resolve("out");
        var line = Launcher.commandLine();
        line.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode =
                line.execute(
                        "run",
                        file.toString(),
                        "--on",
                        runtime,
                        "--port",
                        SEARCH_FROM_PORT,
                        "--timeout",
                        "180",
                        "--out",
                        out.toString());
        output.append("exit " + exitCode);
        assertThat(out.resolve("events.txt")).as(output.toString()).exists();
        List<String> log =
                Files.readAllLines(out.resolve("events.txt")).stream()
                        .map(entry -> entry.substring(11).replaceAll(" +", " "))
                        .toList();
        int firstPort =
                log.stream()
                        .filter(entry -> entry.matches("\\d+ .*"))
                        .mapToInt(entry -> Integer.parseInt(entry.split(" ", 2)[0]))
                        .min()
                        .orElseThrow();
        return log.stream().map(entry -> shiftPorts(entry, firstPort)).toList();
    }

    private static String shiftPorts(String line, int firstPort) {
        return Pattern.compile("\\b\\d{4,5}\\b")
                .matcher(line)
                .replaceAll(number -> "" + (Integer.parseInt(number.group()) - firstPort + 7000));
    }
}
