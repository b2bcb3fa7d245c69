package hearsay.simulations.simulator.run;

/// The result of one of a scenario's faults, or of one kind among its random choices.
///
/// @param fault the fault in the words of a scenario, without passwords
/// @param hits what it has affected: nodes, messages, commands, slots or completed failovers
/// @param whyNoEffect a clause that explains why there are no hits; otherwise empty
/// @param needsEffect false if the fault is optional, or one of several random choices
public record FaultResult(
        String fault, int injections, long hits, String whyNoEffect, boolean needsEffect) {

    /// Adds the result of the same fault in another run.
    public FaultResult plus(FaultResult other) {
        String reason = injections > 0 ? whyNoEffect : other.whyNoEffect;
        return new FaultResult(
                fault,
                injections + other.injections,
                hits + other.hits,
                hits + other.hits > 0 ? "" : reason,
                needsEffect && other.needsEffect);
    }

    public String describeMiss() {
        return "The fault '%s' had no effect, because %s. If that is expected, add optional = yes."
                .formatted(fault, whyNoEffect);
    }
}
