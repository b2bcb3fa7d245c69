package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import hearsay.simulations.simulator.judge.history.Attempts;
import hearsay.simulations.simulator.judge.history.Operation;
import org.jspecify.annotations.Nullable;

/// An executor of operations: a workload client, a stream reader or the final read-back.
interface OperationExecutor {

    /// The client's number in the history.
    int number();

    /// Returns the current time on the history's clock.
    long nanos();

    /// Returns the Redis client. Available only once it is connected.
    RedisClient redis();

    /// Returns the client for reads, which is [#redis] unless they go to a reader address.
    RedisClient reader();

    /// Returns the client that replaces [#redis] and [#reader] if a library is imitated, or null.
    default @Nullable LibraryClient library() {
        return null;
    }

    /// Returns the options for a command that is not idempotent.
    RequestOptions requestOptions();

    /// Returns the name of the node at the other end of a connection.
    String nodeName(Connection connection);

    /// Returns the number of replicas that WAIT must confirm for each write; 0 for no WAIT.
    default int waitReplicas() {
        return 0;
    }

    /// Returns whether a pending operation of this client uses WATCH.
    boolean isWatching();

    /// Records that WAIT has not confirmed the write at a position of the history.
    void onUnconfirmed(int position);

    default byte[][] waitCommand() {
        throw new IllegalStateException("no replica is waited for");
    }

    /// Schedules the next attempt of an operation, and returns false if there is to be none.
    ///
    /// @param mayRepeatEffect whether the failed attempt is a write that may have been executed
    default boolean tryScheduleRetry(int failures, boolean mayRepeatEffect, Runnable attempt) {
        return false;
    }

    default void write(Operation operation) {
        write(operation, null);
    }

    /// @param attempts null if the operation was not retried
    /// @return the position in the history
    int write(Operation operation, @Nullable Attempts attempts);

    /// Called when an operation has completed, including its WAIT if it has one.
    void onCompleted(PendingOperation operation);
}
