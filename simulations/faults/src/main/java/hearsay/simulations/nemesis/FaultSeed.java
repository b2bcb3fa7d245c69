package hearsay.simulations.nemesis;

import hearsay.gossip.migration.MigrationMethod;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.fault.Latency;
import hearsay.simulations.fault.ScheduledFault;
import hearsay.simulations.fault.TargetSelector;
import hearsay.simulations.fault.When;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Derives the seed of a fault's random choices from the fault's fields.
///
/// The encoding is part of every history, so it is fixed here and does not follow any wording.
/// Renamed fields keep their first name, and a field that was added later is left out while it has
/// its default.
final class FaultSeed {

    private static final long FNV_PRIME = 0x100000001B3L;

    private FaultSeed() {}

    static long of(ScheduledFault scheduled, long runSeed) {
        String encoded = encode(scheduled);
        long hash = runSeed;
        for (int i = 0; i < encoded.length(); i++) hash = (hash ^ encoded.charAt(i)) * FNV_PRIME;
        return hash;
    }

    private static String encode(@Nullable Object value) {
        return switch (value) {
            case ScheduledFault fault ->
                    fields("Trouble", fault, "when", "fault", "aim", "lasting");
            case Fault.Random.Choice choice ->
                    fields("Choice", choice, "weight", "fault", "aim", "atLeast", "atMost");
            case TargetSelector.Union union -> fields("Several", union, "aims");
            case When.On on when on.from().isZero() ->
                    fields("On", on, "event", "delay", "nth", "times");
            case Fault.Reshard move when move.method() == MigrationMethod.KEY_BY_KEY ->
                    fields("Reshard", move, "first", "last");
            case Fault.Restart restart ->
                    "Restart[withDisk=%s%s]"
                            .formatted(
                                    restart.withDisk(), restart.bySigterm() ? ", bySigterm" : "");
            case Fault.RollingRestart(
                            var order,
                            var step,
                            var bySigterm,
                            var down,
                            var gap,
                            var version,
                            _,
                            _) ->
                    "RollingRestart[order=%s, step=%s, bySigterm=%s, down=%s, gap=%s%s]"
                            .formatted(
                                    order,
                                    step,
                                    bySigterm,
                                    down,
                                    gap,
                                    version.map(each -> ", version=" + each).orElse(""));
            case Fault.Partition.Clients clients ->
                    clients == Fault.Partition.Clients.WITH_TARGETS ? "WITH_AIMED" : clients.name();
            // A latency has the released syntax of the scenario language.
            case Latency latency -> latency.toString();
            case List<?> list -> list.stream().map(FaultSeed::encode).toList().toString();
            case Optional<?> optional ->
                    optional.map(each -> "Optional[" + encode(each) + "]").orElse("Optional.empty");
            case Record other ->
                    fields(
                            other.getClass().getSimpleName(),
                            other,
                            Stream.of(other.getClass().getRecordComponents())
                                    .map(RecordComponent::getName)
                                    .toArray(String[]::new));
            case null, default -> String.valueOf(value);
        };
    }

    /// Encodes as many of a record's components as there are names.
    private static String fields(String type, Record value, String... names) {
        var encoded = new StringJoiner(", ", type + "[", "]");
        RecordComponent[] components = value.getClass().getRecordComponents();
        try {
            for (int i = 0; i < names.length; i++)
                encoded.add(names[i] + "=" + encode(components[i].getAccessor().invoke(value)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return encoded.toString();
    }
}
