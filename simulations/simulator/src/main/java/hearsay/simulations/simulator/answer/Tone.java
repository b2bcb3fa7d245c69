package hearsay.simulations.simulator.answer;

import java.util.Locale;

/// The colour of a verdict or a cell.
public enum Tone {
    PLAIN,
    GOOD,
    CAUTION,
    BAD;

    public static Tone of(Outcome outcome) {
        return switch (outcome) {
            case PASSED -> GOOD;
            case UNDECIDED -> CAUTION;
            case VIOLATED -> BAD;
        };
    }

    public String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }
}
