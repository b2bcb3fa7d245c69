package hearsay.node.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchIOException;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.Props;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.FileDisk;
import hearsay.node.remote.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigRecoveryTest {

    private static final Jvm JVM = Jvm.start(Jvm.Options.standalone().withoutExitOnFatalError());

    @TempDir Path directory;

    @AfterAll
    static void stopJvm() {
        JVM.stop().toCompletableFuture().join();
    }

    @Test
    void recovers_saved_state() throws IOException {
        TestProbe<ConfigWriter.Response> node = TestProbe.create(JVM.system());
        var writer = JVM.spawnAnonymous(ConfigWriter.of(configFile()), Props.empty());
        writer.tell(new ConfigWriter.Save("vars lastVoteEpoch 7\n", true, node.ref()));
        node.expectMessage(Duration.ofMinutes(1), new ConfigWriter.Saved());

        assertThat(ConfigRecovery.recover(JVM, configFile()))
                .asString()
                .contains("lastVoteEpoch 7");
    }

    @Test
    void recovers_invalid_utf_8_unchanged() throws IOException {
        byte[] content = {(byte) 0xFF, (byte) 0xFE, '#', 0, (byte) 0xFC, 0};
        Files.write(directory.resolve("conf"), content);

        assertThat(ConfigRecovery.recover(JVM, configFile())).isEqualTo(content);
    }

    @Test
    void recovers_empty_state_without_creating_missing_file() throws IOException {
        assertThat(ConfigRecovery.recover(JVM, configFile())).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    /// An empty state would give the node a new identity and let it vote twice in one epoch.
    @Test
    void unreadable_file_fails_with_os_error_message() throws IOException {
        Path conf = Files.createDirectory(directory.resolve("conf"));
        // "Is a directory", in the language of this machine.
        String message = catchIOException(() -> Files.readAllBytes(conf)).getMessage();

        assertThatThrownBy(() -> ConfigRecovery.recover(JVM, configFile()))
                .isInstanceOf(IOException.class)
                .hasMessage(message);
    }

    private AtomicFile configFile() {
        return new AtomicFile(new FileDisk(), directory.resolve("conf").toString());
    }
}
