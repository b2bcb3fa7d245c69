package hearsay.simulations.simulator.answer;

import java.util.List;
import java.util.stream.Stream;

/// The sentences of an [Answer] about its runs.
///
/// @param happened what the servers did
/// @param clients what the clients saw
/// @param advice what second runs or a study have shown
/// @param details the sentences that are shown only on request
public record Findings(
        List<String> happened, List<String> clients, List<String> advice, List<String> details) {

    /// Ends with the conclusion of a study. To make room, only the first sentences about the
    /// servers and the clients stay out of the details.
    Findings concludedBy(List<String> conclusion) {
        if (conclusion.isEmpty()) return this;
        return new Findings(
                happened.stream().limit(2).toList(),
                clients.stream().limit(1).toList(),
                Stream.concat(advice.stream(), conclusion.stream()).toList(),
                Stream.of(happened.stream().skip(2), clients.stream().skip(1), details.stream())
                        .flatMap(part -> part)
                        .toList());
    }

    /// Returns the sentences that are always shown, in their order.
    public List<String> main() {
        return Stream.of(happened, clients, advice).flatMap(List::stream).toList();
    }
}
