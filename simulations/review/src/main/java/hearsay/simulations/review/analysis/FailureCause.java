package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Member;

/// The reason why a deployment does not recover from a failure.
///
/// @param text the explanation, as a clause that completes a sentence about one failure
/// @param genericText the same without names, for a sentence about several failures
public record FailureCause(Kind kind, String text, String genericText) {

    /// Ordered from the widest effect to the narrowest.
    public enum Kind {
        NO_MAJORITY,
        NO_SUCCESSOR,
        NO_QUORUM,
        NO_SENTINEL,
        STALE_SUCCESSOR,
        TOO_FEW_REPLICAS,
        OPEN_SLOT
    }

    static FailureCause of(Kind kind, String text) {
        return new FailureCause(kind, text, text);
    }

    static FailureCause ofMaster(Kind kind, Member master, String problem) {
        return new FailureCause(
                kind, "the master " + master.name() + " " + problem, "a master " + problem);
    }
}
