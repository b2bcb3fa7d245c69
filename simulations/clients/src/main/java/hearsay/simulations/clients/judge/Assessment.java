package hearsay.simulations.clients.judge;

import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.clients.driver.Call;
import hearsay.simulations.clients.verdict.Finding;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// The findings and doubts that the judges collect.
final class Assessment {

    private final Map<Finding, List<Case>> examples = new EnumMap<>(Finding.class);
    private final List<String> doubts = new ArrayList<>();
    private OptionalLong recoveryMillis = OptionalLong.empty();

    void add(Finding finding, String example) {
        add(finding, new Case(example, List.of(), List.of()));
    }

    void add(Finding finding, String example, Call call, List<LoggedCommand> commands) {
        add(finding, new Case(example, List.of(call), commands));
    }

    void add(Finding finding, Case example) {
        examples.computeIfAbsent(finding, _ -> new ArrayList<>()).add(example);
    }

    /// Records that the evidence cannot exclude a finding.
    void doubt(String reason) {
        doubts.add(reason);
    }

    void recovered(long at, Evidence evidence) {
        recoveryMillis = OptionalLong.of(Math.max(0, at - evidence.readyAt()));
    }

    Map<Finding, List<Case>> examples() {
        return examples;
    }

    List<String> doubts() {
        return doubts;
    }

    OptionalLong recoveryMillis() {
        return recoveryMillis;
    }
}
