package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.command.CommandLines;
import hearsay.simulations.review.ReviewCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadOnlyReviewIT {

    private static final Pattern COMMAND = Pattern.compile("cmdstat_([^:]+):");

    @Test
    void review_sends_only_read_only_commands() throws Exception {
        try (var servers = RedisServerCluster.startClustered(3)) {
            for (int port : servers.ports())
                try (var client = BlockingClient.to("127.0.0.1", port)) {
                    client.callForText("CONFIG RESETSTAT");
                }
            var output = new StringWriter();

            int exitCode =
                    CommandLines.of(new ReviewCommand())
                            .setOut(new PrintWriter(output))
                            .execute("--port", "" + servers.ports().getFirst());

            assertThat(exitCode).isEqualTo(1);
            assertThat(output.toString())
                    .startsWith("If machine 127.0.0.1 fails, the whole cluster");
            Set<String> commands = new TreeSet<>();
            for (int port : servers.ports())
                try (var client = BlockingClient.to("127.0.0.1", port)) {
                    COMMAND.matcher(client.callForText("INFO commandstats"))
                            .results()
                            .forEach(command -> commands.add(command.group(1)));
                }

            assertThat(commands).contains("cluster|nodes", "config|get");
            commands.removeAll(List.of("config|resetstat", "hello", "ping"));
            assertThat(commands)
                    .containsExactly(
                            "acl|list",
                            "cluster|info",
                            "cluster|nodes",
                            "command|info",
                            "config|get",
                            "info");
        }
    }

    @Test
    void live_review_compares_passwords_without_saving_them_and_needs_config_get(
            @TempDir Path directory) throws Exception {
        try (var servers = RedisServerCluster.startClustered(3);
                var client = BlockingClient.to("127.0.0.1", servers.ports().getLast())) {
            String port = "--port=" + servers.ports().getFirst();
            client.callForText("CONFIG SET masterauth s3cret replica-ignore-maxmemory no");

            String changed = review(port, "--save=" + directory);
            client.callForText("ACL SETUSER default -config");
            String refused = review(port);

            assertThat(changed).contains("replica-ignore-maxmemory no", "can log in to each other");
            assertThat(directory.resolve("replies.txt"))
                    .content()
                    .contains("password-1")
                    .doesNotContain("s3cret");
            assertThat(refused)
                    .contains("CONFIG GET was refused for (127.0.0.1:" + servers.ports().getLast());
        }
    }

    private static String review(String... arguments) {
        var output = new StringWriter();
        CommandLines.of(new ReviewCommand()).setOut(new PrintWriter(output)).execute(arguments);
        return output.toString();
    }
}
