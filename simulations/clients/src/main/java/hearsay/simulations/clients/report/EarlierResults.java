package hearsay.simulations.clients.report;

import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.run.TableRun;
import hearsay.simulations.clients.verdict.CellVerdict;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/// The verdicts in a `results.json`, for comparing a run with an earlier one.
public final class EarlierResults {

    /// @param label the main finding, or the time class of a correct cell
    private record Earlier(String verdict, String label) {}

    private final Map<String, Earlier> cellsById;

    private EarlierResults(Map<String, Earlier> cellsById) {
        this.cellsById = cellsById;
    }

    /// @throws InputException if the file is not the results of a run
    public static EarlierResults read(Path file) {
        Object cells;
        try {
            cells = JsonReader.readObject(Files.readAllBytes(file)).get("cells");
        } catch (IOException | ApiException _) {
            throw new InputException(
                    file.toString(),
                    "cannot be read as JSON; expected the results.json of an earlier run");
        }
        if (!(cells instanceof List<?> list))
            throw new InputException(
                    file.toString(), "has no cells; expected the results.json of an earlier run");
        var earlier = new HashMap<String, Earlier>();
        for (Object each : list)
            if (each instanceof Map<?, ?> cell
                    && !TableRun.HIDDEN_BY_PROXY.equals(cell.get("reason")))
                earlier.put(
                        String.valueOf(cell.get("id")),
                        new Earlier(
                                String.valueOf(cell.get("verdict")),
                                String.valueOf(cell.get("label"))));
        return new EarlierResults(earlier);
    }

    /// Returns the entries of the cells that both runs have, and that both kinds of server can
    /// stage.
    public List<Results.Entry> common(Results results) {
        return results.entries().stream()
                .filter(entry -> cellsById.containsKey(entry.cell().id()))
                .filter(entry -> !entry.judgement().reason().equals(TableRun.HIDDEN_BY_PROXY))
                .toList();
    }

    /// Returns one line for each cell whose verdict or main finding has changed.
    public List<String> differences(Results results) {
        return describe(results, entry -> hasChanged(entry) && !staysCorrect(entry));
    }

    /// Returns one line for each cell that is correct in both runs, but in another time class.
    public List<String> otherTimeClasses(Results results) {
        return describe(results, entry -> hasChanged(entry) && staysCorrect(entry));
    }

    private boolean hasChanged(Results.Entry entry) {
        Judgement now = entry.judgement();
        return !earlier(entry).equals(new Earlier(Keywords.of(now.verdict()), now.label()));
    }

    private boolean staysCorrect(Results.Entry entry) {
        return entry.judgement().verdict() == CellVerdict.CORRECT
                && earlier(entry).verdict().equals(Keywords.of(CellVerdict.CORRECT));
    }

    private Earlier earlier(Results.Entry entry) {
        return Objects.requireNonNull(cellsById.get(entry.cell().id()));
    }

    private List<String> describe(Results results, Predicate<Results.Entry> isWanted) {
        return common(results).stream()
                .filter(isWanted)
                .map(entry ->
                        "%s: was %s (%s), is %s"
                                .formatted(
                                        entry.cell().id(),
                                        earlier(entry).verdict(),
                                        earlier(entry).label(),
                                        TextTables.summarize(entry.judgement())))
                .toList();
    }
}
