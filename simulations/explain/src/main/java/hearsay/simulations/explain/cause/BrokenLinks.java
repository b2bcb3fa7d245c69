package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the periods in which a replica could not establish the link to its master. Only a finished
/// sync or a promotion ends such a period, so it is found even if its error is unknown.
final class BrokenLinks {

    /// Matches an address whose host is a name, and not an IP address.
    private static final Pattern HOST_NAME = Pattern.compile("[^:]*[A-Za-z][^:]*:\\d+");

    /// Matches the routine lines of a sync that is under way. An excerpt may have no others.
    private static final Pattern SYNC_PROGRESS =
            Pattern.compile(
                    "^Caching the disconnected|^Non blocking connect|replied to PING|resynchronization not possible| sync(?: started|: receiving|: Flushing|: Loading)");

    /// @param error matches a part of the line of a failed attempt
    private record Reason(Pattern error, Cause cause, String setting, String text) {
        Reason(String error, Cause cause, String setting, String text) {
            this(Pattern.compile(error), cause, setting, text);
        }
    }

    // spotless:off
    private static final List<Reason> REASONS = List.of(
            new Reason("-NOMASTERLINK|-MASTERDOWN", Cause.FAILED_SYNC, "replicaof", "Its master is itself a replica, and has no link to its own master."),
            new Reason("-LOADING", Cause.FAILED_SYNC, "", "Its master was still loading its data."),
            new Reason("-BUSY", Cause.FAILED_SYNC, "", "A script or a module blocked its master."),
            new Reason("-MISCONF", Cause.FAILED_SYNC, "stop-writes-on-bgsave-error", "Its master could not write to its disk."),
            new Reason("-DENIED", Cause.FAILED_SYNC, "protected-mode", "Its master accepts only local connections."),
            new Reason("max number of clients", Cause.FAILED_SYNC, "maxclients", "Its master had too many connections."),
            new Reason("SSL routines", Cause.FAILED_SYNC, "tls-replication", "The TLS connection failed."),
            new Reason("Connection refused", Cause.UNREACHABLE, "", "Nothing listened there: the master was down, or the address is wrong."),
            new Reason("No route to host|is unreachable|timed out|^Timeout", Cause.UNREACHABLE, "", "The master did not answer: it was down, stalled or cut off, or the address is wrong."),
            // After a failed lookup, a server logs whatever errno the resolver has left.
            new Reason("^Unable to connect(?!.*(?:open files|assign))", Cause.UNRESOLVED_NAME, "replicaof", "The master's name probably did not resolve, because the attempt failed before a connection began."));
    // spotless:on

    private final NodeLog log;
    private final Timeline timeline;

    BrokenLinks(NodeLog log, Timeline timeline) {
        this.log = log;
        this.timeline = timeline;
    }

    /// Returns the repeated failures outside all incidents, and a link that is down when the log
    /// ends. An incident does not account for that link merely because it is near.
    ///
    /// @param isInIncident tests whether a time belongs to an incident
    /// @param isReported tests whether another finding rests on a line
    Stream<Finding> find(LongPredicate isInIncident, Predicate<Event> isReported) {
        List<Event> unfinished = findUnfinishedAttempts();
        long toMillis = unfinished.isEmpty() ? Long.MAX_VALUE : unfinished.getFirst().millis() - 1;
        Stream<Event> earlier =
                timeline.in(log, Long.MIN_VALUE, toMillis, Signal.CONNECT_FAILED)
                        .filter(event -> !isInIncident.test(event.millis()));
        return Stream.concat(
                Episodes.describe(
                        Episodes.recurring(earlier), isInIncident, this::describeFailures),
                describeEnd(unfinished, isReported).stream());
    }

    /// Returns the last episode of the lines about the link, if no success follows it.
    private List<Event> findUnfinishedAttempts() {
        List<Event> attempts = new ArrayList<>();
        for (Event event : log.events()) {
            switch (event.signal()) {
                case MASTER_LOST,
                        MASTER_SILENT,
                        FOLLOWS,
                        FOLLOWS_BY_COMMAND,
                        CONNECTING,
                        CONNECT_FAILED,
                        AUTH_FAILED,
                        SYNC_REQUESTED ->
                        attempts.add(event);
                case FULL_SYNC -> {
                    attempts.clear(); // the earlier errors are overcome
                    attempts.add(event);
                }
                case PARTIAL_SYNC, SYNC_DONE, PROMOTED_BY_COMMAND, ELECTION_WON, TAKEOVER ->
                        attempts.clear();
                default -> {
                    if (event.line().role() == 'M') attempts.clear();
                    else if (SYNC_PROGRESS.matcher(event.line().text()).find()) attempts.add(event);
                }
            }
        }
        return attempts.isEmpty() ? attempts : Episodes.of(attempts.stream()).getLast();
    }

    private Optional<Finding> describeEnd(List<Event> attempts, Predicate<Event> isReported) {
        if (attempts.isEmpty()) return Optional.empty();
        List<Event> failures =
                attempts.stream()
                        .filter(event -> event.is(Signal.CONNECT_FAILED, Signal.AUTH_FAILED))
                        .toList();
        if (failures.isEmpty()) return Optional.of(describeUnfinished(attempts));
        if (failures.getLast().is(Signal.AUTH_FAILED) || isReported.test(failures.getLast()))
            return Optional.empty();
        Finding finding = describeFailures(failures);
        Statement statement =
                finding.statement()
                        .adding(
                                Optional.of(attempts.getLast()),
                                _ -> "Its log shows no finished sync after that.");
        return Optional.of(finding.with(statement, finding.scenario()));
    }

    private Finding describeUnfinished(List<Event> attempts) {
        Event first = attempts.getFirst();
        Event last = attempts.getLast();
        Node replica = timeline.nodes().of(log);
        String text =
                "%s was not in sync with its master at %s, and its log shows no finished sync after that. Its later lines, or the master's log, would tell whether it caught up."
                        .formatted(replica, Times.of(first));
        return Finding.of(Cause.UNEXPLAINED, replica, Statement.cannotTell(text, first, last))
                .during(first.millis(), last.lastMillis());
    }

    /// The last error counts, because the replica has got past the earlier ones.
    private Finding describeFailures(List<Event> failures) {
        Event first = failures.getFirst();
        Event last = failures.getLast();
        Node replica = timeline.nodes().of(log);
        Optional<Event> connecting = timeline.lastIn(log, last.lastMillis(), Signal.CONNECTING);
        String text =
                "%s could not replicate from %s, %s: \"%s\" "
                        .formatted(
                                replica,
                                connecting
                                        .map(timeline::subjectOf)
                                        .map(Node::name)
                                        .orElse("its master"),
                                Episodes.describeTime(failures),
                                last.line().printableText());
        boolean hasName =
                connecting.filter(line -> HOST_NAME.matcher(line.value(0)).matches()).isPresent();
        Optional<Reason> reason =
                REASONS.stream()
                        .filter(each -> hasName || each.cause() != Cause.UNRESOLVED_NAME)
                        .filter(each -> each.error().matcher(last.line().text()).find())
                        .findFirst();
        Statement statement =
                reason.isPresent()
                        ? Statement.suggested(text + reason.get().text(), first, last)
                        : Statement.cannotTell(
                                text + "The master's log of that time may tell why.", first, last);
        return Finding.of(reason.map(Reason::cause).orElse(Cause.UNEXPLAINED), replica, statement)
                .aboutAnotherRole()
                .with(reason.map(Reason::setting).orElse(""))
                .during(first.millis(), last.lastMillis());
    }
}
