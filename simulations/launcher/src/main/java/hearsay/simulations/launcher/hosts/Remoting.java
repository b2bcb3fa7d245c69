package hearsay.simulations.launcher.hosts;

import akka.actor.Address;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.remote.MemberTls;
import java.util.Map;

/// Starts the actor systems of agents and commands, and addresses an agent's actors.
final class Remoting {

    /// Differs from the name of the nodes' systems, and of agents that had no typed protocol.
    private static final String SYSTEM_NAME = "hosts";

    private Remoting() {}

    /// @param configFile `agent.conf` or `command.conf`
    /// @param port 0 for any free port
    static <T> ActorSystem<T> start(
            Behavior<T> guardian,
            String configFile,
            Config overrides,
            CertificateAuthority authority,
            String ip,
            int port) {
        Config address =
                ConfigFactory.parseMap(Map.of("hostname", ip, "port", port))
                        .atPath("akka.remote.artery.canonical");
        var bootstrap = BootstrapSetup.create(config(configFile, overrides.withFallback(address)));
        return ActorSystem.create(
                guardian,
                SYSTEM_NAME,
                ActorSystemSetup.create(bootstrap, MemberTls.createSetup(authority)));
    }

    static Config config(String configFile, Config overrides) {
        return overrides
                .withFallback(ConfigFactory.parseResources(Remoting.class, configFile))
                .withFallback(ConfigFactory.defaultReferenceUnresolved())
                .resolve();
    }

    static Address akkaAddress(HostAddress agent) {
        return new Address("akka", SYSTEM_NAME, agent.uriHost(), agent.akkaPort());
    }

    static HostAddress hostAddress(Address address) {
        return HostAddress.parse(
                address.getHost().orElseThrow() + ":" + (address.getPort().orElseThrow() - 1));
    }

    /// Returns a top-level actor of an agent, for callers outside its cluster. The reference stays
    /// valid when the agent restarts.
    static <T> ActorRef<T> actorAt(ActorSystem<?> system, HostAddress agent, String name) {
        return ActorRefResolver.get(system).resolveActorRef(akkaAddress(agent) + "/user/" + name);
    }
}
