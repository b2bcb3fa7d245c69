package hearsay.simulations.serve.real;

import hearsay.node.fault.ClientFaults;
import hearsay.node.host.HostedProxy;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.testkit.group.GroupNode;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;

/// Loads the classes of Netty and of the command table while the first JVMs start. A new test JVM
/// would otherwise do so after the launch, on one core.
final class ProxyPreloader {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final AtomicBoolean HAS_RUN = new AtomicBoolean();

    private ProxyPreloader() {}

    /// Sends a request to a proxy without servers.
    static void runOnce() {
        if (HAS_RUN.getAndSet(true)) return;
        var faults = new ClientFaults(new SplittableRandom(), () -> 0);
        try (var proxy = HostedProxy.start(faults, List.of(), GroupNode.HOST, 0, _ -> {});
                var client =
                        RespConnection.to(
                                InetAddress.getLoopbackAddress().getHostAddress(),
                                proxy.listenForControl(0),
                                TIMEOUT_MILLIS)) {
            client.call("PING");
        } catch (IOException _) {
            // The classes that are still missing are loaded on their first use.
        }
    }
}
