package hearsay.node.host;

import hearsay.node.dispatch.Dispatcher;
import hearsay.node.fault.ClientFaultInterceptor;
import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.FaultControl;
import hearsay.node.fault.InternalLinks;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import hearsay.node.net.EventLoops;
import hearsay.node.net.LoopTimers;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Server;
import java.util.random.RandomGenerator;

/// Adds client faults and the HEARSAY command to a node or Sentinel whose process was started with
/// `HEARSAY_CLIENT_FAULTS=yes`. Without it, the process has no trace of either.
public final class ClientFaultSupport {

    public static final String ENVIRONMENT_VARIABLE = "HEARSAY_CLIENT_FAULTS";

    private static final boolean IS_ENABLED = "yes".equals(System.getenv(ENVIRONMENT_VARIABLE));

    private ClientFaultSupport() {}

    /// Returns the outbound links to use, which the faults of other nodes must not hit.
    public static Links outbound(Links links) {
        return IS_ENABLED ? InternalLinks.mark(links) : links;
    }

    /// Returns the listener to use for clients. Call on the server's thread.
    public static LinkListener inbound(Server server, LinkListener clients, String loopName) {
        return inbound(server, clients, loopName, new BusTap());
    }

    static LinkListener inbound(Server server, LinkListener clients, String loopName, BusTap tap) {
        if (!IS_ENABLED) return clients;
        var faults =
                new ClientFaults(RandomGenerator.of("L64X128MixRandom"), System::currentTimeMillis);
        ((Dispatcher) server.runner())
                .setHiddenCommand(
                        FaultControl.COMMAND,
                        request ->
                                isForTap(request)
                                        ? listMessages(tap, request)
                                        : FaultControl.execute(faults, request));
        var timers = new LoopTimers(EventLoops.getOrCreate(loopName).next());
        return ClientFaultInterceptor.forNode(
                faults, server.settings().mainPort(), server, clients, timers, _ -> false);
    }

    private static boolean isForTap(Arguments request) {
        return request.count() == 3
                && request.equalsIgnoreCase(1, BusTap.SUBCOMMAND)
                && request.text(2).matches("\\d{1,18}");
    }

    private static byte[] listMessages(BusTap tap, Arguments request) {
        return FaultControl.encode(tap.after(Long.parseLong(request.text(2))));
    }
}
