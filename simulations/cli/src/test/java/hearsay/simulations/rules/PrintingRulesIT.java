package hearsay.simulations.rules;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the command in its own JVM, because a user's class prints to that JVM's standard output.
class PrintingRulesIT {

    @Test
    void output_of_a_rule_stays_out_of_the_json(@TempDir Path directory)
            throws IOException, InterruptedException {
        String body =
                "public int gossipCount(int nodes, int standard) { System.out.println(\"asked\"); return standard; }";
        RulesCompiler.compile(directory, Map.of("Prints", body));
        Path out = directory.resolve("out");
        Path errors = directory.resolve("errors");
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(Launcher.class.getName(), "check", "protocol", "epoch/bump"));
        command.addAll(List.of("--json", "--set=rules=my.Prints", "--class-path=" + directory));

        Process process =
                new ProcessBuilder(command)
                        .redirectOutput(out.toFile())
                        .redirectError(errors.toFile())
                        .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(Files.readAllLines(errors)).contains("asked");
        assertThat(Files.readString(out).strip()).startsWith("{").endsWith("}");
        assertThat(process.exitValue()).isZero();
    }
}
