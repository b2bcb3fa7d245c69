package hearsay.simulations.testkit.hosting;

import java.util.List;
import java.util.Map;

/// A fault on client connections, and its counts across the group.
///
/// @param text the keyword and the options in one line
/// @param nodes the ports of the nodes that it applies to; empty for all
/// @param matched number of matches, including those skipped or spared by the probability
/// @param applied number of hits
public record ClientFaultStatus(
        long id,
        String keyword,
        Map<String, String> options,
        String text,
        List<Integer> nodes,
        long matched,
        long applied) {}
