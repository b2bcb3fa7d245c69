package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Ports;
import hearsay.node.link.Links;
import java.time.Duration;
import java.util.Optional;

/// The settings in which client libraries differ, and which decide what a lost connection or a
/// failover does to an application.
///
/// @param name the client name, which client faults and the command log can match; "" for none
/// @param resend whether a command that may have been executed is sent again when its connection
///   breaks
/// @param socketTimeout how long a connection may be silent after a request before it is closed;
///   empty for no limit
/// @param address the address of a managed primary that reads are sent to
/// @param mode whether requests share a connection
/// @param library the library that a workload with `retry` imitates; empty for Hearsay's own client
/// @param namesIdealClient whether the scenario asks for Hearsay's own client by name
public record ConnectionOptions(
        String name,
        boolean resend,
        OnReadOnly onReadOnly,
        Optional<Duration> socketTimeout,
        Address address,
        Mode mode,
        Optional<LibraryOptions> library,
        boolean namesIdealClient) {

    public static final ConnectionOptions DEFAULT =
            new ConnectionOptions(
                    "",
                    false,
                    OnReadOnly.RETRY,
                    Optional.empty(),
                    Address.PRIMARY,
                    Mode.SHARED,
                    Optional.empty(),
                    false);

    /// The reaction to a READONLY error.
    public enum OnReadOnly {
        /// Keeps the connection and retries.
        RETRY,
        /// Closes the connection and retries on a new one.
        RECONNECT
    }

    /// The two addresses of a managed primary.
    public enum Address {
        PRIMARY,
        READER
    }

    /// The assignment of requests to connections.
    public enum Mode {
        /// A client pipelines all requests to a node on one connection.
        SHARED,
        /// A request takes an idle connection, or opens one if there is none.
        POOLED,
        /// A request opens a connection and closes it.
        PER_REQUEST
    }

    public ConnectionOptions {
        if (!name.matches("[!-~]*"))
            throw new IllegalArgumentException(
                    "name must be printable ASCII without spaces, but was '" + name + "'");
        if (socketTimeout.isPresent() && socketTimeout.get().toMillis() < 1)
            throw new IllegalArgumentException("socket-timeout must be at least 1ms, or off");
    }

    public boolean isShared() {
        return mode == Mode.SHARED;
    }

    public int poolSize() {
        return library.map(LibraryOptions::poolSize).orElse(LibraryOptions.UNBOUNDED_POOL);
    }

    public ConnectionOptions withPoolSize(int size) {
        var resized = library.map(options -> options.withPoolSize(size));
        return new ConnectionOptions(
                name, resend, onReadOnly, socketTimeout, address, mode, resized, namesIdealClient);
    }

    ConnectionSettings applyTo(ConnectionSettings settings) {
        return name.isEmpty() ? settings : settings.withName(name);
    }

    Ports applyTo(Ports ports) {
        Links links = ports.links();
        Optional<KeepAlive> keepAlive = library.flatMap(options -> options.kind().keepAlive());
        if (keepAlive.isPresent()) links = keepAlive.get().applyTo(links, ports.loop());
        if (onReadOnly == OnReadOnly.RECONNECT) links = new ReconnectOnReadOnly(links);
        if (socketTimeout.isPresent())
            links = new SocketTimeout(links, ports.loop(), socketTimeout.get().toNanos());
        return new Ports(links, ports.loop());
    }
}
