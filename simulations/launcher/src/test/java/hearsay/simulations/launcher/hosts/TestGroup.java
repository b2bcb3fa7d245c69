package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.Validity;
import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.workers.CampaignSpec;
import hearsay.simulations.launcher.workers.Simulator;
import hearsay.simulations.simulator.command.sim.CampaignRun;
import hearsay.simulations.simulator.command.sim.Machines;
import hearsay.simulations.simulator.command.sim.RemoteCampaignOptions;
import hearsay.simulations.simulator.command.sim.TerminalRunner;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// Agents in this JVM, each on its own loopback address and with its own CPU identifier, so that
/// they treat each other as separate machines. They use real sockets and TLS.
final class TestGroup implements AutoCloseable {

    /// A scenario that takes a few milliseconds, and has failovers and lost writes to report.
    static final Scenario SCENARIO =
            ScenarioFile.read(
                    """
                    about = "A master crashes."
                    lasts = 3s
                    settles = 3s
                    world { masters = 3, replicas = 1, node-timeout = 500ms }
                    workloads = [{ kind = counters, clients = 1, rate = 10 }]
                    faults = [{ at = 1s, crash = any 1 masters, for = 1s }]
                    """,
                    "tiny.conf",
                    new TreeMap<>());

    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final Config FAST_GOSSIP =
            ConfigFactory.parseString(
                    """
                    akka.cluster {
                      gossip-interval = 500 ms
                      leader-actions-interval = 300 ms
                      typed.receptionist.distributed-data.gossip-interval = 500 ms
                    }
                    """);

    private final Path root;
    private final Config config;
    private final Function<CampaignSpec, Simulator> simulators;
    private final Map<String, HostAgent> agents = new ConcurrentHashMap<>();
    private final Map<String, StringWriter> outputs = new ConcurrentHashMap<>();
    private int addressCount;

    TestGroup(Path root, Config overrides, Function<CampaignSpec, Simulator> simulators) {
        this.root = root;
        this.config = overrides.withFallback(FAST_GOSSIP);
        this.simulators = simulators;
    }

    /// Starts the first agent.
    KnownHost found() throws IOException {
        var host = new KnownHost("a", nextAddress());
        directory("a")
                .write(
                        CertificateAuthority.create(
                                "hosts", Validity.of(Instant.now(), Duration.ofDays(1))));
        directory("a").write(host, Roster.of(List.of()));
        startAndAwait("a");
        return host;
    }

    /// Admits another machine and starts its agent.
    KnownHost add() throws IOException {
        KnownHost host = handshake(host("a"), token("a"));
        startAndAwait(host.name());
        return host;
    }

    /// Admits another machine without starting its agent.
    KnownHost handshake(KnownHost agent, JoinToken token) throws IOException {
        JoinHandshake joined = JoinHandshake.perform(token, agent.address(), nextAddress());
        AgentDirectory directory = directory(joined.self().name());
        directory.write(joined.authority());
        directory.write(joined.self(), Roster.of(joined.others()));
        return joined.self();
    }

    private HostAddress nextAddress() {
        return new HostAddress("127.0.0." + (5 + addressCount++), FreePorts.reserveRange(2));
    }

    void start(String name) throws IOException {
        outputs.put(name, new StringWriter());
        var environment = new HostAgent.Environment(config, "cores of " + name, simulators);
        agents.put(
                name,
                new HostAgent(
                        directory(name), environment, new PrintWriter(outputs.get(name), true)));
    }

    void startAndAwait(String name) throws IOException {
        start(name);
        Eventually.holdsWithin(TIMEOUT, () -> assertThat(output(name)).contains("--token"));
    }

    HostAgent agent(String name) {
        return agents.get(name);
    }

    AgentDirectory directory(String name) {
        return new AgentDirectory(root.resolve(name));
    }

    KnownHost host(String name) throws IOException {
        return directory(name).hosts().getFirst();
    }

    String output(String name) {
        return outputs.get(name).toString();
    }

    JoinToken token(String name) {
        return JoinToken.parse(agent(name).joinCommand().replaceFirst(".* ", "")).orElseThrow();
    }

    AgentClient client(String name) throws IOException {
        return new AgentClient(agent(name).system(), List.of(host(name).address()));
    }

    List<KnownHost> hostsCountedBy(String name) throws IOException {
        return client(name).group().hosts().stream().map(HostInfo::host).toList();
    }

    Path journals() {
        return root.resolve("campaigns");
    }

    /// Returns the machines as a command on host a sees them.
    HostExplorer explorer() {
        return new HostExplorer(Optional.of(directory("a")), config);
    }

    Machines machines() {
        return (scenario, threads, resume, bar) ->
                new DistributedSeedRunner(
                        directory("a"),
                        journals(),
                        config,
                        CampaignSpec.of(scenario, threads),
                        resume,
                        bar);
    }

    /// Runs a campaign, and returns its report without the first line, which has the elapsed time.
    static String report(
            SeedRange seeds,
            Optional<RemoteCampaignOptions> remote,
            Optional<Path> files,
            StringWriter messages)
            throws IOException, InterruptedException {
        var out = new StringWriter();
        new CampaignRun(Variant.of(SCENARIO, seeds), true, new PrintWriter(out, true))
                .run(
                        new TerminalRunner(
                                1, remote, Optional.empty(), new PrintWriter(messages, true)),
                        files,
                        _ -> {});
        return out.toString()
                .replaceFirst(" runs in .* per second", "")
                .replaceFirst("written to .*", "");
    }

    @Override
    public void close() {
        agents.values().forEach(HostAgent::stop);
        agents.values().forEach(HostAgent::close);
    }
}
