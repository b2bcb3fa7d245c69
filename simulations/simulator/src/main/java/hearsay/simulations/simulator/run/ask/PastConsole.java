package hearsay.simulations.simulator.run.ask;

import hearsay.client.connection.Reply;
import hearsay.node.command.Commands;
import hearsay.node.dispatch.Flag;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.text.ReplyText;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.ask.CommandConsole.Route;
import hearsay.simulations.simulator.run.ask.CommandConsole.Step;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Asks a node of a simulation at a moment of its run. The seed is run again up to that moment, so
/// no command changes the run or a later reply.
///
/// A command comes from the node's own machine, and so passes any partition.
public final class PastConsole implements CommandConsole.Sender {
    private static final long POLL_NANOS = 20_000;

    /// Matches the commands without the flag `readonly` that change nothing either.
    private static final Pattern INSPECTION =
            Pattern.compile(
                    "(?i)(INFO|PING|ECHO|ROLE|TIME|LASTSAVE|COMMAND|PUBSUB|MEMORY|LATENCY|WAIT|WAITAOF"
                            + "|CLUSTER (NODES|INFO|SLOTS|SHARDS|LINKS|MYID|MYSHARDID|REPLICAS|SLAVES|KEYSLOT|COUNT\\S+|GET\\S+)"
                            + "|(CONFIG|SLOWLOG) (GET|LEN)|CLIENT (LIST|INFO|ID)|ACL (LIST|USERS|WHOAMI|GETUSER|LOG|CAT)"
                            + "|SENTINEL (MASTERS?|REPLICAS|SLAVES|SENTINELS|GET-\\S+|CKQUORUM|MYID))( .*)?");

    /// @param fault the fault that sends the command within the run; empty if the command only
    ///   reads or was refused
    public record Result(Route route, Optional<String> fault) {
        public JsonObject toJson() {
            return route.toJson().put("fault", fault.orElse(null));
        }
    }

    private final World world;
    private final Operator.Session session;

    private PastConsole(World world, Operator.Session session) {
        this.world = world;
        this.session = session;
    }

    /// @param moment a time since the scenario's start
    /// @param node the port of the node to ask first; empty for the first that is running
    /// @throws IllegalArgumentException if the moment, the command or the node is unusable
    public static Result ask(
            Scenario scenario, long seed, Duration moment, Optional<String> node, String line) {
        List<byte[]> command = CommandConsole.parse(line);
        Route route =
                ScenarioRun.start(
                        RunPlan.of(scenario, seed),
                        run ->
                                run.interrupt(
                                        moment,
                                        (world, testbed) -> {
                                            var ports =
                                                    world.processes().stream()
                                                            .map(Host::port)
                                                            .toList();
                                            var console =
                                                    new CommandConsole(
                                                            ports,
                                                            world.plan().isCluster(),
                                                            new PastConsole(
                                                                    world, testbed.openForViews()));
                                            return console.run(
                                                    line,
                                                    node.orElseGet(() -> firstRunning(world)));
                                        }));
        Step last = route.steps().getLast();
        boolean isAccepted =
                last.reply().filter(reply -> !(reply instanceof Reply.Failure)).isPresent();
        return new Result(
                route,
                Optional.of(toFault(last.port(), line))
                        .filter(_ -> isAccepted && !last.isAsking() && mayWrite(command)));
    }

    /// Returns the fault that sends a typed command to a node.
    public static String toFault(int port, String line) {
        return "send = %s, command = %s"
                .formatted(port, JsonObject.format(CommandConsole.withoutPrompt(line)));
    }

    private static String firstRunning(World world) {
        return world.processes().stream()
                .filter(host -> host.isUp() && !host.isPaused())
                .findFirst()
                .orElse(world.processes().getFirst())
                .name();
    }

    private static boolean mayWrite(List<byte[]> command) {
        var known = Commands.allVersions().find(command.getFirst(), 0, command.getFirst().length);
        return (known == null || !known.is(Flag.READONLY))
                && !INSPECTION.matcher(textOf(command)).matches();
    }

    private static String textOf(List<byte[]> command) {
        return command.stream()
                .map(word -> new String(word, StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining(" "));
    }

    @Override
    public Step send(int port, boolean isAsking, List<byte[]> command) {
        Host host = world.host(port);
        if (!host.isUp() || host.isPaused())
            return new Step(
                    port,
                    isAsking,
                    Optional.empty(),
                    "%s is %s at this moment."
                            .formatted(port, host.isUp() ? "paused or stalled" : "down"));
        if (isAsking) exchange(port, false, List.of("ASKING".getBytes(StandardCharsets.US_ASCII)));
        return exchange(port, isAsking, command);
    }

    private Step exchange(int port, boolean isAsking, List<byte[]> command) {
        List<Step> outcome = new ArrayList<>();
        session.send(
                port,
                command,
                reply -> {
                    String text = ReplyText.of(textOf(command), reply);
                    outcome.add(
                            text.length() > CommandConsole.MAX_KILOBYTES * 1024
                                    ? Step.tooLong(port, isAsking)
                                    : new Step(port, isAsking, Optional.of(reply), text));
                },
                reason ->
                        outcome.add(
                                new Step(
                                        port,
                                        isAsking,
                                        Optional.empty(),
                                        "No reply came: " + reason + ".")));
        while (outcome.isEmpty()) world.simulation().runUntil(world.nanos() + POLL_NANOS);
        return outcome.getFirst();
    }
}
