package hearsay.node.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestDisk;
import hearsay.node.TestMachine;
import hearsay.node.config.Settings;
import hearsay.node.port.Environment;
import hearsay.node.server.CommandObserver;
import hearsay.node.server.Conditions;
import hearsay.node.server.CurrentRequest;
import hearsay.node.server.Sessions;
import hearsay.node.server.Statistics;
import hearsay.node.server.TurnClock;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The AOF writer")
class AofWriterTest {

    private static final String PATH = "/home/redis/appendonly.aof";

    private final TestDisk disk = new TestDisk();
    private final Environment environment =
            new Environment(
                    () -> Instant.ofEpochMilli(1_700_000_000_000L),
                    () -> 0,
                    RandomGeneratorFactory.of("L64X128MixRandom").create(1),
                    (_, _, _, listener) -> listener.refused("no network here"),
                    (_, _) -> {},
                    new TestMachine(_ -> {}, Long.MAX_VALUE),
                    disk);
    private final Settings settings = new Settings(disk.configFiles());
    private final TurnClock clock = new TurnClock(environment);
    private final DiskErrors errors =
            new DiskErrors(settings, new Conditions(), environment.log(), clock, _ -> {});
    private final FakeCallbacks callbacks = new FakeCallbacks();
    private final AofWriter writer =
            new AofWriter(
                    environment,
                    clock,
                    settings,
                    new CommandObserver(
                            settings,
                            clock,
                            environment.nanoTime(),
                            new CurrentRequest(new Sessions(), List.of())),
                    new Statistics(),
                    Long.MAX_VALUE,
                    new BackgroundDiskTasks(disk),
                    errors,
                    callbacks);

    @BeforeEach
    void openAofFile() throws IOException {
        writer.setValid(true);
        writer.switchTo(disk.create(PATH), 0);
    }

    @Test
    void appendfsync_always_holds_replies_until_synced() throws IOException {
        settings.assign("appendfsync", "always");
        disk.pauseBackgroundIo();
        appendCommand("SET color red");
        assertThat(disk.readText(PATH)).isEqualTo("SET color red");
        assertThat(callbacks.isOutputSuspended).isTrue();
        assertThat(callbacks.syncedOffset).isEqualTo(AofWriter.NO_OFFSET);
        disk.resumeBackgroundIo();
        assertThat(callbacks.isOutputSuspended).isFalse();
        assertThat(callbacks.syncedOffset).isEqualTo(13);
    }

    @Test
    void reports_nothing_synced_before_first_base() {
        writer.setValid(false);
        appendCommand("SET color red");
        assertThat(disk.takeSynced()).containsExactly(PATH);
        assertThat(callbacks.syncedOffset).isEqualTo(AofWriter.NO_OFFSET);
    }

    @Test
    void rejects_writes_while_disk_is_full() {
        disk.setFull(true);
        appendCommand("SET color red");
        assertThat(errors.writeError())
                .isEqualTo("MISCONF Errors writing to the AOF file: No space left on device");
        disk.setFull(false);
        writer.endTurn();
        assertThat(errors.writeError()).isNull();
    }

    /// Simulates an event loop turn with one command.
    private void appendCommand(String command) {
        callbacks.offset += command.length();
        writer.append(command.getBytes(US_ASCII), 0, command.length());
        writer.endTurn();
    }

    private static final class FakeCallbacks implements AofWriter.Callbacks {

        private long offset;
        private long syncedOffset = AofWriter.NO_OFFSET;
        private boolean isOutputSuspended;

        @Override
        public long streamOffset() {
            return offset;
        }

        @Override
        public void onSynced(long upTo) {
            syncedOffset = upTo;
        }

        @Override
        public boolean isSnapshotInProgress() {
            return false;
        }

        @Override
        public void setOutputSuspended(boolean enabled) {
            isOutputSuspended = enabled;
        }

        @Override
        public void requestRewrite() {}
    }
}
