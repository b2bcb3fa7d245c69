package hearsay.simulations.campaign;

import hearsay.simulations.belief.Belief;
import hearsay.simulations.belief.BeliefLog;
import hearsay.simulations.belief.NodeState;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.MemberEvent;
import hearsay.simulations.scenario.RunResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// The features of a run: the kinds of messages that its servers have logged, and the kinds of
/// beliefs that they have held. A feature is the hash of a description without names and numbers.
public final class RunFeatures {

    private static final int MAX_LENGTH = 120;

    /// Matches what differs between runs: a client's description, an ID, an address or a number.
    private static final Pattern NAME =
            Pattern.compile("'?id=\\d.*|\\b\\p{XDigit}{40}\\b|(?<![\\w.:])\\d[-\\d.:,]*(?<![.:,])");

    private RunFeatures() {}

    /// Returns the start of a text, with `N` in place of each name and number.
    public static String withoutNames(String text) {
        String general = NAME.matcher(text).replaceAll("N");
        return general.substring(0, Math.min(general.length(), MAX_LENGTH));
    }

    static SortedSet<Integer> of(RunResult result) {
        var features = new TreeSet<Integer>();
        for (EventLogEntry entry : result.eventLog().entries())
            if (entry.content() instanceof LogLine || entry.content() instanceof MemberEvent)
                features.add(withoutNames(entry.text()).hashCode());
        addBeliefs(result.beliefs(), features);
        return features;
    }

    /// A belief is described by how it differs from what its subject believes of itself.
    private static void addBeliefs(BeliefLog log, SortedSet<Integer> features) {
        List<BeliefLog.NodeStateChange> stateChanges = log.stateChanges();
        Map<String, NodeState> states = new HashMap<>(); // never iterated
        int next = 0;
        for (BeliefLog.BeliefChange change : log.beliefChanges()) {
            for (;
                    next < stateChanges.size() && stateChanges.get(next).nanos() <= change.nanos();
                    next++)
                states.put(stateChanges.get(next).node(), stateChanges.get(next).state());
            Belief belief = change.belief();
            NodeState observer = states.get(change.observer());
            NodeState subject = states.get(change.subject());
            if (belief == null || observer == null || subject == null) continue;
            NodeState believedMaster = states.get(belief.master());
            features.add(
                    List.of(
                                    relationOf(change, observer, belief),
                                    observer.isMaster(),
                                    belief.isMaster(),
                                    belief.health().name(),
                                    belief.slots().isEmpty(),
                                    subject.isMaster(),
                                    subject.master().equals(belief.master()),
                                    believedMaster != null && !believedMaster.isMaster())
                            .toString()
                            .hashCode());
        }
    }

    private static String relationOf(
            BeliefLog.BeliefChange change, NodeState observer, Belief belief) {
        if (change.subject().equals(change.observer())) return "itself";
        boolean isOwnReplica = belief.master().equals(change.observer());
        if (change.subject().equals(observer.master()))
            return isOwnReplica ? "master and replica" : "master";
        if (isOwnReplica) return "replica";
        return !observer.isMaster() && belief.master().equals(observer.master())
                ? "sibling"
                : "other";
    }
}
