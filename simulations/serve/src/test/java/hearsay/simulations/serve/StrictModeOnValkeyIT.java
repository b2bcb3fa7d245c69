package hearsay.simulations.serve;

import hearsay.tiers.ExternalTools;

/// Strict mode on real servers, behind the proxy.
final class StrictModeOnValkeyIT extends StrictModeContract {
    @Override
    String server() {
        return String.valueOf(ExternalTools.requireServer("valkey-9.1"));
    }
}
