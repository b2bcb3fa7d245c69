package hearsay.simulations.simulator.judge.history;

/// A client request and its outcome.
///
/// @param client the client's number; a client has one operation in flight at a time, unless it
///   pipelines. [#READ_BACK] is a separate client
/// @param argument see [ClientCall]; 0 if the call has none
/// @param invokedNanos when the client sent it, in virtual time
/// @param completedNanos when the reply arrived; [#NEVER] if none did
/// @param node the name of the node that replied; "" if none did
public record Operation(
        int client,
        String key,
        ClientCall call,
        long argument,
        long invokedNanos,
        long completedNanos,
        OperationOutcome outcome,
        String node) {

    public static final long NEVER = Long.MAX_VALUE;

    /// The client that performs the final reads once the cluster is quiescent.
    public static final int READ_BACK = -1;

    public Operation {
        if (completedNanos < invokedNanos) {
            throw new IllegalArgumentException(
                    "completed at %s, before it was invoked at %s"
                            .formatted(completedNanos, invokedNanos));
        }
    }

    /// Returns whether the client received a successful reply.
    public boolean isOk() {
        return outcome instanceof OperationOutcome.Ok;
    }

    /// Formats the operation as `SET balance 17 → OK`.
    @Override
    public String toString() {
        var text = new StringBuilder(call.name()).append(' ').append(key);
        if (argument != 0 || call.writes()) text.append(' ').append(argument);
        return text.append(" → ")
                .append(
                        switch (outcome) {
                            case OperationOutcome.Ok(var answer) -> answer.toString();
                            case OperationOutcome.Refused(var error) -> "refused: " + error;
                            case OperationOutcome.Unknown(var reason) -> "unknown: " + reason;
                        })
                .toString();
    }

    /// Returns the sum that an increment got as its reply; 0 if it got none.
    public long sum() {
        return outcome instanceof OperationOutcome.Ok(RedisReply.Number(long sum)) ? sum : 0;
    }
}
