package hearsay.simulations.simulator.judge.history;

import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.simulator.judge.column.DictionaryColumn;
import hearsay.simulations.simulator.judge.column.LongColumn;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The histories of all data sets of a run. Each change has a *position*, whose parent is the
/// position of the data that it was applied to. A history branches wherever a failover or a restart
/// goes back to older data, and a key's history continues on another node if the key is migrated:
///
/// ```
///   1 ── 2 ── 3 ── 4          the old master: 3 and 4 were discarded
///        └─── 5 ── 6 ── 8     its successor, which gives up a key at 8
///                  ┊
///        0 ─────── 7 ── 9     the target, which receives the key at 7 as it was at 6
/// ```
///
/// A change survives if the final data descends from it. Positions are numbered in the order of
/// their creation.
final class WriteTree {

    static final int NONE = -1;

    /// A data set at one moment. Claims of slots change no data, so they have their own order.
    record State(int position, int claimCount) {}

    /// A target has taken over slots, and with them the history of their keys on the source.
    ///
    /// @param sourceKeys the keys that the source still had; only an import has brought them along
    /// @param isLast whether these were the last slots of the source
    private record Claim(
            SlotSet slots, int source, int target, Set<String> sourceKeys, boolean isLast) {}

    /// A change by which a key enters or leaves a data set. The earlier changes to the key in that
    /// data set do not survive through it.
    private sealed interface Transfer {
        record Restored(State source) implements Transfer {}

        record Imported() implements Transfer {}

        record GivenUp() implements Transfer {}
    }

    /// A run of positions of which each is the parent of the next.
    private static final class Branch {
        final int parent;
        int tip;

        Branch(int parent) {
            this.parent = parent;
        }
    }

    private final List<Branch> branches = new ArrayList<>();
    private final LongColumn branchOfPosition = new LongColumn();

    /// The table of changed keys, with one row for each key of each change.
    private final DictionaryColumn<String> keys = new DictionaryColumn<>();

    private final LongColumn positionOfKey = new LongColumn();
    private final Map<Integer, Transfer> transfers = new HashMap<>(); // never iterated
    private final List<Claim> claims = new ArrayList<>();

    /// Adds a position and returns it.
    ///
    /// @param parent [#NONE] for data that has no recorded history
    int add(int parent) {
        int position = branchOfPosition.size();
        int branch = parent == NONE ? NONE : branchOfPosition.getInt(parent);
        if (branch == NONE || branches.get(branch).tip != parent) {
            branch = branches.size();
            branches.add(new Branch(parent));
        }
        branches.get(branch).tip = position;
        branchOfPosition.add(branch);
        return position;
    }

    /// Records that the newest position has changed a key.
    void addKey(String key) {
        keys.add(key);
        positionOfKey.add(branchOfPosition.size() - 1);
    }

    /// Adds the arrival of a key that MIGRATE has read from a data set.
    int addRestored(int parent, String key, State source) {
        return addTransfer(parent, key, new Transfer.Restored(source));
    }

    /// Adds the arrival of a key in an atomic migration, which counts once its slot is claimed.
    int addImported(int parent, String key) {
        return addTransfer(parent, key, new Transfer.Imported());
    }

    int addGivenUp(int parent, String key) {
        return addTransfer(parent, key, new Transfer.GivenUp());
    }

    private int addTransfer(int parent, String key, Transfer transfer) {
        int position = add(parent);
        addKey(key);
        transfers.put(position, transfer);
        return position;
    }

    void addClaim(SlotSet slots, int source, int target, List<String> sourceKeys, boolean isLast) {
        claims.add(new Claim(slots, source, target, new HashSet<>(sourceKeys), isLast));
    }

    State stateAt(int position) {
        return new State(position, claims.size());
    }

    /// Returns the keys that have a history.
    List<String> keys() {
        return keys.distinctValues();
    }

    boolean contains(String key) {
        return keys.contains(key);
    }

    /// Returns the positions of the changes to a key that none of these data sets descends from.
    List<Integer> findDiscarded(String key, List<Integer> finalPositions) {
        int[] changes = keys.positionsOf(key);
        for (int i = 0; i < changes.length; i++) changes[i] = positionOfKey.getInt(changes[i]);
        var survivors = new BitSet(changes.length);
        for (int position : finalPositions)
            markSurvivors(key, changes, stateAt(position), survivors);
        List<Integer> discarded = new ArrayList<>();
        for (int i = survivors.nextClearBit(0);
                i < changes.length;
                i = survivors.nextClearBit(i + 1)) discarded.add(changes[i]);
        return discarded;
    }

    private void markSurvivors(String key, int[] changes, State state, BitSet survivors) {
        int arrival = NONE;
        for (int i = changes.length - 1; i >= 0 && arrival == NONE; i--) {
            if (!descends(state.position, changes[i])) continue;
            survivors.set(i);
            if (transfers.containsKey(changes[i])) arrival = changes[i];
        }
        Transfer transfer = transfers.get(arrival);
        if (transfer instanceof Transfer.Restored(State source))
            markSurvivors(key, changes, source, survivors);
        int slot = HashSlot.of(key);
        for (int i = state.claimCount - 1; i >= 0; i--) {
            Claim claim = claims.get(i);
            if (claim.target < arrival || !claim.slots.contains(slot) || isBypassed(claim, state))
                continue;
            // A key that was deleted before its slot moved stays so, whatever the target loses.
            if (transfer instanceof Transfer.Imported || !claim.sourceKeys.contains(key))
                markSurvivors(key, changes, new State(claim.source, i), survivors);
            return;
        }
    }

    /// Returns whether the slots are with the source's data again, so that its own history counts.
    private boolean isBypassed(Claim claim, State state) {
        return !descends(state.position, claim.target)
                && rootOf(state.position) == rootOf(claim.source);
    }

    private int rootOf(int position) {
        int branch = branchOfPosition.getInt(position);
        int parent = branches.get(branch).parent;
        return parent == NONE ? branch : rootOf(parent);
    }

    /// Returns whether a change to a whole data set, such as a flush, was in that data set when its
    /// last slots moved to another.
    boolean wasHandedOver(int change) {
        return claims.stream().anyMatch(claim -> claim.isLast && descends(claim.source, change));
    }

    /// Returns whether the data at a position includes the change at another.
    boolean descends(int position, int ancestor) {
        int wanted = branchOfPosition.getInt(ancestor);
        while (position >= ancestor) {
            int branch = branchOfPosition.getInt(position);
            if (branch == wanted) return true;
            position = branches.get(branch).parent;
        }
        return false;
    }
}
