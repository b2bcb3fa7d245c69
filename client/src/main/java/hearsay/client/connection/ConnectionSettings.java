package hearsay.client.connection;

import java.util.function.Consumer;

/// Settings shared by all connections of a client.
///
/// @param protocol the RESP version, 2 or 3; 3 is negotiated with HELLO
/// @param username "" for the default user
/// @param password "" for none
/// @param name the connection name shown by CLIENT LIST, "" for none
/// @param library the library name sent with CLIENT SETINFO, "" for none; Redis before 7.2 rejects
///   the command, which is harmless
/// @param libraryVersion the library version sent with CLIENT SETINFO, "" for none
/// @param connectTimeoutMillis timeout for establishing TCP and, if enabled, TLS
/// @param commandTimeoutMillis timeout from sending a request to its reply; blocking commands use a
///   different one
/// @param inFlightMax maximum number of unanswered requests per connection
/// @param ownMax maximum number of dedicated connections per node
/// @param onPush receives push messages on the connection's thread; must not block
public record ConnectionSettings(
        int protocol,
        String username,
        String password,
        String name,
        String library,
        String libraryVersion,
        int connectTimeoutMillis,
        long commandTimeoutMillis,
        int inFlightMax,
        int ownMax,
        Consumer<Reply.Push> onPush) {

    /// Default settings: RESP3, no authentication, a 1 s connect timeout and a 2 s command timeout.
    public static final ConnectionSettings DEFAULT =
            new ConnectionSettings(3, "", "", "", "", "", 1_000, 2_000, 1 << 18, 64, _ -> {});

    public ConnectionSettings {
        if (protocol != 2 && protocol != 3)
            throw new IllegalArgumentException("protocol must be 2 or 3, but was " + protocol);
        if (connectTimeoutMillis < 1 || commandTimeoutMillis < 1 || inFlightMax < 1 || ownMax < 1)
            throw new IllegalArgumentException("limits must be positive");
    }

    public ConnectionSettings withProtocol(int version) {
        return new ConnectionSettings(
                version,
                username,
                password,
                name,
                library,
                libraryVersion,
                connectTimeoutMillis,
                commandTimeoutMillis,
                inFlightMax,
                ownMax,
                onPush);
    }

    public ConnectionSettings withUser(String user, String newPassword) {
        return new ConnectionSettings(
                protocol,
                user,
                newPassword,
                name,
                library,
                libraryVersion,
                connectTimeoutMillis,
                commandTimeoutMillis,
                inFlightMax,
                ownMax,
                onPush);
    }

    public ConnectionSettings withName(String clientName) {
        return new ConnectionSettings(
                protocol,
                username,
                password,
                clientName,
                library,
                libraryVersion,
                connectTimeoutMillis,
                commandTimeoutMillis,
                inFlightMax,
                ownMax,
                onPush);
    }

    /// Returns a copy with the values that CLIENT LIST shows as `lib-name` and `lib-ver`.
    public ConnectionSettings withLibrary(String libraryName, String version) {
        return new ConnectionSettings(
                protocol,
                username,
                password,
                name,
                libraryName,
                version,
                connectTimeoutMillis,
                commandTimeoutMillis,
                inFlightMax,
                ownMax,
                onPush);
    }

    public ConnectionSettings withTimeouts(int connectMillis, long commandMillis) {
        return new ConnectionSettings(
                protocol,
                username,
                password,
                name,
                library,
                libraryVersion,
                connectMillis,
                commandMillis,
                inFlightMax,
                ownMax,
                onPush);
    }

    public ConnectionSettings withInFlightMax(int requests) {
        return new ConnectionSettings(
                protocol,
                username,
                password,
                name,
                library,
                libraryVersion,
                connectTimeoutMillis,
                commandTimeoutMillis,
                requests,
                ownMax,
                onPush);
    }

    public ConnectionSettings withOwnMax(int connections) {
        return new ConnectionSettings(
                protocol,
                username,
                password,
                name,
                library,
                libraryVersion,
                connectTimeoutMillis,
                commandTimeoutMillis,
                inFlightMax,
                connections,
                onPush);
    }

    public ConnectionSettings withPushes(Consumer<Reply.Push> listener) {
        return new ConnectionSettings(
                protocol,
                username,
                password,
                name,
                library,
                libraryVersion,
                connectTimeoutMillis,
                commandTimeoutMillis,
                inFlightMax,
                ownMax,
                listener);
    }
}
