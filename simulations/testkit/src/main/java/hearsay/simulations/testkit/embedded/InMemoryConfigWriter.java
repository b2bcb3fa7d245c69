package hearsay.simulations.testkit.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.node.disk.AtomicFile;
import hearsay.node.durable.ConfigWriter;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Saves a node's nodes.conf or sentinel.conf in memory. Each save completes immediately.
final class InMemoryConfigWriter {

    private InMemoryConfigWriter() {}

    /// @return the file's content, or "" if it does not exist
    static String load(AtomicFile file) {
        try {
            return new String(file.readIfExists(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Behavior<ConfigWriter.Command> of(AtomicFile file) {
        return Behaviors.receive(ConfigWriter.Command.class)
                .onMessage(ConfigWriter.Save.class, save -> handleSave(file, save))
                .build();
    }

    private static Behavior<ConfigWriter.Command> handleSave(
            AtomicFile file, ConfigWriter.Save save) {
        try {
            file.replace(save.bytes());
            save.replyTo().tell(new ConfigWriter.Saved());
        } catch (IOException e) {
            save.replyTo().tell(new ConfigWriter.SaveFailed(String.valueOf(e.getMessage())));
        }
        return Behaviors.same();
    }
}
