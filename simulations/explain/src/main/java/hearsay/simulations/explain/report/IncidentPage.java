package hearsay.simulations.explain.report;

import hearsay.gossip.model.Health;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.explain.align.Node;
import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.cause.Certainty;
import hearsay.simulations.explain.cause.Failover;
import hearsay.simulations.explain.cause.Incident;
import hearsay.simulations.explain.cause.Statement;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.traffic.Traffic;
import hearsay.simulations.simulator.judge.belief.Belief;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import hearsay.simulations.simulator.judge.belief.NodeState;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import hearsay.simulations.simulator.output.page.LiveData;
import hearsay.simulations.simulator.output.page.PageData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Shows the last incident on the page of a run: a lane for each log, with its lines as events.
public final class IncidentPage implements PageData {

    /// The time that is shown before and after the incident.
    private static final long MARGIN_MILLIS = 30_000;

    private static final long TICK_MILLIS = 10_000;
    private static final int MAX_EVENTS = 20_000;

    private final Explanation explanation;
    private final Timeline timeline;
    private final String command;
    private final Optional<Incident> incident;
    private final List<Event> events;
    private final long startMillis;
    private final BeliefLog beliefs = new BeliefLog();
    private final Map<NodeLog, SortedMap<String, Belief>> views = new HashMap<>(); // never iterated
    private final Map<NodeLog, Boolean> isClusterOk = new HashMap<>(); // never iterated
    private long nanos;

    public IncidentPage(Explanation explanation, String command) {
        this.explanation = explanation;
        this.command = command;
        timeline = explanation.timeline();
        incident = explanation.incidents().stream().reduce((_, later) -> later);
        long fromMillis =
                incident.map(last -> last.fromMillis() - MARGIN_MILLIS).orElse(Long.MIN_VALUE);
        long toMillis =
                incident.map(last -> last.toMillis() + MARGIN_MILLIS).orElse(Long.MAX_VALUE);
        events = timeline.between(fromMillis, toMillis).limit(MAX_EVENTS).toList();
        // The page puts its ticks at round times after the start.
        long firstMillis = incident.isPresent() ? fromMillis : events.getFirst().millis();
        startMillis = firstMillis - Math.floorMod(firstMillis, TICK_MILLIS);
    }

    @Override
    public String title() {
        return "incident";
    }

    @Override
    public String summary() {
        return ExplanationText.of(explanation, false);
    }

    @Override
    public String json() {
        var eventLog = new EventLog(() -> nanos);
        for (NodeLog log : timeline.logs())
            recordState(
                    timeline.lastIn(log, startMillis + TICK_MILLIS)
                            .orElse(log.events().getFirst()));
        for (Event event : events) {
            nanos = nanosOf(event.millis());
            recordState(event);
            recordBelief(event);
            if (!event.is(Signal.ALIVE))
                eventLog.note(event.log().name(), WorldEvent.of(typeOf(event), textOf(event)));
        }
        Set<String> sentinels =
                timeline.logs().stream()
                        .filter(NodeLog::isSentinel)
                        .map(NodeLog::name)
                        .collect(Collectors.toSet());
        long endNanos =
                Math.max(nanos, incident.map(last -> nanosOf(last.toMillis())).orElse(0L))
                        + TimeUnit.SECONDS.toNanos(1);
        return PageData.header(
                        "run",
                        incident.map(ExplanationText::titleOf)
                                .orElse(
                                        explanation.unexplainedLine().isPresent()
                                                ? "Cannot tell"
                                                : "No incident"),
                        describeInput(),
                        command)
                .put(
                        "answer",
                        incident.map(IncidentPage::answerOf)
                                .orElse(
                                        List.of(
                                                ExplanationText.answerWithoutIncident(
                                                        explanation))))
                .put("logStart", startMillis)
                .put(
                        "focus",
                        incident.map(last ->
                                        List.of(
                                                startOf(last) - startMillis,
                                                last.toMillis() - startMillis))
                                .orElse(null))
                .put(
                        "withoutMaster",
                        incident.stream()
                                .flatMap(last -> last.failovers().stream())
                                .flatMap(this::stripOf)
                                .toList())
                .putAll(
                        new LiveData(sentinels::contains)
                                .nextUpdate(
                                        beliefs, eventLog, Traffic.unseen(), _ -> false, endNanos))
                .toString();
    }

    private String describeInput() {
        int others = explanation.incidents().size() - 1;
        String corrections =
                timeline.logs().stream()
                        .filter(log -> log.clockCorrectionMillis() != 0)
                        .map(log ->
                                " The clock of %s: %s."
                                        .formatted(
                                                log.name(),
                                                ExplanationText.describeClock(explanation, log)))
                        .collect(Collectors.joining());
        return (others > 0
                        ? "The last of %s incidents; --until chooses an earlier one. "
                                .formatted(others + 1)
                        : "")
                + (explanation.logs().unknownLines().areMany()
                        ? ExplanationText.MUCH_UNKNOWN + " "
                        : "")
                + ExplanationText.describeEnd(explanation).map(text -> text + " ").orElse("")
                + ExplanationText.describeUnknownLines(explanation.logs().unknownLines())
                + corrections;
    }

    private static List<String> answerOf(Incident incident) {
        var answer = new ArrayList<String>();
        for (Statement statement : incident.statements())
            answer.add(
                    (statement.certainty() == Certainty.SHOWN
                                    ? ""
                                    : "(" + ExplanationText.wordOf(statement.certainty()) + ") ")
                            + statement.withCitations());
        List<String> advice = ExplanationText.adviceOf(incident);
        if (!advice.isEmpty()) answer.add("What helps: " + String.join(" ", advice));
        return answer;
    }

