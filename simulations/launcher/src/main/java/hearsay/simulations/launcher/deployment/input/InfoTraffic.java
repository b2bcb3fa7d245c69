package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.simulator.world.ReportedData.Reading;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Derives a server's write traffic from INFO, which has no field for it. Of several estimates the
/// highest is taken, because one that is too low would hide a failure.
///
/// @param earlier a previous INFO of the same process
record InfoTraffic(InfoSample info, Optional<InfoSample> earlier) {

    private static final String OFFSET = "master_repl_offset";
    private static final String CHANGES = "rdb_changes_since_last_save";
    private static final String UPTIME = "uptime_in_seconds";
    private static final String LAST_SAVE = "rdb_last_save_time";
    private static final String INPUT = "instantaneous_input_kbps";
    private static final String TOTAL_INPUT = "total_net_input_bytes";

    /// `lru_clock` is the Unix time in seconds, modulo this period.
    private static final long LRU_CLOCK_PERIOD = 1 << 24;

    /// The size of the shortest write in the stream, a DEL of a key with one letter.
    private static final int MIN_COMMAND_BYTES = 20;

    /// Pings and the Sentinels' hello messages alone cause up to this many bytes a second.
    private static final int IDLE_TRAFFIC = 512;

    Optional<Reading> bytesPerSecond() {
        Optional<Reading> growth =
                reading(growth(InfoTraffic::streamOffset), "growth of " + OFFSET);
        Optional<Reading> current =
                reportsStream() ? reportedStream() : growth.or(this::estimatedStream);
        Optional<Reading> average =
                reading(averageStream(), OFFSET + " over the uptime").or(this::averageInput);
        return highest(Stream.of(growth, current, average))
                .filter(InfoTraffic::isBusy)
                .or(() -> currentInput().filter(input -> isBusy(input) && !isReplica()));
    }

    Optional<Reading> writesPerSecond() {
        Optional<Double> sinceSave = secondsSinceSave();
        double surge = surge();
        boolean isLongAverage = ratio(sinceSave, info.positive(UPTIME)).orElse(0.0) > 0.5;
        Optional<Double> changes =
                ratio(info.positive(CHANGES), sinceSave)
                        .map(rate -> isLongAverage ? rate * surge : rate);
        Optional<Double> calls =
                ratio(writeCalls(info), info.positive(UPTIME)).map(rate -> rate * surge);
        return highest(
                Stream.of(
                        reading(growth(InfoTraffic::writeCalls), "growth of commandstats"),
                        reading(growth(sample -> sample.number(CHANGES)), "growth of " + CHANGES),
                        reading(changes, CHANGES),
                        reading(calls, "commandstats")));
    }

    /// Returns the factor by which the traffic is above its average since the start.
    private double surge() {

        return ratio(bytesPerSecond().map(Reading::value), averageStream())
                .filter(_ -> offsetCoversWrites() || commandSurge().isEmpty())
                .or(this::commandSurge)
                .filter(factor -> factor > 1)
                .orElse(1.0);
    }

    private Optional<Double> commandSurge() {
        return ratio(
                info.positive("instantaneous_ops_per_sec"), average("total_commands_processed"));
    }

    /// Before Redis 6.2, INFO has the time only as `lru_clock`.
    private Optional<Double> secondsSinceSave() {
        Optional<Double> lastSave = info.positive(LAST_SAVE);
        if (clock(info).isPresent()) return difference(clock(info), lastSave);
        return difference(lastSave, info.positive("lru_clock"))
                .map(ahead -> (double) Math.floorMod(-Math.round(ahead), LRU_CLOCK_PERIOD))
                .filter(seconds -> seconds > 0);
    }

    static Optional<Reading> highest(Stream<Optional<Reading>> readings) {
        return readings.flatMap(Optional::stream).max(Comparator.comparingDouble(Reading::value));
    }

    /// The fields for the current stream came with Redis 7, and include the snapshot of a full
    /// sync.
    private boolean reportsStream() {
        return isReplica()
                ? info.fields().containsKey("instantaneous_input_repl_kbps")
                : info.fields().containsKey("instantaneous_output_repl_kbps")
                        && onlineReplicas().isPresent();
    }

    private Optional<Reading> reportedStream() {
        return isLinkUp()
                ? kilobytes("instantaneous_input_repl_kbps", 1)
                : outputPerReplica("instantaneous_output_repl_kbps");
    }

    /// Estimates the current stream from all traffic. It cannot exceed the output to a replica.
    private Optional<Reading> estimatedStream() {
        if (isReplica() && !isLinkUp()) return Optional.empty();
        Optional<Reading> output = outputPerReplica("instantaneous_output_kbps");
        return currentInput()
                .map(this::withoutReads)
                .map(input -> output.filter(most -> most.value() < input.value()).orElse(input));
    }

