package hearsay.client;

import hearsay.client.routing.RedisClient;
import hearsay.client.routing.StandaloneClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/// JUnit extension that injects the [RedisClient] of an in-process node. The node starts for the
/// first test class that needs it, stops after the last, and is flushed before each test.
public final class SingleNodeExtension implements ParameterResolver, BeforeEachCallback {

    private record RunningNode(Path directory, InProcessNodes node, RedisClient client)
            implements AutoCloseable {

        static RunningNode start() {
            try {
                var directory = Files.createTempDirectory("one-node");
                var node = new InProcessNodes(1, directory);
                return new RunningNode(directory, node, StandaloneClient.of(node.firstEndpoint()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() throws IOException {
            client.close();
            node.close();
            try (var files = Files.walk(directory)) {
                for (var file : files.sorted((x, y) -> y.compareTo(x)).toList()) Files.delete(file);
            }
        }
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        client(context).call("FLUSHALL").orThrow();
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == RedisClient.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return client(context);
    }

    private static RedisClient client(ExtensionContext context) {
        return context.getRoot()
                .getStore(Namespace.create(SingleNodeExtension.class))
                .computeIfAbsent(RunningNode.class, _ -> RunningNode.start(), RunningNode.class)
                .client();
    }
}
