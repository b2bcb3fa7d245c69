package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Writes and checks 1,000 keys on the masters of a launched cluster. Each write gives all of them
/// a new value, so that an outdated snapshot counts as a loss.
final class LaunchedKeys {

    private static final int COUNT = 1_000;
    private static final int REPLY_TIMEOUT_MILLIS = 60_000;

    private final Path directory;
    private int generation;

    LaunchedKeys(Path directory) {
        this.directory = directory;
    }

    void write() throws IOException {
        generation++;
        assertThat(callForEachKey("SET", Integer.toString(generation)))
                .hasSize(COUNT)
                .containsOnly("OK");
    }

    void assertAllPresent() throws IOException {
        assertThat(callForEachKey("GET")).hasSize(COUNT).containsOnly(Integer.toString(generation));
    }

    /// Sends the command for each key to each master, and returns the replies that are no redirect.
    private List<String> callForEachKey(String command, String... arguments) throws IOException {
        List<String> replies = new ArrayList<>();
        for (LaunchedMember master : masters()) {
            try (RespConnection node = master.connect(directory, REPLY_TIMEOUT_MILLIS)) {
                for (String key : IntStream.range(0, COUNT).mapToObj(i -> "key:" + i).toList()) {
                    List<String> words = new ArrayList<>(List.of(command, key));
                    words.addAll(List.of(arguments));
                    try {
                        replies.add(node.call(words.toArray(String[]::new)));
                    } catch (RespConnection.ErrorReplyException e) {
                        assertThat(e).hasMessageStartingWith("MOVED");
                    }
                }
            }
        }
        return replies;
    }

    private List<LaunchedMember> masters() {
        StateFile state = StateFile.read(directory).orElseThrow();
        return ClusterOverview.of(NodeStatus.probeAll(directory, state)).rows().stream()
                .filter(row -> row.isMaster() && row.condition() == NodeStatus.Condition.RUNNING)
                .map(ClusterOverview.Row::member)
                .toList();
    }
}
