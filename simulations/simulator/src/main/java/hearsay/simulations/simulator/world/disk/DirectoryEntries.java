package hearsay.simulations.simulator.world.disk;

import hearsay.node.disk.Disk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The mapping from paths to files, both as the operating system sees it and as it is on disk.
/// Changes wait in a journal until their directory is synced.
final class DirectoryEntries {

    /// A directory change, which is atomic with respect to a power cut.
    ///
    /// @param from the file's old path, or null
    /// @param to the file's new path, or null
    /// @param nanos the time of the change
    record Change(@Nullable String from, @Nullable String to, Inode file, long nanos) {

        private void applyTo(NavigableMap<String, Inode> names) {
            names.values().removeIf(inode -> inode == file);
            if (to != null) names.put(to, file);
        }

        private boolean isIn(String directory) {
            return (from != null && Disk.parentOf(from).equals(directory))
                    || (to != null && Disk.parentOf(to).equals(directory));
        }
    }

    private final NavigableMap<String, Inode> cached = new TreeMap<>();
    private final NavigableMap<String, Inode> onDisk = new TreeMap<>();
    private List<Change> journal = new ArrayList<>(2);

    @Nullable Inode find(String path) {
        return cached.get(path);
    }

    void recordChange(@Nullable String from, @Nullable String to, Inode file, long nanos) {
        var change = new Change(from, to, file, nanos);
        if (from != null && to != null) file.recordRename(to);
        change.applyTo(cached);
        journal.add(change);
    }

    /// Lists a directory in alphabetical order.
    List<String> list(String directory) {
        var names = new ArrayList<String>();
        for (var path : cached.keySet()) {
            if (Disk.parentOf(path).equals(directory)) {
                names.add(path.substring(path.lastIndexOf('/') + 1));
            }
        }
        return names;
    }

    /// Returns all files by path.
    SortedMap<String, Inode> byPath() {
        return Collections.unmodifiableSortedMap(cached);
    }

    /// Returns all files, each once.
    Collection<Inode> files() {
        return cached.values();
    }

    /// Returns the changes that an fsync of the directory would persist now.
    List<Change> unsyncedChanges(String directory) {
        var changes = new ArrayList<Change>(journal.size());
        for (var change : journal) if (change.isIn(directory)) changes.add(change);
        return changes;
    }

    void sync(List<Change> changes) {
        if (changes.isEmpty()) return;
        Set<Change> synced = Collections.newSetFromMap(new IdentityHashMap<>());
        synced.addAll(changes);
        var remaining = new ArrayList<Change>(2);
        for (var change : journal) {
            if (synced.contains(change)) change.applyTo(onDisk);
            else remaining.add(change);
        }
        journal = remaining;
    }

    /// Persists the changes made up to that time, as the operating system's writeback does.
    void flush(long untilNanos) {
        sync(journal.stream().filter(change -> change.nanos() <= untilNanos).toList());
    }

    /// Returns the paths of files that were renamed when complete but left partial by the last
    /// power cut.
    List<String> partialFiles() {
        var partialFiles = new ArrayList<String>();
        cached.forEach((path, file) -> {
            if (!file.isCompleteAt(path)) partialFiles.add(path);
        });
        return partialFiles;
    }

    /// Removes a file permanently, from both memory and disk.
    void removeDurably(String path) {
        sync(List.copyOf(journal));
        cached.remove(path);
        onDisk.remove(path);
    }

    void clear() {
        journal.clear();
        cached.clear();
        onDisk.clear();
    }

    /// Keeps what is on disk, plus a random part of the unsynced changes.
    void powerCut(RandomGenerator rng, boolean inOrder) {
        if (inOrder) {
            int survivingCount = rng.nextInt(journal.size() + 1);
            for (var change : journal.subList(0, survivingCount)) change.applyTo(onDisk);
        } else {
            for (var change : journal) if (rng.nextBoolean()) change.applyTo(onDisk);
        }
        journal.clear();
        cached.clear();
        cached.putAll(onDisk);
    }
}
