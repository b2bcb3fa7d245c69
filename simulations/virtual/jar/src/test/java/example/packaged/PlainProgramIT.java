package example.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.junit.ClientFault;
import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterOptions;
import hearsay.simulations.junit.Redis;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks how the kit reports faults without effect to a program that is not a test. The program
/// has a JVM of its own, because the kit is stricter under a test runner.
@Timeout(300)
class PlainProgramIT {

    public static final class Program {

        private Program() {}

        public static void main(String[] arguments) {
            try (var redis = Redis.start()) {
                redis.inject("full-disk = master").optional().end();
            }
            try (var redis = Redis.start()) {
                redis.inject(ClientFault.dropReply());
            } catch (AssertionError _) {
                System.out.println("An unmatched client fault is an error.");
            }
            try (var cluster = Cluster.start(new ClusterOptions(1, 1, 60_000, List.of()))) {
                var replica = cluster.replica(0);
                cluster.bus().drop(BusMessage.Type.VOTE).end();
                cluster.moveSlots(0, 9, cluster.master(0));
                cluster.pause(replica);
                cluster.pause(replica);
                cluster.kill(replica);
                cluster.isolate(replica);
            }
        }
    }

    private record Result(int exitCode, String output) {}

    private final Path outputFile;

    PlainProgramIT(@TempDir Path directory) {
        outputFile = directory.resolve("output");
    }

    @Test
    void only_a_client_fault_must_have_an_effect_and_the_others_warn() throws Exception {
        var result = run();

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output())
                .contains("An unmatched client fault is an error.")
                .contains("Hearsay warning", "drop(VOTE)", "moveSlots", "pause", "partition")
                .doesNotContain("full-disk");
    }

    @Test
    void strict_option_turns_the_warning_into_an_error() throws Exception {
        var result = run("-Dhearsay.strict=true");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("AssertionError", "drop(VOTE)");
    }

    private Result run(String... jvmOptions) throws Exception {
        var command = new ArrayList<String>();
        command.add(System.getProperty("java.home") + "/bin/java");
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(jvmOptions));
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), Program.class.getName()));
        var builder =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(outputFile.toFile());
        builder.environment().remove("HEARSAY_STRICT");
        Process process = builder.start();
        try {
            return new Result(process.waitFor(), Files.readString(outputFile));
        } finally {
            process.destroyForcibly();
        }
    }
}
