package hearsay.simulations.simulator.judge.invariant;

import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.history.RecordedCommands;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Checks in the command log that the chosen commands are not executed twice with the same
/// arguments. It sees what clients cannot: an execution whose reply was lost.
///
/// The `counters` workload sends the same INCR on purpose, so that command may be executed as often
/// as the workload has issued it. An unanswered INCR may never have run, which leaves room for
/// another to run twice. If clients resend, a count that relies on that room is undecided.
final class RunsOnce extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "runs-once",
                    "None of the chosen commands is executed again with the same arguments.");

    private static final long NANOS_PER_MILLI = 1_000_000;

    /// Matches an argument that the log has shortened, or that stands for the omitted ones.
    private static final Pattern SHORTENED =
            Pattern.compile("(?s).*…|\\(\\d+ more\\)|\\(redacted\\)");

    private record Request(List<String> keys, List<String> args) {}

    /// @param allowed how many executions the clients had asked for by then
    private record Repetition(List<LoggedCommand> executions, int allowed) {}

    private String undecidedReason = "";

    RunsOnce() {
        super(INVARIANT);
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        var recorded = history.commands().orElse(null);
        if (recorded == null || recorded.runsOnce().isEmpty()) {
            undecidedReason =
                    "the scenario names no commands; expected for instance invariants { runs-once { command = INCR } }";
            return;
        }
        try {
            check(findExecutions(recorded), history, recorded.clientsResend());
        } catch (IllegalStateException _) {
            undecidedReason = "the command log is full; raise command-log, or shorten the scenario";
        }
    }

    /// Groups the commands that were executed, or may have been, in the order of the log.
    private Map<Request, List<LoggedCommand>> findExecutions(RecordedCommands recorded) {
        var bySequence = new TreeMap<Long, LoggedCommand>();
        for (var filter : recorded.runsOnce()) {
            var found = recorded.log().find(filter).stream().filter(RunsOnce::mayHaveRun).toList();
            if (found.isEmpty())
                undecidedReason =
                        "no executed command matches %s %s"
                                .formatted(String.join(",", filter.commands()), filter.key())
                                .strip();
            for (var command : found) bySequence.put(command.sequence(), command);
        }
        Map<Request, List<LoggedCommand>> groups = new LinkedHashMap<>();
        for (var command : bySequence.values())
            groups.computeIfAbsent(requestOf(command), _ -> new ArrayList<>()).add(command);
        return groups;
    }

    private static Request requestOf(LoggedCommand command) {
        var args = new ArrayList<>(command.args());
        args.set(0, command.command());
        return new Request(command.keys(), args);
    }

    private static boolean mayHaveRun(LoggedCommand command) {
        return command.outcome() != LoggedCommand.Outcome.REJECTED
                && command.outcome() != LoggedCommand.Outcome.NOT_EXECUTED;
    }

    private void check(
            Map<Request, List<LoggedCommand>> groups, History history, boolean clientsResend) {
        List<Repetition> repetitions = new ArrayList<>();
        for (var commands : groups.values()) {
            examined(commands.size());
            if (commands.size() < 2) continue;
            if (commands.getFirst().args().stream().anyMatch(SHORTENED.asMatchPredicate())) {
                undecidedReason =
                        "the log shortens long arguments, so it cannot tell some %s commands apart"
                                .formatted(commands.getFirst().args().getFirst());
                continue;
            }
            long[] issuedMillis = issueTimes(commands.getFirst(), history, RunsOnce::isNotRefused);
            var executed =
                    commands.stream()
                            .filter(command -> command.outcome() == LoggedCommand.Outcome.EXECUTED)
                            .toList();
            var certain = findRepetitions(executed, issuedMillis);
            repetitions.addAll(certain);
            if (certain.isEmpty() && !findRepetitions(commands, issuedMillis).isEmpty())
                undecidedReason =
                        text(commands.getFirst())
                                + " was sent again, and the log does not show whether both were executed";
            if (!clientsResend) continue;
            long[] answeredMillis = issueTimes(commands.getFirst(), history, Operation::isOk);
            if (!findRepetitions(executed, answeredMillis).isEmpty())
                undecidedReason =
                        text(commands.getFirst())
                                + " was executed more often than it was acknowledged, and the log"
                                + " cannot tell an unanswered one from one that was sent again";
        }
        repetitions.sort(
                Comparator.comparingLong(repetition -> repetition.executions.getLast().sequence()));
        for (var repetition : repetitions) {
            var last = repetition.executions.getLast();
            reportViolation(
                    clock().toTimer(last.timeMillis() * NANOS_PER_MILLI),
                    Integer.toString(last.node()),
                    describe(repetition));
        }
        addMetric(MetricId.REPEATED_EXECUTIONS.of(repetitions.size()));
    }

    private static boolean isNotRefused(Operation operation) {
        return !(operation.outcome() instanceof OperationOutcome.Refused);
    }

    /// Returns when the `counters` workload issued this command, in ascending order. A retry does
    /// not count, because the application asked for one execution.
    private long[] issueTimes(
            LoggedCommand command, History history, Predicate<Operation> isCounted) {
        if (!command.command().equals("incr") || command.keys().isEmpty()) return new long[0];
        return Arrays.stream(history.positionsOf(command.keys().getFirst()))
                .mapToObj(history::get)
                .filter(operation -> operation.call() == ClientCall.INCR)
                .filter(isCounted)
                .mapToLong(operation -> clock().millis(operation.invokedNanos()))
                .sorted()
                .toArray();
    }

    private static List<Repetition> findRepetitions(
            List<LoggedCommand> executions, long[] issuedMillis) {
        List<Repetition> repetitions = new ArrayList<>();
        int issued = 0;
        for (int count = 1; count <= executions.size(); count++) {
            long millis = executions.get(count - 1).timeMillis();
            while (issued < issuedMillis.length && issuedMillis[issued] <= millis) issued++;
            int allowed = Math.max(1, issued);
            if (count - allowed > repetitions.size())
                repetitions.add(new Repetition(executions.subList(0, count), allowed));
        }
        return repetitions;
    }

    private static String describe(Repetition repetition) {
        var executions = repetition.executions;
        var last = executions.getLast();
        var before = executions.subList(0, executions.size() - 1).reversed();
        var earlier =
                before.stream()
                        .filter(command -> command.delivery() != LoggedCommand.Delivery.DELIVERED)
                        .findFirst()
                        .orElse(before.getFirst());
        String counts =
                repetition.allowed == 1
                        ? ""
                        : "; that makes %s executions for %s operations"
                                .formatted(executions.size(), repetition.allowed);
        return "%s was executed %s, and again %s%s"
                .formatted(text(last), place(earlier), place(last), counts);
    }

    private static String text(LoggedCommand command) {
        return String.join(" ", command.args());
    }

    private static String place(LoggedCommand command) {
        return String.format(
                Locale.ROOT,
                "on %s at %.3f s%s",
                command.node(),
                command.timeMillis() / 1e3,
                command.delivery() == LoggedCommand.Delivery.DELIVERED ? "" : " (reply lost)");
    }

    @Override
    InvariantResult verdict() {
        return isViolated() || undecidedReason.isEmpty()
                ? super.verdict()
                : new InvariantResult.Unknown(INVARIANT, undecidedReason);
    }
}
