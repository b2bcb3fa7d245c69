package hearsay.simulations.explain;

import hearsay.node.port.Log;
import hearsay.simulations.faults.syntax.FaultFormatter;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.LoggedLine;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import hearsay.simulations.simulator.judge.history.LostWrites;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.io.Serializable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The logs of a run on real servers, and what the simulator itself saw. Times are virtual
/// milliseconds.
///
/// @param logs each server's lines at the default level, by port
/// @param lineMillis the true time of each of those lines
/// @param faults the keywords of the injected faults
/// @param portsById the port of each node ID in the logs
record RunTruth(
        String name,
        long timeoutMillis,
        boolean isCluster,
        Map<String, List<String>> logs,
        Map<String, List<Long>> lineMillis,
        List<State> states,
        List<Mark> marks,
        List<String> faults,
        Map<String, String> portsById,
        long endMillis)
        implements Serializable {
    static final String HAS_SLOTS = "has-slots";
    static final String NO_SLOTS = "no-slots";

    private static final long serialVersionUID = 1L;
    private static final Pattern ID = Pattern.compile("I'm (\\w{40})");

    /// A node's state from some time on, from its own answers to the simulator's queries.
    record State(
            long millis,
            String node,
            ProcessCondition condition,
            boolean isMaster,
            String master,
            boolean isClusterOk)
            implements Serializable {
        boolean serves() {
            return condition == ProcessCondition.UP && isMaster && isClusterOk;
        }
    }

    /// An event of the simulator, such as a crash, or the acknowledgement of a write that was lost.
    record Mark(long millis, String node, String type) implements Serializable {}

    static RunTruth of(Scenario scenario, long seed, ServerProgram program) {
        RunResult run =
                SeedRuns.recorded(RealServers.apply(scenario, List.of(Optional.of(program))), seed);
        Map<String, List<String>> logs = new TreeMap<>();
        Map<String, List<Long>> times = new TreeMap<>();
        Map<String, String> ports = new TreeMap<>();
        run.eventLog()
                .serverLogs()
                .forEach((port, log) -> {
                    List<String> lines =
                            log.toString()
                                    .lines()
                                    .filter(line ->
                                            LoggedLine.parse(line)
                                                    .map(parsed ->
                                                            parsed.level()
                                                                            .compareTo(
                                                                                    Log.Level
                                                                                            .NOTICE)
                                                                    >= 0)
                                                    .orElse(true))
                                    .toList();
                    logs.put(port, lines);
                    times.put(
                            port,
                            trueTimes(
                                    lines,
                                    run.eventLog().entries().stream()
                                            .filter(entry ->
                                                    entry.isFrom(port) && entry.is(LogLine.TYPE))
                                            .toList()));
                    ID.matcher(log.toString())
                            .results()
                            .forEach(id -> ports.put(id.group(1), port));
                });
        List<State> states =
                run.beliefs().stateChanges().stream()
                        .map(change ->
                                new State(
                                        change.nanos() / 1_000_000,
                                        change.node(),
                                        change.state().condition(),
                                        change.state().isMaster(),
                                        change.state().master(),
                                        change.state().isClusterOk()))
                        .toList();
        return new RunTruth(
                "%s, seed %s, %s".formatted(scenario.name(), seed, program.describe()),
                scenario.world().topology().timeout().toMillis(),
                scenario.world().isCluster(),
                logs,
                times,
                states,
                marksOf(run),
                run.injectedFaults().stream()
                        .map(each -> FaultFormatter.keyword(each.fault()))
                        .distinct()
                        .toList(),
                ports,
                run.nanos() / 1_000_000);
    }

    private static List<Mark> marksOf(RunResult run) {
        List<Mark> marks = new ArrayList<>();
        for (var entry : run.eventLog().entries())
            if (entry.content() instanceof WorldEvent && !entry.is(WorldEvent.LOST_WRITE))
                marks.add(new Mark(entry.nanos() / 1_000_000, entry.source(), entry.type()));
        for (var write : LostWrites.of(run.history()))
            marks.add(
                    new Mark(
                            write.completedNanos() / 1_000_000,
                            write.node(),
                            WorldEvent.LOST_WRITE));
        for (var change : run.beliefs().beliefChanges()) {
            var belief = change.belief();
            if (belief != null && change.observer().equals(change.subject()))
                marks.add(
                        new Mark(
                                change.nanos() / 1_000_000,
                                change.subject(),
                                belief.slots().isEmpty() ? NO_SLOTS : HAS_SLOTS));
        }
        marks.sort(Comparator.comparingLong(Mark::millis));
        return marks;
    }

    /// A machine's clock may be wrong, or jump. Each line that is also in the event log gives its
    /// current error.
    private static List<Long> trueTimes(List<String> lines, List<EventLogEntry> entries) {
        Map<String, Deque<Long>> known = new HashMap<>();
        for (var entry : entries)
            known.computeIfAbsent(entry.text(), _ -> new ArrayDeque<>())
                    .add(entry.nanos() / 1_000_000);
        List<Long> times = new ArrayList<>();
        Long error = null;
        for (String text : lines) {
            var line =
                    LoggedLine.parse(text)
                            .filter(parsed -> parsed.clock() != LoggedLine.Clock.UTC_SECONDS)
                            .orElse(null);
            if (line == null) {
                times.add(times.isEmpty() ? 0 : times.getLast());
                continue;
            }
            Long exact = known.getOrDefault(line.text(), new ArrayDeque<>()).poll();
            if (exact != null) error = line.millis() - exact;
            if (error == null) error = line.millis();
            times.add(line.millis() - error);
        }
        return times;
    }

    List<State> statesOf(String node) {
        return states.stream().filter(state -> state.node.equals(node)).toList();
    }

    /// Returns the states that a node had at any time of a period.
    Stream<State> during(String node, long from, long to) {
        List<State> own = statesOf(node);
        return IntStream.range(0, own.size())
                .filter(i ->
                        (i == 0 || own.get(i).millis <= to)
                                && (i + 1 == own.size() || own.get(i + 1).millis >= from))
                .mapToObj(own::get);
    }

    boolean has(String node, long from, long to, String... types) {
        return marks.stream()
                .anyMatch(mark ->
                        mark.node.equals(node)
                                && mark.millis >= from
                                && mark.millis <= to
                                && List.of(types).contains(mark.type));
    }

    boolean hasSlots(String node, long millis) {
        return !isCluster
                || marks.reversed().stream()
                        .filter(mark ->
                                mark.node.equals(node)
                                        && mark.millis <= millis
                                        && mark.type.endsWith("-slots"))
                        .findFirst()
                        .filter(mark -> mark.type.equals(HAS_SLOTS))
                        .isPresent();
    }

    /// Returns the states in which a running replica has become a master with slots, each with its
    /// former master.
    List<State> promotions() {
        List<State> promotions = new ArrayList<>();
        Map<String, State> previous = new HashMap<>();
        for (State state : states) {
            State before = previous.put(state.node, state);
            if (before != null
                    && !before.isMaster
                    && state.isMaster
                    && hasSlots(state.node, state.millis)
                    && before.condition != ProcessCondition.DOWN
                    && before.condition != ProcessCondition.STARTING
                    && !has(
                            state.node,
                            state.millis - 200,
                            state.millis,
                            WorldEvent.RESTART,
                            WorldEvent.START))
                promotions.add(
                        new State(
                                state.millis,
                                state.node,
                                state.condition,
                                true,
                                before.master,
                                state.isClusterOk));
        }
        return promotions;
    }
}
