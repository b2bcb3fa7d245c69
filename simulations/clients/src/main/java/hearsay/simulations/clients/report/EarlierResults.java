package hearsay.simulations.clients.report;

import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.serve.http.JsonReader;
import hearsay.simulations.text.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The verdicts in a `results.json`, for comparing a run with an earlier one.
public final class EarlierResults {

    private final Map<String, String> verdictsById;

    private EarlierResults(Map<String, String> verdictsById) {
        this.verdictsById = verdictsById;
    }

    /// @throws InputException if the file is not the results of a run
    public static EarlierResults read(Path file) {
        Object cells;
        try {
            cells = JsonReader.readObject(Files.readAllBytes(file)).get("cells");
        } catch (IOException | ApiException e) {
            throw new InputException(
                    file.toString(),
                    "cannot be read as JSON; expected the results.json of an earlier run");
        }
        if (!(cells instanceof List<?> list))
            throw new InputException(
                    file.toString(), "has no cells; expected the results.json of an earlier run");
        var verdicts = new HashMap<String, String>();
        for (Object each : list)
            if (each instanceof Map<?, ?> cell)
                verdicts.put(String.valueOf(cell.get("id")), String.valueOf(cell.get("verdict")));
        return new EarlierResults(verdicts);
    }

    /// Returns the entries of the cells that both runs have.
    public List<Results.Entry> common(Results results) {
        return results.entries().stream()
                .filter(entry -> verdictsById.containsKey(entry.cell().id()))
                .toList();
    }

    /// Returns one line for each cell whose verdict has changed.
    public List<String> differences(Results results) {
        return common(results).stream()
                .filter(entry ->
                        !Keywords.of(entry.judgement().verdict())
                                .equals(verdictsById.get(entry.cell().id())))
                .map(entry ->
                        "%s: was %s, is %s"
                                .formatted(
                                        entry.cell().id(),
                                        verdictsById.get(entry.cell().id()),
                                        TextTables.summarize(entry.judgement())))
                .toList();
    }
}
