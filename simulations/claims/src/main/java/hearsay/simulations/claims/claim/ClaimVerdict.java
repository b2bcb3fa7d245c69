package hearsay.simulations.claims.claim;

import java.util.Locale;

/// The verdict on a claim.
public enum ClaimVerdict {
    HOLDS,
    HOLDS_ON_A_CONDITION,
    WRONG;

    /// @param trialResults for each trial, whether the claimed behaviour was observed
    static ClaimVerdict of(Iterable<Boolean> trialResults) {
        boolean anyHolds = false;
        boolean allHold = true;
        for (boolean held : trialResults) {
            anyHolds |= held;
            allHold &= held;
        }
        return allHold ? HOLDS : anyHolds ? HOLDS_ON_A_CONDITION : WRONG;
    }

    /// Returns the spelling used in files and listings, such as `holds on a condition`.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
