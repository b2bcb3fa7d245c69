package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.ClusterGroup;
import hearsay.simulations.testkit.hosting.NodeGroup;
import java.time.Duration;

/// A fault on cluster bus messages, active until it is ended or the cluster is healed. Created by a
/// [BusRoute].
public final class BusFault {

    private final ClusterGroup.BusFault fault;

    private final ExpectedFaults.Expectation expectation;

    BusFault(ClusterGroup.BusFault fault, ExpectedFaults.Expectation expectation) {
        this.fault = fault;
        this.expectation = expectation;
    }

    /// Allows the fault to match no message. Otherwise that fails the test.
    public BusFault optional() {
        expectation.makeOptional();
        return this;
    }

    /// Returns the number of messages matched so far.
    public int caught() {
        return fault.caught();
    }

    /// Waits until the fault has matched the given number of messages.
    ///
    /// @throws ClusterTimeout if that does not happen in time
    public BusFault awaitCaught(int count) {
        return awaitCaught(count, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitCaught(int)], with another timeout than 30 seconds.
    public BusFault awaitCaught(int count, Duration timeout) {
        Nodes.translateTimeout(() -> fault.awaitCaught(count, Nodes.checkTimeout(timeout)));
        return this;
    }

    /// Ends the fault, so that messages pass again.
    public void end() {
        fault.end();
    }
}
