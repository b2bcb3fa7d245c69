package hearsay.simulations.claims.measure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;

/// Measures the memory that data uses, as the difference in the node's used_memory with and without
/// it. Scripts are compiled when they are cached, and Lua's memory is reported separately.
public final class MemoryMeasurement implements Measurement {

    private static final int SCRIPT_COUNT = 10_000;
    private static final double MB = 1024 * 1024;

    private final int count;

    public MemoryMeasurement(int scalePercent) {
        count = 10_000 * scalePercent;
    }

    @Override
    public String title() {
        return "used_memory in MB";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        Map<String, IntFunction<List<?>>> dataSets = new LinkedHashMap<>();
        dataSets.put(
                count + " strings of 16 bytes",
                i -> List.of("SET", "key:" + i, String.format(Locale.ROOT, "value:%010d", i)));
        dataSets.put(count + " hashes of 10 fields", MemoryMeasurement::smallHashCommand);
        dataSets.put(
                "a sorted set of " + count,
                i -> List.of("ZADD", "sorted", ShuffledScores.score(i), "member:" + i));
        dataSets.put("a list of " + count, i -> List.of("RPUSH", "list", "element:" + i));
        dataSets.put("a set of " + count, i -> List.of("SADD", "set", "member:" + i));
        dataSets.put(
                "a hash of " + count, i -> List.of("HSET", "hash", "field:" + i, "value:" + i));
        dataSets.forEach((row, command) -> {
            readings.reportStep(row);
            node.call("FLUSHALL", "SYNC");
            long bytesBefore = node.infoNumber("memory", "used_memory");
            node.populate(count, command);
            readings.add(row, (node.infoNumber("memory", "used_memory") - bytesBefore) / MB);
        });
        node.call("FLUSHALL", "SYNC");
        long bytesBefore = usedMemoryWithScripts(node);
        // Give each script a different rate, like programs that embed it in the script's source.
        node.populate(
                SCRIPT_COUNT,
                i ->
                        List.of(
                                "SCRIPT",
                                "LOAD",
                                ScriptMeasurement.TOKEN_BUCKET.replace(
                                        "tonumber(ARGV[1])", "" + i)));
        readings.add(
                SCRIPT_COUNT + " cached scripts", (usedMemoryWithScripts(node) - bytesBefore) / MB);
    }

    private static List<String> smallHashCommand(int i) {
        var args = new ArrayList<>(List.of("HSET", "hash:" + i));
        for (int field = 0; field < 10; field++)
            args.addAll(List.of("field" + field, "value:" + (i + field)));
        return args;
    }

    private static long usedMemoryWithScripts(MeasuredNode node) {
        node.call("EVAL", "collectgarbage()", "0");
        return node.infoNumber("memory", "used_memory")
                + node.infoNumber("memory", "used_memory_vm_total");
    }
}
