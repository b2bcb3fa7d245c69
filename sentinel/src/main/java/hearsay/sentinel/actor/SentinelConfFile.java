package hearsay.sentinel.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigFileDecoder;
import hearsay.node.config.Settings;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.port.Log;
import hearsay.sentinel.config.SentinelConfRewriter;
import hearsay.sentinel.member.SentinelEffect;
import java.io.IOException;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Writes sentinel.conf through Akka Persistence and logs the outcome.
///
/// As in Redis, a Sentinel that fails to save keeps running and tries again on the next save.
final class SentinelConfFile {

    private final ActorContext<?> context;
    private final SentinelWorld world;
    private final Settings serverSettings;
    private final Log log;
    private final ActorRef<ConfigWriter.Response> replyTo;
    private @Nullable ActorRef<ConfigWriter.Command> writer;
    private int writerCount;
    private int skippedSyncCount;

    /// @param serverSettings the directives that are not specific to Sentinel
    SentinelConfFile(
            ActorContext<?> context,
            SentinelWorld world,
            Settings serverSettings,
            ActorRef<ConfigWriter.Response> replyTo) {
        this.context = context;
        this.world = world;
        this.serverSettings = serverSettings;
        log = world.environment().log();
        this.replyTo = replyTo;
    }

    /// Rewrites the file unchanged to test that it is writable. The result is sent to the actor.
    void checkWritable() {
        write(oldText -> oldText);
    }

    /// Starts a save. The result is sent to the actor.
    void save(SentinelEffect.Save save) {
        // Each save syncs the file and its directory.
        skippedSyncCount = 2 * (save.changeCount() - 1);
        write(oldText -> SentinelConfRewriter.of(oldText, serverSettings, save.conf()));
    }

    /// @param transform maps the file's old text to its new text; both hold one character per byte
    private void write(UnaryOperator<String> transform) {
        try {
            var oldText = ConfigFileDecoder.of(world.confFile().readIfExists());
            var text = new StringJoiner("\n");
            for (var line : transform.apply(oldText).split("\n", -1))
                text.add(ByteStrings.toText(line));
            getOrSpawnWriter().tell(new ConfigWriter.Save(text.toString(), true, replyTo));
        } catch (IOException e) {
            var reason = String.valueOf(e.getMessage());
            replyTo.tell(new ConfigWriter.SaveFailed(reason));
        }
    }

    /// Handles the writer's answer and returns whether the file was saved.
    boolean handleResult(ConfigWriter.Response result) {
        return switch (result) {
            case ConfigWriter.Saved _ -> {
                for (; skippedSyncCount > 0; skippedSyncCount--)
                    world.confFile().disk().background().onSyncSkipped();
                log.notice("Sentinel new configuration saved on disk");
                yield true;
            }
            case ConfigWriter.SaveFailed(String reason) -> {
                log.warning(
                        "WARNING: Sentinel was not able to save the new configuration on"
                                + " disk!!!: "
                                + reason);
                // A writer that has failed once never retries, so replace it.
                if (writer != null) context.stop(writer);
                writer = null;
                yield false;
            }
        };
    }

    private ActorRef<ConfigWriter.Command> getOrSpawnWriter() {
        var current = writer;
        if (current == null) {
            current =
                    context.spawn(
                            world.confWriterFactory().get(),
                            "sentinel.conf-" + ++writerCount,
                            DispatcherSelector.sameAsParent());
            writer = current;
        }
        return current;
    }
}
