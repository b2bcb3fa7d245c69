package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.memory.DataShape;
import hearsay.simulations.simulator.world.memory.MemoryPlan;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;

/// Parses the keys `data`, `memory` and `oom-kills` of a world.
final class DataReader {

    /// Matches sizes that redis.conf lacks: `1.5gb`, and Kubernetes' `4Gi`.
    private static final Pattern BINARY_SIZE =
            Pattern.compile("(\\d{1,9}(?:\\.\\d+)?) ?([kmg])[bi]", Pattern.CASE_INSENSITIVE);

    /// Matches a size as INFO rounds it, such as `19.53G`. Its unit is binary.
    private static final Pattern INFO_SIZE = Pattern.compile("\\d+\\.\\d+[KMGT]");

    private static final long MIN_LIMIT = 1 << 20;

    private DataReader() {}

    static Optional<DataPlan> readData(ScenarioSection world) {
        if (!world.has("data")) return Optional.empty();
        var defaults = DataRates.DEFAULT;
        if (world.hasSingleValue("data")) {
            long size = bytes(world, "data").orElse(0);
            return world.build(() -> new DataPlan(size, 0, defaults));
        }
        ScenarioSection data = world.section("data");
        long size = data.required("size", 0L, DataReader::parseSize);
        var writes = bytes(data, "writes");
        long fork = bytes(data, "fork").orElse(defaults.fork());
        long snapshot = bytes(data, "snapshot").orElse(defaults.snapshot());
        long transfer = bytes(data, "transfer").orElse(defaults.transfer());
        long load = bytes(data, "load").orElse(defaults.load());
        long free = bytes(data, "free").orElse(defaults.free());
        var keys = optional(data, "keys", DataReader::parseCount);
        var writtenKeys = optional(data, "written-keys", DataReader::parseCount);
        var writeRate = number(data, "write-rate");
        var fragmentation = number(data, "fragmentation");
        var copyOnWrite = bytes(data, "copy-on-write");
        var pagesPerWrite = number(data, "pages-per-write");
        data.close();
        return data.build(() -> {
            var shape =
                    new DataShape(
                            keys,
                            writtenKeys,
                            writeRate,
                            fragmentation,
                            copyOnWrite,
                            pagesPerWrite);
            long wholeKeys = (long) Math.ceil(writeRate.orElse(0) * shape.bytesPerKey(size));
            var rates = new DataRates(fork, snapshot, transfer, load, free);
            return new DataPlan(size, writes.orElse(wholeKeys), rates, shape);
        });
    }

    static MemoryPlan readMemory(ScenarioSection world) {
        boolean isUnlimited =
                world.hasSingleValue("memory") && world.text("memory", "").equals("none");
        return new MemoryPlan(
                isUnlimited ? OptionalLong.empty() : readLimit(world),
                world.enumValue("oom-kills", MemoryPlan.NONE.victim()));
    }

    /// Reads the key `memory` of the world or of a node.
    static OptionalLong readLimit(ScenarioSection section) {
        return optional(section, "memory", DataReader::parseLimit);
    }

    static void check(WorldPlan plan) {
        if (!plan.limitsMemory() && !plan.platform().memory().equals(MemoryPlan.NONE))
            throw new IllegalArgumentException(
                    "oom-kills has no effect, because no node has a limit; expected for instance memory = 4gb");
    }

    private static OptionalLong bytes(ScenarioSection section, String key) {
        return optional(section, key, DataReader::parseSize);
    }

    private static OptionalLong optional(
            ScenarioSection section, String key, ToLongFunction<String> parse) {
        return section.read(
                key, OptionalLong.empty(), text -> OptionalLong.of(parse.applyAsLong(text)));
    }

    private static OptionalDouble number(ScenarioSection section, String key) {
        return section.read(
                key,
                OptionalDouble.empty(),
                text -> OptionalDouble.of(Quantities.parseNumber(text)));
    }

    /// A limit comes from a manifest and not from INFO, so `1.25G` is decimal, as in Kubernetes.
    private static long parseLimit(String text) {
        long limit = parseBytes(text);
        if (limit < MIN_LIMIT)
            throw new IllegalArgumentException(
                    "must be at least 1mb, but was %s; expected a size as in 4gb".formatted(text));
        return limit;
    }

    static long parseSize(String text) {
        String size = text.strip();
        return parseBytes(INFO_SIZE.matcher(size).matches() ? size + "i" : text);
    }

    private static long parseBytes(String text) {
        var size = BINARY_SIZE.matcher(text.strip());
        if (!size.matches()) return Quantities.parseBytes(text);
        int power = 1 + "kmg".indexOf(Character.toLowerCase(size.group(2).charAt(0)));
        return Math.round(Double.parseDouble(size.group(1)) * (1L << (10 * power)));
    }

    static long parseCount(String text) {
        try {
            return new BigDecimal(text.strip()).longValueExact();
        } catch (NumberFormatException | ArithmeticException _) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a whole number; expected one as in 5000000 or 5e6");
        }
    }
}
