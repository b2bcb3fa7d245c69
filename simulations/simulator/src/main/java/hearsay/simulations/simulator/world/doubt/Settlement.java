package hearsay.simulations.simulator.world.doubt;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The answers of second runs to the doubts of the first. Doubts match by kind and subject.
///
/// @param settled the doubts that second runs have answered
/// @param found the doubts that give their results
/// @param objections for the text of each limit that a second run has exceeded, a clause on that
public record Settlement(List<Doubt> settled, List<Doubt> found, Map<String, String> objections) {
    public static final Settlement NONE = new Settlement(List.of(), List.of(), Map.of());

    public List<Doubt> applyTo(List<Doubt> doubts) {
        return Stream.concat(
                        doubts.stream().filter(doubt -> settled.stream().noneMatch(doubt::matches)),
                        found.stream())
                .toList();
    }

    public Optional<String> objectionTo(String limit) {
        return Optional.ofNullable(objections.get(limit));
    }

    public Settlement plus(Settlement other) {
        return new Settlement(
                Stream.concat(settled.stream(), other.settled.stream()).toList(),
                Stream.concat(found.stream(), other.found.stream()).toList(),
                objections.isEmpty() ? other.objections : objections);
    }
}
