package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.time.Duration;
import java.util.List;

/// A [ClientFault] that is in force until it is ended, its nodes are healed or the test ends.
public final class InjectedFault implements AutoCloseable {

    private final NodeGroup group;
    private final long id;

    InjectedFault(NodeGroup group, long id) {
        this.group = group;
        this.id = id;
    }

    /// Returns the ID that [LoggedCommand#faultId] refers to.
    public long id() {
        return id;
    }

    /// Returns the number of matches, including those skipped or spared by the probability.
    public long matched() {
        return group.clientFault(id).matched();
    }

    /// Returns the number of hits.
    public long applied() {
        return group.clientFault(id).applied();
    }

    /// Waits until the fault has hit so many times.
    ///
    /// @throws ClusterTimeout if that does not happen in time
    public InjectedFault awaitApplied(long hits) {
        return awaitApplied(hits, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitApplied(long)], with another timeout than 30 seconds.
    public InjectedFault awaitApplied(long hits, Duration timeout) {
        Nodes.translateTimeout(() -> group.awaitClientFault(id, hits, Nodes.checkTimeout(timeout)));
        return this;
    }

    /// Ends the fault. Held traffic is delivered, and connections that have lost a reply are
    /// closed.
    public void end() {
        group.removeClientFault(id);
    }

    /// Same as [#end].
    @Override
    public void close() {
        end();
    }

    @Override
    public String toString() {
        return group.clientFault(id).text();
    }

    /// Returns the `ip:port` of the application's connections that the fault has affected.
    public List<String> connections() {
        return ((FaultWatch.Source) group).watchClientFault(id).connections();
    }

    /// Returns the application's commands that the fault has affected, among the first 1,000.
    public List<LoggedCommand> commands() {
        return ((FaultWatch.Source) group)
                .watchClientFault(id).commands().stream().map(LoggedCommand::of).toList();
    }
}
