package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.SyncSetting.MB;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/// About 100 MB of one data type, and writes that keep that size.
///
/// @param elements of each key
/// @param rate the changes per second
record TypedData(String version, Use use, int elements, int elementBytes, int rate) {

    /// A data type, and the way in which an application changes it.
    enum Use {
        STRING,
        HASH_UPDATE,
        HASH_TURNOVER,
        LEADERBOARD,
        SORTED_QUEUE,
        CAPPED_STREAM
    }

    private static final List<String> VERSIONS = List.of("redis-7.2", "redis-8.8", "valkey-9.1");

    /// Takes the uses and versions in turn, and draws the rest.
    static TypedData draw(int index, SplittableRandom random) {
        Use use = Use.values()[index % Use.values().length];
        boolean isString = use == Use.STRING;
        return new TypedData(
                VERSIONS.get(index / Use.values().length % VERSIONS.size()),
                use,
                isString ? 1 : (int) SyncSetting.logUniform(random, 10, 20_000),
                (int) SyncSetting.logUniform(random, 40, isString ? 10_000 : 1000),
                (int) SyncSetting.logUniform(random, 100, 3000));
    }

    int keys() {
        return (int) (100 * MB / (elementBytes + 50) / elements);
    }

    /// Returns the command that stores an element.
    String[] put(int key, int element, Random random) {
        String name = "key:" + key;
        return switch (use) {
            case STRING -> new String[] {"SET", name, value(element)};
            case HASH_UPDATE, HASH_TURNOVER ->
                    new String[] {"HSET", name, "f" + element, value(element)};
            case LEADERBOARD -> new String[] {"ZADD", name, "" + random.nextInt(), value(element)};
            case SORTED_QUEUE -> new String[] {"ZADD", name, "" + element, value(element)};
            case CAPPED_STREAM ->
                    new String[] {"XADD", name, "MAXLEN", "" + elements, "*", "f", value(element)};
        };
    }

    /// Returns the commands of one change.
    ///
    /// @param earlier the number of changes that the key has had
    List<String[]> change(int key, int earlier, Random random) {
        return switch (use) {
            case HASH_TURNOVER ->
                    List.of(
                            put(key, elements + earlier, random),
                            new String[] {"HDEL", "key:" + key, "f" + earlier});
            case SORTED_QUEUE ->
                    List.of(
                            put(key, elements + earlier, random),
                            new String[] {"ZPOPMIN", "key:" + key});
            case STRING, HASH_UPDATE, LEADERBOARD, CAPPED_STREAM ->
                    List.<String[]>of(put(key, random.nextInt(elements), random));
        };
    }

    private String value(int element) {
        return (1_000_000 + element) + "v".repeat(elementBytes - 7);
    }
}
