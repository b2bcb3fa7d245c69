package hearsay.simulations.simulator.run.step;

import hearsay.gossip.version.Release;
import java.util.Optional;

/// Marks a step that some releases do not pass.
///
/// @param isBug false if those releases differ by design
/// @param instead the name of the test of what those releases do
public record KnownFailure(
        ReleaseRanges releases, boolean isBug, String reason, Optional<String> instead) {
    public boolean appliesTo(Release release) {
        return releases.contains(release);
    }

    public String explanation() {
        return reason
                + instead.map(" The test %s checks what happens instead."::formatted).orElse("");
    }

    public String describe() {
        return (isBug ? "Known bug of " : "Known difference of ")
                + releases.text()
                + ": "
                + explanation();
    }
}
