package hearsay.node.tracking;

import hearsay.node.resp.Bytes;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// State for tracking in BCAST mode: the registered prefixes, and the keys changed under each since
/// the last broadcast. Both are sorted bytewise.
///
/// @param <S> the session type
final class BroadcastTable<S> {

    /// The listeners and changed keys of one prefix.
    static final class PrefixState<S> {
        final Set<S> listeners = new LinkedHashSet<>();

        /// Changed keys, each with the client that changed it last, or a null session if it
        /// expired.
        final SortedMap<Bytes, LastWriter<S>> changedKeys = new TreeMap<>();
    }

    record LastWriter<S>(@Nullable S session) {}

    private final SortedMap<Bytes, PrefixState<S>> prefixStates = new TreeMap<>();

    void add(S listener, Bytes prefix) {
        prefixStates.computeIfAbsent(prefix, _ -> new PrefixState<>()).listeners.add(listener);
    }

    void remove(S listener, Bytes prefix) {
        var state = prefixStates.get(prefix);
        if (state == null) return;
        state.listeners.remove(listener);
        if (state.listeners.isEmpty()) prefixStates.remove(prefix);
    }

    boolean isEmpty() {
        return prefixStates.isEmpty();
    }

    int prefixCount() {
        return prefixStates.size();
    }

    Iterable<PrefixState<S>> prefixStates() {
        return prefixStates.values();
    }

    void onKeyChanged(byte[] key, @Nullable S writer) {
        prefixStates.forEach((prefix, state) -> {
            if (startsWith(key, prefix.array())) {
                state.changedKeys.put(new Bytes(key), new LastWriter<>(writer));
            }
        });
    }

    static boolean startsWith(byte[] key, byte[] prefix) {
        int length = prefix.length;
        return length <= key.length && Arrays.equals(key, 0, length, prefix, 0, length);
    }
}
