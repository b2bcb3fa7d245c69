package hearsay.node.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import akka.testkit.CallingThreadDispatcher;
import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Header;
import hearsay.gossip.member.NodesConf;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.node.TestDisk;
import hearsay.node.TestMachine;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.AtomicFile;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.durable.ConfigWriter.Save;
import hearsay.node.durable.ConfigWriter.SaveFailed;
import hearsay.node.durable.ConfigWriter.Saved;
import hearsay.node.link.LinkListener;
import hearsay.node.port.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the node's actor with Akka's test kit. The actor runs on the calling thread in manual
/// time, and the test plays the actor that writes nodes.conf.
class NodeActorTest {

    private static final String MYSELF = "a".repeat(40);
    private static final String FAILED_MASTER = "b".repeat(40);
    private static final String CANDIDATE = "c".repeat(40);
    private static final long INBOUND_LINK = -1;

    private static final String NODES_CONF_BEFORE_ELECTION =
            """
            %1$s 10.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-8191
            %2$s 10.0.0.2:7000@17000 master,fail - 0 0 2 connected 8192-16383
            %3$s 10.0.0.3:7000@17000 slave %2$s 0 0 2 connected
            vars currentEpoch 6 lastVoteEpoch %4$s
            """;

    private final ActorTestKit testKit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(testKit.system());
    private final TestInbox<ConfigWriter.Command> writer = TestInbox.create();
    private final RecordingOwner owner = new RecordingOwner();
    private final RecordingBus bus = new RecordingBus();
    private final List<String> log = new ArrayList<>();

    @AfterEach
    void stop() {
        testKit.shutdownTestKit();
    }

    @Test
    void new_node_accepts_clients_only_after_saving_its_id() {
        spawn(null);
        var save = (Save) writer.receiveMessage();
        assertThat(save.text()).contains("myself,master");
        assertThat(save.sync()).isTrue();
        assertThat(owner.events).isEmpty();

        save.replyTo().tell(new Saved());
        completeSaves();
        assertThat(owner.events).containsExactly("ready");
    }

    @Test
    void sends_vote_only_after_saving_it() throws Exception {
        startVoter(0);
        requestVote(7);
        var save = (Save) writer.receiveMessage();
        assertThat(save.text()).contains("lastVoteEpoch 7");
        assertThat(save.sync()).isTrue();
        assertThat(bus.voteCount).isZero();

        save.replyTo().tell(new Saved());
        assertThat(bus.voteCount).isOne();
    }

    @Test
    void exits_without_voting_if_save_fails() throws Exception {
        startVoter(0);
        requestVote(7);
        ((Save) writer.receiveMessage()).replyTo().tell(new SaveFailed("No space left on device"));

        assertThat(owner.events).containsExactly("ready", "failed");
        assertThat(bus.voteCount).isZero();
    }

    @Test
    void restarted_node_does_not_vote_twice_in_one_epoch() throws Exception {
        startVoter(6);
        requestVote(6);
        completeSaves();
        assertThat(bus.voteCount).isZero();

        requestVote(7);
        completeSaves();
        assertThat(bus.voteCount).isOne();
    }

    @Test
    void terminated_node_ignores_bus_messages() throws Exception {
        startVoter(0).tell(NodeActor.Signal.TERMINATE);
        time.timePasses(Duration.ofMillis(100));
        completeSaves();
        assertThat(owner.events).containsExactly("ready", "exited");
        assertThat(log).contains("Received SIGTERM scheduling shutdown...");

        requestVote(7);
        assertThat(writer.hasMessages()).isFalse();
    }

    private ActorRef<NodeActor.Message> startVoter(int lastVoteEpoch)
            throws NodesConf.CorruptFileException {
        var text =
                NODES_CONF_BEFORE_ELECTION.formatted(
                        MYSELF, FAILED_MASTER, CANDIDATE, lastVoteEpoch);
        var node = spawn(NodesConf.parse(text));
        time.timePasses(Duration.ofMillis(100));
        completeSaves();
        bus.listener.accepted(INBOUND_LINK, "10.0.0.3");
        return node;
    }

    private void requestVote(long epoch) {
        var slots = SlotSet.range(8192, 16383);
        var candidate = new NodeId(CANDIDATE);
        var master = new NodeId(FAILED_MASTER);
        var header =
                new Header(candidate, epoch, 2, 0, slots, master, "", 7000, 0, 17000, 2, false, 0);
        bus.listener.received(INBOUND_LINK, new BusMessage.VoteRequest(header));
    }

    private void completeSaves() {
        while (writer.hasMessages()) ((Save) writer.receiveMessage()).replyTo().tell(new Saved());
    }

    private ActorRef<NodeActor.Message> spawn(@Nullable NodesConf conf) {
        var disk = new TestDisk();
        var environment =
                new Environment(
                        () -> Instant.ofEpochSecond(1_700_000_000),
                        () -> 0,
                        new SplittableRandom(1),
                        (_, _, _, listener) -> listener.refused("no network"),
                        (_, text) -> log.add(text),
                        new TestMachine(_ -> {}, Long.MAX_VALUE),
                        disk);
        var arguments = List.of("--port", "7000", "--cluster-enabled", "yes", "--save", "");
        var config =
                RedisConf.read(CommandLine.parse(arguments), disk.configFiles(), Commands::isKnown);
        var clustered =
                new NodeActor.ClusterDependencies(
                        new Address("10.0.0.1", 7000, 0, 17000, ""),
                        conf,
                        bus::connect,
                        new AtomicFile(disk, "nodes.conf"),
                        Behaviors.monitor(
                                ConfigWriter.Command.class, writer.getRef(), Behaviors.ignore()));
        return testKit.spawn(
                NodeActor.create(environment, config, clustered, owner),
                DispatcherSelector.fromConfig(CallingThreadDispatcher.Id()));
    }

    private static final class RecordingOwner implements NodeActor.Owner {

        final List<String> events = new ArrayList<>();

        @Override
        public void onReady(LinkListener clients) {
            events.add("ready");
        }

        @Override
        public void onExit(boolean failed) {
            events.add(failed ? "failed" : "exited");
        }
    }

    private static final class RecordingBus implements Bus {

        BusListener listener;
        int voteCount;

        Bus connect(BusListener node) {
            listener = node;
            return this;
        }

        @Override
        public void open(long linkId, Address peer) {
            listener.opened(linkId);
        }

        @Override
        public void close(long linkId) {}

        @Override
        public void send(long linkId, BusMessage message) {
            if (message instanceof BusMessage.Vote) voteCount++;
        }

        @Override
        public long unsentBytes(long linkId) {
            return 0;
        }
    }
}
