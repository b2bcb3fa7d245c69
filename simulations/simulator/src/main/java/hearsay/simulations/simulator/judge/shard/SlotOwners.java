package hearsay.simulations.simulator.judge.shard;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Tenure;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;

/// Divides the slots into ranges that have belonged to the same shards at the same times. During a
/// migration, a range depends on both its source and its destination.
final class SlotOwners {

    private record Ownership(int shard, long fromNanos, long untilNanos) {}

    private record Range(SlotSet slots, List<Ownership> owners) {
        boolean belongsTo(int shard) {
            return owners.stream()
                    .anyMatch(each -> each.shard == shard && each.untilNanos == ShardHistory.OPEN);
        }
    }

    private final List<Range> ranges = new ArrayList<>();

    /// @param shard the index of the shard's initial master, as in all methods
    void assign(SlotSet slots, int shard) {
        if (!slots.isEmpty())
            ranges.add(
                    new Range(
                            slots,
                            new ArrayList<>(List.of(new Ownership(shard, 0, ShardHistory.OPEN)))));
    }

    SlotSet slotsOf(int shard) {
        return ranges.stream()
                .filter(range -> range.belongsTo(shard))
                .map(Range::slots)
                .reduce(SlotSet.EMPTY, SlotSet::union);
    }

    void beginMove(SlotSet slots, int destination, long nanos) {
        for (Range range : splitOff(slots))
            if (!range.belongsTo(destination))
                range.owners.add(new Ownership(destination, nanos, ShardHistory.OPEN));
    }

    void finishMove(SlotSet slots, int destination, long nanos) {
        beginMove(slots, destination, nanos);
        for (Range range : splitOff(slots))
            range.owners.replaceAll(each ->
                    each.shard == destination
                            ? each
                            : new Ownership(
                                    each.shard, each.fromNanos, Math.min(each.untilNanos, nanos)));
    }

    /// Returns the ranges, each with the masters and vacancies of its shards while it belonged to
    /// them.
    List<ShardHistory.Range> toRanges(
            IntFunction<List<Tenure>> tenuresOfShard, IntFunction<List<Vacancy>> vacanciesOfShard) {
        List<ShardHistory.Range> result = new ArrayList<>();
        for (Range range : ranges) {
            List<Vacancy> vacancies = new ArrayList<>();
            for (Ownership owner : range.owners)
                for (Vacancy vacancy : vacanciesOfShard.apply(owner.shard))
                    vacancy.within(owner.fromNanos, owner.untilNanos).ifPresent(vacancies::add);
            List<Tenure> tenures = new ArrayList<>();
            for (Ownership owner : range.owners)
                for (Tenure tenure : tenuresOfShard.apply(owner.shard))
                    tenure.within(owner.fromNanos, owner.untilNanos).ifPresent(tenures::add);
            vacancies.sort(Comparator.comparingLong(Vacancy::fromNanos));
            result.add(
                    new ShardHistory.Range(
                            range.slots, range.owners.getLast().shard, tenures, vacancies));
        }
        SlotSet unassigned = ranges.stream().map(Range::slots).reduce(SlotSet.ALL, SlotSet::minus);
        if (!unassigned.isEmpty())
            result.add(new ShardHistory.Range(unassigned, -1, List.of(), List.of()));
        result.sort(Comparator.comparingInt(range -> range.slots().next(0)));
        return result;
    }

    /// Splits the ranges that lie partly within some slots, and returns those within.
    private List<Range> splitOff(SlotSet slots) {
        List<Range> within = new ArrayList<>();
        for (var iterator = ranges.listIterator(); iterator.hasNext(); ) {
            Range range = iterator.next();
            var inside = new Range(range.slots.intersection(slots), range.owners);
            if (inside.slots.isEmpty()) continue;
            iterator.set(inside);
            within.add(inside);
            SlotSet rest = range.slots.minus(slots);
            if (!rest.isEmpty()) iterator.add(new Range(rest, new ArrayList<>(range.owners)));
        }
        return within;
    }
}
