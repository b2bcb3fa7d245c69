package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs reshard and rebalance on Valkey 9 nodes with two databases.
class AtomicReshardIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(3);

    @TempDir private Path directory = Path.of("");

    @Test
    void only_an_atomic_migration_moves_keys_outside_database_0() throws Exception {
        var target = "" + (PORT + 1);
        try {
            assertThat(
                            run(
                                    "up --masters 3 --replicas 0 --jvms 1 --version valkey-9.1 --cluster-databases 2 --port "
                                            + PORT))
                    .endsWith("exit 0");
            assertThat(callInDatabase1(PORT, "SET", "b", "kept")).isEqualTo("OK"); // Slot 3300.

            assertThat(run("cluster reshard --method key-by-key --slot 3300 --yes --to " + target))
                    .contains("it has keys outside database 0", "No slot is half moved")
                    .endsWith("exit 1");
            assertThat(run("cluster reshard --slot 3000-3999 --yes --to " + target))
                    .contains("Moved 1000 slots")
                    .endsWith("exit 0");
            assertThat(callInDatabase1(PORT + 1, "GET", "b")).isEqualTo("kept");
            assertThat(run("cluster rebalance --yes --method atomic"))
                    .contains("Moved ")
                    .endsWith("exit 0");
            assertThat(run("cluster fix")).startsWith("Nothing is wrong");
        } finally {
            assertThat(run("down --purge")).endsWith("exit 0");
        }
    }

    private static String callInDatabase1(int port, String... args) throws Exception {
        try (var node = RespConnection.to("127.0.0.1", port, 5_000)) {
            node.call("SELECT", "1");
            return node.call(args);
        }
    }

    private String run(String line) {
        List<String> args = new ArrayList<>(List.of(line.split(" ")));
        args.addAll(List.of("--dir", directory.resolve("cluster").toString()));
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode = commandLine.execute(args.toArray(String[]::new));
        return output + "exit " + exitCode;
    }
}
