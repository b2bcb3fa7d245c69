package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.simulator.world.DataKey;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.simulations.simulator.world.ReportedData;
import hearsay.simulations.simulator.world.ReportedData.Reading;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Reads sizes, keys and rates from pasted INFO replies: the data of the largest server, and the
/// traffic of the busiest.
public final class InfoDataReader {

    /// Below this size, resident memory and the cost of a fork are mostly those of the program.
    private static final long MIN_MEASURABLE_BYTES = 32 << 20;

    /// The resident code of a server and its libraries.
    private static final double PROGRAM_BYTES = 8 << 20;

    /// Higher speeds, in bytes per second, mean that the last fork had far less data than today's.
    private static final double MAX_FORK_SPEED = 250e9;

    private static final double MAX_SNAPSHOT_SPEED = 1e9;

    /// A change needs at least one argument in the replication stream, such as `$1\r\na\r\n`.
    private static final int MIN_WRITE_BYTES = 7;

    /// A server counts as full if its `maxmemory` is at most this multiple of its used memory.
    private static final double FULL_FACTOR = 1.05;

    private final List<InfoSample> samples;
    private final InfoSample largest;
    private final double size;
    private final Map<DataKey, Reading> readings = new EnumMap<>(DataKey.class);
    private final List<Doubt> notes = new ArrayList<>();

    private InfoDataReader(List<InfoSample> samples) {
        this.samples = samples;
        List<InfoSample> sized = samples.stream().filter(InfoSample::hasSize).toList();
        largest = Collections.max(sized, Comparator.comparingDouble(InfoDataReader::sizeOf));
        size = sizeOf(largest);
        if (sized.size() > 1)
            notes.add(
                    Kind.COPIED_INPUT.of(
                            "Every shard gets the largest data and the highest traffic of the %s INFO replies."
                                    .formatted(sized.size())));
    }

    /// Returns a reader if the text has `used_memory`. The reader throws [IllegalArgumentException]
    /// for a value that it cannot use, so that such a value does not affect a caller that needs no
    /// data.
    public static Optional<Supplier<ReportedData>> find(String text, String source) {
        if (!text.contains("used_memory")) return Optional.empty();
        List<InfoSample> samples = InfoSample.parse(text, source);
        return samples.stream().anyMatch(InfoSample::hasSize)
                ? Optional.of(() -> new InfoDataReader(samples).read())
                : Optional.empty();
    }

    private ReportedData read() {
        if (samples.stream().anyMatch(this::hidesData))
            throw new IllegalArgumentException(
                    "INFO has loading:1, so it shows only a part of the data; provide one of a server that has finished loading");
        put(
                DataKey.SIZE,
                Optional.of(size),
                size < usedMemory(largest)
                        ? "used_memory without replication buffers"
                        : "used_memory");
        readTraffic();
        readKeys();
        readPagesPerWrite();
        if (size >= MIN_MEASURABLE_BYTES) {
            readFragmentation();
            readLastFork();
        }
        largest.bytes("maxmemory")
                .filter(limit -> limit > FULL_FACTOR * usedMemory(largest))
                .ifPresent(limit ->
                        notes.add(
                                Kind.MISSED_PEAK.about(
                                        "maxmemory",
                                        "The data may grow to your maxmemory of %s. State that size to plan for a full instance."
                                                .formatted(ByteSizes.format(limit)))));
        warnIfFull();
        warnOfOtherBuild();
        return new ReportedData(
                readings,
                highest("repl_backlog_size").stream().mapToLong(Math::round).findFirst(),
                highest("maxmemory").stream().mapToLong(Math::round).findFirst(),
                readDirectives(),
                notes);
    }

    private SortedMap<String, String> readDirectives() {
        SortedMap<String, String> directives = new TreeMap<>();
        // The model lacks the policies of Redis 8.6 that count only writes as use. They evict as
        // much.
        String policy = largest.text("maxmemory_policy").replaceFirst("-lrm$", "-lru");
        Optional<Double> limit = largest.bytes("maxmemory");
        if (limit.isPresent()
                && policy.matches("noeviction|volatile-ttl|(allkeys|volatile)-(lru|lfu|random)")) {
            directives.put("maxmemory", Long.toString(Math.round(limit.get())));
            // The model evicts declared data as if all of it had a TTL.
            directives.put(
                    "maxmemory-policy",
                    policy.startsWith("volatile") && hasOnlyPermanentKeys()
                            ? "noeviction"
                            : policy);
        }
        if (samples.stream()
                        .anyMatch(info ->
                                info.text("role").equals("master")
                                        && info.text("aof_enabled").equals("1"))
                && samples.stream().noneMatch(info -> info.text("aof_enabled").equals("0")))
            directives.put("appendonly", "yes");
        return directives;
    }

