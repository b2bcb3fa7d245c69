package hearsay.simulations.testkit.group;

import hearsay.node.fault.ApplicationTraffic;
import hearsay.simulations.testkit.hosting.CommandRecord;
import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.TestDoubt;
import java.util.List;
import java.util.Optional;

/// The connections and commands that a client fault has hit.
record ClientFaultWatch(ApplicationTraffic.Window hits) implements FaultWatch {
    @Override
    public List<String> connections() {
        return hits.connections().stream()
                .map(ApplicationTraffic.Connection::address)
                .distinct()
                .toList();
    }

    @Override
    public List<CommandRecord> commands() {
        return hits.commands().stream().map(GroupClientFaults::toRecord).toList();
    }

    @Override
    public Optional<TestDoubt> doubt() {
        return Optional.empty();
    }
}
