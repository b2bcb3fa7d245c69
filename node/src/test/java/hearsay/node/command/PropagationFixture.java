package hearsay.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A test fixture: a node whose propagated commands and keyspace events are recorded.
abstract class PropagationFixture {

    final TestNode node;
    private final TestNode.Client client;
    private final List<String> propagatedCommands = new ArrayList<>();
    private final List<String> events = new ArrayList<>();

    /// @param serverArguments options in redis-server's command-line syntax
    PropagationFixture(String... serverArguments) {
        node = new TestNode(serverArguments);
        client = node.connect();
        node.server()
                .propagation()
                .add((_, args) -> {
                    var text = new StringBuilder();
                    for (int i = 0; i < args.count(); i++)
                        text.append(i > 0 ? " " : "").append(args.text(i));
                    propagatedCommands.add(text.toString());
                });
        node.server()
                .changes()
                .addListener((_, key, _, event) ->
                        events.add(event + " " + new String(key, StandardCharsets.UTF_8)));
    }

    final void execute(String line) {
        var args = line.split(" ");
        for (int i = 0; i < args.length; i++) args[i] = args[i].replace("\"\"", "");
        client.request(args);
        client.take();
    }

    /// Returns the commands propagated so far.
    final List<String> propagated() {
        return propagatedCommands;
    }

    final void assertPropagated(String... expected) {
        assertThat(propagatedCommands).containsExactly(expected);
    }

    final void assertEvents(String... expected) {
        assertThat(events).containsExactly(expected);
    }
}
