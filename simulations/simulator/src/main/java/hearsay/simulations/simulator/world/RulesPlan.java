package hearsay.simulations.simulator.world;

import hearsay.gossip.rules.RuleName;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The value of the setting `rules`: a user's class, and the processes that follow it.
///
/// @param targets ports, `masters` and `replicas`; empty for all nodes and Sentinels
public record RulesPlan(RulesClass rulesClass, List<String> targets) {

    public static final String KEY = "rules";

    private static final String MASTERS = "masters";
    private static final String REPLICAS = "replicas";
    private static final String PORT = "[1-9][0-9]{0,4}";

    /// Parses `my.Rules`, `my.Rules@replicas` or `my.Rules@7000+7003`. The result for `redis` is
    /// empty.
    ///
    /// @throws IllegalArgumentException if the text or its class is invalid
    public static Optional<RulesPlan> parse(String text) {
        String value = text.strip();
        if (value.equals(RuleName.REDIS.configName())) return Optional.empty();
        if (RuleName.configNames().contains(value))
            throw new IllegalArgumentException(
                    "%s is a built-in variant, not a class; select it with hearsay-rules=%s"
                            .formatted(value, value));
        String[] parts = value.split("@", 2);
        List<String> targets = parts.length == 1 ? List.of() : List.of(parts[1].split("\\+", -1));
        for (String target : targets)
            if (!target.matches(String.join("|", MASTERS, REPLICAS, PORT)))
                throw new IllegalArgumentException(
                        "'%s' names no nodes; expected masters, replicas or ports, as in %s@7000+7003"
                                .formatted(target, parts[0]));
        return Optional.of(new RulesPlan(RulesClass.load(parts[0]), targets));
    }

    public static InvalidScenarioException error(String text) {
        return new InvalidScenarioException(
                List.of(new InvalidScenarioException.Problem(KEY, 0, text)));
    }

    /// Returns the targets that stand for a node with this initial role.
    static List<String> namesOfNode(int port, boolean isMaster) {
        return List.of(Integer.toString(port), isMaster ? MASTERS : REPLICAS);
    }

    public List<Integer> ports() {
        return targets.stream()
                .filter(target -> target.matches(PORT))
                .map(Integer::valueOf)
                .toList();
    }

    /// Returns the sentence for runs in which no process called the class.
    public String neverConsulted() {
        return "The rules %s were never consulted: no node or Sentinel that follows them needed %s."
                .formatted(this, String.join(" or ", rulesClass.overrides()));
    }

    /// Returns the note on a method that no run has called.
    public Doubt untested(String rule) {
        return Kind.UNTESTED_RULE.about(
                rule,
                "The rules %s are only partly tested: no run consulted %s, so add a scenario that needs it."
                        .formatted(this, rule));
    }

    /// Returns the overridden methods that a run with these doubts has called.
    public List<String> consultedDespite(List<Doubt> doubts) {
        List<String> consulted = new ArrayList<>(rulesClass.overrides());
        for (Doubt doubt : doubts)
            if (doubt.kind() == Kind.UNTESTED_RULE) consulted.remove(doubt.subject());
        return consulted;
    }

    /// Returns the text that [#parse] reads.
    @Override
    public String toString() {
        return rulesClass.name() + (targets.isEmpty() ? "" : "@" + String.join("+", targets));
    }
}
