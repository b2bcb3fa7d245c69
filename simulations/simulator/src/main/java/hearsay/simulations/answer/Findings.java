package hearsay.simulations.answer;

import java.util.List;
import java.util.stream.Stream;

/// The sentences of an [Answer] about its runs.
///
/// @param happened what the servers did
/// @param clients what the clients saw
/// @param advice what helps
/// @param details the sentences that are shown only on request
public record Findings(
        List<String> happened, List<String> clients, List<String> advice, List<String> details) {

    Findings withAdvice(List<String> more) {
        return new Findings(
                happened, clients, Stream.concat(advice.stream(), more.stream()).toList(), details);
    }

    /// Returns the sentences that are always shown, in their order.
    public List<String> main() {
        return Stream.of(happened, clients, advice).flatMap(List::stream).toList();
    }
}
