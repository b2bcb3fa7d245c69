package hearsay.simulations.clients.judge;

import hearsay.node.fault.LoggedCommand;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.simulations.clients.driver.Call;
import hearsay.simulations.clients.driver.Order;
import hearsay.simulations.clients.load.Load;
import hearsay.simulations.clients.situation.ClientWorkload;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.TimedFault;
import hearsay.simulations.clients.verdict.Finding;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.text.Durations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/// Compares each write's executions in the command log with what the application was told.
final class WriteJudge {

    /// Allowance for a command that left before its call failed, but that a busy server read later.
    private static final long LATE_ON_NEW_CONNECTION_MILLIS = 1_000;

    private static final long LATE_ON_OLD_CONNECTION_MILLIS = 5_000;

    /// Separates the clients that follow the Sentinels, which takes up to 5 s, from those that stay
    /// until the old master is demoted, which takes 8 s or more.
    private static final long STALE_MILLIS = 7_000;

    /// The time in which a command reaches its server unless the machine is overloaded.
    private static final long PROMPT_MILLIS = 50;

    /// Matches errors that a busy machine can cause, whatever the server answered.
    private static final Pattern TIMEOUT = Pattern.compile("(?i)time ?out|timed ?out");

    private static final Pattern REDIRECTION = Pattern.compile("^(MOVED|ASK) ");

    private final Evidence evidence;
    private final ConnectionStates states;
    private final List<Call> calls;
    private final Map<String, List<LoggedCommand>> entriesByAmount = new HashMap<>();

    WriteJudge(Evidence evidence) {
        this.evidence = evidence;
        states = new ConnectionStates(evidence.log());
        calls = evidence.calls().stream().filter(call -> !call.order().writes().isEmpty()).toList();
        for (LoggedCommand entry : evidence.log())
            entriesByAmount
                    .computeIfAbsent(entry.args().getLast(), _ -> new ArrayList<>())
                    .add(entry);
    }

    void judge(Assessment assessment) {
        List<Call> before =
                calls.stream().filter(call -> call.sentAt() < evidence.faultAt()).toList();
        List<Call> after = calls.subList(before.size(), calls.size());
        // A driver for an old library may leave out the user.
        boolean hasUser =
                before.stream()
                        .flatMap(call -> executions(call).stream())
                        .anyMatch(entry -> entry.user().equals(evidence.user()));

        var baseline = new Assessment();
        for (Call call : before.subList(Math.max(0, before.size() - Load.STREAK), before.size()))
            inspect(call, hasUser, baseline);
        if (!baseline.examples().isEmpty()) {
            assessment.doubt(
                    "even without a fault, "
                            + baseline.examples().values().iterator().next().getFirst().text());
            return;
        }
        for (Call call : after) inspect(call, hasUser, assessment);
        if (evidence.workload().kind() == ClientWorkload.Kind.SLOW_WATCH)
            checkPause(after, assessment);
        if (evidence.requires(Situation.Requirement.REDIRECTS)) inspectTimeouts(after, assessment);
        inspectStarts(assessment);
        checkFaultsWereMet(after, assessment);
        judgeRecovery(after, assessment);
    }

    /// Returns the commands that the servers received for each call since the first fault.
    List<List<LoggedCommand>> attemptsByCall() {
        return calls.stream()
                .filter(call -> call.sentAt() >= evidence.faultAt())
                .map(this::attempts)
                .toList();
    }

    /// Returns the longest time that a call's first attempt took to reach a server, among the calls
    /// that made more than this many attempts and showed no limit on them.
    long slowestStartOfRetriesMillis(int minAttempts) {
        return calls.stream()
                .filter(call ->
                        call.sentAt() >= evidence.faultAt() && attempts(call).size() > minAttempts)
                .filter(call ->
                        call.succeeded()
                                || !call.isAnswered()
                                || TIMEOUT.matcher(call.answerText()).find())
                .mapToLong(call -> attempts(call).getFirst().timeMillis() - call.sentAt())
                .max()
                .orElse(0);
    }

    private void inspect(Call call, boolean hasUser, Assessment assessment) {
        List<Order.Write> writes = call.order().writes();
        for (int i = 0; i < writes.size(); i++) inspectWrite(call, i, assessment);
        for (LoggedCommand entry : executions(call))
            inspectExecution(call, entry, hasUser, assessment);
        // A late command counts even if a node that has just restarted refuses it.
        for (LoggedCommand entry : attempts(call))
            if (entry.reply().startsWith("CLUSTERDOWN")) inspectArrival(call, entry, assessment);
        if (call.is(Order.Op.TRANSACTION)) inspectTransaction(call, assessment);
        if (call.succeeded()) inspectOrder(call, assessment);
        else if (call.isAnswered()) inspectFailure(call, assessment);
    }

