package hearsay.simulations.nemesis;

import hearsay.simulations.fault.Latency;
import hearsay.simulations.fault.ScheduledFault;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Derives the seed of a fault's random choices from the fault's fields.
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
            case Latency latency -> latency.toString();
            case List<?> list -> list.stream().map(FaultSeed::encode).toList().toString();
            case Optional<?> optional ->
                    optional.map(each -> "Optional[" + encode(each) + "]").orElse("Optional.empty");
            case Record other -> fields(other);
            case null, default -> String.valueOf(value);
        };
    }

    private static String fields(Record value) {
        var encoded = new StringJoiner(", ", value.getClass().getSimpleName() + "[", "]");
        try {
            for (RecordComponent component : value.getClass().getRecordComponents())
                encoded.add(encode(component.getAccessor().invoke(value)));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
        return encoded.toString();
    }
}
