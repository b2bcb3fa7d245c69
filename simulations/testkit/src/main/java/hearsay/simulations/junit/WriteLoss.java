package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.CountedFaults;
import hearsay.simulations.testkit.hosting.FaultWatch;
import java.util.List;

/// The writes that a master accepts and that its replicas never get.
///
/// ```
/// var loss = primary.loseWrites();
/// jedis.set("order", "12");
/// assertEquals(1, loss.failover());
/// ```
///
/// The test fails if no write is lost, unless the fault is [#optional]. `heal()` cancels it.
public final class WriteLoss {

    private final CountedFaults.WriteLoss loss;
    private final ExpectedFaults.Expectation expectation;

    WriteLoss(CountedFaults.WriteLoss loss, ExpectedFaults.Expectation expectation) {
        this.loss = loss;
        this.expectation = expectation;
        expectation.setWatch(((FaultWatch.Watched) loss).watch());
    }

    /// Crashes the master, and returns when a replica has replaced it. The old master stays down.
    ///
    /// @return the number of writes that were lost; a transaction or script counts once
    /// @throws IllegalStateException if the nodes have been healed since the injection
    public long failover() {
        Nodes.translateTimeout(loss::failover);
        return loss.lost();
    }

    /// Allows the fault to lose no write.
    public WriteLoss optional() {
        expectation.makeOptional();
        return this;
    }

    /// Returns the `ip:port` of the application's connections that the fault has affected.
    public List<String> connections() {
        return ((FaultWatch.Watched) loss).watch().connections();
    }

    /// Returns the application's commands that the fault has affected, among the first 1,000.
    public List<LoggedCommand> commands() {
        return ((FaultWatch.Watched) loss)
                .watch().commands().stream().map(LoggedCommand::of).toList();
    }
}