    /// Since the start, the reads are the part of the input that is not in the stream. They are
    /// taken to have grown as the input or as the commands have, whichever leaves more writes.
    private Reading withoutReads(Reading input) {
        Optional<Double> total = average(TOTAL_INPUT);
        Optional<Double> stream = averageStream();
        if (total.isEmpty() || stream.isEmpty() || !offsetCoversWrites()) return input;
        double reads = total.get() - stream.get();
        double inputSurge = input.value() / total.get();
        double currentReads =
                Math.min(reads * inputSurge, reads * commandSurge().orElse(inputSurge));
        return new Reading(input.value() - currentReads, INPUT + " without the usual reads");
    }

    private Optional<Reading> outputPerReplica(String field) {
        return onlineReplicas().flatMap(count -> kilobytes(field, count));
    }

    /// Returns the number of replicas, unless there is none or one of them is syncing.
    private Optional<Double> onlineReplicas() {
        boolean isSyncing =
                info.fields().keySet().stream()
                        .anyMatch(field ->
                                field.matches("slave\\d+") && !info.text(field).contains("online"));
        return info.positive("connected_slaves").filter(_ -> !isSyncing);
    }

    /// A replica, also a promoted one, has inherited an offset that is older than its process.
    private Optional<Double> averageStream() {
        boolean isOwn =
                info.text("role").equals("master") && info.positive("second_repl_offset").isEmpty();
        return isOwn ? ratio(streamOffset(info), info.positive(UPTIME)) : Optional.empty();
    }

    /// The offset counts bytes only while there is a backlog. Otherwise it stops, or from Redis 7.2
    /// on counts the writes to the AOF.
    private static Optional<Double> streamOffset(InfoSample sample) {
        String backlog = sample.text("repl_backlog_active");
        boolean isAlone =
                sample.text("role").equals("master") && sample.text("connected_slaves").equals("0");
        boolean lacksBacklog =
                backlog.isEmpty()
                        ? isAlone && sample.text("aof_enabled").equals("1")
                        : backlog.equals("0");
        return lacksBacklog ? Optional.empty() : sample.positive(OFFSET);
    }

    /// The stream begins with the first replica, so its offset may lack most writes since the
    /// start.
    private boolean offsetCoversWrites() {
        return ratio(streamOffset(info), writeCalls(info))
                .map(bytes -> bytes >= MIN_COMMAND_BYTES)
                .orElse(true);
    }

    private Optional<Reading> currentInput() {
        return kilobytes(INPUT, 1).map(InfoTraffic::includingReads);
    }

    /// Without a stream, the requests of a master's clients are the nearest substitute.
    private Optional<Reading> averageInput() {
        if (isReplica() || streamOffset(info).isPresent()) return Optional.empty();
        return highest(
                        Stream.of(
                                reading(
                                        growth(sample -> sample.positive(TOTAL_INPUT)),
                                        "growth of " + TOTAL_INPUT),
                                reading(average(TOTAL_INPUT), TOTAL_INPUT + " over the uptime")))
                .map(InfoTraffic::includingReads);
    }

    private static Reading includingReads(Reading input) {
        return new Reading(input.value(), input.source() + ", which includes reads");
    }

    private static boolean isBusy(Reading traffic) {
        return traffic.value() > IDLE_TRAFFIC;
    }

    private boolean isReplica() {
        return info.text("role").equals("slave") || isLinkUp();
    }

    private boolean isLinkUp() {
        return info.text("master_link_status").equals("up");
    }

    private Optional<Double> average(String counter) {
        return ratio(info.positive(counter), info.positive(UPTIME));
    }

    private Optional<Reading> kilobytes(String field, double links) {
        return reading(info.positive(field).map(rate -> rate * 1024 / links), field);
    }

    private Optional<Double> growth(Function<InfoSample, Optional<Double>> counter) {
        if (earlier.isEmpty()) return Optional.empty();
        InfoSample before = earlier.get();
        Optional<Double> seconds =
                difference(clock(info), clock(before))
                        .or(() -> difference(info.number(UPTIME), before.number(UPTIME)));
        return ratio(difference(counter.apply(info), counter.apply(before)), seconds);
    }

    private static Optional<Double> clock(InfoSample sample) {
        return sample.positive("server_time_usec").map(micros -> micros / 1e6);
    }

    private static Optional<Double> writeCalls(InfoSample sample) {
        return new InfoWrites(sample).calls();
    }

    private static Optional<Double> difference(Optional<Double> later, Optional<Double> before) {
        return later.flatMap(end -> before.map(start -> end - start)).filter(value -> value > 0);
    }

    private static Optional<Double> ratio(Optional<Double> dividend, Optional<Double> divisor) {
        return dividend.flatMap(amount -> divisor.map(unit -> amount / unit));
    }

    private static Optional<Reading> reading(Optional<Double> value, String source) {
        return value.map(number -> new Reading(number, source));
    }
}
