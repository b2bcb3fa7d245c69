package hearsay.simulations.dev.experiment.histories.runner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/// Formats several nodes' replies to one command on a single line, grouping identical replies.
///
/// ```
/// SET a 1: [0] OK; [1, 2] (error) READONLY You can't write against a read only replica.
/// ```
public final class ReplyFormatter {

    private ReplyFormatter() {}

    /// @param replies the replies, by node index
    public static String formatLine(String command, SequencedMap<Integer, String> replies) {
        Map<String, List<Integer>> groups = new LinkedHashMap<>();
        replies.forEach(
                (index, reply) -> groups.computeIfAbsent(reply, _ -> new ArrayList<>()).add(index));
        return groups.entrySet().stream()
                .map(group -> group.getValue() + " " + group.getKey())
                .collect(Collectors.joining("; ", command + ": ", ""));
    }
}
