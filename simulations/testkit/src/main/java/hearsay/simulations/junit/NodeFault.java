package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.CountedFaults;
import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.time.Duration;
import java.util.List;

/// A fault of the scenario language that a test has injected. Unless it is [optional][#optional],
/// the test fails if it has no effect.
public final class NodeFault implements AutoCloseable {

    private final CountedFaults group;
    private final CountedFaults.TextFault fault;
    private final ExpectedFaults.Expectation expectation;

    NodeFault(CountedFaults group, String line, ExpectedFaults expected) {
        this.group = group;
        fault = Nodes.translateTimeout(() -> group.inject(line));
        expectation = expected.add(fault.text(), fault::hits, fault::whyNoHits);
        if (!fault.text().startsWith("heal"))
            expectation.setWatch(((FaultWatch.Watched) fault).watch());
    }

    /// Lets the test pass although the fault has had no effect.
    public NodeFault optional() {
        expectation.makeOptional();
        return this;
    }

    /// Returns the ports of the nodes that the target selected; for a failover, the new master.
    public List<Integer> ports() {
        return fault.ports();
    }

    /// Returns how many commands, messages, connections, file operations or nodes it has hit.
    public long applied() {
        return fault.hits();
    }

    /// Waits until the fault has hit so many times.
    ///
    /// @throws ClusterTimeout if that does not happen in time
    public NodeFault awaitApplied(long hits) {
        return awaitApplied(hits, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitApplied(long)], with another timeout than 30 seconds.
    public NodeFault awaitApplied(long hits, Duration timeout) {
        Nodes.translateTimeout(() -> group.awaitHits(fault, hits, Nodes.checkTimeout(timeout)));
        return this;
    }

    /// Ends the fault as its duration would: a crashed node starts, a partition heals, and so on.
    public void end() {
        Nodes.translateTimeout(fault::end);
    }

    /// Same as [#end].
    @Override
    public void close() {
        end();
    }

    @Override
    public String toString() {
        return fault.text();
    }

    /// Returns the `ip:port` of the application's connections that the fault has affected.
    public List<String> connections() {
        return ((FaultWatch.Watched) fault).watch().connections();
    }

    /// Returns the application's commands that the fault has affected, among the first 1,000.
    public List<LoggedCommand> commands() {
        return ((FaultWatch.Watched) fault)
                .watch().commands().stream().map(LoggedCommand::of).toList();
    }
}
