package hearsay.simulations.answer;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Unit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// Damage that an answer reports in its first lines, whether or not a limit covers it.
///
/// @param clause says what happened, and starts in lower case
/// @param size orders the harms of one kind
public record Harm(Kind kind, String clause, double size) {

    /// Any failover loses the few writes that were on their way, or not, depending on its moment.
    public static final int MIN_CLEAR_LOSS = 10;

    /// The most serious first. A slight loss ranks below all other serious harm.
    private static final Comparator<Harm> BY_SEVERITY =
            Comparator.<Harm, Boolean>comparing(harm -> !harm.kind.isSerious())
                    .thenComparing(Harm::isSlight)
                    .thenComparing(Harm::kind);

    /// The kinds, the most serious first.
    public enum Kind {
        LOST_DATA_SET("LOSES DATA"),
        ENDLESS_OUTAGE("STAYS DOWN"),
        LOST_WRITES("LOSES WRITES"),
        UNSAVED_WRITES("RISKS WRITES"),
        OUT_OF_MEMORY("OUT OF MEMORY"),
        SYNC_LOOP("SYNC LOOP"),
        BROKEN_GUARANTEE("BREAKS A GUARANTEE"),
        OTHER("GOES WRONG");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }

        public boolean isSerious() {
            return this != OTHER;
        }

        boolean isLoss() {
            return this == LOST_DATA_SET || this == LOST_WRITES;
        }

        private Harm of(String clause) {
            return new Harm(this, clause, 0);
        }
    }

    public boolean isSlight() {
        return (kind == Kind.LOST_WRITES || kind == Kind.UNSAVED_WRITES) && size < MIN_CLEAR_LOSS;
    }

    /// Returns whether two runs have had the same harm, whatever its size. The kind `OTHER` stands
    /// for several.
    public boolean isLike(Harm other) {
        return kind == Kind.OTHER ? equals(other) : kind == other.kind;
    }

    /// Returns all harm of a run, the most serious first.
    ///
    /// @param isLossPending whether the writes were lost only when the final healing restarted
    ///   their master
    static List<Harm> of(
            List<Metric> metrics,
            boolean isLossPending,
            List<Mechanism> mechanisms,
            List<GuaranteeResult> guarantees) {
        OptionalDouble lost = MetricId.LOST_WRITES.find(metrics);
        List<Harm> harms =
                ofClients(
                        isLossPending ? OptionalDouble.empty() : lost,
                        MetricId.OUTAGE.read(metrics).isNever());
        if (isLossPending) lost.ifPresent(count -> harms.add(ofUnsavedWrites(count)));
        if (MetricId.SHARDS_DOWN.find(metrics).orElse(0) > 0)
            harms.addFirst(Kind.ENDLESS_OUTAGE.of("the service stays down under its load"));
        if (MetricId.EMPTIED_SHARDS.find(metrics).orElse(0) > 0)
            harms.add(Kind.LOST_DATA_SET.of("a shard lost all its data"));
        for (GuaranteeResult guarantee : guarantees)
            if (!guarantee.isSatisfied())
                harms.add(Kind.BROKEN_GUARANTEE.of(uncapitalize(guarantee.violation())));
        mechanisms.forEach(mechanism -> harms.add(ofMechanism(mechanism.kind())));
        return worstOfEach(harms.stream());
    }

    private static List<Harm> ofClients(OptionalDouble lostWrites, boolean endsInOutage) {
        List<Harm> harms = new ArrayList<>();
        if (endsInOutage) harms.add(Kind.ENDLESS_OUTAGE.of("an outage lasts until the end"));
        double lost = lostWrites.orElse(0);
        if (lost > 0)
            harms.add(
                    new Harm(
                            Kind.LOST_WRITES,
                            "%s acknowledged %s lost"
                                    .formatted(
                                            Unit.COUNT.format(lost),
                                            lost == 1 ? "write was" : "writes were"),
                            lost));
        return harms;
    }

    private static Harm ofUnsavedWrites(double count) {
        return new Harm(
                Kind.UNSAVED_WRITES,
                Unit.COUNT.format(count)
                        + " acknowledged writes are lost if their master restarts empty",
                count);
    }

    private static Harm ofMechanism(Mechanism.Kind mechanism) {
        return switch (mechanism) {
            case OUT_OF_MEMORY -> Kind.OUT_OF_MEMORY.of("a node ran out of memory");
            case SYNC_LOOP -> Kind.SYNC_LOOP.of("a replica got into a full-sync loop");
            case PROBE_KILL -> Kind.OTHER.of("a probe killed a node");
            case READY_TOO_EARLY ->
                    Kind.OTHER.of("a master was deleted before a replica had its data");
            case GRACE_PERIOD_KILL -> Kind.OTHER.of("a node was killed while it shut down");
            case SHARD_EVICTED -> Kind.OTHER.of("a whole shard was evicted");
            case MAJORITY_EVICTED -> Kind.OTHER.of("a majority was evicted");
            case UNFINISHED -> Kind.OTHER.of("a rolling update or a drain did not finish");
            case STALE_ADDRESSES, STALE_NAME -> Kind.OTHER.of("an outdated address stayed in use");
            case ADDRESS_REUSED -> Kind.OTHER.of("a node's address went to another node");
            case RETURNED_EMPTY -> Kind.OTHER.of("a node returned empty");
            case STALL_FAILOVER -> Kind.OTHER.of("a master that had only stalled was replaced");
        };
    }

    /// Keeps the largest of the harms that are alike, and ranks them.
    static List<Harm> worstOfEach(Stream<Harm> harms) {
        List<Harm> worst = new ArrayList<>();
        for (Harm harm : harms.sorted(Comparator.comparingDouble(Harm::size).reversed()).toList())
            if (worst.stream().noneMatch(harm::isLike)) worst.add(harm);
        worst.sort(BY_SEVERITY);
        return worst;
    }

    public static String join(List<String> clauses) {
        if (clauses.size() < 2) return String.join("", clauses);
        return String.join(", ", clauses.subList(0, clauses.size() - 1))
                + ", and "
                + clauses.getLast();
    }

    private static String uncapitalize(String text) {
        return text.matches("(?s)[A-Z][a-z ].*")
                ? Character.toLowerCase(text.charAt(0)) + text.substring(1)
                : text;
    }
}
