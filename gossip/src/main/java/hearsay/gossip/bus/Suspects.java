package hearsay.gossip.bus;

import java.util.List;

/// The nodes that a member suspects, with which each of its heartbeats ends. They all share this
/// object until one of the nodes changes: when hundreds die together, it is most of what is said.
public final class Suspects {

    private final Roster roster;
    private final List<GossipEntry> entries;
    private final char[] ranks;

    /// @param ranks of each entry in the roster; given away
    public Suspects(Roster roster, List<GossipEntry> entries, char[] ranks) {
        this.roster = roster;
        this.entries = List.copyOf(entries);
        this.ranks = ranks;
    }

    public Roster roster() {
        return roster;
    }

    public int size() {
        return ranks.length;
    }

    public GossipEntry get(int i) {
        return entries.get(i);
    }

    public int rank(int i) {
        return ranks[i];
    }
}
