package hearsay.simulations.doubt;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.syntax.ScenarioSection;
import java.util.Collection;
import java.util.List;

/// A reason why an answer may mean less than it seems to.
///
/// @param subject the fault, limit, directive or other thing that it is about; empty for the whole
///   run
/// @param text whole sentences. Those of a warning say what to do
public record Doubt(Kind kind, String subject, String text) {

    /// The weight of a doubt, in descending order.
    public enum Level {
        /// The runs lacked something that the scenario set out to try.
        INCONCLUSIVE,
        /// A limit, a step or an invariant lacks its evidence.
        UNDECIDED,
        /// Something in these runs could change this answer.
        WARNING,
        /// A statement that is true of every such run.
        ASSUMPTION;

        public String keyword() {
            return ScenarioSection.keyword(this);
        }
    }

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
            return about("", text);
        }

        public Doubt about(String subject, String text) {
            return new Doubt(this, subject, text);
        }

        public List<Doubt> ofEach(Collection<String> texts) {
            return texts.stream().map(this::of).toList();
        }
    }

    public Level level() {
        return kind == Kind.ASSUMPTION ? Level.ASSUMPTION : Level.WARNING;
    }

    /// Returns the text after its level and name: `Warning (no-effect): The fault …`.
    public String describe() {
        String level = level().name().charAt(0) + level().keyword().substring(1);
        return "%s (%s): %s".formatted(level, kind.keyword(), text);
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("kind", kind.keyword())
                .put("level", level().keyword())
                .put("subject", subject)
                .put("text", text);
    }
}
