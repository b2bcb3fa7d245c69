package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.Directive.Trait;
import hearsay.node.config.Directives;
import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.tiers.Eventually;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the crash report and the log that a node's JVM leaves when it crashes.
final class CrashReportIT {

    private static final String PASSWORD = "m4rk3d";

    @TempDir private Path directory = Path.of("");

    @Test
    void crash_report_contains_no_passwords() throws Exception {
        int port = FreePorts.reserveWithBuses();
        var lines = new ArrayList<String>();
        lines.add("port " + port);
        lines.add("user app on >" + PASSWORD + " ~* &* +@all");
        for (var directive : Directives.ALL) {
            if (directive.is(Trait.SENSITIVE)) lines.add(directive.name() + " " + PASSWORD);
        }
        var file = Files.write(directory.resolve("redis.conf"), lines);
        var credentials = new NodeAccess("app", PASSWORD, Optional.empty());
        try (var node = LaunchedNode.start(port, directory, file.toString())) {
            Eventually.holdsWithin(
                    Duration.ofMinutes(1),
                    () -> {
                        try (var client = credentials.connect("127.0.0.1", port, 10_000)) {
                            assertThat(client.call("PING")).isEqualTo("PONG");
                        }
                    });
            node.crash();
            assertThat(node.awaitExit()).isNotZero();
            var report = new StringBuilder(node.output());
            try (var crashLogs = Files.newDirectoryStream(directory, "hs_err_pid*.log")) {
                for (var crashLog : crashLogs) report.append(Files.readString(crashLog));
            }
            assertThat(report).contains("SIGSEGV", "redis.conf");
            assertThat(report.toString().lines().filter(line -> line.contains(PASSWORD))).isEmpty();
        }
    }
}
