package hearsay.node;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.resp.InlineArgs;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/// Runs a redis-cli transcript: sends each line that has a prompt and compares the replies.
///
/// ```
/// > SET color red        one client, called A
/// OK
/// B> GET color           another client
/// "red"
/// ... 1500 ms pass       the clock advances
/// B< "red"               output to a client that did not send the last command
/// ```
public final class TranscriptRunner {

    private final TestNode node;
    private final Map<String, TestNode.Client> clients = new LinkedHashMap<>();

    public TranscriptRunner(TestNode node) {
        this.node = node;
    }

    /// Runs the transcript against a fresh node.
    public static void assertTranscript(String expected) {
        new TranscriptRunner(new TestNode()).run(expected);
    }

    public void run(String expected) {
        var actual = new StringBuilder();
        for (var line : expected.lines().toList()) {
            if (line.startsWith("... ")) {
                actual.append(line).append('\n');
                node.advance(Long.parseLong(line.split(" ")[1]));
                actual.append(drainPendingOutput());
                continue;
            }
            int prompt = line.indexOf("> ");
            if (prompt < 0 || !line.substring(0, prompt).matches("[A-Z]?")) continue;
            actual.append(line).append('\n');
            var client = client(prompt == 0 ? "A" : line.substring(0, prompt));
            client.request(splitArgs(line.substring(prompt + 2)));
            actual.append(RespText.of(client.take())).append(drainPendingOutput());
        }
        assertThat(actual.toString()).isEqualTo(expected);
    }

    /// Returns the pending output of all clients: delayed replies and pushes.
    private String drainPendingOutput() {
        var output = new StringBuilder();
        clients.forEach((name, client) ->
                RespText.of(client.take())
                        .lines()
                        .forEach(line ->
                                output.append(name).append("< ").append(line).append('\n')));
        return output.toString();
    }

    public TestNode.Client client(String name) {
        return clients.computeIfAbsent(name, _ -> node.connect());
    }

    private static byte[][] splitArgs(String line) {
        var bytes = line.getBytes(StandardCharsets.UTF_8);
        var args = Objects.requireNonNull(InlineArgs.split(bytes, 0, bytes.length), line);
        var result = new byte[args.count()][];
        for (int i = 0; i < result.length; i++) result[i] = args.word(i);
        return result;
    }
}
