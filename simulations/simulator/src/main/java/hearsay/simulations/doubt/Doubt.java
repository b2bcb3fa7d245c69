package hearsay.simulations.doubt;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.syntax.ScenarioSection;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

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

    /// The names of doubts, in the order in which an answer lists them. CONTRIBUTING.md says how to
    /// add one.
    public enum Kind {
        NO_RESULT(Level.INCONCLUSIVE),
        MISSING_FAULT(Level.INCONCLUSIVE),
        MISSING_LOAD(Level.INCONCLUSIVE),
        REJECTED_COMMAND(Level.INCONCLUSIVE),
        UNEXERCISED_INVARIANT(Level.INCONCLUSIVE),
        UNUSED_RULES(Level.INCONCLUSIVE),

        UNDECIDED_LIMIT(Level.UNDECIDED),
        UNDECIDED_CHECK(Level.UNDECIDED),

        NO_EFFECT(Level.WARNING),
        UNOBSERVED_FAULT(Level.WARNING),
        INCOMPLETE_OPERATION(Level.WARNING),
        INCONCLUSIVE_RUN(Level.WARNING),
        ALLOWED_FAILURE(Level.WARNING),
        MISSED_GOAL(Level.WARNING),
        WEAK_LIMIT(Level.WARNING),
        EARLY_END(Level.WARNING),
        LATER_FAILOVER(Level.WARNING),
        FEW_SEEDS(Level.WARNING),
        HIDDEN_LOSS(Level.WARNING),
        UNCHECKED_INVARIANT(Level.WARNING),
        WEAK_STEP(Level.WARNING),
        UNTESTED_RULE(Level.WARNING),
        IDENTICAL_RUNS(Level.WARNING),
        NARROW_MARGIN(Level.WARNING),
        UNLIMITED_NODE(Level.WARNING),
        UNUSED_DURATION(Level.WARNING),
        BUSY_NODE(Level.WARNING),
        MISSED_PEAK(Level.WARNING),
        IGNORED_DIRECTIVE(Level.WARNING),
        MODEL_DIFFERENCE(Level.WARNING),
        MISSING_INCLUDE(Level.WARNING),
        REPLACED_SETTING(Level.WARNING),
        INCOMPLETE_COPY(Level.WARNING),
        AMBIGUOUS_PORT(Level.WARNING),
        DEVELOPMENT_BUILD(Level.WARNING),
        EARLIER_RELEASE(Level.WARNING),

        SCALED_LOAD(Level.ASSUMPTION),
        UNLIKE_COPY(Level.ASSUMPTION),
        ADDITION(Level.ASSUMPTION),
        WORSE_LIBRARY(Level.ASSUMPTION),
        IDEAL_CLIENT(Level.ASSUMPTION),
        CLIENT_LIBRARY(Level.ASSUMPTION),
        REAL_SERVERS(Level.ASSUMPTION),
        CUSTOM_RULES(Level.ASSUMPTION),
        COPIED_INPUT(Level.ASSUMPTION),
        MEMORY_MODEL(Level.ASSUMPTION),
        SIMPLIFICATION(Level.ASSUMPTION);

        private final Level level;

        Kind(Level level) {
            this.level = level;
        }

        public Level level() {
            return level;
        }

        /// Parses the name of a warning. No other doubt can be accepted.
        public static Kind parseWarning(String name) {
            Kind[] warnings =
                    Stream.of(values())
                            .filter(kind -> kind.level == Level.WARNING)
                            .toArray(Kind[]::new);
            return ScenarioSection.parseChoice(name.strip(), "warning", warnings, Kind::keyword);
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
        return kind.level;
    }

    /// Returns whether both are of one kind and about one subject.
    public boolean matches(Doubt other) {
        return kind == other.kind && subject.equals(other.subject);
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
