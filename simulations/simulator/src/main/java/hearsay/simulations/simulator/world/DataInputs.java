package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.simulator.world.ReportedData.Reading;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.memory.DataShape;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/// Combines the values that a user states with those of INFO, and says where each came from.
public final class DataInputs {

    /// A server whose size differs from the stated one by more than this factor is no example of
    /// it.
    private static final int MAX_SCALE = 10;

    private final ReportedData reported;
    private final Map<DataKey, Double> stated;
    private final Map<DataKey, Reading> taken = new EnumMap<>(DataKey.class);
    private final List<Doubt> remarks = new ArrayList<>();

    /// @param stated values that replace those of INFO
    /// @throws IllegalArgumentException if the values contradict each other
    public DataInputs(ReportedData reported, Map<DataKey, Double> stated) {
        this.reported = reported;
        this.stated = stated;
        double scale = stated.getOrDefault(DataKey.SIZE, reported.size()) / reported.size();
        if (scale > MAX_SCALE || scale < 1.0 / MAX_SCALE) {
            remarks.add(
                    Kind.INCOMPLETE_COPY.of(
                            "INFO is not used, because its %s of data are too far from the stated size. Provide that of a similar server."
                                    .formatted(ByteSizes.format(reported.size()))));
            return;
        }
        taken.putAll(reported.readings());
        taken.keySet().removeAll(stated.keySet());
        remarks.addAll(reported.notes());
        scale(DataKey.KEYS, DataKey.SIZE);
        scale(DataKey.COPY_ON_WRITE, DataKey.SIZE);
        scale(DataKey.WRITE_RATE, DataKey.WRITES);
        scale(DataKey.WRITES, DataKey.WRITE_RATE);
        chooseCopyOnWrite();
    }

    public ReportedData reported() {
        return reported;
    }

    /// Returns whether the value was stated or read, as opposed to assumed.
    public boolean has(DataKey key) {
        return value(key).isPresent();
    }

    public boolean hasTraffic() {
        return has(DataKey.WRITES) || has(DataKey.WRITE_RATE);
    }

    /// Returns the plan, whose writes are meaningful only if [#hasTraffic].
    public DataPlan plan() {
        long size = whole(DataKey.SIZE).orElseThrow();
        var shape =
                new DataShape(
                        whole(DataKey.KEYS),
                        whole(DataKey.WRITTEN_KEYS),
                        value(DataKey.WRITE_RATE),
                        value(DataKey.FRAGMENTATION),
                        whole(DataKey.COPY_ON_WRITE),
                        value(DataKey.PAGES_PER_WRITE));
        var defaults = DataRates.DEFAULT;
        var rates =
                new DataRates(
                        whole(DataKey.FORK).orElse(defaults.fork()),
                        whole(DataKey.SNAPSHOT).orElse(defaults.snapshot()),
                        whole(DataKey.TRANSFER).orElse(defaults.transfer()),
                        whole(DataKey.LOAD).orElse(defaults.load()),
                        whole(DataKey.FREE).orElse(defaults.free()));
        long wholeKeys = (long) Math.ceil(shape.writeRate().orElse(0) * shape.bytesPerKey(size));
        return new DataPlan(size, whole(DataKey.WRITES).orElse(wholeKeys), rates, shape);
    }

