package hearsay.simulations.specification;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.page.PageData;
import hearsay.simulations.specification.RuleResult.Status;
import hearsay.simulations.syntax.ScenarioSection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The results of all tests on all servers.
///
/// @param command repeats them
record RuleTable(List<TestedServer> servers, List<Row> rows, String command) implements PageData {

    /// @param command repeats the reported run
    record Cell(RuleResult result, String command) {}

    /// @param cells one for each server
    record Row(ProtocolTest test, List<Cell> cells) {
        JsonObject toJson(boolean withDiagrams) {
            return new JsonObject()
                    .put("name", test.name())
                    .put("section", test.section())
                    .put("rule", test.scenario().description())
                    .put(
                            "results",
                            cells.stream()
                                    .map(cell -> {
                                        var json =
                                                new JsonObject()
                                                        .put(
                                                                "status",
                                                                ScenarioSection.keyword(
                                                                        cell.result.status()))
                                                        .put("seed", cell.result.seed())
                                                        .put("detail", cell.result.detail())
                                                        .put("command", cell.command);
                                        if (withDiagrams)
                                            cell.result
                                                    .diagram()
                                                    .ifPresent(steps -> json.put("steps", steps));
                                        return json;
                                    })
                                    .toList());
        }
    }

    long count(int server, Status status) {
        return rows.stream().filter(row -> row.cells.get(server).result.status() == status).count();
    }

    boolean has(Status status) {
        return IntStream.range(0, servers.size()).anyMatch(server -> count(server, status) > 0);
    }

    @Override
    public String title() {
        return "protocol";
    }

    /// Returns one line for each server.
    @Override
    public String summary() {
        return IntStream.range(0, servers.size())
                .mapToObj(server ->
                        Stream.of(Status.values())
                                .filter(status ->
                                        count(server, status) > 0 || status == Status.FAILED)
                                .map(status ->
                                        count(server, status)
                                                + " "
                                                + status.label()
                                                + (status.label().startsWith("known")
                                                                && count(server, status) > 1
                                                        ? "s"
                                                        : ""))
                                .collect(
                                        Collectors.joining(
                                                ", ", servers.get(server).label() + ": ", ".")))
                .collect(Collectors.joining("\n"));
    }

    @Override
    public String json() {
        return PageData.header(
                        "rules",
                        title(),
                        "Each row is a rule with its test. Click a result to see its run.",
                        command)
                .put("answer", summary().lines().toList())
                .put("servers", servers.stream().map(TestedServer::label).toList())
                .put("rules", rows.stream().map(row -> row.toJson(true)).toList())
                .toString();
    }
}
