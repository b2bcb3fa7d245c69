package hearsay.simulations.simulator.output.report;

import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.Operation;
import java.util.Locale;

/// Formats an operation as one line: invocation and completion time, client, operation, and the
/// node that replied.
final class OperationFormatter {

    private OperationFormatter() {}

    static String of(Operation operation, ScenarioClock clock) {
        String completed =
                operation.completedNanos() == Operation.NEVER
                        ? "never"
                        : clock.formatMicros(operation.completedNanos());
        return String.format(
                        Locale.ROOT,
                        "%12s %12s  %-6s %s %s",
                        clock.formatMicros(operation.invokedNanos()),
                        completed,
                        operation.client() == Operation.READ_BACK
                                ? "after"
                                : "c" + operation.client(),
                        operation,
                        operation.node().isEmpty() ? "" : "(" + operation.node() + ")")
                .stripTrailing();
    }

    /// Formats an entry of the command log: time, node, client, outcome, fate of the reply, command
    /// and reply.
    static String of(LoggedCommand command) {
        return String.format(
                        Locale.ROOT,
                        "%9.3f  %s  %-21s %-12s %-9s %s → %s",
                        command.timeMillis() / 1e3,
                        command.node(),
                        command.address(),
                        command.outcome(),
                        command.delivery(),
                        String.join(" ", command.args()),
                        command.reply())
                .replaceAll("\\R", " ");
    }
}
