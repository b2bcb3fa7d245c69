package hearsay.sentinel.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.testkit.CallingThreadDispatcher;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeMessage.Execute;
import hearsay.client.connection.Reply;
import hearsay.client.mailbox.NodeMailbox;
import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.FileDisk;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.durable.ConfigWriter.Save;
import hearsay.node.durable.ConfigWriter.SaveFailed;
import hearsay.node.durable.ConfigWriter.Saved;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.machine.LocalMachine;
import hearsay.node.port.Environment;
import hearsay.sentinel.command.SentinelCommands;
import hearsay.sentinel.config.SentinelConf;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.rules.SentinelRules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests the Sentinel's actor with Akka's test kits. The actor runs on the calling thread with a
/// manual clock, and a probe stands in for the actor that writes sentinel.conf.
class SentinelActorTest {

    private static final String CONF = "sentinel monitor mymaster 10.0.0.1 6379 2\n";
    private static final String CANDIDATE_ID = "c".repeat(40);
    private static final String VOTE_REQUEST =
            "SENTINEL IS-MASTER-DOWN-BY-ADDR 10.0.0.1 6379 7 " + CANDIDATE_ID;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final DispatcherSelector CALLING_THREAD =
            DispatcherSelector.fromConfig(CallingThreadDispatcher.Id());

    private final ActorTestKit testKit = ActorTestKit.create(ManualTime.config());
    private final TestProbe<ConfigWriter.Command> writer = testKit.createTestProbe();
    private final NodeMailbox mailbox =
            new NodeMailbox(26379, () -> fail("no test asks for a view"));
    private final RecordingListener sentinelListener = new RecordingListener();
    private final List<String> log = new ArrayList<>();
    private final List<LinkListener> outbound = new ArrayList<>();
    private List<String> arguments = List.of();
    private int writerCount;
    private ActorRef<NodeMessage> actor;

    @TempDir Path directory;

    @AfterEach
    void shutDownTestKit() {
        testKit.shutdownTestKit();
    }

    @Test
    void rewrites_file_unchanged_at_startup_and_stays_terminable() throws IOException {
        var sentinel = BehaviorTestKit.create(behavior());
        var save = (Save) sentinel.childInbox("sentinel.conf-1").receiveMessage();
        assertThat(save.text()).isEqualTo(CONF);

        sentinel.run(SentinelActor.Signal.TERMINATE);
        assertThat(sentinel.isAlive()).isFalse();
        assertThat(sentinelListener.events).containsExactly("exited");
    }

    @Test
    void accepts_clients_only_after_id_is_saved() throws IOException {
        spawn();
        nextSave().replyTo().tell(new Saved());
        var save = nextSave();
        assertThat(save.text()).contains("sentinel myid ");
        assertThat(sentinelListener.events).isEmpty();

        save.replyTo().tell(new Saved());
        assertThat(sentinelListener.events).containsExactly("ready");
    }

    @Test
    void holds_all_replies_until_vote_is_saved() throws IOException {
        spawnAndAwaitReady();
        var candidate = execute(VOTE_REQUEST);
        var bystander = execute("PING");
        var save = nextSave();
        while (!save.text().contains("sentinel leader-epoch mymaster 7")) {
            save.replyTo().tell(new Saved());
            save = nextSave();
        }
        assertThat(save.sync()).isTrue();
        assertThat(candidate.getAllReceived()).isEmpty();
        assertThat(bystander.getAllReceived()).isEmpty();

        save.replyTo().tell(new Saved());
        assertThat(candidate.receiveMessage().pretty()).contains(CANDIDATE_ID);
        assertThat(bystander.getAllReceived()).containsExactly(new Reply.Status("PONG"));
    }

