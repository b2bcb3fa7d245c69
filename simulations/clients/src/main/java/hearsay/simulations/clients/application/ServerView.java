package hearsay.simulations.clients.application;

import hearsay.node.fault.LoggedCommand;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.judge.ConnectionStates;
import hearsay.simulations.clients.judge.Judge;
import hearsay.simulations.clients.verdict.CellVerdict;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// An application's behaviour in one situation, as far as the command log shows it.
///
/// @param recoveryMillis from the moment when the servers were ready to the first command that the
///   master executed; empty if there was none
/// @param usualConnectionsPerSecond the peak before the faults
/// @param lostSubscriptions the channels that had a subscriber before the faults, and none at the
///   end
/// @param repeats the writes that ran again after their reply had been lost or delayed
/// @param remark why the situation shows nothing; otherwise empty
public record ServerView(
        String situation,
        OptionalLong recoveryMillis,
        long peakConnectionsPerSecond,
        long usualConnectionsPerSecond,
        List<String> lostSubscriptions,
        List<String> repeats,
        String remark) {

    static ServerView notMeasured(String situation, String remark) {
        return new ServerView(situation, OptionalLong.empty(), 0, 0, List.of(), List.of(), remark);
    }

    /// Returns whether the entry is work of the application, as opposed to a handshake or a probe.
    static boolean isWork(LoggedCommand entry) {
        return entry.outcome() == Outcome.EXECUTED
                && (!entry.keys().isEmpty() || entry.command().matches("publish|p?subscribe"));
    }

    static long peakConnectionsPerSecond(List<LoggedCommand> log, long since, long until) {
        return new ConnectionStates(log)
                .firstCommands().stream()
                        .filter(entry -> entry.timeMillis() >= since && entry.timeMillis() < until)
                        .collect(
                                Collectors.groupingBy(
                                        entry -> (entry.timeMillis() - since) / 1000,
                                        Collectors.counting()))
                        .values()
                        .stream()
                        .reduce(0L, Math::max);
    }

    /// Finds the commands that a fault hit after they ran, and that then ran with the same
    /// arguments on another connection. An application that sends such a command all the time may
    /// have meant both.
    static List<String> findRepeats(List<LoggedCommand> log) {
        var repeats = new ArrayList<String>();
        for (LoggedCommand hit : log) {
            if (hit.faultId() == 0 || hit.outcome() != Outcome.EXECUTED || hit.keys().isEmpty())
                continue;
            List<LoggedCommand> same =
                    log.stream()
                            .filter(entry ->
                                    entry.outcome() == Outcome.EXECUTED
                                            && entry.args().equals(hit.args()))
                            .toList();
            String connection = ConnectionStates.connectionOf(hit);
            if (same.stream()
                    .noneMatch(entry ->
                            entry.sequence() > hit.sequence()
                                    && !ConnectionStates.connectionOf(entry).equals(connection)))
                continue;
            String command = String.join(" ", hit.args()).replaceAll("\\p{Cc}", " ");
            repeats.add(
                    same.size() == 2
                            ? command
                            : command + " (uncertain: it ran " + same.size() + " times in all)");
        }
        return repeats;
    }

    public boolean isMeasured() {
        return remark.isEmpty();
    }

    /// An application may open a connection for each request even without a fault.
    private boolean isStorm() {
        return peakConnectionsPerSecond
                > Math.max(Judge.MAX_CONNECTIONS_PER_SECOND, 3 * usualConnectionsPerSecond);
    }

    private boolean hasProblem() {
        return isMeasured()
                && (recoveryMillis.isEmpty()
                        || isStorm()
                        || !lostSubscriptions.isEmpty()
                        || !repeats.isEmpty());
    }

    public CellVerdict verdict() {
        if (!isMeasured()) return CellVerdict.NOT_MEASURED;
        return hasProblem() ? CellVerdict.WRONG : CellVerdict.CORRECT;
    }

    /// Returns the verdict on a whole run, which is correct only if every situation is.
    public static CellVerdict verdictOf(List<ServerView> views) {
        if (views.stream().anyMatch(ServerView::hasProblem)) return CellVerdict.WRONG;
        return views.stream().allMatch(ServerView::isMeasured)
                ? CellVerdict.CORRECT
                : CellVerdict.NOT_MEASURED;
    }

    /// Returns the verdict on a whole run, with the situations that decide it.
    public static String summarize(List<ServerView> views) {
        CellVerdict verdict = verdictOf(views);
        List<String> names =
                views.stream()
                        .filter(view -> view.verdict() == verdict)
                        .map(ServerView::situation)
                        .toList();
        return "Verdict: %s in %s of %s situations%s"
                .formatted(
                        verdict.label(),
                        names.size(),
                        views.size(),
                        verdict == CellVerdict.CORRECT
                                ? ", as far as the servers can see."
                                : ": " + String.join(", ", names) + ".");
    }

    public String describe() {
        if (!isMeasured()) return situation + ": not measured, " + remark;
        var text = new StringBuilder(situation + ": ");
        text.append(
                recoveryMillis.isPresent()
                        ? "worked again after "
                                + Durations.formatMillis((double) recoveryMillis.getAsLong())
                        : "DID NOT RECOVER");
        text.append("; at most %s new connections per second".formatted(peakConnectionsPerSecond));
        if (isStorm()) text.append(", a CONNECTION STORM");
        for (String channel : lostSubscriptions)
            text.append("\n  subscription not renewed: ")
                    .append(channel.replaceAll("\\p{Cc}", " "));
        for (String command : repeats) text.append("\n  looks repeated: ").append(command);
        return text.toString();
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("situation", situation)
                .put("verdict", Keywords.of(verdict()))
                .put("measured", isMeasured())
                .put("reason", remark)
                .put("recoveryMillis", recoveryMillis.stream().boxed().findFirst().orElse(null))
                .put("peakConnectionsPerSecond", peakConnectionsPerSecond)
                .put("usualConnectionsPerSecond", usualConnectionsPerSecond)
                .put("storm", isStorm())
                .put("subscriptionsNotRenewed", lostSubscriptions)
                .put("looksRepeated", repeats);
    }
}