    private void inspectWrite(Call call, int index, Assessment assessment) {
        Order.Write write = call.order().writes().get(index);
        List<LoggedCommand> executions = executions(write);
        long uncertain = entries(write).stream().filter(this::isUncertain).count();
        if (executions.size() > 1 && !wasDisturbed(call))
            assessment.doubt(
                    describe(write)
                            + " ran twice, but no fault touched it; the machine may have stalled");
        else if (executions.size() > 1)
            assessment.add(
                    Finding.DUPLICATE,
                    "%s ran %s times, and the call %s"
                            .formatted(
                                    describe(write),
                                    executions.size(),
                                    call.succeeded() ? "reported success" : "did not succeed"),
                    call,
                    executions.subList(1, executions.size()));
        else if (executions.size() + uncertain > 1)
            assessment.doubt("the log does not show how often " + describe(write) + " ran");

        if (executions.stream().anyMatch(entry -> splitsKey(write, entry)))
            assessment.add(
                    Finding.SPLIT_KEY,
                    describe(write) + " created its key on a second node",
                    call,
                    executions.stream().filter(entry -> splitsKey(write, entry)).toList());

        Optional<String> result = call.result(index);
        if (result.isEmpty()
                || executions.stream().anyMatch(entry -> entry.reply().equals(result.get())))
            return;
        if (executions.isEmpty() && uncertain == 0 && result.get().equals("" + write.amount()))
            assessment.add(
                    Finding.NOT_EXECUTED,
                    describe(write) + " reported success, but the log has no execution",
                    call,
                    entries(write));
        else
            assessment.add(
                    Finding.WRONG_REPLY,
                    "%s returned %s, but the servers' replies to it were %s"
                            .formatted(
                                    describe(write),
                                    result.get(),
                                    entries(write).stream().map(LoggedCommand::reply).toList()),
                    call,
                    entries(write));
    }

    /// A reply that equals the amount shows that the key did not exist on that node.
    private boolean splitsKey(Order.Write write, LoggedCommand execution) {
        return hasMigration()
                && execution.reply().equals("" + write.amount())
                && calls.stream()
                        .flatMap(call -> call.order().writes().stream())
                        .filter(other -> other.key().equals(write.key()))
                        .flatMap(other -> executions(other).stream())
                        .anyMatch(earlier ->
                                earlier.sequence() < execution.sequence()
                                        && earlier.node() != execution.node());
    }

    private boolean hasMigration() {
        return evidence.situation().faults().stream().anyMatch(TimedFault::startsMigration);
    }

    private void inspectExecution(
            Call call, LoggedCommand entry, boolean hasUser, Assessment assessment) {
        var state = states.before(entry);
        String command = String.join(" ", entry.args());
        if (hasUser && !entry.user().equals(evidence.user()))
            assessment.add(
                    Finding.WRONG_SESSION,
                    command + " ran as user " + entry.user(),
                    call,
                    List.of(entry));
        if (!state.database().equals("" + evidence.workload().database()))
            assessment.add(
                    Finding.WRONG_SESSION,
                    command + " ran in database " + state.database(),
                    call,
                    List.of(entry));
        if (isOnFormerMaster(entry) && entry.timeMillis() > evidence.readyAt() + STALE_MILLIS)
            assessment.add(
                    Finding.STALE_WRITE,
                    "%s ran on the old master %s after the failover"
                            .formatted(
                                    command,
                                    Durations.formatMillis(
                                            (double) (entry.timeMillis() - evidence.readyAt()))),
                    call,
                    List.of(entry));
        inspectArrival(call, entry, assessment);
    }

    private void inspectArrival(Call call, LoggedCommand entry, Assessment assessment) {
        String command = String.join(" ", entry.args());
        if (isLate(call, entry) && !wasDisturbed(call))
            assessment.doubt(
                    command
                            + " arrived late, but no fault touched it; the machine may have stalled");
        else if (isLate(call, entry))
            assessment.add(
                    Finding.LATE_EXECUTION,
                    "%s arrived %s after its call had failed"
                            .formatted(
                                    command,
                                    Durations.formatMillis(
                                            (double) (entry.timeMillis() - call.answeredAt()))),
                    call,
                    List.of(entry));
    }

