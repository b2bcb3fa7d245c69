package hearsay.simulations.simulator.world.doubt;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.syntax.ScenarioSection;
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
        /// The runs did not do what was asked, or their evidence does not decide.
        UNDECIDED,
        /// Something that the runs cannot show could change this answer.
        WARNING,
        /// A statement on what was run, which does not weaken the answer.
        ASSUMPTION;

        public String keyword() {
            return ScenarioSection.keyword(this);
        }
    }

    /// The names of doubts, in the order in which an answer lists them. CONTRIBUTING.md says how to
    /// add one.
    public enum Kind {
        NO_RESULT(Level.UNDECIDED),
        MISSING_FAULT(Level.UNDECIDED),
        MISSING_LOAD(Level.UNDECIDED),
        REJECTED_COMMAND(Level.UNDECIDED),
        UNEXERCISED_INVARIANT(Level.UNDECIDED),
        UNUSED_RULES(Level.UNDECIDED),
        UNUSED_DURATION(Level.UNDECIDED),
        INCOMPLETE_OPERATION(Level.UNDECIDED),
        UNDECIDED_LIMIT(Level.UNDECIDED),
        UNDECIDED_CHECK(Level.UNDECIDED),

        FEW_SEEDS(Level.WARNING),
        HIDDEN_LOSS(Level.WARNING),
        UNCHECKED_INVARIANT(Level.WARNING),
        NARROW_MARGIN(Level.WARNING),
        BUSY_NODE(Level.WARNING),
        MISSED_PEAK(Level.WARNING),
        IGNORED_DIRECTIVE(Level.WARNING),
        INCOMPLETE_COPY(Level.WARNING),

        UNOBSERVED_FAULT(Level.ASSUMPTION),
        UNTESTED_RULE(Level.ASSUMPTION),
        IDENTICAL_RUNS(Level.ASSUMPTION),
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

        /// Returns whether a run with this doubt has tried something other than what was asked, so
        /// that its metrics must not count.
        public boolean isGap() {
            return switch (this) {
                case NO_RESULT,
                        MISSING_FAULT,
                        MISSING_LOAD,
                        REJECTED_COMMAND,
                        UNEXERCISED_INVARIANT,
                        UNUSED_RULES ->
                        true;
                default -> false;
            };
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

    /// Returns the text after its level and name: `Warning (busy-node): Commands blocked …`.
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
