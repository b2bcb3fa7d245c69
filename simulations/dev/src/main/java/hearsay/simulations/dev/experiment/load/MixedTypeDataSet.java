package hearsay.simulations.dev.experiment.load;

import java.util.ArrayList;
import java.util.List;

/// A data set whose keys are derived from their index: the name (`key:17`), the type and the
/// contents. The types cycle through strings, integers, lists, sets, sorted sets, hashes and
/// streams. One collection in a thousand is large, and every tenth key expires a day after the
/// start.
///
/// @param keyCount number of keys
/// @param expiresAtMillis expiry time, in milliseconds since the Unix epoch
public record MixedTypeDataSet(int keyCount, long expiresAtMillis) {

    private static final String PREFIX = "key:";
    private static final int TYPE_COUNT = 7;
    private static final int SMALL_SIZE = 5;
    private static final int LARGE_SIZE = 200;
    private static final int LARGE_EVERY = 1_000;
    private static final int EXPIRES_EVERY = 10;

    /// A command and its expected reply.
    record ReadQuery(String expected, String... args) {}

    static String keyName(int index) {
        return PREFIX + index;
    }

    /// Returns a key's index, or -1 if the key is not part of this data set.
    static int indexOf(String name) {
        if (!name.startsWith(PREFIX)) return -1;
        return Integer.parseInt(name.substring(PREFIX.length()));
    }

    static boolean expires(int index) {
        return index % EXPIRES_EVERY == EXPIRES_EVERY - 1;
    }

    /// Returns the commands that create the key with this index.
    List<String[]> createCommands(int index) {
        List<String[]> commands = new ArrayList<>();
        commands.add(createCommands(index, keyName(index)));
        if (expires(index))
            commands.add(
                    new String[] {"PEXPIREAT", keyName(index), Long.toString(expiresAtMillis)});
        return commands;
    }

    private static String[] createCommands(int index, String name) {
        List<String> args = new ArrayList<>();
        switch (index % TYPE_COUNT) {
            case 0 -> args.addAll(List.of("SET", name, valueOf(index)));
            case 1 -> args.addAll(List.of("SET", name, Integer.toString(index)));
            case 2 -> addElements(args, "RPUSH", name, index, false, false);
            case 3 -> addElements(args, "SADD", name, index, false, false);
            case 4 -> addElements(args, "ZADD", name, index, true, false);
            case 5 -> addElements(args, "HSET", name, index, false, true);
            default -> args.addAll(List.of("XADD", name, "1-1", "field", valueOf(index)));
        }
        return args.toArray(String[]::new);
    }

    private static void addElements(
            List<String> args,
            String command,
            String name,
            int index,
            boolean withScores,
            boolean withValues) {
        args.add(command);
        args.add(name);
        int size = index / TYPE_COUNT % LARGE_EVERY == 0 ? LARGE_SIZE : SMALL_SIZE;
        for (int i = 0; i < size; i++) {
            if (withScores) args.add(Integer.toString(i));
            args.add("e" + i);
            if (withValues) args.add(valueOf(index + i));
        }
        // Make one element specific to the key, so that a read can tell lists apart.
        if (command.equals("RPUSH")) args.set(3, valueOf(index));
    }

    /// Returns a read of the key with this index, and its expected reply.
    static ReadQuery readQuery(int index) {
        String name = keyName(index);
        return switch (index % TYPE_COUNT) {
            case 0 -> new ReadQuery(valueOf(index), "GET", name);
            case 1 -> new ReadQuery(Integer.toString(index), "GET", name);
            case 2 -> new ReadQuery(valueOf(index), "LINDEX", name, "1");
            case 3 -> new ReadQuery("1", "SISMEMBER", name, "e3");
            case 4 -> new ReadQuery("2", "ZRANK", name, "e2");
            case 5 -> new ReadQuery(valueOf(index + 1), "HGET", name, "e1");
            default -> new ReadQuery("1", "XLEN", name);
        };
    }

    private static String valueOf(int index) {
        return "the value of number " + index;
    }
}
