package hearsay.simulations.simulator.judge.history;

import hearsay.client.demonstration.Entry;
import hearsay.client.demonstration.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The entries that the workers of a run recorded about their own actions, and the guarantees that
/// their code declares.
public final class WorkerRecords {

    private final List<Entry> entries = new ArrayList<>();
    private final List<Promise> guarantees = new ArrayList<>();
    private final List<KeyLifetime> keyLifetimes = new ArrayList<>();
    private String failure = "";
    private long hash;

    /// Adds an entry. Entries are added when they end, so unfinished ones come last.
    public void addEntry(Entry entry) {
        entries.add(entry);
        mix(entry.worker());
        mix(entry.what().hashCode());
        mix(entry.of().hashCode());
        mix(entry.number());
        mix(entry.fromNanos());
        mix(entry.untilNanos());
    }

    /// Records the lifetime of a lock's key for the report page. Only recorded runs do this, so it
    /// is not hashed.
    public void add(KeyLifetime lifetime) {
        keyLifetimes.add(lifetime);
    }

    public List<KeyLifetime> keyLifetimes() {
        return List.copyOf(keyLifetimes);
    }

    /// Records a failure of the user code itself, as opposed to Redis not replying.
    public void recordFailure(String description) {
        if (failure.isEmpty()) failure = description;
    }

    /// Returns the first failure of the user code; empty if there was none.
    public String failure() {
        return failure;
    }

    /// Adds guarantees, ignoring duplicates from several workloads.
    public void addGuarantees(List<Promise> newGuarantees) {
        for (var guarantee : newGuarantees)
            if (!guarantees.contains(guarantee)) guarantees.add(guarantee);
    }

    /// Returns the entries ordered by start time.
    public List<Entry> entries() {
        var ordered = new ArrayList<>(entries);
        ordered.sort(Comparator.comparingLong(Entry::fromNanos));
        return ordered;
    }

    public List<Promise> guarantees() {
        return List.copyOf(guarantees);
    }

    public boolean isEmpty() {
        return entries.isEmpty() && guarantees.isEmpty();
    }

    long hash() {
        return hash;
    }

    private void mix(long value) {
        hash = Mix64.of(hash ^ value);
    }
}
