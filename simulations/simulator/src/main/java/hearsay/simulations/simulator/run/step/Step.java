package hearsay.simulations.simulator.run.step;

import hearsay.gossip.version.Release;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// An entry of `steps` in a scenario.
///
/// @param line its line in the file
public record Step(int line, Action action, Optional<KnownFailure> knownFailure) {

    public sealed interface Action {}

    public record Inject(ScheduledFault fault) implements Action {}

    /// Sends a command to each selected node.
    ///
    /// @param reply a glob pattern; if empty, any reply but an error will do
    /// @param within for how long the reply may take, and the command is repeated until it matches
    /// @param client the name of a connection of its own; "" for the shared one
    /// @param isPending whether the reply is left to a later step
    public record Send(
            NodeFilter nodes,
            Fault.Order command,
            Optional<String> reply,
            Duration within,
            String client,
            boolean isPending)
            implements Action {}

    /// Takes the next reply of a named client, which must match as that of a [Send].
    public record ExpectReply(String client, Optional<String> reply, Duration within)
            implements Action {}

    /// Checks that a named client receives nothing, and stays connected.
    public record NeverReply(String client, Duration duration) implements Action {}

    /// Writes another copy of the fixture to a master.
    ///
    /// @param tag the hash tag of its keys
    /// @param without the commands whose optional parts are left out
    public record WriteFixture(NodeFilter node, String tag, List<String> without)
            implements Action {
        public static final String KEYWORD = "write-fixture";
        public static final String DEFAULT_TAG = "b";
    }

    /// Checks that each selected node has all copies of the fixture as they were written.
    ///
    /// @param ttlDrift how much later a key may expire
    public record ExpectFixture(
            NodeFilter nodes, boolean hasFunctions, Duration ttlDrift, Duration within)
            implements Action {}

    /// Limits a test to some servers.
    ///
    /// @param releases empty for any real server
    public record Requires(Optional<ReleaseRanges> releases, String reason) implements Action {
        public static final String REAL_SERVER = "real-server";

        public boolean isMetBy(Release release, boolean isRealServer) {
            return releases.map(ranges -> ranges.contains(release)).orElse(isRealServer);
        }

        public String describe() {
            return "The test needs %s. %s"
                    .formatted(releases.map(ReleaseRanges::text).orElse("a real server"), reason);
        }
    }

    /// @param saves the field whose value each name receives
    public record Expect(
            OccurrencePattern pattern, Duration within, SortedMap<String, String> saves)
            implements Action {}

    public record Never(OccurrencePattern pattern, Duration duration) implements Action {}

    public record Wait(Duration duration) implements Action {}

    /// Begins several `expect` and `never` steps at once, and ends with the last.
    public record AnyOrder(List<Step> steps) implements Action {}

    /// Returns the steps of a group, or else this one.
    public Stream<Step> flatten() {
        return action instanceof AnyOrder(var steps) ? steps.stream() : Stream.of(this);
    }

    public Optional<OccurrencePattern> pattern() {
        return switch (action) {
            case Expect expect -> Optional.of(expect.pattern());
            case Never never -> Optional.of(never.pattern());
            default -> Optional.empty();
        };
    }

    /// Returns whether the step states something about the servers.
    public boolean isCheck() {
        return pattern().isPresent()
                || action instanceof ExpectReply
                || action instanceof ExpectFixture
                || action instanceof NeverReply
                || (action instanceof Send send && send.reply().isPresent());
    }

    /// Returns the longest time that the step waits.
    public Duration timeLimit() {
        return switch (action) {
            case Inject _ -> Duration.ZERO;
            case Requires _ -> Duration.ZERO;
            case Send send -> send.within();
            case WriteFixture _ -> Duration.ZERO;
            case ExpectFixture expect -> expect.within();
            case ExpectReply expect -> expect.within();
            case NeverReply never -> never.duration();
            case Expect expect -> expect.within();
            case Never never -> never.duration();
            case Wait(var duration) -> duration;
            case AnyOrder(var steps) ->
                    steps.stream()
                            .map(Step::timeLimit)
                            .max(Comparator.naturalOrder())
                            .orElseThrow();
        };
    }

    /// Returns this step as releases up to 6e5424234 meant it in a saved run. They saved `any
    /// replica` as `all replicas`, which one event or message met.
    public Step withAnyForAll() {
        if (action instanceof AnyOrder(var steps))
            return new Step(
                    line,
                    new AnyOrder(steps.stream().map(Step::withAnyForAll).toList()),
                    knownFailure);
        if (!(action instanceof Expect(var old, var within, var saves)) || old.isView())
            return this;
        var pattern =
                new OccurrencePattern(
                        old.name(),
                        old.nodes().withAnyForAll(),
                        old.others().map(NodeFilter::withAnyForAll),
                        old.conditions());
        return new Step(line, new Expect(pattern, within, saves), knownFailure);
    }

    /// @param isPort tells the ports of the world from other numbers in a reply
    public Step shiftPorts(int offset, IntPredicate isPort) {
        UnaryOperator<String> shift =
                text ->
                        Pattern.compile("(?<!MOVED |ASK )\\b\\d{4,5}\\b")
                                .matcher(text)
                                .replaceAll(match -> {
                                    int number = Integer.parseInt(match.group());
                                    return Integer.toString(
                                            isPort.test(number) ? number + offset : number);
                                });
        return new Step(
                line,
                switch (action) {
                    case Inject(var fault) -> new Inject(fault.shiftPorts(offset));
                    case Send(
                                    var nodes,
                                    var command,
                                    var reply,
                                    var within,
                                    var client,
                                    var isPending) ->
                            new Send(
                                    nodes.shiftPorts(offset),
                                    command.shiftPorts(offset),
                                    reply.map(shift),
                                    within,
                                    client,
                                    isPending);
                    case ExpectReply(var client, var reply, var within) ->
                            new ExpectReply(client, reply.map(shift), within);
                    case WriteFixture(var node, var tag, var without) ->
                            new WriteFixture(node.shiftPorts(offset), tag, without);
                    case ExpectFixture(var nodes, var hasFunctions, var ttlDrift, var within) ->
                            new ExpectFixture(
                                    nodes.shiftPorts(offset), hasFunctions, ttlDrift, within);
                    case NeverReply never -> never;
                    case Requires requires -> requires;
                    case Expect(var pattern, var within, var saves) ->
                            new Expect(pattern.shiftPorts(offset, shift), within, saves);
                    case Never(var pattern, var duration) ->
                            new Never(pattern.shiftPorts(offset, shift), duration);
                    case Wait wait -> wait;
                    case AnyOrder(var steps) ->
                            new AnyOrder(
                                    steps.stream()
                                            .map(step -> step.shiftPorts(offset, isPort))
                                            .toList());
                },
                knownFailure);
    }
}
