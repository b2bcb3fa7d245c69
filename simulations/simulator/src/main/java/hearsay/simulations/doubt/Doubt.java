package hearsay.simulations.doubt;

import hearsay.simulations.syntax.ScenarioSection;
import java.util.Collection;
import java.util.List;

/// A reason why an answer may mean less than it seems to.
public record Doubt(Kind kind, String text) {

    /// The names by which scenarios accept doubts. A new kind is a warning that fails
    /// [StrictLevel#ALL], and no other level.
    public enum Kind {
        /// A statement that is true of every such run. It is no warning, so no level fails it.
        ASSUMPTION,
        WEAK_LIMIT,
        GUESSED_TIMEOUT,
        EARLY_END,
        LATER_FAILOVER,
        FEW_SEEDS,
        NO_EFFECT,
        UNOBSERVED_FAULT,
        ALLOWED_FAILURE,
        INCOMPLETE_OPERATION,
        INCONCLUSIVE_RUN,
        UNCHECKED_INVARIANT,
        HIDDEN_LOSS,
        WEAK_STEP,
        UNTESTED_RULE,
        IDENTICAL_RUNS,
        REDUCED_LOAD,
        UNLIMITED_NODE,
        UNUSED_DURATION,
        BUSY_NODE,
        MISSED_PEAK,
        IGNORED_DIRECTIVE,
        ADDED_PASSWORD,
        MODEL_DIFFERENCE,
        ALTERED_INPUT,
        DEVELOPMENT_BUILD,
        EARLIER_RELEASE;

        public static Kind parse(String name) {
            return ScenarioSection.parseChoice(name.strip(), "warning", values(), Kind::keyword);
        }

        public String keyword() {
            return ScenarioSection.keyword(this);
        }

        public Doubt of(String text) {
            return new Doubt(this, text);
        }

        public List<Doubt> ofEach(Collection<String> texts) {
            return texts.stream().map(this::of).toList();
        }
    }

    /// Returns the text with the name that accepts it.
    public String describe() {
        return "Warning (%s): %s".formatted(kind.keyword(), text.replaceFirst("^Warning:? ", ""));
    }
}
