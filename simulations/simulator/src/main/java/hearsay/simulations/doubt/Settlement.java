package hearsay.simulations.doubt;

import java.util.List;
import java.util.stream.Stream;

/// The answers of second runs to the doubts of the first. Doubts match by kind and subject.
///
/// @param refuted the doubts whose cause made no difference
/// @param confirmed the warnings that give the difference, in place of those that suspected it
public record Settlement(List<Doubt> refuted, List<Doubt> confirmed) {
    public static final Settlement NONE = new Settlement(List.of(), List.of());

    /// Removes the refuted doubts, and replaces the confirmed ones.
    public List<Doubt> settle(List<Doubt> doubts) {
        return doubts.stream()
                .filter(doubt -> refuted.stream().noneMatch(doubt::matches))
                .map(doubt -> confirmed.stream().filter(doubt::matches).findFirst().orElse(doubt))
                .toList();
    }

    /// Also adds the warnings that no first run has suspected.
    public List<Doubt> complete(List<Doubt> doubts) {
        return Stream.concat(settle(doubts).stream(), confirmed.stream()).distinct().toList();
    }
}