    /// Returns doubts that list what was read, replaced and assumed.
    public List<Doubt> notes() {
        List<String> read = new ArrayList<>();
        List<String> replaced = new ArrayList<>();
        List<String> assumed = new ArrayList<>();
        DataPlan plan = plan();
        for (DataKey key : DataKey.values()) {
            Reading reading = taken.get(key);
            if (reading != null)
                read.add("%s (%s)".formatted(key.describe(reading.value()), reading.source()));
            else if (stated.containsKey(key)) replaced.add(key.describe(stated.get(key)));
            else assumedValue(key, plan).ifPresent(value -> assumed.add(key.describe(value)));
        }
        List<Doubt> notes = new ArrayList<>();
        if (!read.isEmpty())
            notes.add(Kind.COPIED_INPUT.of("Read from INFO: " + String.join(", ", read) + "."));
        if (!replaced.isEmpty())
            notes.add(
                    Kind.COPIED_INPUT.of(
                            "Stated, and so not read from INFO: "
                                    + String.join(", ", replaced)
                                    + "."));
        if (!assumed.isEmpty())
            notes.add(
                    Kind.COPIED_INPUT.of(
                            "Assumed, because INFO does not show it: "
                                    + String.join(", ", assumed)
                                    + "."));
        if (hasTraffic()
                && !stated.containsKey(DataKey.WRITES)
                && !stated.containsKey(DataKey.WRITE_RATE))
            notes.add(
                    Kind.MISSED_PEAK.of(
                            "The writes are those that INFO shows. Your peak may be higher. State it if you know it."));
        notes.addAll(remarks);
        return notes;
    }

    private OptionalDouble assumedValue(DataKey key, DataPlan plan) {
        boolean isTraffic = key == DataKey.WRITES || key == DataKey.WRITE_RATE;
        return isTraffic && !hasTraffic() ? OptionalDouble.empty() : valueIn(plan, key);
    }

    private static OptionalDouble valueIn(DataPlan plan, DataKey key) {
        return switch (key) {
            case SIZE -> of(plan.size());
            case COPY_ON_WRITE -> plan.shape().copyOnWrite().stream().asDoubleStream().findFirst();
            case KEYS -> of(plan.keys());
            case WRITTEN_KEYS -> of(plan.writtenKeys());
            case WRITES -> of(plan.writes());
            case WRITE_RATE -> OptionalDouble.of(plan.writeRate());
            case PAGES_PER_WRITE -> plan.shape().pagesPerWrite();
            case FRAGMENTATION -> OptionalDouble.of(plan.fragmentation());
            case FORK -> of(plan.rates().fork());
            case SNAPSHOT -> of(plan.rates().snapshot());
            case TRANSFER -> of(plan.rates().transfer());
            case LOAD -> of(plan.rates().load());
            case FREE -> of(plan.rates().free());
        };
    }

    private static OptionalDouble of(long value) {
        return OptionalDouble.of((double) value);
    }

    /// Keeps a reading in proportion to a value that the user has replaced, or drops it if INFO
    /// does not show that proportion.
    private void scale(DataKey key, DataKey basis) {
        Double wanted = stated.get(basis);
        if (wanted == null) return;
        Reading reading = taken.remove(key);
        Reading original = reported.readings().get(basis);
        if (reading != null && original != null)
            taken.put(
                    key,
                    new Reading(
                            reading.value() * wanted / original.value(),
                            reading.source() + ", scaled to the stated " + basis.keyword()));
    }

    /// The last fork may have been at night, or when the server was still empty. So its copies can
    /// raise the estimate, but only the user can lower it.
    private void chooseCopyOnWrite() {
        Reading measured = taken.remove(DataKey.COPY_ON_WRITE);
        if (measured == null) return;
        DataPlan plan = plan();
        long rate = Math.min(plan.rates().snapshot(), plan.rates().transfer());
        long estimate = plan.memoryAfter(DataPlan.time(plan.size(), rate), 0).copyOnWrite();
        if (measured.value() >= estimate) taken.put(DataKey.COPY_ON_WRITE, measured);
        else
            remarks.add(
                    Kind.COPIED_INPUT.of(
                            "Your last fork copied %s (%s), but the estimate of %s is used. If that fork ran at your peak, state it as a scenario's world.data.copy-on-write."
                                    .formatted(
                                            ByteSizes.format(measured.value()),
                                            measured.source(),
                                            ByteSizes.format(estimate))));
    }

    private OptionalDouble value(DataKey key) {
        if (stated.containsKey(key)) return OptionalDouble.of(stated.get(key));
        Reading reading = taken.get(key);
        return reading == null ? OptionalDouble.empty() : OptionalDouble.of(reading.value());
    }

    private OptionalLong whole(DataKey key) {
        return value(key).stream().mapToLong(value -> (long) Math.ceil(value)).findFirst();
    }
}
