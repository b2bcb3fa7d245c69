package hearsay.simulations.serve;

import hearsay.tiers.ExternalTools;

/// The verdicts on real servers, behind the proxy.
final class TestVerdictOnValkeyIT extends TestVerdictContract {
    @Override
    String server() {
        return String.valueOf(ExternalTools.requireServer("valkey-9.1"));
    }
}
