package hearsay.simulations.group;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.hosting.FaultWatch;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Finds the elections that only the kit's `cluster-replica-validity-factor 0` allows. In stock
/// Redis, a replica does not stand if it has never reached its master since its start, or lost it
/// too long ago. Thread-safe.
final class StalePromotionWatch {
    private static final String FACTOR = "cluster-replica-validity-factor";
    private static final int STOCK_FACTOR = 10;
    private static final Duration STOCK_PING_PERIOD = Duration.ofSeconds(10);

    private final boolean isOurFactor;
    private final Duration maxAge;
    private final Set<String> neverSynced = new TreeSet<>();
    private final Map<String, Long> linkLostNanos = new TreeMap<>();

    /// The replicas that were ordered to fail over, which skips the check.
    private final Set<String> ordered = new TreeSet<>();

    private Optional<FaultWatch.Doubt> caveat = Optional.empty();

    StalePromotionWatch(KitDefaults defaults) {
        isOurFactor = defaults.settings().values().containsKey(FACTOR);
        // Redis does not count the first node timeout, in which the failure is detected.
        maxAge = STOCK_PING_PERIOD.plus(defaults.timeout().multipliedBy(STOCK_FACTOR + 1));
    }

    synchronized void onRestart(String node) {
        neverSynced.add(node);
        ordered.remove(node);
    }

    synchronized void onEvent(EventLogEntry entry) {
        if (!isOurFactor) return;
        String node = entry.source();
        switch (entry.type()) {
            case "manual-failover", "forced-failover" -> ordered.add(node);
            case "gives-up" -> ordered.remove(node);
            case "elected" -> onElected(node, entry.nanos());
            default -> onLinkEvent(entry);
        }
    }

    synchronized Optional<FaultWatch.Doubt> caveat() {
        return caveat;
    }

    private void onLinkEvent(EventLogEntry entry) {
        switch (entry.serverEvent()) {
            case FULL_SYNC_LOADED, PARTIAL_SYNC_ACCEPTED -> {
                neverSynced.remove(entry.source());
                linkLostNanos.remove(entry.source());
            }
            case MASTER_LINK_LOST -> linkLostNanos.put(entry.source(), entry.nanos());
            default -> {}
        }
    }

    private void onElected(String node, long nanos) {
        if (ordered.remove(node)) return;
        if (neverSynced.contains(node)) report(node, "had not synchronized since its restart");
        else if (nanos - linkLostNanos.getOrDefault(node, nanos) > maxAge.toNanos())
            report(node, "had lost its master more than %s s before".formatted(maxAge.toSeconds()));
    }

    private void report(String node, String reason) {
        String text =
                "Stock Redis would not have promoted %s, which %s. The test kit sets %s to 0. Set it as on your servers; the stock value is %s."
                        .formatted(node, reason, FACTOR, STOCK_FACTOR);
        caveat = Optional.of(new FaultWatch.Doubt(FaultWatch.DECISIVE_DEFAULT, text, true));
    }
}
