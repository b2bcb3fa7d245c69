package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.eventlog.VoteDenialText;
import hearsay.simulations.observer.timeline.State;
import java.time.Duration;
import java.util.Locale;

/// Words the states of a timeline, as predicates in the past tense.
public final class StateText {
    private StateText() {}

    /// Returns the predicate of a state, without its length.
    public static String of(State state) {
        return predicate(state, state.peer()) + remark(state);
    }

    /// Returns the node of a span, its number of clients, or "" for the whole world.
    public static String subjectOf(String node, State state) {
        return state instanceof State.Failing clients
                ? Words.counted(clients.clientCount(), "client")
                : node;
    }

    /// Returns the reply to a command if it has several lines, and otherwise "".
    public static String replyOf(State state) {
        return state instanceof State.Answered answer && answer.reply().lines().count() > 1
                ? answer.reply()
                : "";
    }

    /// @param hasRemarks false to leave out the error of a link
    public static String of(Line line, boolean hasRemarks) {
        String subject = subjectOf(NodeList.of(line.subjects()), line.clauses().getFirst().state());
        String predicates =
                Words.list(line.clauses().stream().map(clause -> of(clause, hasRemarks)).toList());
        return subject.isEmpty() ? predicates : subject + " " + predicates;
    }

    private static String of(Line.Clause clause, boolean hasRemarks) {
        if (clause.state() instanceof State.InitialMaster && clause.length().isPresent())
            return "ran as a master for its first "
                    + Durations.formatNanos(clause.length().get().longestNanos());
        String text =
                predicate(clause.state(), NodeList.of(clause.peers()))
                        + clause.length().map(StateText::of).orElse("");
        if (hasRemarks) text += remark(clause.state());
        return clause.repetitions() == 1
                ? text
                : "%s (%s times until %s)"
                        .formatted(
                                text,
                                clause.repetitions(),
                                Durations.formatSeconds(clause.lastNanos() / 1e9, 1));
    }

    private static String of(Line.Length length) {
        if (length.isOpen()) return " until the end";
        String longest = Durations.formatNanos(length.longestNanos());
        return (longest.equals(Durations.formatNanos(length.shortestNanos()))
                        ? " for "
                        : " for up to ")
                + longest;
    }

    private static String remark(State state) {
        return state instanceof State.LinkDown link && !link.error().isEmpty()
                ? " (" + link.error() + ")"
                : "";
    }

    private static String predicate(State state, String peers) {
        // A log may begin after the line that names a replica's master.
        String peer = peers.isEmpty() ? "its master" : peers;
        return switch (state) {
            case State.Up _ -> "started";
            case State.Down(var cause) -> of(cause);
            case State.Paused _ -> "paused";
            case State.Stalled stall -> "stalled (" + stall.cause() + ")";
            case State.Resumed _ -> "continued";
            case State.Tilt _ -> "stayed in TILT";
            case State.Untilted _ -> "left TILT";
            case State.Loading _ -> "loaded data";
            case State.Loaded _ -> "stopped loading";
            case State.SaveFailing _ -> "failed to save";
            case State.Saving _ -> "saved again";
            case State.FatalLine(var line) -> "logged \"" + line + "\"";
            case State.InitialMaster _ -> "came up as a master";
            case State.Master master -> of(master);
            case State.Replica _ -> "followed " + peer;
            case State.LinkDown _ -> "had no link to " + peer;
            case State.Waiting _ -> "waited for a snapshot of " + peer;
            case State.Syncing _ -> "ran a full sync from " + peer;
            case State.FullySynced _ -> "replaced its data by a full sync";
            case State.PartiallySynced _ -> "caught up by a partial sync";
            case State.Unlinked _ -> "no longer replicated";
            case State.Dropped drop ->
                    drop.reason() == State.Drop.TIMEOUT
                            ? "dropped a replica after repl-timeout"
                            : "dropped a replica whose output buffer was full";
            case State.Serving _ -> "served clients";
            case State.Refusing _ -> "refused clients (CLUSTERDOWN)";
            case State.Suspects opinion ->
                    (opinion.isSentinel() ? "saw %s down (SDOWN)" : "suspected %s (PFAIL)")
                            .formatted(peer);
            case State.Convicts opinion ->
                    (opinion.isSentinel()
                                    ? "had a quorum against %s (ODOWN)"
                                    : "marked %s as failed (FAIL)")
                            .formatted(peer);
            case State.Trusts _ -> "trusted " + peer + " again";
            case State.Candidate _ -> "asked for votes";
            case State.VoteRefused vote ->
                    "refused its vote to " + peer + ": " + VoteDenialText.reword(vote.reason());
            case State.ElectionStalled(var reason) ->
                    "could not take over yet (%s)"
                            .formatted(reason.name().toLowerCase(Locale.ROOT).replace('_', ' '));
            case State.Overtaken _ -> "lost its epoch to " + peer;
            case State.OrderAbandoned _ -> "gave up its manual failover";
            case State.GotAddress _ -> "got the primary address";
            case State.Leads leader ->
                    "led the failover of "
                            + leader.group()
                            + (leader.isForced()
                                    ? " by order"
                                    : " with %s of %s votes"
                                            .formatted(leader.votes(), leader.voters()));
            case State.GaveUp(var group, var reason) ->
                    "gave up the failover of %s (%s)".formatted(group, reason);
            case State.Switched(var group, var master) -> "announced " + master + " for " + group;
            case State.Demoted _ -> "demoted " + peer;
            case State.Migrating(int first, int last, var target) ->
                    "migration of " + slots(first, last) + " to " + target;
            case State.Migrated(int first, int last) -> "took over " + slots(first, last);
            case State.MigrationFailed(var migration) -> "failed its " + migration.text();
            case State.SlotOpen(int slot, var node, boolean isImport) ->
                    "slot %s on %s %s".formatted(slot, node, isImport ? "importing" : "migrating");
            case State.SlotClosed _ -> "end of the migration";
            case State.Answered answer -> of(answer);
            case State.Failing clients -> "got " + String.join(" or ", clients.errors());
            case State.Deleted(var cause) ->
                    cause == Cause.DELETION ? "is deleted" : "is deleted by the " + cause;
            case State.GracePeriodOver(long nanos) ->
                    "has not exited within " + Durations.format(Duration.ofNanos(nanos));
            case State.Rollout(var cause) -> "the " + cause + " begins";
            case State.RolloutComplete(var cause) -> "the " + cause + " is complete";
            case State.Quoted event -> event.quote();
            default -> throw new IllegalArgumentException(state + " is not listed in timelines");
        };
    }

    private static String of(State.Exit cause) {
        return switch (cause) {
            case CRASH -> "crashed";
            case MEMORY -> "ran out of memory";
            case POWER_CUT -> "lost power";
            case SHUTDOWN -> "shut down";
            case ERROR -> "exited with an error";
        };
    }

    private static String of(State.Master master) {
        if (master.peer().isEmpty()) return "became a master";
        return "replaced %s as master%s%s"
                .formatted(
                        master.peer(),
                        master.slots().isEmpty() ? "" : " of " + master.slots(),
                        master.votes() == 0
                                ? ""
                                : " with " + Words.counted(master.votes(), "vote"));
    }

    private static String of(State.Answered answer) {
        return "answered %s%s:%s"
                .formatted(
                        answer.command(),
                        answer.slowNanos() > 0
                                ? " after " + Durations.formatNanos(answer.slowNanos())
                                : "",
                        replyOf(answer).isEmpty() ? " " + answer.reply() : "");
    }

    private static String slots(int first, int last) {
        return first == last ? "slot " + first : "slots " + first + "-" + last;
    }
}
