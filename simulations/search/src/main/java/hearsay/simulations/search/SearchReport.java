package hearsay.simulations.search;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.console.Table;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Prints the result of a search, as text and as JSON.
final class SearchReport {

    private SearchReport() {}

    static void print(Search search, String subject, FindingWriter writer, PrintWriter out) {
        Tally tally = search.tally();
        out.printf(
                "%s: %s runs in %s s, %s.%n",
                subject, tally.runCount(), tally.millis() / 1000, tally.describe());
        JsonReport.putAll(
                out,
                new JsonObject()
                        .put("servers", subject)
                        .put("result", search.verdict().toJson())
                        .put("runs", tally.runCount())
                        .put("millis", tally.millis())
                        .put("notJudged", search.failures())
                        .put("warnings", search.verdict().warnings())
                        .members());
        search.verdict().warnings().forEach(out::println);
        tally.symptoms()
                .forEach((symptom, findings) -> printSymptom(symptom, findings, writer, out));
        search.failures()
                .forEach((reason, count) ->
                        out.printf("%n%s runs could not be judged: %s%n", count, reason));
        if (search.verdict().gaps().size() > search.failures().size())
            out.println("Undecided: " + search.verdict().gaps().getLast());
        out.flush();
    }

    private static void printSymptom(
            Symptom symptom, List<Tally.Finding> findings, FindingWriter writer, PrintWriter out) {
        var table = new Table("runs", "first after", "needs", "folder");
        var members = new ArrayList<JsonObject>();
        for (Tally.Finding finding : findings) {
            String folder = nameIfPresent(writer.folderOf(symptom, finding.number()));
            table.addRow(
                    Long.toString(finding.runCount()),
                    finding.firstMillis() / 1000 + " s",
                    finding.trigger().toString(),
                    folder);
            members.add(
                    new JsonObject()
                            .put("needs", finding.trigger().actions())
                            .put("runs", finding.runCount())
                            .put("firstMillis", finding.firstMillis())
                            .put("folder", folder));
        }
        out.printf("%n%s%n%s", symptom, table);
        JsonReport.add(
                out,
                "symptoms",
                new JsonObject()
                        .put("invariant", symptom.invariant())
                        .put("text", symptom.text())
                        .put("runs", findings.stream().mapToLong(Tally.Finding::runCount).sum())
                        .put("firstMillis", findings.getFirst().firstMillis())
                        .put("folder", nameIfPresent(writer.folderOf(symptom)))
                        .put("findings", members));
    }

    private static String nameIfPresent(Path folder) {
        return Files.exists(folder) ? folder.toString() : "";
    }
}
