package hearsay.simulations.simulator.run;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.node.link.Links;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.load.workload.ClientEnvironment;
import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.SimulatedEventLoop;
import hearsay.simulations.simulator.world.ClientAddresses;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.Login;
import hearsay.simulations.simulator.world.ManagedService;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.World;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The client machines of a simulated world: one per client, on the same network as the nodes, with
/// IPs starting at 10.1.0.0.
final class ClientHosts {

    private final World world;
    private final SimulatedEventLoop loop;
    private final Map<Integer, Ports> ports = new TreeMap<>();

    /// Node names, indexed by offset from the first port.
    private final String[] names;

    private ClientHosts(World world) {
        this.world = world;
        names = new String[world.hosts().size()];
        for (int i = 0; i < names.length; i++)
            names[i] = Integer.toString(world.plan().firstPort() + i);
        loop = new SimulatedEventLoop(world.simulation());
    }

    static ClientEnvironment of(World world) {
        var clientHosts = new ClientHosts(world);
        var service = world.managedService();
        if (service != null) return clientHosts.behind(service);
        if (world.plan().isStandalone()) return clientHosts.atFirstMaster();
        return new ClientEnvironment(
                clientHosts.endpoints(world.hosts()),
                world.sentinels().isEmpty()
                        ? null
                        : new ClientEnvironment.Sentinels(
                                SentinelPlan.MASTER_NAME,
                                clientHosts.endpoints(world.sentinels()),
                                world.plan().sentinelPlan().sentinelsPerClient()),
                clientHosts::ports,
                clientHosts::nodeName,
                0,
                Login.ofClients(world.plan()).applyTo(ConnectionSettings.DEFAULT));
    }

    /// Nothing tells the clients of a standalone master about other nodes.
    private ClientEnvironment atFirstMaster() {
        Endpoint master = endpoints(world.hosts()).getFirst();
        return new ClientEnvironment(
                List.of(master),
                null,
                this::ports,
                this::nodeName,
                0,
                Login.ofClients(world.plan()).applyTo(ConnectionSettings.DEFAULT),
                master,
                ConnectionOptions.DEFAULT);
    }

    private ClientEnvironment behind(ManagedService service) {
        var links = new ManagedClientLinks(service);
        return new ClientEnvironment(
                List.of(new Endpoint(service.primaryHost(), ManagedService.PRIMARY_PORT)),
                null,
                client -> new Ports(links.track(ports(client).links()), loop),
                _ -> links.replyingNode(),
                0,
                Login.ofClients(world.plan()).applyTo(ConnectionSettings.DEFAULT),
                new Endpoint(ManagedService.RELAY_IP, ManagedService.READER_PORT),
                ConnectionOptions.DEFAULT);
    }

    /// Returns the endpoints that clients are configured with. On Kubernetes these are pod names.
    private List<Endpoint> endpoints(List<Host> hosts) {
        if (world.plan().platform().kubernetes().isPresent())
            return hosts.stream()
                    .map(host -> new Endpoint(world.plan().podName(host.port()), host.port()))
                    .toList();
        return hosts.stream().map(Host::address).map(Endpoint::of).toList();
    }

    private Ports ports(int client) {
        return ports.computeIfAbsent(client, number -> new Ports(links(number), loop));
    }

    private Links links(int client) {
        var links = world.network().attach(ip(client)).links();
        var dns = world.dns();
        return dns == null ? links : dns.forClient(links);
    }

    /// Returns a node's name. Cached because it is needed for every operation.
    private String nodeName(Endpoint node) {
        int number = node.port() - world.plan().firstPort();
        return number >= 0 && number < names.length ? names[number] : Integer.toString(node.port());
    }

    /// Returns a client's IP. The read-back client gets the first one.
    static String ip(int client) {
        int number = client - Operation.READ_BACK + 1;
        return ClientAddresses.CLIENT_IP_PREFIX + (number >> 8) + "." + (number & 0xff);
    }
}
