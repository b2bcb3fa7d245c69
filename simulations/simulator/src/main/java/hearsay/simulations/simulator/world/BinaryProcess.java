package hearsay.simulations.simulator.world;

import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.node.fault.ClientFaults;
import hearsay.node.link.LinkListener;
import hearsay.node.parts.NodeComponents;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.status.ServerStatus;
import hearsay.simulations.simulator.world.binary.BinaryServer;
import hearsay.simulations.simulator.world.binary.ServerHost;
import hearsay.simulations.simulator.world.binary.ServerLaunch;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.network.Dns;
import hearsay.simulations.simulator.world.network.Network;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A real server as the process of a host, as [SimulatedNode] is for the model.
final class BinaryProcess implements SimulatedProcess, ServerHost {

    /// The parts of a world that all its real servers share.
    ///
    /// @param onMilestone receives the milestones of Sentinels
    record Context(
            WorldPlan plan,
            Simulation simulation,
            Network network,
            @Nullable Dns dns,
            EventLog eventLog,
            ClientFaults clientFaults,
            BiConsumer<Host, Milestone> onMilestone) {}

    private static final long MB = 1 << 20;

    /// A server without keys allocates up to about a megabyte after its start.
    private static final long MIN_TIMED_BYTES = 2 * MB;

    private static final String UNCHARGED_NOTICE =
            "On real servers, a background snapshot takes the time of its size, but forking, SAVE, freeing and loading take none, and the transfer rate does not apply. A real full sync takes longer and needs a larger output buffer. Compare with the model.";

    private final Host host;
    private final Context context;
    private final NetworkEndpoint endpoint;
    private final ClientGate clientGate;
    private final BinaryServer server;

    BinaryProcess(Host host, Context context, ServerLaunch launch) {
        this.host = host;
        this.context = context;
        endpoint = context.network.attach(host.ip());
        clientGate = new ClientGate(context.clientFaults, context.simulation.eventQueue());
        server =
                new BinaryServer(
                        launch, this, context.simulation, endpoint, host.disk(), context.eventLog);
    }

    @Override
    public @Nullable NodeComponents components() {
        return null;
    }

    @Override
    public @Nullable ServerStatus status() {
        return server.status();
    }

    @Override
    public BinaryServer binary() {
        return server;
    }

    @Override
    public void kill(boolean abruptly) {
        server.kill();
        endpoint.detach(abruptly);
        clientGate.close();
    }

    @Override
    public void terminate() {
        server.terminate();
    }

    @Override
    public void pause() {
        server.pause();
        endpoint.pause();
        clientGate.pause();
    }

    @Override
    public void resume() {
        endpoint.resume();
        clientGate.resume();
        server.resume();
    }

    @Override
    public Address address() {
        return host.address();
    }

    @Override
    public String localIp() {
        return host.ip();
    }

    @Override
    public long wallNanos() {
        return host.clock().wallNanos();
    }

    @Override
    public boolean isBusPort(int port) {
        int nodePort = port - Address.BUS_PORT_OFFSET;
        var plan = context.plan;
        return plan.isCluster() && nodePort >= plan.firstPort() && nodePort <= plan.lastPort();
    }

    @Override
    public LinkListener interceptClients(LinkListener clients) {
        return clientGate.interceptAsProxy(host.port(), clients);
    }

    @Override
    public void resolve(String name, Consumer<@Nullable String> onAnswer) {
        var dns = context.dns;
        if (name.equals("localhost")) onAnswer.accept("127.0.0.1");
        else if (dns == null) onAnswer.accept(null);
        else
            context.simulation
                    .eventQueue()
                    .after(dns.delayNanos(name), () -> onAnswer.accept(dns.resolve(name)));
    }

    @Override
    public long chargeSnapshot(long dataBytes) {
        if (dataBytes < MIN_TIMED_BYTES) return 0;
        host.addDoubt(Kind.IGNORED_DIRECTIVE.of(UNCHARGED_NOTICE));
        var rates = context.plan.platform().data().orElse(DataPlan.EMPTY).rates();
        // Whole megabytes keep small differences between allocations out of the history.
        return DataPlan.time(dataBytes / MB * MB, rates.snapshot()).toNanos();
    }

    @Override
    public void onNodeId(NodeId id) {
        host.registerNodeId(id);
    }

    @Override
    public void onMilestone(Milestone milestone) {
        context.onMilestone.accept(host, milestone);
    }

    @Override
    public void onExit(WorldEvent event) {
        host.logEvent(event);
        kill(false);
        host.onProcessExit(this);
    }
}
