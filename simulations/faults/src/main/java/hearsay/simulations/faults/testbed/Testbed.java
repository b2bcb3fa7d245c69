package hearsay.simulations.faults.testbed;

import hearsay.node.fault.ClientFaultRule;
import hearsay.simulations.faults.fault.Topology;
import java.util.List;
import java.util.Optional;

/// Running nodes in any runtime, known by their ports. The nemesis builds every fault from these
/// operations.
///
/// An optional part is present if the [#runtime] has a capability that needs it. In virtual time no
/// method blocks, because the simulator has one thread.
public interface Testbed {

    RuntimeKind runtime();

    Topology.Kind topology();

    /// Returns the ports of the nodes, followed by those of the Sentinels.
    List<Integer> ports();

    Roles roles();

    Processes processes();

    Operator operator();

    /// Records what the nemesis does, if this runtime's event log does not know it anyway.
    default void log(FaultEvent event) {}

    default Optional<Network> network() {
        return Optional.empty();
    }

    default Optional<Machines> machines() {
        return Optional.empty();
    }

    /// Applies a rule to the commands that clients send to the targets.
    Effect addClientFault(ClientFaultRule rule, Target target);
}
