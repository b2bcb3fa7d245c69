package hearsay.simulations.claims.measure;

/// A deterministic sequence of distinct, shuffled numbers, the same for every node.
final class ShuffledScores {

    private ShuffledScores() {}

    static int score(int i) {
        // The factor is odd, so distinct 31-bit inputs give distinct results.
        return i * 0x9E3779B1 & Integer.MAX_VALUE;
    }
}
