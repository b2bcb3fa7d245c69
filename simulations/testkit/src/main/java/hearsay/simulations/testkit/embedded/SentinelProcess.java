package hearsay.simulations.testkit.embedded;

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
import hearsay.sentinel.host.ElectionWarmup;
import hearsay.sentinel.member.Sentinel;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.rules.SentinelRules;
import hearsay.sentinel.script.ProgramRunner;
import hearsay.simulations.testkit.group.ProcessView;
import hearsay.simulations.testkit.group.SentinelView;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A Sentinel process.
final class SentinelProcess extends EmbeddedProcess<SentinelActor.Message>
        implements SentinelListener {

    private static final long JOIN_TIMEOUT_NANOS = 500_000_000;
    private static final long JOIN_POLL_NANOS = 10_000_000;
    private static final AtomicBoolean IS_ELECTION_WARM = new AtomicBoolean();

    /// Sentinels in tests run no scripts.
    private static final ProgramRunner NO_PROGRAMS =
            (_, _) -> {
                throw new IOException("No such file or directory");
            };

    private final CompletableFuture<Boolean> mayMonitor = new CompletableFuture<>();
    private @Nullable Server server;
    private @Nullable Sentinel sentinel;

    /// @param fresh true if the whole group is new
    SentinelProcess(NodeHome home, GroupContext context, boolean fresh) {
        super(home, context, SentinelActor.Message.class, SentinelActor.Signal.CRON);
        clock().set();
        if (!fresh || !context.isLarge()) mayMonitor.complete(true);
    }

    /// Lets a Sentinel of a new, large group connect to its instances, and gives the master a
    /// moment to answer it.
    ///
    /// If dozens connected at once, their threads would starve the master and the JIT compiler. The
    /// code would stay interpreted, and the Sentinels would repeat their unanswered requests faster
    /// than it can serve them.
    @Override
    void joinGroup() {
        if (!mayMonitor.complete(true)) return;
        long start = System.nanoTime();
        do {
            LockSupport.parkNanos(JOIN_POLL_NANOS);
        } while (!onLoop(this::hasMasterAnswered)
                && System.nanoTime() - start < JOIN_TIMEOUT_NANOS);
    }

    private boolean hasMasterAnswered() {
        if (server == null || sentinel == null) return false;
        return !sentinel.masters(server.nowMillis()).getFirst().get("runid").isEmpty();
    }

    @Override
    public void onFirstTickDue(Runnable tick) {
        var _ = mayMonitor.thenRun(tick);
    }

    @Override
    Behavior<SentinelActor.Message> behavior() {
        var config =
                RedisConf.readSentinel(
                        new CommandLine(Optional.of(NodeHome.REDIS_CONF), false, ""),
                        new MemoryFiles(home().disk()),
                        _ -> true);
        configureTls(config.settings());
        // A small group rarely splits its vote, and must start quickly.
        if (context().isLarge() && !IS_ELECTION_WARM.getAndSet(true))
            ElectionWarmup.run(config.settings(), SentinelMachine.NONE);
        var file = new AtomicFile(home().disk(), NodeHome.REDIS_CONF);
        var world =
                new SentinelWorld(
                        environment(),
                        SentinelMachine.NONE,
                        NO_PROGRAMS,
                        file,
                        () -> InMemoryConfigWriter.of(file),
                        SentinelRules.REDIS);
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
