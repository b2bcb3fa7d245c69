package hearsay.simulations.launcher.hosts;

import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.StateDirectory;
import hearsay.simulations.launcher.machines.AgentRequest;
import hearsay.simulations.launcher.machines.Agents;
import hearsay.simulations.launcher.machines.JsonSerializable;
import hearsay.simulations.launcher.machines.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Provides the hosts' agents to a multi-machine cluster.
public final class HostAgents implements Agents {

    /// Shared by all commands of this process, because it owns an actor system.
    private static @Nullable AgentClient client;

    private final Map<String, HostAddress> addresses = new ConcurrentHashMap<>();

    /// Called by the service loader.
    public HostAgents() {}

    /// @throws CommandFailedException if no agent known to this machine is running
    static synchronized AgentClient client() throws IOException {
        if (client == null)
            client =
                    AgentClient.start(
                            AgentDirectory.requireRunning(),
                            Behaviors.empty(),
                            ConfigFactory.empty());
        return client;
    }

    @Override
    public boolean isRunningLocally() throws IOException {
        for (AgentDirectory directory : AgentDirectory.all())
            if (directory.isRunning(directory.hosts().getFirst())) return true;
        return false;
    }

    @Override
    public List<Machine> machines() throws IOException {
        Membership.Group group = client().group();
        // A restarted agent serves requests before the others count it again.
        for (KnownHost host : group.absent()) addresses.put(host.name(), host.address());
        List<KnownHost> hosts = group.hosts().stream().map(HostInfo::host).toList();
        for (KnownHost host : hosts) addresses.put(host.name(), host.address());
        return hosts.stream().map(host -> new Machine(host.name(), host.address().ip())).toList();
    }

    @Override
    public <R extends JsonSerializable> R call(
            String machine, AgentRequest<R> request, int timeoutSeconds) throws IOException {
        HostAddress address = addresses.get(machine);
        if (address == null) throw new IOException("its agent is gone");
        return client().call(address, request, timeoutSeconds);
    }

    @Override
    public Path directory() {
        return StateDirectory.path().resolve("cluster");
    }
}
