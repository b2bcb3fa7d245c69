package hearsay.node.restart;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// Seeded writes to every data type: alone, in transactions, in scripts and in functions.
final class DrawnWrites {

    static final int DATABASES = 3;

    /// Each line writes a key of its own, `$k`. `$v` is a value, and `$n` a unique number.
    private static final String TEMPLATES =
            """
            SET $k $v; APPEND $k $v
            SET $k $v EX 100000; GETEX $k PX 200000000
            INCRBY $k $n; INCRBYFLOAT $k 0.25
            SETBIT $k $n 1; BITFIELD $k INCRBY u8 0 7
            SETRANGE $k 100000 $v
            PFADD $k $v $v $v; PFADD $k $v
            RPUSH $k $v $v $v $v $v $v; LPOP $k; BLMOVE $k $k:moved LEFT RIGHT 1
            SADD $k $n $n $n $n $n $n; SPOP $k
            SADD $k $v $v $v $v $v $v; SPOP $k 2; EXPIRE $k 100000
            HSET $k $v $v $v $v $v $v; HINCRBYFLOAT $k sum 1.5; COPY $k $k:copy
            ZADD $k $n $v $n $v $n $v $n $v $n $v; ZPOPMIN $k; ZUNIONSTORE $k:union 1 $k
            GEOADD $k 13.4 52.5 $v 2.3 48.8 $v; RENAME $k $k:renamed
            XADD $k * f $v; XADD $k * f $v; XADD $k MAXLEN ~ 2 * f $v; XADD $k * f $v
            XGROUP CREATE $k g 0 MKSTREAM; XADD $k * f $v; XREADGROUP GROUP g a STREAMS $k >; XAUTOCLAIM $k g b 0 0
            """;

    private final Random random;
    private final boolean isCluster;
    private int lastNumber;

    DrawnWrites(long seed, boolean isCluster) {
        random = new Random(seed);
        this.isCluster = isCluster;
    }

    /// Returns further commands, as they are typed into redis-cli.
    List<String> next() {
        String function = "call" + ++lastNumber;
        var commands = new ArrayList<String>();
        commands.add(
                "FUNCTION LOAD \"#!lua name=%1$s\\nredis.register_function('%1$s', function(_, args) return redis.call(unpack(args)) end)\""
                        .formatted(function));
        var templates = new ArrayList<>(TEMPLATES.lines().toList());
        Collections.shuffle(templates, random);
        for (var template : templates) {
            if (!isCluster) commands.add("SELECT " + random.nextInt(DATABASES));
            commands.addAll(wrap(expand(template), function));
        }
        return commands;
    }

    private List<String> wrap(List<String> writes, String function) {
        return switch (random.nextInt(4)) {
            case 0 -> writes;
            case 1 -> prefix("EVAL \"return redis.call(unpack(ARGV))\" 0 ", writes);
            case 2 -> prefix("FCALL " + function + " 0 ", writes);
            default -> {
                var transaction = new ArrayList<>(writes);
                transaction.addFirst("MULTI");
                transaction.add("EXEC");
                yield transaction;
            }
        };
    }

    private static List<String> prefix(String start, List<String> writes) {
        return writes.stream().map(start::concat).toList();
    }

    private List<String> expand(String template) {
        String text = template.replace("$k", "{key" + ++lastNumber + "}");
        while (text.contains("$v"))
            text =
                    text.replaceFirst(
                            "\\$v", "v".repeat(random.nextInt(8) == 0 ? 200 : 2) + ++lastNumber);
        while (text.contains("$n")) text = text.replaceFirst("\\$n", "" + ++lastNumber);
        return List.of(text.split("; "));
    }
}
