package hearsay.simulations.clients.run;

import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.clients.driver.Call;
import hearsay.simulations.clients.servers.Mark;
import hearsay.simulations.clients.verdict.Judgement;
import java.util.List;

/// A cell's verdict, with the material for its page.
///
/// @param version the version that the library reported; empty if it did not connect
/// @param faultAt the time of the first fault; for a client that never started, the end of its run
/// @param driverOutput the end of the driver's standard error
public record CellResult(
        Cell cell,
        Judgement judgement,
        String version,
        long faultAt,
        List<Mark> marks,
        List<Call> calls,
        List<LoggedCommand> log,
        String driverOutput) {

    static CellResult withoutRun(Cell cell, Judgement judgement) {
        return new CellResult(cell, judgement, "", 0, List.of(), List.of(), List.of(), "");
    }

    /// Returns this result for a cell that runs the same configuration.
    CellResult copyFor(Cell other) {
        return new CellResult(other, judgement, version, faultAt, marks, calls, log, driverOutput);
    }
}