    private static long startOf(Incident incident) {
        return incident.failovers().stream()
                .flatMap(failover -> failover.timeWithoutMaster().stream())
                .mapToLong(
                        time -> time.endMillis() - time.estimateMillis().orElse(time.minMillis()))
                .reduce(incident.fromMillis(), Math::min);
    }

    private Stream<JsonObject> stripOf(Failover failover) {
        return failover.timeWithoutMaster().stream()
                .map(time -> {
                    long end = time.endMillis() - startMillis;
                    return new JsonObject()
                            .put("name", failover.master().name())
                            .put(
                                    "outage",
                                    List.of(
                                            end - time.estimateMillis().orElse(time.minMillis()),
                                            end))
                            .put("says", time.statement().text());
                });
    }

    private long nanosOf(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis - startMillis);
    }

    private void recordState(Event event) {
        NodeLog log = event.log();
        if (event.is(Signal.CLUSTER_OK, Signal.CLUSTER_DOWN))
            isClusterOk.put(log, event.is(Signal.CLUSTER_OK));
        boolean isMaster = event.line().role() == 'M' || event.is(Signal.ELECTION_WON);
        if (event.line().role() == 'C' && nanos > 0) return;
        String master =
                isMaster
                        ? ""
                        : timeline.lastIn(log, event.millis(), Signal.CONNECTING)
                                .map(timeline::subjectOf)
                                .flatMap(Node::log)
                                .map(NodeLog::name)
                                .orElse("");
        boolean isDown =
                event.is(
                        Signal.EXITED,
                        Signal.CRASHED,
                        Signal.KILLED_FOR_MEMORY,
                        Signal.START_FAILED);
        beliefs.recordState(
                nanos,
                log.name(),
                new NodeState(
                        isDown ? ProcessCondition.DOWN : ProcessCondition.UP,
                        isMaster,
                        master,
                        0,
                        0,
                        isClusterOk.getOrDefault(log, true)));
        if (event.is(Signal.MASTER_LOST) && !master.isEmpty() && isFirstSignOfExit(event))
            beliefs.recordCondition(nanos, master, ProcessCondition.DOWN);
    }

    private boolean isFirstSignOfExit(Event lost) {
        return incident.stream()
                .flatMap(last -> last.failovers().stream())
                .anyMatch(failover -> failover.failure().fromMillis() == lost.millis());
    }

    private void recordBelief(Event event) {
        Health health =
                switch (event.signal()) {
                    case SUSPECTS, MASTER_DOWN, REPLICA_DOWN, SENTINEL_DOWN -> Health.PFAIL;
                    case DECLARES_FAILED, HEARS_FAILED, QUORUM_REACHED -> Health.FAIL;
                    case CLEARS_FAILURE, MASTER_UP, REPLICA_UP, SENTINEL_UP -> Health.OK;
                    default -> null;
                };
        Optional<NodeLog> subject =
                health == null ? Optional.empty() : timeline.subjectOf(event).log();
        if (health == null || subject.isEmpty()) return;
        boolean isMaster =
                timeline.lastIn(subject.get(), event.millis())
                        .filter(own -> own.line().role() == 'M')
                        .isPresent();
        var view = views.computeIfAbsent(event.log(), _ -> new TreeMap<>());
        view.put(subject.get().name(), new Belief(isMaster, "", health, 0, SlotSet.EMPTY, true));
        beliefs.recordBeliefs(nanos, event.log().name(), view);
    }

    private static String textOf(Event event) {
        String repeats = event.count() == 1 ? "" : " (%s times)".formatted(event.count());
        return "%s%s [%s]"
                .formatted(event.line().printableText(), repeats, event.line().location());
    }

    /// Returns the type of event whose mark the page draws for a line.
    private static String typeOf(Event event) {
        return switch (event.signal()) {
            case STARTED -> WorldEvent.RESTART;
            case CRASHED, KILLED_FOR_MEMORY, START_FAILED -> WorldEvent.FATAL_ERROR;
            case EXITED -> WorldEvent.EXITED;
            case SUSPECTS, MASTER_DOWN, REPLICA_DOWN, SENTINEL_DOWN -> EventNames.SUSPECTS;
            case DECLARES_FAILED, QUORUM_REACHED -> EventNames.FAILED;
            case ELECTION_STARTED, FAILOVER_TRIED -> EventNames.ASKS_FOR_VOTES;
            case VOTES, LEADER_VOTE -> EventNames.VOTES;
            case REFUSES_VOTE -> EventNames.REFUSES_VOTE;
            case ELECTION_EXPIRED, DATA_TOO_OLD, FAILOVER_ABORTED, MANUAL_FAILOVER_TIMED_OUT ->
                    EventNames.GIVES_UP;
            case ELECTION_WON, TAKEOVER, PROMOTED_BY_COMMAND -> EventNames.ELECTED;
            case CLUSTER_DOWN -> EventNames.STATE_FAIL;
            case CLUSTER_OK -> EventNames.STATE_OK;
            case DISK_FULL,
                    DISK_ERROR,
                    SLOW_FSYNC,
                    OUT_OF_MEMORY,
                    FORK_FAILED,
                    BLOCKED,
                    AUTH_FAILED,
                    TILT,
                    UNRESOLVED_NAME,
                    BACKLOG_EXCEEDED,
                    REPLICA_BUFFER_EXCEEDED,
                    TRANSFER_TIMED_OUT ->
                    WorldEvent.FAULT;
            default -> "line";
        };
    }
}
