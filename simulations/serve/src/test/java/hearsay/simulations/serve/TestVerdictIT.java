package hearsay.simulations.serve;

/// The verdicts on Hearsay's nodes.
final class TestVerdictIT extends TestVerdictContract {
    @Override
    String server() {
        return "model";
    }
}
