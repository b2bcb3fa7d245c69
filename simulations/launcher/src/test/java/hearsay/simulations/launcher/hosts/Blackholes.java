package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.AbstractExtensionId;
import akka.actor.ExtendedActorSystem;
import akka.actor.Extension;
import akka.cluster.typed.Cluster;
import akka.remote.RemoteActorRefProvider;
import akka.remote.artery.ArteryTransport;
import akka.remote.testkit.Blackhole;
import akka.remote.testkit.Direction;
import akka.remote.testkit.SetThrottle;
import akka.remote.testkit.Unthrottled;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.tiers.Eventually;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import scala.Option;

/// Drops the messages between actor systems of this JVM, with the test mode of Akka's remoting that
/// its multi-node test kit uses. Akka loads this extension into each system that has [#CONFIG], so
/// a partition also applies to a system that starts during it.
public final class Blackholes extends AbstractExtensionId<Extension> {

    static final Config CONFIG =
            ConfigFactory.parseString(
                    """
                    akka.remote.artery.advanced.test-mode = on
                    akka.extensions = ["hearsay.simulations.launcher.hosts.Blackholes"]
                    """);

    private static final Set<ExtendedActorSystem> SYSTEMS = ConcurrentHashMap.newKeySet();

    /// The IP address that is cut off from all others; empty if there is none.
    private static String isolatedIp = "";

    @Override
    public Extension createExtension(ExtendedActorSystem system) {
        SYSTEMS.add(system);
        system.getWhenTerminated().thenRun(() -> SYSTEMS.remove(system));
        update();
        return new Extension() {};
    }

    static synchronized void isolate(String ip) {
        isolatedIp = ip;
        update();
    }

    private static synchronized void update() {
        for (var from : SYSTEMS)
            for (var to : SYSTEMS)
                if (from != to) set(from, to, isIsolated(from) != isIsolated(to));
    }

    private static boolean isIsolated(ExtendedActorSystem system) {
        return system.provider().getDefaultAddress().getHost().orElseThrow().equals(isolatedIp);
    }

    /// Stops an agent as SIGKILL would: nothing that it sends from now on arrives, it does not
    /// leave its cluster, and its sockets close.
    static void kill(HostAgent agent) {
        var system = (akka.actor.ActorSystemImpl) agent.system().classicSystem();
        synchronized (Blackholes.class) {
            SYSTEMS.remove(system);
            for (var other : SYSTEMS) set(system, other, true);
        }
        agent.stop();
        system.finalTerminate();
        agent.termination().join();
    }

    /// Does what Akka does to a member that it has downed. That needs a handshake, which also
    /// crosses a blackhole.
    static void quarantine(HostAgent by, HostAgent other) {
        var system = (ExtendedActorSystem) by.system().classicSystem();
        var transport = (ArteryTransport) ((RemoteActorRefProvider) system.provider()).transport();
        var peer = Cluster.get(other.system()).selfMember().uniqueAddress();
        Eventually.holdsWithin(
                TestGroup.TIMEOUT,
                () -> {
                    transport.quarantine(peer.address(), Option.apply(peer.longUid()), "test");
                    assertThat(
                                    transport
                                            .association(peer.address())
                                            .associationState()
                                            .isQuarantined(peer.longUid()))
                            .isTrue();
                });
    }

    private static void set(ExtendedActorSystem from, ExtendedActorSystem to, boolean drop) {
        ((RemoteActorRefProvider) from.provider())
                .transport()
                .managementCommand(
                        new SetThrottle(
                                to.provider().getDefaultAddress(),
                                Direction.bothDirection(),
                                drop ? Blackhole.getInstance() : Unthrottled.getInstance()));
    }
}
