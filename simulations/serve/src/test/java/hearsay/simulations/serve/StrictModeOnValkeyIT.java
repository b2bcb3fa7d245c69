package hearsay.simulations.serve;

import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;

/// Strict mode on real servers, behind the proxy.
@Soak
final class StrictModeOnValkeyIT extends StrictModeContract {
    @Override
    String server() {
        return String.valueOf(ExternalTools.requireServer("valkey-9.1"));
    }
}
