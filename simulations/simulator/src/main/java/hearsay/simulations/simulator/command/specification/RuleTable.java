package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.command.specification.BaselineComparison.Change;
import hearsay.simulations.simulator.command.specification.RuleResult.Status;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.output.page.AnswerData;
import hearsay.simulations.simulator.output.page.PageData;
import hearsay.simulations.simulator.world.RulesPlan;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The results of all tests on all servers.
///
/// @param command repeats them
record RuleTable(List<ServerColumn> servers, List<Row> rows, Verdict verdict, String command)
        implements PageData {

    /// @param ranOn the server, or the version of the model
    /// @param command repeats the reported run
    /// @param comparison empty without a baseline
    /// @param failure present if the result [needs evidence][#needsEvidence]
    record Cell(
            RuleResult result,
            String ranOn,
            String command,
            Optional<BaselineComparison> comparison,
            List<Doubt> doubts,
            Optional<FailureReport> failure) {

        boolean needsEvidence() {
            return result.status().compareTo(Status.UNDECIDED) >= 0 || outcome() != Outcome.PASSED;
        }

        Cell with(FailureReport report) {
            return new Cell(result, ranOn, command, comparison, doubts, Optional.of(report));
        }

        /// Returns what this result contributes to the exit code.
        Outcome outcome() {
            if (comparison.isPresent()) return comparison.get().change().outcome();
            return switch (result.status()) {
                case FAILED -> Outcome.VIOLATED;
                case UNDECIDED -> Outcome.UNDECIDED;
                default -> Outcome.PASSED;
            };
        }

        /// Returns the change from the baseline if it is news, and otherwise the status.
        String word() {
            return comparison
                    .filter(this::isNews)
                    .map(each -> each.change().label())
                    .orElse(result.status().label());
        }

        private boolean isNews(BaselineComparison each) {
            return each.change() == Change.FAILS_ON_BOTH
                    ? !result.status().isKnownFailure()
                    : !each.reason().isEmpty();
        }

        String explanation() {
            return (comparison.filter(this::isNews).map(BaselineComparison::reason).orElse("")
                            + "\n"
                            + result.detail())
                    .strip();
        }

        String label() {
            return outcome() == Outcome.VIOLATED ? word().toUpperCase(Locale.ROOT) : word();
        }

        JsonObject toJson(boolean isForPage) {
            var json =
                    new JsonObject()
                            .put("status", ScenarioSection.keyword(result.status()))
                            .put("seed", result.seed())
                            .put("detail", result.detail())
                            .put("ranOn", ranOn)
                            .put("command", command)
                            .put("label", word())
                            .put("outcome", outcome().label());
            comparison.ifPresent(each -> json.put("comparison", each.toJson()));
            failure.ifPresent(each -> json.put("evidence", each.toJson()));
            if (isForPage) result.diagram().ifPresent(steps -> json.put("diagram", steps));
            else json.put("doubts", doubts.stream().map(Doubt::toJson).toList());
            return json;
        }
    }

    /// @param cells one for each server
    record Row(ProtocolTest test, List<Cell> cells) {

        JsonObject toJson(boolean isForPage) {
            return new JsonObject()
                    .put("name", test.name())
                    .put("section", test.section())
                    .put("rule", test.scenario().description())
                    .put("results", cells.stream().map(cell -> cell.toJson(isForPage)).toList());
        }
    }

    private static final String NO_RUN =
            "No test applies to these servers. Choose another with --server.";

    static String whyNoRun(List<Row> rows) {
        return rows.getFirst()
                .test
                .scenario()
                .world()
                .rules()
                .map(RulesPlan::neverConsulted)
                .orElse(NO_RUN);
    }

    static boolean hasNoRun(List<Row> rows) {
        return rows.stream()
                .flatMap(row -> row.cells.stream())
                .allMatch(cell -> cell.result.status() == Status.NOT_APPLICABLE);
    }

    /// Returns the verdict on all tests, in which each doubt appears once and names its tests.
    static Verdict verdictOf(List<Row> rows, Verdict combined, List<RuleRuns> runs) {
        if (hasNoRun(rows)) {
            boolean hasRules = rows.getFirst().test.scenario().world().rules().isPresent();
            return Verdict.of(
                    List.of(),
                    List.of((hasRules ? Kind.UNUSED_RULES : Kind.NO_RESULT).of(whyNoRun(rows))));
        }
        Map<String, List<Doubt>> byTest = new LinkedHashMap<>();
        for (Row row : rows)
            if (!hasNoRun(List.of(row)))
                byTest.put(
                        row.test.name(),
                        row.cells.stream().flatMap(cell -> cell.doubts.stream()).toList());
        return combined.without(runs.stream().flatMap(RuleRuns::settledDoubts).toList())
                .attributedTo(byTest);
    }

    private static final Invariant NO_REGRESSION =
            new Invariant("no-regression", "No test does worse than on the baseline.");

    /// Returns the table with a verdict in which only the changes from the baseline count.
    RuleTable judgedByBaseline() {
        List<InvariantResult> regressions = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        for (int server = 1; server < servers.size(); server++) {
            String label = servers.get(server).label();
            if (count(server, Status.NOT_APPLICABLE) == rows.size())
                gaps.add("No test applies to " + label + ".");
            for (Row row : rows) {
                Cell cell = row.cells.get(server);
                String text =
                        "%s, %s: %s"
                                .formatted(
                                        row.test.name(),
                                        label,
                                        cell.comparison.orElseThrow().reason());
                if (cell.outcome() == Outcome.VIOLATED)
                    regressions.add(new InvariantResult.Violated(NO_REGRESSION, text, 0, label));
                else if (cell.outcome() != Outcome.PASSED) gaps.add(text);
            }
        }
        List<Doubt> doubts = new ArrayList<>(Kind.NO_RESULT.ofEach(gaps));
        doubts.addAll(verdict.doubts(Level.WARNING));
        doubts.addAll(verdict.doubts(Level.ASSUMPTION));
        return new RuleTable(servers, rows, Verdict.of(regressions, doubts), command);
    }

    Answer answer() {
        return new RuleAnswer(this, /* showsAll= */ false).toAnswer();
    }

    Stream<Cell> cellsOf(int server) {
        return rows.stream().map(row -> row.cells.get(server));
    }

    List<String> warnings() {
        return verdict.warnings();
    }

    List<JsonObject> sources() {
        return SourceTable.covering(rows.stream().map(Row::test).toList()).stream()
                .map(SourceTable::toJson)
                .toList();
    }

    long count(int server, Status status) {
        return rows.stream().filter(row -> row.cells.get(server).result.status() == status).count();
    }

    String describeServers() {
        if (hasNoRun(rows)) return whyNoRun(rows);
        List<Row> run = rows.stream().filter(row -> !hasNoRun(List.of(row))).toList();
        List<Row> uniform = run.stream().filter(row -> !row.test.choosesServers()).toList();
        if (uniform.isEmpty() || uniform.size() == run.size()) return describeServers(run);
        return describeServers(uniform)
                + " In %s of them, a node had its own version or server."
                        .formatted(run.size() - uniform.size());
    }

    private static String describeServers(List<Row> rows) {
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

    /// Returns one line for each server, after one for each comparison with the baseline.
    @Override
    public String summary() {
        int comparedEnd = servers.getFirst().isBaseline() ? servers.size() : 1;
        return Stream.concat(
                        IntStream.range(1, comparedEnd)
                                .boxed()
                                .sorted(Comparator.comparing(this::worstChange).reversed())
                                .map(this::summarizeChanges),
                        IntStream.range(0, servers.size()).mapToObj(this::summarize))
                .collect(Collectors.joining("\n"));
    }

    private Change worstChange(int server) {
        return cellsOf(server)
                .map(cell -> cell.comparison.orElseThrow().change())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private String summarizeChanges(int server) {
        var line =
                new StringJoiner(
                        ", ", servers.get(server).label() + " against the baseline: ", ".");
        if (count(server, Status.NOT_APPLICABLE) == rows.size())
            return line.add("no test applies").toString();
        for (Change change : List.of(Change.REGRESSION, Change.UNDECIDED, Change.FIXED)) {
            long count =
                    cellsOf(server)
                            .filter(cell -> cell.comparison.orElseThrow().change() == change)
                            .count();
            if (change == Change.REGRESSION)
                line.add(count + (count == 1 ? " regression" : " regressions"));
            else if (count > 0) line.add(count + " " + change.label());
        }
        return line.toString();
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
                .put(
                        "answer",
                        Stream.concat(
                                        (summary() + "\n" + describeServers()).lines(),
                                        warnings().stream())
                                .toList())
                .put("which", describeServers() + " " + summary())
                .put(AnswerData.MEMBER, AnswerData.of(answer()))
                .put("result", verdict.toJson())
                .put("servers", servers.stream().map(ServerColumn::label).toList())
                .put("sources", sources())
                .put("rules", rows.stream().map(row -> row.toJson(true)).toList())
                .toString();
    }
}
