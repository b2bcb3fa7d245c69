package hearsay.simulations.claims.claim;

/// The chapters of claims, each identified by the first letter of its claims' IDs.
public enum ClaimChapter {
    CLUSTER('C', "Cluster"),
    GOSSIP('G', "Gossip"),
    REPLICATION('R', "Replication"),
    SENTINEL('S', "Sentinel"),
    PERSISTENCE('P', "Persistence"),
    MEMORY('M', "Memory and latency"),
    PATTERNS('U', "Patterns");

    private final char letter;
    private final String title;

    ClaimChapter(char letter, String title) {
        this.letter = letter;
        this.title = title;
    }

    /// @throws IllegalArgumentException if no chapter has the ID's first letter
    static ClaimChapter of(String id) {
        for (ClaimChapter chapter : values()) if (id.charAt(0) == chapter.letter) return chapter;
        throw new IllegalArgumentException(id + " belongs to no chapter");
    }

    public String title() {
        return title;
    }
}
