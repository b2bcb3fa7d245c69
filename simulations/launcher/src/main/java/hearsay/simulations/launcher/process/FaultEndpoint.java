package hearsay.simulations.launcher.process;

import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A node, Sentinel or proxy that accepts the requests of [FaultControl].
///
/// @param port the port by which the user knows it
public record FaultEndpoint(int port, boolean isProxy, Connector connector) {

    private static final int TIMEOUT_MILLIS = 5_000;

    public interface Connector {
        RespConnection connect() throws IOException;
    }

    /// Returns the endpoint of a node of the cluster in a directory.
    public static FaultEndpoint of(LaunchedMember member, Path directory) {
        return new FaultEndpoint(
                member.port(),
                false,
                () -> {
                    if (member.machine().isEmpty()) requireRunning(member);
                    return member.connect(directory, TIMEOUT_MILLIS);
                });
    }

    /// Returns the endpoints of those nodes of a cluster that support client faults.
    public static List<FaultEndpoint> of(StateFile state, Path directory) {
        return state.members().stream()
                .filter(member -> member.kind().isHearsay())
                .map(member -> of(member, directory))
                .toList();
    }

    public static FaultEndpoint ofProxy(int controlPort) {
        return new FaultEndpoint(
                controlPort,
                true,
                () -> RespConnection.to("127.0.0.1", controlPort, TIMEOUT_MILLIS));
    }

    private static void requireRunning(LaunchedMember member) throws IOException {
        ProcessHandle process = member.process().orElseThrow(NotRunningException::new);
        if (Signal.isStopped(process)) throw new IOException("it is paused");
    }

    public List<String> call(String[] request) throws IOException {
        try (RespConnection connection = connector.connect()) {
            return connection.callForList(request);
        } catch (ErrorReplyException e) {
            String message = String.valueOf(e.getMessage());
            if (!message.startsWith("ERR unknown command")) throw e;
            throw new IOException("it was started without client faults; restart it", e);
        }
    }

    /// Sends a request to the endpoints that are running, and returns a sentence for each failure.
    public static List<String> callAll(List<FaultEndpoint> endpoints, String[] request) {
        List<String> failures = new ArrayList<>();
        for (FaultEndpoint endpoint : endpoints) {
            try {
                endpoint.call(request);
            } catch (NotRunningException _) {
                // It will start without faults and without a log.
            } catch (IOException e) {
                failures.add("Cannot reconfigure " + endpoint.describe(e));
            }
        }
        return failures;
    }

    /// Returns a sentence about a request that has failed.
    public String describe(IOException failure) {
        String reason = String.valueOf(failure.getMessage()).replaceFirst("^ERR ", "");
        return "%s: %s.".formatted(port, reason.replaceFirst("\\.$", ""));
    }

    /// The node's process has exited, and its faults and its command log with it.
    public static final class NotRunningException extends IOException {
        private static final long serialVersionUID = 1L;

        NotRunningException() {
            super("it is not running");
        }
    }
}