    /// Returns whether the situation explains a resend: a fault hit the call, a server refused a
    /// part of it, or the faults break connections without leaving a trace in the log.
    private boolean wasDisturbed(Call call) {
        return evidence.situation().faults().stream().anyMatch(TimedFault::breaksConnections)
                || call.order().writes().stream()
                        .flatMap(write -> entries(write).stream())
                        .anyMatch(entry ->
                                entry.faultId() != 0 || entry.outcome() == Outcome.REJECTED);
    }

    /// A node that was paused, or a fault that holds traffic, reads commands long after they were
    /// sent, so their time of arrival proves nothing.
    private boolean isLate(Call call, LoggedCommand entry) {
        if (!call.isAnswered() || call.succeeded() || call.is(Order.Op.CANCEL)) return false;
        if (followsLaterCall(call, entry)) return true;
        for (TimedFault fault : evidence.situation().faults()) {
            if (fault.holdsCommands()) return false;
            if (fault.keyword().equals("pause")
                    && evidence.outages().stream()
                            .anyMatch(outage -> outage.node() == entry.node())) return false;
        }
        boolean isNewConnection = states.before(entry).openedAt() > call.answeredAt();
        return entry.timeMillis() - call.answeredAt()
                > (isNewConnection ? LATE_ON_NEW_CONNECTION_MILLIS : LATE_ON_OLD_CONNECTION_MILLIS);
    }

    /// A connection keeps the order of its commands, so this needs no allowance for slow servers.
    private boolean followsLaterCall(Call call, LoggedCommand entry) {
        String connection = ConnectionStates.connectionOf(entry);
        return calls.stream()
                .filter(later -> later.sentAt() > call.answeredAt())
                .flatMap(later -> executions(later).stream())
                .anyMatch(other ->
                        other.sequence() < entry.sequence()
                                && ConnectionStates.connectionOf(other).equals(connection));
    }

    private void inspectTransaction(Call call, Assessment assessment) {
        List<Order.Write> writes = call.order().writes();
        boolean hasWatch = call.order().fields().members().containsKey("watch");
        for (LoggedCommand entry : executions(call)) {
            var state = states.before(entry);
            String command = String.join(" ", entry.args());
            if (!state.isInTransaction())
                assessment.add(
                        Finding.PARTIAL_TRANSACTION,
                        command + " ran outside MULTI",
                        call,
                        List.of(entry));
            else if (hasWatch && !state.isWatching())
                assessment.add(
                        Finding.UNWATCHED_TRANSACTION,
                        command + " was committed on a connection that watched nothing",
                        call,
                        List.of(entry));
        }
        if (writes.stream().map(write -> executions(write).size()).distinct().count() > 1
                && call.isAnswered())
            assessment.add(
                    Finding.PARTIAL_TRANSACTION,
                    "the commands of the transaction with "
                            + describe(writes.getFirst())
                            + " did not run equally often",
                    call,
                    executions(call));
    }

    private void inspectOrder(Call call, Assessment assessment) {
        List<Order.Write> writes = call.order().writes();
        for (int i = 1; i < writes.size(); i++) {
            List<LoggedCommand> earlier = executions(writes.get(i - 1));
            List<LoggedCommand> later = executions(writes.get(i));
            if (writes.get(i).key().equals(writes.get(i - 1).key())
                    && !earlier.isEmpty()
                    && !later.isEmpty()
                    && later.getLast().sequence() < earlier.getFirst().sequence())
                assessment.add(
                        Finding.REORDERED,
                        describe(writes.get(i)) + " ran before " + describe(writes.get(i - 1)),
                        call,
                        later);
        }
    }

    /// Finds the refusals that a client should have handled: those that were a write's last
    /// attempt.
    private void inspectFailure(Call call, Assessment assessment) {
        for (Order.Write write : call.order().writes()) {
            LoggedCommand last = finalRefusal(write).orElse(null);
            if (last == null) continue;
            String example =
                    "%s got '%s', and the call returned %s"
                            .formatted(describe(write), last.reply(), call.answerText());
            if (evidence.requires(Situation.Requirement.RETRIES) && last.faultId() != 0)
                assessment.add(Finding.ERROR_SURFACED, example, call, List.of(last));
            if (isTimeout(call)) continue;
            if (last.reply().startsWith("NOSCRIPT") && !call.answerText().contains("READONLY"))
                assessment.add(Finding.NO_SCRIPT, example, call, List.of(last));
            else if (last.reply().startsWith("ASK ") && !hasMigration())
                assessment.doubt(describe(write) + " happened to overlap a slot migration");
            else if (evidence.requires(Situation.Requirement.REDIRECTS)
                    && REDIRECTION.matcher(last.reply()).find())
                assessment.add(Finding.REDIRECT_FAILED, example, call, List.of(last));
        }
    }

