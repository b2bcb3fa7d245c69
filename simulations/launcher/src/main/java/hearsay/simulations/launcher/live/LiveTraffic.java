package hearsay.simulations.launcher.live;

import hearsay.node.host.BusTap;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.traffic.BusReader;
import hearsay.simulations.observer.traffic.MessageContent;
import hearsay.simulations.observer.traffic.RecordedMessage;
import hearsay.simulations.observer.traffic.Traffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Fetches the bus messages that Hearsay's nodes receive, for one open page. Those of real servers
/// and of Sentinels cannot be seen.
final class LiveTraffic {
    private static final int TIMEOUT_MILLIS = 300;

    private record Received(String node, BusTap.Entry entry) {}

    private final Path directory;
    private final long startMicros;
    private final Map<LaunchedMember, Long> lastMicros = new HashMap<>(); // never iterated
    private final Map<String, Long> seenSinceNanos = new HashMap<>();
    private final List<Received> received = new ArrayList<>();
    private final Map<List<?>, Long> redirectCounts = new HashMap<>(); // never iterated
    private final List<RecordedMessage> redirects = new ArrayList<>();
    private final Map<String, Long> newRedirects = new TreeMap<>();
    private @Nullable BusReader reader;
    private int nodeCount;

    /// The start of the last poll. The nodes are asked in turn, so a later message may be known
    /// before the one that has caused it, which would then no longer count as news.
    private long completeUntilMicros;

    LiveTraffic(Path directory, long startMillis) {
        this.directory = directory;
        startMicros = TimeUnit.MILLISECONDS.toMicros(startMillis);
    }

    void poll(ClusterOverview overview, long nowNanos) {
        nodeCount = overview.rows().size();
        completeUntilMicros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
        newRedirects.clear();
        for (var row : overview.rows()) {
            LaunchedMember member = row.member();
            row.report()
                    .ifPresent(report -> countRedirects(member, report.replication(), nowNanos));
            if (!member.kind().isHearsay() || row.report().isEmpty() || row.line().isEmpty())
                continue;
            String name = Integer.toString(member.port());
            long afterMicros =
                    lastMicros.computeIfAbsent(member, _ -> startMicros + nowNanos / 1000);
            try (RespConnection node = member.connect(directory, TIMEOUT_MILLIS)) {
                for (BusTap.Entry entry :
                        BusTap.parse(node.callForList(BusTap.request(afterMicros)))) {
                    received.add(new Received(name, entry));
                    lastMicros.put(member, entry.micros());
                }
                seenSinceNanos.putIfAbsent(name, nowNanos);
            } catch (IOException _) {
                // The node has just stopped, or was started without the command.
            }
        }
    }

    /// A node counts its errors, but does not tell when it has sent each.
    private void countRedirects(LaunchedMember node, Map<String, String> info, long nowNanos) {
        for (String code : List.of("MOVED", "ASK", "TRYAGAIN")) {
            long count =
                    Long.parseLong(
                            info.getOrDefault("errorstat_" + code, "count=0").split("[=,]", -1)[1]);
            Long before = redirectCounts.put(List.of(node, code), count);
            if (before == null || count <= before) continue;
            newRedirects.merge(code, count - before, Long::sum);
            var content =
                    new MessageContent(
                            MessageContent.Kind.REDIRECT,
                            code,
                            List.of(),
                            List.of(
                                    "INFO errorstats has counted at least one more since the last poll."));
            redirects.add(
                    new RecordedMessage(
                            nowNanos,
                            nowNanos,
                            Integer.toString(node.port()),
                            RecordedMessage.CLIENT,
                            content));
        }
    }

    /// Returns the messages since the last call. Only the time of their arrival is known.
    Traffic take(NodeNames names) {
        if (reader == null) reader = new BusReader(names);
        var traffic = new Traffic(nodeCount, 0);
        received.sort(Comparator.comparingLong(each -> each.entry.micros()));
        for (var each : received) {
            if (each.entry.micros() > completeUntilMicros) break;
            long nanos = TimeUnit.MICROSECONDS.toNanos(each.entry.micros() - startMicros);
            var message = each.entry.message();
            reader.read(
                    nanos, nanos, names.of(message.header().sender()), each.node, message, traffic);
        }
        received.removeIf(each -> each.entry.micros() <= completeUntilMicros);
        for (var each : redirects)
            traffic.add(
                    each.sentNanos(), each.arrivedNanos(), each.from(), each.to(), each.content());
        redirects.clear();
        return traffic;
    }

    /// Returns whether the receiver of a message was being watched when it arrived.
    boolean isSeen(RecordedMessage message) {
        return message.arrivedNanos() > seenSinceNanos.getOrDefault(message.to(), Long.MAX_VALUE);
    }

    JsonObject describe() {
        long sinceNanos =
                seenSinceNanos.values().stream().min(Comparator.naturalOrder()).orElse(0L);
        return new JsonObject()
                .put("isSeen", !seenSinceNanos.isEmpty())
                .put("newRedirects", newRedirects)
                .put("unseenCount", nodeCount - seenSinceNanos.size())
                .put("routineFrom", TimeUnit.NANOSECONDS.toMillis(sinceNanos));
    }
}
