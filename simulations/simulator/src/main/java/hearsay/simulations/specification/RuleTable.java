package hearsay.simulations.specification;

import hearsay.simulations.answer.Verdict;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.page.PageData;
import hearsay.simulations.specification.RuleResult.Status;
import hearsay.simulations.syntax.ScenarioSection;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The results of all tests on all servers.
///
/// @param command repeats them
record RuleTable(List<TestedServer> servers, List<Row> rows, Verdict verdict, String command)
        implements PageData {

    /// @param ranOn the server, or the version of the model
    /// @param command repeats the reported run
    record Cell(RuleResult result, String ranOn, String command) {

        String label() {
            return result.status() == Status.FAILED
                    ? result.status().name()
                    : result.status().label();
        }

        JsonObject toJson(boolean withDiagram) {
            var json =
                    new JsonObject()
                            .put("status", ScenarioSection.keyword(result.status()))
                            .put("seed", result.seed())
                            .put("detail", result.detail())
                            .put("ranOn", ranOn)
                            .put("command", command);
            if (withDiagram) result.diagram().ifPresent(steps -> json.put("steps", steps));
            return json;
        }
    }

    /// @param cells one for each server
    record Row(ProtocolTest test, List<Cell> cells) {

        JsonObject toJson(boolean withDiagrams) {
            return new JsonObject()
                    .put("name", test.name())
                    .put("section", test.section())
                    .put("rule", test.scenario().description())
                    .put("results", cells.stream().map(cell -> cell.toJson(withDiagrams)).toList());
        }
    }

    static final String NO_RUN = "No test applies to these servers. Choose another with --server.";

    static boolean hasNoRun(List<Row> rows) {
        return rows.stream()
                .flatMap(row -> row.cells.stream())
                .allMatch(cell -> cell.result.status() == Status.NOT_APPLICABLE);
    }

    long count(int server, Status status) {
        return rows.stream().filter(row -> row.cells.get(server).result.status() == status).count();
    }

    String describeServers() {
        if (hasNoRun(rows)) return NO_RUN;
        return rows.stream()
                .flatMap(row -> row.cells.stream())
                .filter(cell -> cell.result.status() != Status.NOT_APPLICABLE)
                .map(Cell::ranOn)
                .distinct()
                .collect(Collectors.joining(", ", "The tests ran on ", "."));
    }

    @Override
    public String title() {
        return "protocol";
    }

    /// Returns one line for each server.
    @Override
    public String summary() {
        return IntStream.range(0, servers.size())
                .mapToObj(this::summarize)
                .collect(Collectors.joining("\n"));
    }

    private String summarize(int server) {
        var line = new StringJoiner(", ", servers.get(server).label() + ": ", ".");
        for (Status status : Status.values()) {
            long count = count(server, status);
            if (count > 0 || status == Status.FAILED)
                line.add(
                        count
                                + " "
                                + status.label()
                                + (status.isKnownFailure() && count > 1 ? "s" : ""));
        }
        return line.toString();
    }

    @Override
    public String json() {
        return PageData.header(
                        "rules",
                        title(),
                        "Each row is a rule with its test. Click a result to see its run.",
                        command)
                .put("answer", (summary() + "\n" + describeServers()).lines().toList())
                .put("result", verdict.toJson())
                .put("servers", servers.stream().map(TestedServer::label).toList())
                .put("rules", rows.stream().map(row -> row.toJson(true)).toList())
                .toString();
    }
}
