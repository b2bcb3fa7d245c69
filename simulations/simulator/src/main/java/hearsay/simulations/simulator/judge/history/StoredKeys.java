package hearsay.simulations.simulator.judge.history;

import java.util.List;
import java.util.stream.IntStream;

/// Translates between the keys of the history and those on the nodes. They differ only for
/// transfers, whose accounts the history lists under their hash tag.
public final class StoredKeys {

    public static final int ACCOUNT_COUNT = 4;

    private StoredKeys() {}

    public static String account(String tag, int number) {
        return "{" + tag + "}" + number;
    }

    /// Returns the stored keys that an operation may access.
    public static List<String> of(Operation operation) {
        return switch (operation.call()) {
            case MSET, MGET, TRANSFER ->
                    IntStream.range(0, ACCOUNT_COUNT)
                            .mapToObj(i -> account(operation.key(), i))
                            .toList();
            default -> List.of(operation.key());
        };
    }

    public static String historyKeyOf(String storedKey) {
        int tagEnd = storedKey.startsWith("{") ? storedKey.indexOf('}') : -1;
        return tagEnd < 0 ? storedKey : storedKey.substring(1, tagEnd);
    }
}
