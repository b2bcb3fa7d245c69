package hearsay.simulations.simulator.judge.history;

import hearsay.simulations.simulator.judge.history.RequestFailure.Kind;
import java.util.Optional;

/// A request of the application, including its retries and its WAIT.
///
/// @param operation the command as it was sent. If it never was, both its times are
///   [Operation#NEVER]
/// @param deadlineNanos when the application stops waiting, counted from `dueNanos`
/// @param endNanos when the application got its result; [Operation#NEVER] if it was not sent
/// @param outcome that of the operation, or the failure of its WAIT
/// @param count the number of requests that this one stands for; 1 if it was sent
public record Request(
        Operation operation,
        long dueNanos,
        long deadlineNanos,
        long endNanos,
        OperationOutcome outcome,
        long count) {

    /// The outcome of a request for which the application's queue had no room.
    public static final OperationOutcome DROPPED =
            new OperationOutcome.Refused(RequestFailure.of(Kind.DROPPED, "dropped"));

    /// The outcome of a request whose client could not connect in time.
    public static final OperationOutcome UNCONNECTED =
            new OperationOutcome.Refused(RequestFailure.of(Kind.REPORTED, "no connection"));

    /// The outcome of a write that fewer replicas had than its WAIT asked for.
    public static final OperationOutcome UNCONFIRMED =
            new OperationOutcome.Unknown(
                    RequestFailure.of(Kind.UNCONFIRMED, "WAIT did not confirm it"));

    public long sentNanos() {
        return operation.invokedNanos();
    }

    public boolean wasSent() {
        return sentNanos() != Operation.NEVER;
    }

    /// Returns whether it counts as available: it was served, and by its deadline.
    public boolean succeeded() {
        return outcome.isServed() && endNanos <= deadlineNanos;
    }

    public boolean writes() {
        return operation.call().writes();
    }

    /// Returns whether the run ended before the request had a result.
    public boolean isUnfinished() {
        return failedAs(Kind.UNFINISHED);
    }

    /// Returns Redis' error code, or a lower-case name for an error without one; "" for a success.
    public String error() {
        if (outcome.isServed()) return "";
        if (failedAs(Kind.DROPPED)) return "dropped";
        if (failedAs(Kind.UNCONFIRMED)) return "unconfirmed";
        if (!wasSent() && isUnfinished()) return "unsent";
        if (!(outcome instanceof OperationOutcome.Refused(var failure))) return "no reply";
        return failure.errorCode().isEmpty() ? "no connection" : failure.errorCode();
    }

    private boolean failedAs(Kind kind) {
        return failure().filter(failure -> failure.kind() == kind).isPresent();
    }

    private Optional<RequestFailure> failure() {
        return switch (outcome) {
            case OperationOutcome.Ok _ -> Optional.empty();
            case OperationOutcome.Refused(var failure) -> Optional.of(failure);
            case OperationOutcome.Unknown(var failure) -> Optional.of(failure);
        };
    }
}
