package hearsay.simulations.embedded;

import akka.actor.typed.Behavior;
import hearsay.node.config.CommandLine;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.AtomicFile;
import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.node.server.Server;
import hearsay.sentinel.actor.SentinelActor;
import hearsay.sentinel.actor.SentinelListener;
import hearsay.sentinel.actor.SentinelWorld;
import hearsay.sentinel.config.SentinelConf;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.script.ProgramRunner;
import hearsay.simulations.group.ProcessView;
import hearsay.simulations.group.SentinelView;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A Sentinel process.
final class SentinelProcess extends EmbeddedProcess<SentinelActor.Message>
        implements SentinelListener {

    private static final int MAX_NODES_WITH_REDIS_RULES = 30;

    /// Sentinels in tests run no scripts.
    private static final ProgramRunner NO_PROGRAMS =
            (args, ended) -> {
                throw new IOException("No such file or directory");
            };

    private @Nullable Server server;
    private @Nullable Sentinel sentinel;

    SentinelProcess(NodeHome home, GroupContext context) {
        super(home, context, SentinelActor.Message.class, SentinelActor.Signal.CRON);
        clock().set();
    }

    @Override
    Behavior<SentinelActor.Message> behavior() {
        var config =
                RedisConf.readSentinel(
                        new CommandLine(Optional.of(NodeHome.REDIS_CONF), false, ""),
                        new MemoryFiles(home().disk()),
                        command -> true);
        configureTls(config.settings());
        var file = new AtomicFile(home().disk(), NodeHome.REDIS_CONF);
        var world =
                new SentinelWorld(
                        environment(),
                        SentinelMachine.NONE,
                        NO_PROGRAMS,
                        file,
                        () -> InMemoryConfigWriter.of(file),
                        context().nodeCount() > MAX_NODES_WITH_REDIS_RULES
                                ? SentinelRules.PACED_HELLOS
                                : SentinelRules.REDIS);
        return SentinelActor.create(
                world, config, SentinelConf.read(config, SentinelMachine.NONE), this);
    }

    @Override
    SentinelActor.Message terminateMessage() {
        return SentinelActor.Signal.TERMINATE;
    }

    @Override
    public void onCreated(NodeComponents components, Sentinel core) {
        server = components.server();
        sentinel = core;
    }

    @Override
    public void onReady(LinkListener clients) {
        markReady(Objects.requireNonNull(server), clients);
    }

    @Override
    public void onStopped(boolean failed) {
        onProcessExit(failed);
    }

    @Override
    public void onCrash(int exitStatus) {
        onProcessExit(true);
    }

    @Override
    @Nullable ProcessView computeView() {
        if (server == null || sentinel == null) return null;
        var names = sentinel.masterNames();
        if (names.isEmpty()) return null;
        return SentinelView.of(sentinel, names.getFirst(), server.nowMillis());
    }

    @Override
    boolean affectsView(SentinelActor.Message message) {
        return true;
    }
}
