package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Damage that an answer reports in its first lines, whether or not a limit covers it.
///
/// @param subject the broken guarantee or the missed goal, in the words of their author; otherwise
///   ""
/// @param alarm the one that stands for harm of the kind `OTHER`
/// @param size orders the harms of one kind
public record Harm(
        Kind kind, double size, String subject, Optional<Alarm> alarm, boolean isUnderLoad) {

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

        Harm of(double size, String subject) {
            return new Harm(this, size, subject, Optional.empty(), false);
        }
    }

    public boolean isSlight() {
        return (kind == Kind.LOST_WRITES || kind == Kind.UNSAVED_WRITES) && size < MIN_CLEAR_LOSS;
    }

    /// Returns whether two runs have had the same harm, whatever its size. The kind `OTHER` stands
    /// for several.
    public boolean isLike(Harm other) {
        return kind == other.kind
                && (kind != Kind.OTHER
                        || (subject.equals(other.subject)
                                && alarm.map(Alarm::getClass)
                                        .equals(other.alarm.map(Alarm::getClass))));
    }

    /// Returns all harm of a run, the most serious first.
    ///
    /// @param isLossPending whether the writes were lost only when the final healing restarted
    ///   their master
    static List<Harm> of(
            List<Metric> metrics,
            boolean isLossPending,
            List<Alarm> alarms,
            List<GuaranteeResult> guarantees) {
        List<Harm> harms = new ArrayList<>();
        boolean staysDown = MetricId.SHARDS_DOWN.find(metrics).orElse(0) > 0;
        if (staysDown || MetricId.OUTAGE.read(metrics).isNever())
            harms.add(new Harm(Kind.ENDLESS_OUTAGE, 0, "", Optional.empty(), staysDown));
        double lost = MetricId.LOST_WRITES.find(metrics).orElse(0);
        if (lost > 0)
            harms.add((isLossPending ? Kind.UNSAVED_WRITES : Kind.LOST_WRITES).of(lost, ""));
        for (GuaranteeResult guarantee : guarantees)
            if (!guarantee.isSatisfied())
                harms.add(Kind.BROKEN_GUARANTEE.of(0, guarantee.violation()));
        for (Alarm alarm : alarms)
            switch (alarm) {
                case Alarm.NoRecovery _ -> {}
                case Alarm.EmptiedShards _ -> harms.add(Kind.LOST_DATA_SET.of(0, ""));
                case Alarm.OutOfMemory _ -> harms.add(Kind.OUT_OF_MEMORY.of(0, ""));
                case Alarm.SyncLoop _ -> harms.add(Kind.SYNC_LOOP.of(0, ""));
                default -> harms.add(new Harm(Kind.OTHER, 0, "", Optional.of(alarm), false));
            }
        return worstOfEach(harms.stream());
    }

    /// Says what happened, starting in lower case.
    public String clause() {
        return switch (kind) {
            case LOST_DATA_SET -> "a shard lost all its data";
            case ENDLESS_OUTAGE ->
                    isUnderLoad
                            ? "the service stays down under its load"
                            : "an outage lasts until the end";
            case LOST_WRITES ->
                    "%s acknowledged %s lost"
                            .formatted(
                                    Unit.COUNT.format(size),
                                    size == 1 ? "write was" : "writes were");
            case UNSAVED_WRITES ->
                    Unit.COUNT.format(size)
                            + " acknowledged writes are lost if their master restarts empty";
            case OUT_OF_MEMORY -> "a node ran out of memory";
            case SYNC_LOOP -> "a replica got into a full-sync loop";
            case BROKEN_GUARANTEE -> uncapitalize(subject);
            case OTHER ->
                    alarm.map(Harm::clauseOf)
                            .orElse("the study's goal '%s' is missed".formatted(subject));
        };
    }

    private static String clauseOf(Alarm alarm) {
        return switch (alarm) {
            case Alarm.ProbeKills _ -> "a probe killed a node";
            case Alarm.ReadyTooEarly _ -> "a master was deleted before a replica had its data";
            case Alarm.GracePeriodKills _ -> "a node was killed while it shut down";
            case Alarm.ShardEvicted _ -> "a whole shard was evicted";
            case Alarm.MajorityEvicted _ -> "a majority was evicted";
            case Alarm.UnfinishedRollout _ -> "a rolling update or a drain did not finish";
            case Alarm.StaleAddresses _, Alarm.StrandedClients _, Alarm.StaleName _ ->
                    "an outdated address stayed in use";
            case Alarm.AddressReused _ -> "a node's address went to another node";
            case Alarm.ReturnedEmpty _ -> "a node returned empty";
            case Alarm.StallFailover _ -> "a master that had only stalled was replaced";
            case Alarm.OutOfMemory _, Alarm.SyncLoop _, Alarm.NoRecovery _, Alarm.EmptiedShards _ ->
                    throw new IllegalArgumentException(alarm + " has a kind of its own");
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
