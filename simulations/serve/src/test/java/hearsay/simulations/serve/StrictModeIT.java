package hearsay.simulations.serve;

/// Strict mode on Hearsay's nodes.
final class StrictModeIT extends StrictModeContract {
    @Override
    String server() {
        return "model";
    }
}
