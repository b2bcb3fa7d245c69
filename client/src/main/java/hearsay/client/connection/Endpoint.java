package hearsay.client.connection;

import hearsay.gossip.model.Address;
import org.jspecify.annotations.Nullable;

/// The address that a client connects to: a host name or IP address, and the client port.
///
/// @param host the host name or IP address; IPv6 addresses have no brackets
public record Endpoint(String host, int port) {

    public Endpoint {
        if (host.isEmpty()) throw new IllegalArgumentException("host must not be empty");
        if (port < 1 || port > 65535)
            throw new IllegalArgumentException("port must be from 1 to 65535, but was " + port);
    }

    /// Returns the plain TCP client endpoint of a node.
    public static Endpoint of(Address address) {
        return new Endpoint(
                address.ip().isEmpty() ? address.hostname() : address.ip(), address.port());
    }

    /// Parses `host:port`, splitting at the last colon, as in MOVED and ASK.
    ///
    /// @param defaultHost the host of the node that sent the text. It replaces an empty host, and
    ///   is the best guess for `?`, which means that a host name was requested but is unknown.
    /// @throws IllegalArgumentException if the text is not of this form
    public static Endpoint parse(String text, String defaultHost) {
        int colon = text.lastIndexOf(':');
        if (colon < 0) throw new IllegalArgumentException("expected host:port, but was " + text);
        var host = text.substring(0, colon);
        boolean hasHost = !host.isEmpty() && !host.equals("?");
        return new Endpoint(
                hasHost ? host : defaultHost, Integer.parseInt(text.substring(colon + 1)));
    }

    /// This and [#hashCode] are called for every request, and the generated methods are slower.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Endpoint that && port == that.port && host.equals(that.host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