    /// A slow machine can cause one timeout after MOVED. If the next call fails in the same way,
    /// the client has not understood the redirection.
    private void inspectTimeouts(List<Call> after, Assessment assessment) {
        for (int i = 1; i < after.size(); i++) {
            Call call = after.get(i);
            Call previous = after.get(i - 1);
            if (!isTimeout(call) || !endedWithMoved(call) || !endedWithMoved(previous)) continue;
            if (arrivedPromptly(call) && arrivedPromptly(previous))
                assessment.add(
                        Finding.REDIRECT_FAILED,
                        "%s got MOVED and timed out, and the call before had failed likewise"
                                .formatted(describe(call.order().writes().getFirst())),
                        call,
                        attempts(call));
            else assessment.doubt("calls timed out after MOVED, but the machine was slow");
        }
    }

    private boolean arrivedPromptly(Call call) {
        return attempts(call).getFirst().timeMillis() - call.sentAt() <= PROMPT_MILLIS;
    }

    private boolean endedWithMoved(Call call) {
        return finalRefusal(call.order().writes().getFirst())
                .filter(entry -> entry.reply().startsWith("MOVED "))
                .isPresent();
    }

    /// Returns the last attempt of a write that was never executed.
    private Optional<LoggedCommand> finalRefusal(Order.Write write) {
        return executions(write).isEmpty()
                ? entries(write).reversed().stream().findFirst()
                : Optional.empty();
    }

    private static boolean isTimeout(Call call) {
        return TIMEOUT.matcher(call.answerText()).find();
    }

    /// A client that starts late is created only once the servers are ready, so it has no reason to
    /// fail.
    private void inspectStarts(Assessment assessment) {
        for (Call call : evidence.calls(Order.Op.CONNECT))
            if (call.sentAt() >= evidence.faultAt()
                    && call.isAnswered()
                    && !call.succeeded()
                    && !isTimeout(call))
                assessment.add(
                        Finding.ERROR_SURFACED,
                        "creating the client failed: " + call.answerText(),
                        call,
                        List.of());
    }

    /// The faults must fall between the slow call's WATCH and its answer.
    private void checkPause(List<Call> after, Assessment assessment) {
        long dueAt = evidence.faultAt() + evidence.situation().faults().getFirst().at().toMillis();
        boolean hasWatched =
                evidence.log().stream()
                        .anyMatch(entry ->
                                entry.command().equals("watch")
                                        && entry.timeMillis() >= evidence.faultAt()
                                        && entry.timeMillis() < dueAt);
        if (!hasWatched || after.isEmpty() || after.getFirst().answeredAt() < dueAt)
            assessment.doubt(
                    "the fault did not fall between WATCH and MULTI; the driver may ignore 'pause'");
    }

    /// Covers the faults that all clients share, whose hits the nemesis cannot count for each.
    private void checkFaultsWereMet(List<Call> after, Assessment assessment) {
        for (TimedFault fault : evidence.situation().faults()) {
            if (fault.startsMigration()
                    && !assessment.examples().containsKey(Finding.REDIRECT_FAILED)
                    && after.stream().noneMatch(this::followedAsk))
                assessment.doubt("no call got ASK and then succeeded while the slot migrated");
            if (fault.keyword().equals("error-reply")
                    && evidence.log().stream().allMatch(entry -> entry.faultId() == 0))
                assessment.doubt("the error reply matched none of the client's commands");
        }
    }

    private boolean followedAsk(Call call) {
        return call.succeeded()
                && attempts(call).stream().anyMatch(entry -> entry.reply().startsWith("ASK "));
    }

