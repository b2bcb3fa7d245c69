package hearsay.simulations.campaign;

import hearsay.simulations.belief.Belief;
import hearsay.simulations.belief.BeliefLog;
import hearsay.simulations.belief.NodeState;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.MemberEvent;
import hearsay.simulations.scenario.RunResult;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// The features of a run: the kinds of messages that its servers have logged, and the kinds of
/// beliefs that they have held.
public final class RunFeatures {

    private static final int MAX_LENGTH = 120;

    /// Matches what differs between runs: a client's description, an ID, an address or a number.
    private static final Pattern NAME =
            Pattern.compile("'?id=\\d.*|\\b\\p{XDigit}{40}\\b|(?<![\\w.:])\\d[-\\d.:,]*(?<![.:,])");

    /// Keeps the sign before the first word, which tells Sentinel's events apart.
    private static final Pattern NO_WORD = Pattern.compile("(?!^[-+])\\P{Alpha}+");

    private final Map<Integer, Feature> features = new LinkedHashMap<>();
    private final Map<String, NodeState> states = new HashMap<>(); // never iterated

    /// The beliefs about each node, by observer.
    private final Map<String, Map<String, Belief>> beliefs = new HashMap<>(); // never iterated

    private RunFeatures() {}

    /// Returns the start of a text, with `N` in place of each name and number.
    public static String withoutNames(String text) {
        String general = NAME.matcher(text).replaceAll("N");
        return general.substring(0, Math.min(general.length(), MAX_LENGTH));
    }

    /// Returns the words of a message. Any number or list that was left in it would make each run
    /// look new.
    static String kindOf(String message) {
        return NO_WORD.matcher(NAME.matcher(message).replaceAll("0")).replaceAll(" ");
    }

    static List<Feature> of(RunResult result) {
        var collector = new RunFeatures();
        for (EventLogEntry entry : result.eventLog().entries())
            if (entry.content() instanceof LogLine || entry.content() instanceof MemberEvent)
                collector.add(kindOf(entry.text()), entry.nanos(), entry.source(), entry.source());
        collector.addBeliefs(result.beliefs());
        return List.copyOf(collector.features.values());
    }

    private void add(String description, long nanos, String node, String subject) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        features.computeIfAbsent(
                description.hashCode(), id -> new Feature(id, millis, node, subject));
    }

    private void addBeliefs(BeliefLog log) {
        var stateChanges = new ArrayDeque<>(log.stateChanges());
        for (BeliefLog.BeliefChange change : log.beliefChanges()) {
            while (!stateChanges.isEmpty() && stateChanges.getFirst().nanos() <= change.nanos()) {
                BeliefLog.NodeStateChange next = stateChanges.removeFirst();
                states.put(next.node(), next.state());
            }
            onBeliefChange(change);
        }
    }

    private void onBeliefChange(BeliefLog.BeliefChange change) {
        Map<String, Belief> byObserver = beliefsAbout(change.subject());
        Belief belief = change.belief();
        if (belief == null) {
            byObserver.remove(change.observer());
            return;
        }
        byObserver.put(change.observer(), belief);
        addBelief(change.nanos(), change.observer(), change.subject(), belief);
        // A node that changes makes the beliefs about it stale, which is when faults do most harm.
        if (change.observer().equals(change.subject()))
            byObserver.forEach((observer, stale) ->
                    addBelief(change.nanos(), observer, change.subject(), stale));
    }

    private Map<String, Belief> beliefsAbout(String subject) {
        return beliefs.computeIfAbsent(subject, name -> new TreeMap<>());
    }

    /// A belief is described by how it differs from what its subject believes of itself.
    private void addBelief(long nanos, String observerName, String subjectName, Belief belief) {
        NodeState observer = states.get(observerName);
        NodeState subject = states.get(subjectName);
        Belief own = beliefsAbout(subjectName).get(subjectName);
        if (observer == null || subject == null || own == null) return;
        NodeState believedMaster = states.get(belief.master());
        String description =
                List.of(
                                relationOf(observerName, subjectName, observer, belief),
                                observer.isMaster(),
                                belief.isMaster(),
                                belief.health().name(),
                                belief.slots().isEmpty(),
                                belief.slots().minus(own.slots()).isEmpty(),
                                own.slots().minus(belief.slots()).isEmpty(),
                                subject.isMaster(),
                                subject.master().equals(belief.master()),
                                believedMaster != null && !believedMaster.isMaster(),
                                beliefsAbout(observerName).containsKey(subjectName))
                        .toString();
        add(description, nanos, observerName, subjectName);
    }

    private static String relationOf(
            String observerName, String subjectName, NodeState observer, Belief belief) {
        if (subjectName.equals(observerName)) return "itself";
        boolean isOwnReplica = belief.master().equals(observerName);
        if (subjectName.equals(observer.master()))
            return isOwnReplica ? "master and replica" : "master";
        if (isOwnReplica) return "replica";
        return !observer.isMaster() && belief.master().equals(observer.master())
                ? "sibling"
                : "other";
    }
}
