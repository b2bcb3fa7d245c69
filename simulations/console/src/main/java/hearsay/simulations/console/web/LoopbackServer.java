package hearsay.simulations.console.web;

import com.sun.net.httpserver.HttpServer;
import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;

/// Creates HTTP servers that listen only on the loopback interface.
public final class LoopbackServer {

    /// Settings of the JDK's HTTP server, which reads these properties on first use. By default it
    /// accepts any number of connections, never times out an incomplete request, and lets the body
    /// of a response wait up to 40 ms for the acknowledgement of its headers.
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "jdk.httpserver.maxConnections", "4000",
                    "sun.net.httpserver.maxReqTime", "10",
                    "sun.net.httpserver.nodelay", "true");

    private static final int MAX_PORT = 65_535;

    private LoopbackServer() {}

    /// @param port the value of the `--port` option; 0 for any free port
    /// @throws CommandFailedException if the port is taken or invalid
    public static HttpServer bind(int port) throws IOException {
        return bind(port, () -> create(port));
    }

    /// Binds a socket to the port.
    public interface Binder<T> {
        T bind() throws IOException;
    }

    /// Like [#bind(int)], for another kind of server.
    public static <T> T bind(int port, Binder<T> binder) throws IOException {
        if (port < 0 || port > MAX_PORT)
            throw new CommandFailedException(
                    "--port must be from 1 to %s, but was %s.".formatted(MAX_PORT, port));
        try {
            return binder.bind();
        } catch (BindException e) {
            boolean isTaken = !String.valueOf(e.getMessage()).contains("ermission");
            throw new CommandFailedException(
                    "Port %s %s. Choose another one with --port, or leave it out."
                            .formatted(port, isTaken ? "is taken" : "needs root privileges"));
        }
    }

    /// Binds the given port or, if that is taken, any free one.
    static HttpServer prefer(int port) throws IOException {
        try {
            return create(port);
        } catch (BindException _) {
            return create(0);
        }
    }

    private static HttpServer create(int port) throws IOException {
        SETTINGS.forEach(System.getProperties()::putIfAbsent);
        return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    }
}
