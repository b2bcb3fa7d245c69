package hearsay.simulations.launcher.hosts;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.launcher.workers.CampaignService;
import hearsay.simulations.launcher.workers.CampaignService.Dispatch;
import hearsay.simulations.launcher.workers.CampaignSpec;
import hearsay.simulations.launcher.workers.Coordinator;
import hearsay.simulations.launcher.workers.InProcessSimulator;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// Runs a campaign's [Coordinator] in this process, and keeps the hosts working for it. Any agent
/// may exit meanwhile, including this machine's.
///
/// The cores that this process shares with a host are used in this process. A child of the agent
/// would need its own JIT warm-up, and would be lost with the agent.
///
/// @param directory the state of this machine's agent
/// @param overrides Akka settings that override command.conf
record HostLeases(AgentDirectory directory, Config overrides, CampaignSpec spec) {

    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(1);
    private static final String COORDINATOR = "coordinator";

    /// Blocks until the progress is complete.
    void run(Behavior<Coordinator.Command> coordinator, CampaignProgress progress)
            throws IOException, InterruptedException, ExecutionException {
        var actors = new CompletableFuture<Actors>();
        Behavior<Void> guardian =
                Behaviors.setup(context -> {
                    actors.complete(
                            new Actors(
                                    context.spawn(coordinator, COORDINATOR),
                                    context.spawn(
                                            CampaignService.create(InProcessSimulator::new),
                                            CampaignService.NAME)));
                    return Behaviors.empty();
                });
        var client = AgentClient.start(directory, guardian, overrides);
        try {
            renewLeases(client, actors.get(), progress);
        } finally {
            client.system().terminate();
            client.system().getWhenTerminated().toCompletableFuture().join();
        }
    }

    private record Actors(
            ActorRef<Coordinator.Command> coordinator, ActorRef<CampaignService.Command> local) {}

    private void renewLeases(AgentClient client, Actors actors, CampaignProgress progress)
            throws InterruptedException, ExecutionException {
        String id = UUID.randomUUID().toString();
        String cpuId = CpuSetId.identifier();
        List<HostInfo> hosts = client.group().hosts();
        Optional<HostInfo> local =
                hosts.stream()
                        .filter(info -> !cpuId.isEmpty() && info.cpuId().equals(cpuId))
                        .findFirst()
                        .map(info ->
                                new HostInfo(info.host(), ProgramVersion.fullVersion(), cpuId));
        // Asking a silent agent takes as long as a lease lasts, so it must not delay renewals.
        var latest = new AtomicReference<>(hosts);
        Runnable poll =
                () -> latest.set(client.findGroup().map(Membership.Group::hosts).orElse(List.of()));
        CompletableFuture<?> polling = CompletableFuture.completedFuture(Done.done());
        while (true) {
            Map<String, ActorRef<CampaignService.Command>> here = new HashMap<>();
            Map<String, ActorRef<CampaignService.Command>> there = new HashMap<>();
            Stream<HostInfo> others =
                    latest.get().stream()
                            .filter(info -> local.isEmpty() || !info.cpuId().equals(cpuId));
            for (HostInfo info : progress.choose(Stream.concat(local.stream(), others).toList())) {
                if (local.equals(Optional.of(info))) here.put(info.host().name(), actors.local);
                else there.put(info.host().name(), serviceAt(client, info.host().address()));
            }
            HostAddress gateway = client.gateway();
            if (!here.isEmpty())
                actors.local.tell(new Dispatch(id, spec, actors.coordinator, here));
            if (!there.isEmpty())
                serviceAt(client, gateway)
                        .tell(
                                new Dispatch(
                                        id + gateway.hashCode(), spec, actors.coordinator, there));
            try {
                progress.completion().get(RENEWAL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
                return;
            } catch (TimeoutException _) {
                if (!polling.isDone()) continue;
                polling = CompletableFuture.runAsync(poll, Thread::startVirtualThread);
            }
        }
    }

    private static ActorRef<CampaignService.Command> serviceAt(
            AgentClient client, HostAddress agent) {
        return Remoting.actorAt(client.system(), agent, CampaignService.NAME);
    }
}
