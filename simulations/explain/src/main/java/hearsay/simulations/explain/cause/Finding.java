package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Node;

/// A cause that the logs show or suggest. Whichever rule has found it, it is shown only if its
/// statement cites a line that can show that cause.
///
/// @param setting the directive that matters; empty if none does
/// @param scenario the built-in scenario that shows the cause; empty if none does
/// @param isAboutMaster false if it concerns only a replica or a Sentinel that failed
public record Finding(
        Cause cause,
        Node node,
        long fromMillis,
        long toMillis,
        Statement statement,
        String setting,
        String scenario,
        boolean isAboutMaster) {

    public Finding {
        if (statement.evidence().stream().noneMatch(cause::canBeShownBy))
            statement = statement.atMostSuggested();
    }

    /// Creates a finding with the usual setting, at the time of its first evidence.
    static Finding of(Cause cause, Node node, Statement statement) {
        var first = statement.evidence().getFirst();
        return new Finding(
                cause,
                node,
                first.millis(),
                first.lastMillis(),
                statement,
                cause.setting(),
                "",
                true);
    }

    Finding with(String newSetting) {
        return new Finding(
                cause, node, fromMillis, toMillis, statement, newSetting, scenario, isAboutMaster);
    }

    Finding with(Statement newStatement, String newScenario) {
        return new Finding(
                cause,
                node,
                fromMillis,
                toMillis,
                newStatement,
                setting,
                newScenario,
                isAboutMaster);
    }

    Finding during(long newFromMillis, long newToMillis) {
        return new Finding(
                cause,
                node,
                newFromMillis,
                newToMillis,
                statement,
                setting,
                scenario,
                isAboutMaster);
    }

    Finding aboutAnotherRole() {
        return new Finding(cause, node, fromMillis, toMillis, statement, "", "", false);
    }
}