    @Test
    void logs_failed_save_and_replaces_writer() throws IOException {
        spawnAndAwaitReady();
        var first = execute("SENTINEL FLUSHCONFIG");
        nextSave().replyTo().tell(new SaveFailed("No space left on device"));
        assertThat(first.receiveMessage().pretty()).startsWith("(error) ERR");
        assertThat(log).anyMatch(line -> line.endsWith("on disk!!!: No space left on device"));

        var second = execute("SENTINEL FLUSHCONFIG");
        nextSave().replyTo().tell(new Saved());
        assertThat(second.getAllReceived()).containsExactly(new Reply.Status("OK"));
        assertThat(writerCount).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"valkey-8.1, false", "valkey-9.0, true"})
    void info_counts_tilts_since_valkey_9(String version, boolean isCounted) throws IOException {
        arguments = List.of("--hearsay-version", version);
        spawnAndAwaitReady();
        var info = execute("INFO sentinel").receiveMessage().text();
        assertThat(info).contains("sentinel_tilt:0");
        assertThat(info.contains("sentinel_total_tilt:0\r\n")).isEqualTo(isCounted);
    }

    @Test
    void flushes_only_links_with_new_requests() throws IOException {
        spawnAndAwaitReady();
        tick();
        var commands = new RecordingLink();
        var pubsub = new RecordingLink();
        outbound.get(0).opened(commands);
        outbound.get(1).opened(pubsub);

        assertThat(execute("PING").getAllReceived()).containsExactly(new Reply.Status("PONG"));
        assertThat(commands.flushCount).isEqualTo(1);

        tick(); // Repeats the unanswered INFO.
        assertThat(commands.flushCount).isEqualTo(2);
        assertThat(pubsub.flushCount).isEqualTo(1);
    }

    /// Sends a command on a new connection. Unlike a probe, an inbox has the reply as soon as it is
    /// sent.
    private TestInbox<Reply> execute(String command) {
        TestInbox<Reply> replies = TestInbox.create();
        var client =
                testKit.spawn(
                        Behaviors.monitor(Reply.class, replies.getRef(), Behaviors.ignore()),
                        CALLING_THREAD);
        actor.tell(new Execute(List.of(command.split(" ")), client));
        return replies;
    }

    private void tick() {
        ManualTime.get(testKit.system()).timePasses(Duration.ofMillis(100));
    }

    private void spawnAndAwaitReady() throws IOException {
        spawn();
        while (sentinelListener.events.isEmpty()) nextSave().replyTo().tell(new Saved());
    }

    private void spawn() throws IOException {
        var sentinel =
                mailbox.around(behavior(), SentinelActor.Message.class, SentinelActor.Signal.SERVE);
        actor = testKit.spawn(sentinel, CALLING_THREAD);
    }

    private Save nextSave() {
        return writer.expectMessageClass(Save.class, TIMEOUT);
    }

    private Behavior<SentinelActor.Message> behavior() throws IOException {
        var file = Files.writeString(directory.resolve("sentinel.conf"), CONF).toString();
        var config =
                RedisConf.readSentinel(
                        CommandLine.parse(
                                Stream.concat(Stream.of(file), arguments.stream()).toList()),
                        new DiskConfigFiles(directory, InputStream.nullInputStream()),
                        SentinelCommands::isCommand);
        var disk = new FileDisk();
        var environment =
                new Environment(
                        () -> Instant.ofEpochSecond(1_700_000_000),
                        () -> 0,
                        new SplittableRandom(1),
                        (_, _, _, listener) -> outbound.add(listener),
                        (_, text) -> log.add(text),
                        new LocalMachine("none", 1),
                        disk);
        var world =
                new SentinelWorld(
                        environment,
                        SentinelMachine.NONE,
                        (_, _) -> {
                            throw new IOException("no scripts");
                        },
                        new AtomicFile(disk, file),
                        this::newWriter,
                        SentinelRules.REDIS);
        var settings = SentinelConf.read(config, SentinelMachine.NONE);
        return SentinelActor.create(world, config, settings, sentinelListener);
    }

    private Behavior<ConfigWriter.Command> newWriter() {
        writerCount++;
        return Behaviors.monitor(ConfigWriter.Command.class, writer.ref(), Behaviors.ignore());
    }

    private final class RecordingListener implements SentinelListener {

        final List<String> events = new ArrayList<>();

        @Override
        public void onReady(LinkListener listener) {
            mailbox.open(listener);
            events.add("ready");
        }

        @Override
        public void onStopped(boolean failed) {
            events.add(failed ? "failed" : "exited");
        }

        @Override
        public void onCrash(int exitStatus) {
            events.add("crashed");
        }
    }

    private static final class RecordingLink implements Link {

        int flushCount;

        @Override
        public void write(byte[] bytes, int offset, int length) {}

        @Override
        public void flush() {
            flushCount++;
        }

        @Override
        public long unsent() {
            return 0;
        }

        @Override
        public void close(boolean immediately) {}

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public String remoteAddress() {
            return "127.0.0.1:50000";
        }

        @Override
        public String localAddress() {
            return "127.0.0.1:26379";
        }
    }
}