    private boolean hasOnlyPermanentKeys() {
        List<String> databases =
                largest.fields().keySet().stream()
                        .filter(field -> field.matches("db\\d+"))
                        .map(largest::text)
                        .toList();
        return !databases.isEmpty()
                && databases.stream().allMatch(text -> text.contains("expires=0"));
    }

    /// A master that still loads may turn out to be the largest.
    private boolean hidesData(InfoSample info) {
        return info.text("loading").equals("1")
                && (info.equals(largest) || !info.text("role").equals("slave"));
    }

    private void warnIfFull() {
        boolean isFull =
                largest.bytes("maxmemory")
                        .filter(limit -> limit <= FULL_FACTOR * usedMemory(largest))
                        .isPresent();
        if (isFull && !largest.text("maxmemory_policy").startsWith("allkeys"))
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "Your server is at or near its maxmemory. It refuses writes with -OOM once its policy finds no key to evict, which a run shows only with that maxmemory and noeviction."));
    }

    /// The model has 64 bits and no modules.
    private void warnOfOtherBuild() {
        if (samples.stream().anyMatch(info -> info.text("arch_bits").equals("32")))
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "Your server is a 32-bit build, and the model is not. Such a process cannot use more than 3 to 4 GB, whatever its machine has, so compare the peak with that."));
        // Every Valkey 9.1 lists its Lua engine, and every Redis 8 its vector sets.
        if (samples.stream()
                .flatMap(info -> info.text("module").lines())
                .anyMatch(line -> !line.matches("name=(lua|vectorset),.*")))
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "Your server has modules, and the model has none. Their threads, indexes and times to load are not simulated, so check a sync on a copy of your data."));
    }

    private static double usedMemory(InfoSample info) {
        return info.bytes("used_memory").orElseThrow(() -> info.malformed("used_memory"));
    }

    /// The model adds the replication buffers itself.
    private static double sizeOf(InfoSample info) {
        double buffers =
                Stream.of(
                                "mem_replication_backlog",
                                "mem_clients_slaves",
                                "mem_replica_full_sync_buffer",
                                "mem_replicas_repl_buffer")
                        .flatMap(field -> info.positive(field).stream())
                        .reduce(0.0, Double::sum);
        double used = usedMemory(info);
        return buffers < used ? used - buffers : used;
    }

    private void readTraffic() {
        Map<String, InfoSample> lastByProcess = new HashMap<>();
        List<InfoTraffic> traffic = new ArrayList<>();
        for (InfoSample sample : samples) {
            if (sample.fields().containsKey("sentinel_masters")) continue;
            String process = sample.text("run_id");
            InfoSample earlier = process.isEmpty() ? null : lastByProcess.put(process, sample);
            traffic.add(new InfoTraffic(sample, Optional.ofNullable(earlier)));
        }
        Optional<Reading> bytes =
                InfoTraffic.highest(traffic.stream().map(InfoTraffic::bytesPerSecond));
        bytes.ifPresent(reading -> readings.put(DataKey.WRITES, reading));
        double maxCount =
                bytes.map(reading -> reading.value() / MIN_WRITE_BYTES).orElse(Double.MAX_VALUE);
        InfoTraffic.highest(traffic.stream().map(InfoTraffic::writesPerSecond))
                .ifPresent(count ->
                        put(
                                DataKey.WRITE_RATE,
                                Optional.of(Math.min(count.value(), maxCount)),
                                count.source()));
    }

    /// The server with the most resident memory need not be the one with the most data.
    private void readFragmentation() {
        Optional<Double> resident =
                samples.stream()
                        .filter(InfoSample::hasSize)
                        .flatMap(sample -> residentData(sample).stream())
                        .max(Double::compare);
        Optional<Double> ratio =
                resident.map(bytes -> bytes / usedMemory(largest))
                        .or(() -> largest.positive("mem_fragmentation_ratio"));
        put(
                DataKey.FRAGMENTATION,
                ratio.map(value -> Math.max(1, value)),
                resident.isPresent() ? "used_memory_rss" : "mem_fragmentation_ratio");
        if (ratio.orElse(1.0) < 0.9)
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "Less memory is resident than used, so your server may be swapping, which is not modelled. Check its swap."));
    }

    /// The program neither grows with the data nor is copied after a fork, so it is no
    /// fragmentation. Any further memory outside the allocator may be, such as that of a module.
    private static Optional<Double> residentData(InfoSample info) {
        double program = Math.min(PROGRAM_BYTES, info.positive("rss_overhead_bytes").orElse(0.0));
        return info.bytes("used_memory_rss").map(bytes -> bytes - program);
    }

    /// Takes the number of keys with which a fork copies most. That need not be the highest number,
    /// because a write to a large value copies several pages.
    private void readKeys() {
        put(
                DataKey.KEYS,
                largeSamples()
                        .flatMap(sample ->
                                sample.sum(field -> field.matches("db\\d+"), "keys").stream())
                        .max(
                                Comparator.comparingLong(this::estimateCopies)
                                        .thenComparing(Double::compare)),
                "keyspace");
    }

    /// The kind of a write matters only if a value has several pages.
    private void readPagesPerWrite() {
        Reading keys = readings.get(DataKey.KEYS);
        if (keys == null || size < MIN_MEASURABLE_BYTES || !readings.containsKey(DataKey.WRITES))
            return;
        double pagesPerKey = size / keys.value() / MemoryModel.PAGE_BYTES;
        if (pagesPerKey <= 1) return;
        largeSamples()
                .map(sample -> new InfoWrites(sample).pagesPerWrite(pagesPerKey))
                .max(Comparator.comparingDouble(Reading::value))
                .ifPresent(reading -> readings.put(DataKey.PAGES_PER_WRITE, reading));
    }

    private long estimateCopies(double keys) {
        Reading rate = readings.get(DataKey.WRITE_RATE);
        double writes = rate == null ? 0 : rate.value() * size / DataRates.DEFAULT.snapshot();
        return MemoryModel.copyOnWrite(
                Math.round(size), keys, MemoryModel.touchedKeys(keys, writes));
    }

    /// The keys and speeds of a much smaller server say little about one of the largest size.
    private Stream<InfoSample> largeSamples() {
        return samples.stream().filter(sample -> sample.hasSize() && sizeOf(sample) >= size / 2);
    }

    private void readLastFork() {
        put(DataKey.FORK, lowest(InfoDataReader::forkSpeed), "latest_fork_usec");
        put(DataKey.SNAPSHOT, lowest(InfoDataReader::snapshotSpeed), "rdb_last_bgsave_time_sec");
        Reading last = readings.get(DataKey.SNAPSHOT);
        double expected = last == null ? (double) DataRates.DEFAULT.snapshot() : last.value();
        put(
                DataKey.SNAPSHOT,
                lowest(InfoDataReader::runningSnapshotSpeed).filter(speed -> speed < expected),
                "rdb_current_bgsave_time_sec");
        InfoTraffic.highest(
                        Stream.of("rdb_last_cow_size", "aof_last_cow_size", "current_cow_peak")
                                .map(this::copies))
                .ifPresent(reading -> readings.put(DataKey.COPY_ON_WRITE, reading));
    }

    private Optional<Double> lowest(Function<InfoSample, Optional<Double>> speed) {
        return largeSamples().map(speed).flatMap(Optional::stream).min(Double::compare);
    }

    private Optional<Double> highest(String field) {
        return samples.stream()
                .flatMap(sample -> sample.bytes(field).stream())
                .max(Double::compare);
    }

    private static Optional<Double> forkSpeed(InfoSample info) {
        return info.positive("latest_fork_usec")
                .map(micros -> sizeOf(info) * 1e6 / micros)
                .filter(speed -> speed <= MAX_FORK_SPEED);
    }

    /// The time is in whole seconds, so 1 may mean a millisecond.
    private static Optional<Double> snapshotSpeed(InfoSample info) {
        if (info.text("rdb_last_bgsave_status").equals("err")) return Optional.empty();
        return info.positive("rdb_last_bgsave_time_sec")
                .filter(seconds -> seconds > 1)
                .map(seconds -> sizeOf(info) / seconds)
                .filter(speed -> speed <= MAX_SNAPSHOT_SPEED);
    }

    /// Returns the highest speed that a save can have which is still running.
    private static Optional<Double> runningSnapshotSpeed(InfoSample info) {
        return info.positive("rdb_current_bgsave_time_sec")
                .filter(seconds -> seconds > 1)
                .map(seconds -> sizeOf(info) / seconds);
    }

    /// The data may have shrunk since the fork, and no more than all of it can be copied.
    private Optional<Reading> copies(String field) {
        Reading fragmentation = readings.get(DataKey.FRAGMENTATION);
        double resident = fragmentation == null ? size : size * fragmentation.value();
        return highest(field).map(bytes -> new Reading(Math.min(bytes, resident), field));
    }

    private void put(DataKey key, Optional<Double> value, String source) {
        value.ifPresent(number -> readings.put(key, new Reading(number, source)));
    }
}
