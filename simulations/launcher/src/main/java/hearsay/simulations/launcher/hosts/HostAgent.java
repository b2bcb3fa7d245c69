package hearsay.simulations.launcher.hosts;

import akka.Done;
import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.JoinSeedNodes;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.MutualTls;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.launcher.workers.CampaignService;
import hearsay.simulations.launcher.workers.CampaignSpec;
import hearsay.simulations.launcher.workers.ChildProcessSimulator;
import hearsay.simulations.launcher.workers.Simulator;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/// The daemon that runs on each machine of a group: an actor system that is a member of the group's
/// Akka cluster, and a [JoinServer].
///
/// A member that was downed, or that moves to another cluster, cannot rejoin with the same actor
/// system. The agent then starts a new one. Its nodes and its tokens are not affected.
final class HostAgent implements Membership.Owner, AutoCloseable {

    /// The parts of an agent that depend on its surroundings.
    ///
    /// @param overrides Akka settings that override agent.conf
    record Environment(
            Config overrides, String cpuId, Function<CampaignSpec, Simulator> simulators) {

        static Environment ofThisMachine() {
            return new Environment(
                    ConfigFactory.empty(), CpuSetId.identifier(), ChildProcessSimulator::new);
        }
    }

    /// Time to leave the cluster. If the others do not confirm it by then, they remove this member.
    private static final int LEAVE_TIMEOUT_SECONDS = 10;

    private final KnownHost self;
    private final CertificateAuthority authority;
    private final AgentDirectory directory;
    private final Environment environment;
    private final PrintWriter out;
    private final JoinTokens tokens;
    private final JoinServer joinServer;
    private final CompletableFuture<Done> termination = new CompletableFuture<>();
    private volatile Roster roster;
    private volatile ActorSystem<Void> system;

    /// The counted hosts; empty until the agent is ready.
    private volatile List<KnownHost> hosts = List.of();

    /// The cluster that the next actor system joins; empty for any.
    private volatile Set<HostAddress> nextCluster = Set.of();

    private volatile boolean stopping;
    private String printedJoinCommand = "";

    /// Starts the agent whose state is in the directory.
    ///
    /// @throws IOException if the directory cannot be read, or a port cannot be bound
    HostAgent(AgentDirectory directory, Environment environment, PrintWriter out)
            throws IOException {
        this.directory = directory;
        this.environment = environment;
        this.out = out;
        self = directory.hosts().getFirst();
        authority = directory.authority();
        roster = directory.roster();
        tokens =
                new JoinTokens(
                        () -> JoinToken.create(authority.identity().certificate()),
                        InstantSource.system());
        var joinHandler =
                new JoinHandler(
                        self,
                        authority,
                        tokens,
                        this::admit,
                        () -> roster.hosts(),
                        this::printJoinCommand);
        joinServer = new JoinServer(self.address(), MutualTls.of(authority), joinHandler);
        system = startSystem();
        joinServer.start();
        Thread.ofPlatform().daemon().name("agent").start(this::keepSystemRunning);
    }

    private ActorSystem<Void> startSystem() {
        var info = new HostInfo(self, ProgramVersion.fullVersion(), environment.cpuId);
        Behavior<Void> guardian =
                Behaviors.setup(context -> {
                    context.spawn(supervise(Membership.create(info, this)), Membership.NAME);
                    context.spawn(
                            supervise(
                                    RequestRouter.create(
                                            self.address(), new AgentNodeService(directory))),
                            RequestRouter.NAME);
                    context.spawn(
                            supervise(CampaignService.create(environment.simulators)),
                            CampaignService.NAME);
                    return Behaviors.empty();
                });
        return Remoting.start(
                guardian,
                "agent.conf",
                environment.overrides,
                authority,
                self.address().ip(),
                self.address().akkaPort());
    }

    private static <T> Behavior<T> supervise(Behavior<T> behavior) {
        return Behaviors.supervise(behavior)
                .onFailure(
                        SupervisorStrategy.restartWithBackoff(
                                Duration.ofMillis(200), Duration.ofSeconds(10), 0.2));
    }

