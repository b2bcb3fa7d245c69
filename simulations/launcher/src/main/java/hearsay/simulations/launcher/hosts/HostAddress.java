package hearsay.simulations.launcher.hosts;

import hearsay.gossip.model.Ip;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;

/// An agent's address. Joining machines use `port`, and Akka uses the next port.
///
/// @param ip a numeric IP address
record HostAddress(String ip, int port) {

    static final int DEFAULT_PORT = 7900;

    private static final int MAX_PORT = 65534;

    /// Short, because the remote kernel accepts connections even if the agent is busy.
    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

    /// Parses `10.0.0.1:7900`, `10.0.0.1` or `[::1]:7900`.
    ///
    /// @throws CommandFailedException if the text is not such an address
    static HostAddress parse(String text) {
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon >= 0 && (text.indexOf(':') == colon || text.startsWith("["));
        String host = hasPort ? text.substring(0, colon) : text;
        String ip = Ip.normalise(host.replaceFirst("^\\[(.*)]$", "$1"));
        int port = hasPort ? port(text.substring(colon + 1)) : DEFAULT_PORT;
        if (ip == null || port < 0)
            throw new CommandFailedException(
                    "'%s' is not an agent address; expected an IP address and a port, as in 10.0.0.1:%s"
                            .formatted(text, DEFAULT_PORT));
        return new HostAddress(ip, port);
    }

    /// Parses a port, returning -1 if it is invalid or leaves no room for the Akka port above it.
    private static int port(String text) {
        if (!text.matches("[0-9]{1,5}")) return -1;
        int port = Integer.parseInt(text);
        return port > 0 && port <= MAX_PORT ? port : -1;
    }

    int akkaPort() {
        return port + 1;
    }

    /// Returns the IP address as in a URI, where IPv6 needs brackets.
    String uriHost() {
        return ip.indexOf(':') < 0 ? ip : "[" + ip + "]";
    }

    /// Returns true if the agent's port accepts connections. Akka would only time out on a stopped
    /// agent.
    boolean isListening() {
        return findConnectError(port).isEmpty();
    }

    Optional<String> findConnectError(int somePort) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(ip, somePort), CONNECT_TIMEOUT_MILLIS);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// Returns the command that starts the agent at this address.
    String hostCommand() {
        return "%s host --bind %s --port %s"
                .formatted(ProgramName.NAME, ShellQuoting.quote(uriHost()), port);
    }

    boolean isLoopback() {
        return ip.startsWith("127.") || ip.equals("::1");
    }

    @Override
    public String toString() {
        return uriHost() + ":" + port;
    }
}
