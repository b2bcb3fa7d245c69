package hearsay.simulations.launcher.program;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Ports;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// Credentials and TLS settings for connecting to the nodes of a cluster.
///
/// @param user empty for the default user
/// @param password empty for none
/// @param tls empty for plain TCP
public record NodeAccess(String user, String password, Optional<TlsFiles> tls) {

    /// Access to nodes that require neither a password nor TLS.
    public static final NodeAccess NO_AUTH = new NodeAccess("", "", Optional.empty());

    /// Part of the AUTH error from a node that has no password. The error is ignored, as in
    /// redis-cli.
    private static final String NO_PASSWORD_ERROR = "without any password configured";

    /// Returns access with the password in REDISCLI_AUTH, if that is set.
    public static NodeAccess fromEnvironment() {
        String password = System.getenv("REDISCLI_AUTH");
        return password == null ? NO_AUTH : new NodeAccess("", password, Optional.empty());
    }

    /// Opens an authenticated connection.
    ///
    /// @param timeoutMillis for connecting and for each reply; 0 for no limit
    public RespConnection connect(String host, int port, int timeoutMillis) throws IOException {
        return connect(host, port, timeoutMillis, false);
    }

    /// @param isInternal true to exempt the connection from client faults and the command log. It
    ///   then starts with a marker, as [hearsay.node.fault.InternalLinks] describes.
    public RespConnection connect(String host, int port, int timeoutMillis, boolean isInternal)
            throws IOException {
        var connection =
                tls.isPresent()
                        ? RespConnection.connectTls(
                                tls.get().createSslContext(), host, port, timeoutMillis)
                        : RespConnection.to(host, port, timeoutMillis);
        try {
            if (isInternal) connection.markInternal();
            authenticate(connection);
            return connection;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    private void authenticate(RespConnection connection) throws IOException {
        if (password.isEmpty()) return;
        try {
            if (user.isEmpty()) connection.call("AUTH", password);
            else connection.call("AUTH", user, password);
        } catch (RespConnection.ErrorReplyException e) {
            if (!String.valueOf(e.getMessage()).contains(NO_PASSWORD_ERROR)) throw e;
        }
    }

    /// Returns the arguments with which MIGRATE logs in to its target.
    public List<String> migrateLogin() {
        if (password.isEmpty()) return List.of();
        return user.isEmpty() ? List.of("AUTH", password) : List.of("AUTH2", user, password);
    }

    /// Returns the client settings with these credentials applied.
    public ConnectionSettings applyTo(ConnectionSettings settings) {
        return password.isEmpty() ? settings : settings.withUser(user, password);
    }

    /// Returns the transport that clients open their connections with.
    ///
    /// @param loopName the name of their event loop thread
    public Ports ports(String loopName) {
        return tls.isPresent()
                ? NettyLoop.ports(loopName, tls.get().createSslContext())
                : NettyLoop.ports(loopName);
    }

    /// Omits the password.
    @Override
    public String toString() {
        return "as " + (user.isEmpty() ? "default" : user) + tls.map(t -> " " + t).orElse("");
    }
}
