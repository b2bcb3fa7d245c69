package hearsay.client.routing;

import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Reply;
import org.jspecify.annotations.Nullable;

/// The kinds of error that keep a request from being served: an error reply sent instead of
/// executing it, or a connection failure.
///
/// Source: Redis Cluster specification, "Redirection and resharding"; the error codes are those of
/// Redis.
public enum ErrorKind {
    /// The slot has another master.
    MOVED,
    /// The slot is migrating, and this key has already moved.
    ASK,
    /// The slot is migrating, and only some of the keys have moved.
    TRYAGAIN,
    /// Some slots have no master.
    CLUSTERDOWN,
    /// The node is loading its data from disk.
    LOADING,
    /// The replica has lost its master and does not serve stale data.
    MASTERDOWN,
    /// A write was sent to a replica.
    READONLY,
    /// A blocked client was released because its node is no longer a master.
    UNBLOCKED,
    CONNECT,
    AUTHENTICATION,
    HANDSHAKE,
    BROKEN,
    TIMEOUT,
    MALFORMED,
    OVERLOAD;

    /// Classifies an error reply. Returns null for errors that the caller must handle.
    static @Nullable ErrorKind of(Reply.Failure error) {
        return switch (error.code()) {
            case "MOVED" -> MOVED;
            case "ASK" -> ASK;
            case "TRYAGAIN" -> TRYAGAIN;
            case "CLUSTERDOWN" -> CLUSTERDOWN;
            case "LOADING" -> LOADING;
            case "MASTERDOWN" -> MASTERDOWN;
            case "READONLY" -> READONLY;
            // UNBLOCKED is also the reply after CLIENT UNBLOCK, and that error must reach the
            // caller.
            case "UNBLOCKED" -> error.text().contains("instance state changed") ? UNBLOCKED : null;
            default -> null;
        };
    }

    /// Classifies a connection failure. Returns null if the client itself was closed.
    static @Nullable ErrorKind of(ConnectionFailure failure) {
        return switch (failure.kind()) {
            case CONNECT -> CONNECT;
            case AUTHENTICATION -> AUTHENTICATION;
            case HANDSHAKE -> HANDSHAKE;
            case BROKEN -> BROKEN;
            case TIMEOUT -> TIMEOUT;
            case MALFORMED -> MALFORMED;
            case OVERLOAD -> OVERLOAD;
            case CLOSED -> null;
        };
    }
}