    private void judgeRecovery(List<Call> after, Assessment assessment) {
        List<Call> hung =
                after.stream()
                        .filter(call -> !call.isAnswered() && evidence.isEarly(call.sentAt()))
                        .toList();
        boolean workedLate =
                after.stream()
                        .anyMatch(call -> isGood(call) && !evidence.isEarly(call.answeredAt()));
        OptionalLong streakAt = firstStreak(after);
        if (evidence.isSettled()) {
            if (streakAt.isEmpty())
                assessment.doubt("calls succeeded, but not on the current master");
            else if (keepsReadOnlyConnection())
                assessment.doubt(
                        "the client kept the connection that gets READONLY, and opened a second one only because a call coincided with its PING");
            else assessment.recovered(streakAt.getAsLong(), evidence);
        } else if (!workedLate) {
            List<Call> tried = after.isEmpty() ? evidence.calls(Order.Op.CONNECT) : after;
            List<Call> failed =
                    tried.stream()
                            .filter(call ->
                                    !call.succeeded() && call.answeredAt() >= evidence.readyAt())
                            .limit(1)
                            .toList();
            assessment.add(
                    Finding.NO_RECOVERY,
                    new Case(
                            "calls still failed %s after the servers were ready; %s"
                                    .formatted(evidence.watched(), describeEnd(tried)),
                            failed,
                            failed.stream().flatMap(call -> attempts(call).stream()).toList()));
        } else if (!hung.isEmpty()) {
            for (Call call : hung)
                assessment.add(
                        Finding.HUNG_CALL,
                        "%s had no answer %s after the servers were ready"
                                .formatted(
                                        describe(call.order().writes().getFirst()),
                                        evidence.watched()),
                        call,
                        attempts(call));
        } else {
            assessment.doubt(
                    "some calls succeeded, but not %s in a row at the end of the watch"
                            .formatted(Load.STREAK));
        }
    }

    /// A pool opens another connection if a call arrives while it checks its only one. Calls then
    /// succeed until two overlap, because the old one has passed the check and stays in the pool.
    private boolean keepsReadOnlyConnection() {
        if (evidence.situation().topology().kind() != Topology.Kind.MANAGED) return false;
        var lastCommands = new HashMap<String, String>();
        for (LoggedCommand entry : evidence.log()) {
            String connection = ConnectionStates.connectionOf(entry);
            if (entry.reply().startsWith("READONLY") || lastCommands.containsKey(connection))
                lastCommands.put(connection, entry.command());
        }
        return lastCommands.containsValue("ping");
    }

    /// Returns when the first of several successes in a row was answered.
    private OptionalLong firstStreak(List<Call> after) {
        int length = 0;
        for (int i = 0; i < after.size(); i++) {
            length = isGood(after.get(i)) ? length + 1 : 0;
            if (length == Load.STREAK)
                return OptionalLong.of(after.get(i + 1 - length).answeredAt());
        }
        return OptionalLong.empty();
    }

    private boolean isGood(Call call) {
        return call.succeeded()
                && call.answeredAt() >= evidence.readyAt()
                && executions(call).stream().noneMatch(this::isOnFormerMaster);
    }

    /// In a cluster, a former master executes only what it is still entitled to.
    private boolean isOnFormerMaster(LoggedCommand entry) {
        return evidence.situation().topology().kind() != Topology.Kind.CLUSTER
                && entry.timeMillis() >= evidence.readyAt()
                && evidence.formerMaster().equals(OptionalInt.of(entry.node()));
    }

    private static String describeEnd(List<Call> after) {
        return after.reversed().stream()
                .filter(call -> call.isAnswered() && !call.succeeded())
                .map(call -> "the last error was " + call.answerText())
                .findFirst()
                .orElse("a call hangs without an error");
    }

    /// A queued command has run only if EXEC arrived, in which case it is no longer pending.
    private boolean isUncertain(LoggedCommand entry) {
        boolean isOpen =
                entry.outcome() == Outcome.UNKNOWN
                        || (entry.outcome() == Outcome.PENDING
                                && !states.before(entry).isInTransaction());
        return isOpen && evidence.outages().stream().noneMatch(outage -> outage.covers(entry));
    }

    private List<LoggedCommand> entries(Order.Write write) {
        return entriesByAmount.getOrDefault("" + write.amount(), List.of()).stream()
                .filter(entry -> entry.keys().contains(write.key()))
                .toList();
    }

    private List<LoggedCommand> attempts(Call call) {
        return call.order().writes().stream().flatMap(write -> entries(write).stream()).toList();
    }

    /// A script that fails has not incremented, although the log counts it as executed.
    private List<LoggedCommand> executions(Order.Write write) {
        return entries(write).stream()
                .filter(entry ->
                        entry.outcome() == Outcome.EXECUTED && entry.reply().matches("[0-9]+"))
                .toList();
    }

    private List<LoggedCommand> executions(Call call) {
        return call.order().writes().stream().flatMap(write -> executions(write).stream()).toList();
    }

    private static String describe(Order.Write write) {
        return "INCRBY " + write.key() + " " + write.amount();
    }
}
