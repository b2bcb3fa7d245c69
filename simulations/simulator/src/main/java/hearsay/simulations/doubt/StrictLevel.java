package hearsay.simulations.doubt;

import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.doubt.Doubt.Level;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/// The warnings that make an answer undecided, unless they are accepted by name. The test kit reads
/// the same words.
public enum StrictLevel {
    OFF,
    STRICT,
    ALL;

    /// Never add to this set: a scenario that passes in strict mode must go on passing.
    private static final Set<Kind> STRICT_KINDS =
            EnumSet.of(Kind.WEAK_LIMIT, Kind.EARLY_END, Kind.LATER_FAILOVER, Kind.FEW_SEEDS);

    private static final AtomicBoolean HAS_REPORTED_TYPO = new AtomicBoolean();

    /// @throws IllegalArgumentException if the text names no level
    public static StrictLevel parse(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "", "0", "false", "no", "off" -> OFF;
            case "1", "true", "yes", "on" -> STRICT;
            case "all" -> ALL;
            default ->
                    throw new IllegalArgumentException(
                            "'%s' is not a strict level; expected false, true or all"
                                    .formatted(text));
        };
    }

    /// Returns the higher of the levels in the system property and in the environment.
    public static StrictLevel requested() {
        return parseOrStrict(System.getProperty("hearsay.strict", ""))
                .max(parseOrStrict(System.getenv().getOrDefault("HEARSAY_STRICT", "")));
    }

    /// An unknown value means strict, so that a typo cannot switch the checks off.
    private static StrictLevel parseOrStrict(String text) {
        try {
            return parse(text);
        } catch (IllegalArgumentException _) {
            if (!HAS_REPORTED_TYPO.getAndSet(true))
                System.err.printf(
                        "Hearsay: the strict level '%s' is unknown, and counts as true. Use false, true or all.%n",
                        text);
            return STRICT;
        }
    }

    public StrictLevel max(StrictLevel other) {
        return compareTo(other) >= 0 ? this : other;
    }

    public boolean rejects(Kind kind) {
        return switch (this) {
            case OFF -> false;
            case STRICT -> STRICT_KINDS.contains(kind);
            case ALL -> kind.level() == Level.WARNING;
        };
    }
}