    private void keepSystemRunning() {
        try {
            while (!stopping) {
                Cluster.get(system).manager().tell(new JoinSeedNodes(seedNodes()));
                system.getWhenTerminated().toCompletableFuture().join();
                if (!stopping) system = startSystem();
            }
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().join();
            termination.complete(Done.done());
        } catch (RuntimeException e) {
            if (stopping) termination.complete(Done.done());
            else termination.completeExceptionally(e);
        }
    }

    /// This agent comes first, so it forms a cluster itself if none of the others is in one.
    private List<Address> seedNodes() {
        Collection<HostAddress> candidates =
                nextCluster.isEmpty()
                        ? roster.hosts().stream().map(KnownHost::address).toList()
                        : nextCluster;
        nextCluster = Set.of();
        Stream<HostAddress> running = candidates.parallelStream().filter(HostAddress::isListening);
        return Stream.concat(Stream.of(self.address()), running)
                .distinct()
                .map(Remoting::akkaAddress)
                .toList();
    }

    /// Names a joining machine. All agents ask the first host that answers, so that two machines
    /// that join through different agents at the same time get different names.
    private Optional<KnownHost> admit(HostAddress joiner) {
        return hosts.stream()
                .map(KnownHost::address)
                .filter(HostAddress::isListening)
                .flatMap(agent ->
                        client()
                                .<KnownHost>askMembership(
                                        agent, replyTo -> new Membership.Admit(joiner, replyTo))
                                .stream())
                .findFirst();
    }

    private AgentClient client() {
        return new AgentClient(system, List.of(self.address()));
    }

    ActorSystem<Void> system() {
        return system;
    }

    @Override
    public Roster roster() {
        return roster;
    }

    @Override
    public String joinCommand() {
        return "%s host --join %s --token %s"
                .formatted(ProgramName.NAME, self.address(), tokens.current());
    }

    private synchronized void printJoinCommand() {
        if (hosts.isEmpty()) return;
        String current = joinCommand();
        if (!current.equals(printedJoinCommand)) out.println("The next machine:  " + current);
        printedJoinCommand = current;
    }

    @Override
    public void onRosterChanged(Roster changed) {
        roster = changed;
        boolean isRemoved = changed.removed().contains(self);
        try {
            if (isRemoved) directory.forgetGroup();
            else directory.write(self, changed);
        } catch (IOException e) {
            out.println("Cannot write to " + directory.path() + ": " + e.getMessage());
        }
        if (!isRemoved || stopping) return;
        out.println(
                "Host %s was removed from its group. To join again, it needs a new token."
                        .formatted(self.name()));
        stop();
    }

    @Override
    public synchronized void onHostsChanged(List<KnownHost> current) {
        List<KnownHost> previous = hosts;
        hosts = current;
        if (previous.isEmpty()) {
            out.println(
                    "Host %s is at %s. Press Ctrl-C to stop it."
                            .formatted(self.name(), self.address()));
            printJoinCommand();
            var rejoiner =
                    new NodeRejoiner(
                            directory.nodes(),
                            current.stream().filter(host -> !host.equals(self)).toList(),
                            client());
            Thread.ofVirtual().name("nodes").start(() -> rejoiner.restartNodes(out));
        }
        for (KnownHost host : current)
            if (!previous.contains(host) && !host.equals(self))
                out.println("Host %s has come, at %s.".formatted(host.name(), host.address()));
        for (KnownHost host : previous)
            if (!current.contains(host)) out.println("Host %s is gone.".formatted(host.name()));
    }

    @Override
    public void moveTo(Set<HostAddress> members) {
        nextCluster = members;
        system.terminate();
    }

    /// Completes when the agent has stopped, and fails if it could not start an actor system.
    CompletableFuture<Done> termination() {
        return termination;
    }

    /// Begins to leave the cluster.
    void stop() {
        stopping = true;
        joinServer.close();
        system.terminate();
    }

    @Override
    public void close() {
        stop();
        termination
                .copy()
                .completeOnTimeout(Done.done(), LEAVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(_ -> Done.done())
                .join();
    }
}
