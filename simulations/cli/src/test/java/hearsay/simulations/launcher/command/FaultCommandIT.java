package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

@DisplayName("hearsay fault")
class FaultCommandIT {

    private final int port = FreePorts.reserveRangeWithBuses(6);

    @TempDir private Path directory = Path.of("");

    @AfterEach
    void stopNodes() {
        run("down --purge");
    }

    @Test
    void moves_slots_fails_over_and_stops_real_servers() {
        ExternalTools.require("redis-server");
        succeed("up --on redis-server --port " + port);
        try (var first = new Jedis("127.0.0.1", port);
                var second = new Jedis("127.0.0.1", port + 1)) {
            // The key is in slot 3300.
            first.set("b", "moved");
            succeed("fault reshard %s --slot-range 3299-3301".formatted(port + 1));
            assertThat(second.get("b")).isEqualTo("moved");
        }
        assertThat(run("fault move-slots %s --slot-range 3300-3300".formatted(port + 1)))
                .contains("had no effect")
                .endsWith("exit 1");
        assertThat(succeed("fault failover master of slot 0"))
                .contains((port + 3) + " is the master now");
        assertThat(succeed("fault send %s --command ROLE".formatted(port + 3))).contains("master");
        assertThat(succeed("fault crash %s --for 10ms".formatted(port)))
                .containsSubsequence("killed", "started");

        succeed("fault stop " + port);
        succeed("fault pause " + (port + 4));
        assertThat(succeed("fault heal")).contains(port + ": started", (port + 4) + ": is resumed");

        assertThat(run("fault isolate " + port))
                .contains("does not work with redis-server")
                .endsWith("exit 2");
        assertThat(run("fault slow-disk %s --sync 1s".formatted(port)))
                .contains("needs control of the disks; it works with the simulator")
                .endsWith("exit 2");
        assertThat(run("fault lose-file %s --file ../x".formatted(port))).endsWith("exit 2");
    }

    @Test
    void a_fault_that_expires_leaves_earlier_faults_in_force() {
        succeed("up --jvms 1 --replicas 0 --timeout 180 --port " + port);
        succeed("fault isolate %s from %s".formatted(port, port + 1));

        succeed("fault isolate %s --clients with-others --for 10ms".formatted(port));
        assertThat(succeed("fault silence --for 10ms")).contains("Removed fault");

        assertThat(succeed("fault list")).contains("No client fault is armed");
        assertThat(run("status"))
                .contains("%s and %s do not reach each other".formatted(port, port + 1));
        assertThat(run("fault heal " + port)).contains("all at once").endsWith("exit 2");
        assertThat(run("fault crash " + port)).contains("shares its JVM").endsWith("exit 1");
        assertThat(run("fault full-disk all")).contains("control of the disks").endsWith("exit 2");
        succeed("fault heal");
        assertThat(run("status")).doesNotContain("do not reach");
    }

    private String succeed(String line) {
        String output = run(line);
        assertThat(output).endsWith("exit 0");
        return output;
    }

    private String run(String line) {
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
        arguments.addAll(List.of("--dir", directory.toString()));
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode = commandLine.execute(arguments.toArray(String[]::new));
        return output + "exit " + exitCode;
    }
}
