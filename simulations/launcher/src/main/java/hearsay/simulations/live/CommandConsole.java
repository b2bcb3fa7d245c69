package hearsay.simulations.live;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.client.routing.Attempt;
import hearsay.client.routing.RequestSlot;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.Target;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.process.LaunchedMember;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/// Runs a command that was typed on the page, and reports each node that it went to.
///
/// The client's [Attempt] decides where a redirect leads. Where it would retry after a pause, the
/// error is shown instead. Each step has a connection of its own, so closing it ends a blocked
/// command.
///
/// @param members the only servers that the console contacts
record CommandConsole(Path directory, List<LaunchedMember> members, boolean isClusterMode) {
    private static final int TIMEOUT_SECONDS = 3;
    private static final int MAX_KILOBYTES = 64;
    private static final Pattern PROMPT = Pattern.compile("^\\uFEFF?\\s*([\\w.:\\[\\]-]*>\\s+)?");

    /// @param isAsking whether ASKING was sent first
    /// @param reply empty if none was read
    private record Step(LaunchedMember node, boolean isAsking, Optional<Reply> reply, String text) {
        JsonObject toJson() {
            String kind =
                    reply.map(value ->
                                    value instanceof Reply.Failure failure
                                            ? failure.code()
                                            : "reply")
                            .orElse("no reply");
            return new JsonObject()
                    .put("node", Integer.toString(node.port()))
                    .put("asking", isAsking)
                    .put("kind", kind)
                    .put("text", text);
        }
    }

    /// @param firstNode the port of the node to ask first
    /// @throws IllegalArgumentException if the command or the node is unusable; nothing was sent
    JsonObject run(String line, String firstNode) {
        List<byte[]> command = parse(line);
        OptionalInt slot = slotOf(command);
        var first =
                members.stream()
                        .filter(member -> firstNode.equals("" + member.port()))
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(
                                        "There is no node '" + firstNode + "'."));
        var attempt =
                new Attempt(
                        new Target.Anyone(null),
                        false,
                        RetryPolicy.DEFAULT,
                        Long.MAX_VALUE,
                        new SplittableRandom());
        var unused = attempt.on(Attempt.Event.Begin.BEGIN, 0);
        List<JsonObject> steps = new ArrayList<>();
        for (var step = Optional.of(send(first, false, command));
                step.isPresent();
                step = follow(attempt, step.get(), command)) steps.add(step.get().toJson());
        return new JsonObject()
                .put("slot", isClusterMode && slot.isPresent() ? slot.getAsInt() : null)
                .put("steps", steps);
    }

    private static List<byte[]> parse(String line) {
        String bytes = ByteStrings.of(PROMPT.matcher(line).replaceFirst(""));
        if (bytes.length() > MAX_KILOBYTES * 1024)
            throw new IllegalArgumentException(
                    "The command is longer than %s kB. Send it with redis-cli."
                            .formatted(MAX_KILOBYTES));
        List<String> words = ConfigTokenizer.split(bytes);
        if (words == null) throw new IllegalArgumentException("The command has unbalanced quotes.");
        if (words.isEmpty())
            throw new IllegalArgumentException("Type a command, such as GET greeting.");
        return words.stream().map(ByteStrings::toBytes).toList();
    }

    private static OptionalInt slotOf(List<byte[]> command) {
        try {
            return RequestSlot.of(command.toArray(byte[][]::new));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "This command needs a connection that stays open, but the console opens one for each command. Send it with redis-cli.",
                    e);
        }
    }

    /// Follows the redirect in a step's reply, if it has one that leads to a member.
    private Optional<Step> follow(Attempt attempt, Step last, List<byte[]> command) {
        if (last.reply.isEmpty()) return Optional.empty();
        var replied =
                new Attempt.Event.Replied(
                        new Endpoint(last.node.host(), last.node.port()), last.reply.get());
        for (var effect : attempt.on(replied, 0))
            if (effect instanceof Attempt.Effect.Send next
                    && next.target() instanceof Target.Exactly(var endpoint))
                return members.stream()
                        .filter(member -> member.port() == endpoint.port())
                        .findFirst()
                        .map(member -> send(member, next.asking(), command));
        return Optional.empty();
    }

    private Step send(LaunchedMember node, boolean isAsking, List<byte[]> command) {
        String outcome = "The command was not sent.";
        try (var connection =
                node.access(directory).connect(node.host(), node.port(), TIMEOUT_SECONDS * 1000)) {
            if (isAsking) connection.call("ASKING");
            outcome = "A blocked command is cancelled; any other may have been executed.";
            var reply = connection.exchange(command, MAX_KILOBYTES * 1024L);
            return new Step(
                    node,
                    isAsking,
                    reply,
                    reply.map(Reply::pretty)
                            .orElse(
                                    "The reply is longer than %s kB, and is not shown."
                                            .formatted(MAX_KILOBYTES)));
        } catch (IOException e) {
            String cause =
                    e instanceof SocketTimeoutException
                            ? "No reply came within %s s, so the console closed the connection."
                                    .formatted(TIMEOUT_SECONDS)
                            : "The connection failed: " + e.getMessage() + ".";
            return new Step(node, isAsking, Optional.empty(), cause + " " + outcome);
        }
    }
}
