package hearsay.simulations.simulator.judge.history;

import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Reply;
import hearsay.client.routing.RequestFailed;

/// The reason why a request did not succeed. Its message is for people, and no metric reads it.
///
/// @param errorCode that of Redis' last error reply; "" if the last error was no reply
public record RequestFailure(Kind kind, String errorCode, String message) {

    public enum Kind {
        /// The request ended with an error reply, a broken connection or a timeout.
        REPORTED,
        /// The write was executed, but WAIT returned too few replicas.
        UNCONFIRMED,
        /// The watched value of an optimistic transaction changed before it could be replaced.
        CONFLICT,
        /// The application's queue had no room, so the request was never sent.
        DROPPED,
        /// The client stopped before the request had a result.
        UNFINISHED
    }

    public static RequestFailure of(Kind kind, String message) {
        return new RequestFailure(kind, "", message);
    }

    public static RequestFailure of(Reply.Failure error) {
        return new RequestFailure(Kind.REPORTED, error.code(), error.text());
    }

    public static RequestFailure of(ConnectionFailure failure) {
        return new RequestFailure(
                Kind.REPORTED, failure.errorCode(), String.valueOf(failure.getMessage()));
    }

    public static RequestFailure of(RequestFailed failure) {
        return new RequestFailure(
                Kind.REPORTED, failure.errorCode(), String.valueOf(failure.getMessage()));
    }

    @Override
    public String toString() {
        return message;
    }
}
