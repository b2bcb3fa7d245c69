package hearsay.simulations.simulator.run.ask;

import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.client.routing.Attempt;
import hearsay.client.routing.RequestSlot;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.Target;
import hearsay.node.config.ByteStrings;
import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.console.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/// Runs a typed command, and reports each node that it went to.
///
/// The client's [Attempt] decides where a redirect leads. Where it would retry after a pause, the
/// error is shown instead.
///
/// @param ports the only nodes that the console contacts
public record CommandConsole(List<Integer> ports, boolean isClusterMode, Sender sender) {
    public static final int MAX_KILOBYTES = 64;

    private static final Pattern PROMPT = Pattern.compile("^\\uFEFF?\\s*([\\w.:\\[\\]-]*>\\s+)?");

    @FunctionalInterface
    public interface Sender {
        /// @param isAsking whether to send ASKING first
        Step send(int port, boolean isAsking, List<byte[]> command);
    }

    /// @param reply empty if none was read
    /// @param text the reply as redis-cli prints it, or the reason why there is none
    public record Step(int port, boolean isAsking, Optional<Reply> reply, String text) {
        public static Step tooLong(int port, boolean isAsking) {
            return new Step(
                    port,
                    isAsking,
                    Optional.empty(),
                    "The reply is longer than %s kB, and is not shown.".formatted(MAX_KILOBYTES));
        }

        JsonObject toJson() {
            String kind =
                    reply.map(value ->
                                    value instanceof Reply.Failure failure
                                            ? failure.code()
                                            : "reply")
                            .orElse("no reply");
            return new JsonObject()
                    .put("node", Integer.toString(port))
                    .put("asking", isAsking)
                    .put("kind", kind)
                    .put("text", text);
        }
    }

    /// The way of a command through the nodes.
    ///
    /// @param slot empty without cluster mode, and for a command without a key
    public record Route(OptionalInt slot, List<Step> steps) {
        public JsonObject toJson() {
            return new JsonObject()
                    .put("slot", slot.isPresent() ? slot.getAsInt() : null)
                    .put("steps", steps.stream().map(Step::toJson).toList());
        }
    }

    /// @param firstNode the port of the node to ask first
    /// @throws IllegalArgumentException if the command or the node is unusable; nothing was sent
    public Route run(String line, String firstNode) {
        List<byte[]> command = parse(line);
        OptionalInt slot = slotOf(command);
        int first =
                ports.stream()
                        .filter(port -> firstNode.equals("" + port))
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
                        new SplittableRandom(0));
        var _ = attempt.on(Attempt.Event.Begin.BEGIN, 0);
        List<Step> steps = new ArrayList<>();
        for (var step = Optional.of(sender.send(first, false, command));
                step.isPresent();
                step = follow(attempt, step.get(), command)) steps.add(step.get());
        return new Route(isClusterMode ? slot : OptionalInt.empty(), steps);
    }

    /// Removes the prompt that a line has if it was copied from redis-cli.
    static String withoutPrompt(String line) {
        return PROMPT.matcher(line).replaceFirst("").strip();
    }

    static List<byte[]> parse(String line) {
        String bytes = ByteStrings.of(withoutPrompt(line));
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

    /// Follows the redirect in a step's reply, if it has one that leads to a known node.
    private Optional<Step> follow(Attempt attempt, Step last, List<byte[]> command) {
        if (last.reply.isEmpty()) return Optional.empty();
        var replied =
                new Attempt.Event.Replied(new Endpoint("localhost", last.port), last.reply.get());
        for (var effect : attempt.on(replied, 0))
            if (effect instanceof Attempt.Effect.Send next
                    && next.target() instanceof Target.Exactly(var endpoint)
                    && ports.contains(endpoint.port()))
                return Optional.of(sender.send(endpoint.port(), next.asking(), command));
        return Optional.empty();
    }
}
