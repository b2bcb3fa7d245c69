package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Launching;
import java.util.List;

/// A JVM in the Akka cluster, as one member sees it.
///
/// @param address the `ip:port` of its remoting
/// @param status Akka's member status in lower case, such as `joining` or `up`
/// @param ports the ports of the nodes, or of the Sentinel, that it runs
public record AkkaMember(
        String address, String status, boolean isReachable, boolean isLeader, List<Integer> ports) {
    public AkkaMember {
        ports = List.copyOf(ports);
    }

    static AkkaMember of(Launching.Member member) {
        return new AkkaMember(
                member.address(),
                member.status(),
                member.isReachable(),
                member.isLeader(),
                member.ports());
    }
}
