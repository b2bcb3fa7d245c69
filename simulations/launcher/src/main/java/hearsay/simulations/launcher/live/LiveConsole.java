package hearsay.simulations.launcher.live;

import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.simulator.run.ask.CommandConsole;
import hearsay.simulations.simulator.run.ask.CommandConsole.Step;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Sends the commands of the console to launched nodes. Each step has a connection of its own, so
/// closing it ends a blocked command.
record LiveConsole(Path directory, List<LaunchedMember> members) implements CommandConsole.Sender {
    private static final int TIMEOUT_SECONDS = 3;

    static CommandConsole of(Path directory, List<LaunchedMember> members, boolean isClusterMode) {
        return new CommandConsole(
                members.stream().map(LaunchedMember::port).toList(),
                isClusterMode,
                new LiveConsole(directory, members));
    }

    @Override
    public Step send(int port, boolean isAsking, List<byte[]> command) {
        var node =
                members.stream().filter(member -> member.port() == port).findFirst().orElseThrow();
        String outcome = "The command was not sent.";
        try (var connection =
                node.access(directory).connect(node.host(), port, TIMEOUT_SECONDS * 1000)) {
            if (isAsking) connection.call("ASKING");
            outcome = "A blocked command is cancelled; any other may have been executed.";
            var reply = connection.exchange(command, CommandConsole.MAX_KILOBYTES * 1024L);
            return reply.isPresent()
                    ? new Step(port, isAsking, reply, reply.get().pretty())
                    : Step.tooLong(port, isAsking);
        } catch (IOException e) {
            String cause =
                    e instanceof SocketTimeoutException
                            ? "No reply came within %s s, so the console closed the connection."
                                    .formatted(TIMEOUT_SECONDS)
                            : "The connection failed: " + e.getMessage() + ".";
            return new Step(port, isAsking, Optional.empty(), cause + " " + outcome);
        }
    }
}
