package hearsay.simulations.clients.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.clients.application.ServerView;
import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.input.Resources;
import hearsay.simulations.clients.run.Cell;
import hearsay.simulations.clients.run.CellResult;
import hearsay.simulations.clients.run.Client;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.verdict.Finding;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.console.FileException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.simulator.output.page.Page;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Writes the report: `index.html`, `table.md`, `results.json`, and a page and a text file for each
/// cell. The pages have no scripts and load nothing.
public final class ReportDirectory {

    private static final String STYLE = Resources.read("report.css");

    private final Path directory;
    private final Results results;

    public ReportDirectory(Path directory, Results results) throws IOException {
        this.directory = directory;
        this.results = results;
        Files.createDirectories(directory.resolve("cells"));
    }

    /// Writes `index.html` and `results.json` for a user's application.
    public static void writeApplication(Path directory, List<ServerView> views) throws IOException {
        Files.createDirectories(directory);
        var html = new StringBuilder(element("p", ServerView.summarize(views)));
        for (ServerView view : views)
            html.append(element("h2", view.situation() + ": " + view.verdict().label()))
                    .append(prose(view.describe()));
        Files.write(
                directory.resolve("index.html"),
                page("Your application in a failover", html).getBytes(UTF_8));
        new JsonObject()
                .put("verdict", Keywords.of(ServerView.verdictOf(views)))
                .put("situations", views.stream().map(ServerView::toJson).toList())
                .writeTo(directory.resolve("results.json"));
    }

    public Path index() {
        return directory.resolve("index.html");
    }

    /// Writes a cell's files at once, so that its log need not be kept.
    public void writeCell(CellResult result) {
        Cell cell = result.cell();
        String title =
                "%s %s, %s: %s"
                        .formatted(
                                cell.client().manifest().title(),
                                cell.client().manifest().markIfOutdated(result.version()),
                                Keywords.of(cell.client().settings()),
                                cell.situation().name());
        String verdict = Transcript.verdict(result, results.commandFor(cell));
        String wireLog = Transcript.wireLog(result);
        String excerpt = Transcript.excerpt(result);
        var html = new StringBuilder();
        var text = new StringBuilder(title + "\n");
        if (!excerpt.isEmpty()) {
            html.append(element("pre", excerpt));
            text.append(excerpt).append('\n');
        }
        html.append(prose(verdict)).append("<p><a href=\"../index.html\">All results</a></p>\n");
        text.append(verdict);
        if (!wireLog.isEmpty()) {
            html.append("<h2>Timeline</h2>\n").append(Timeline.draw(result));
            html.append(
                    "<p>Red: the offending command or call, which the wire log marks with &gt;&gt;&gt;. Green: succeeded or executed. Yellow: failed, refused or hit by a fault, which is no finding by itself. Grey: no answer.</p>\n");
            html.append("<h2>Wire log</h2>\n").append(element("pre", wireLog));
            text.append('\n').append(wireLog);
        }
        if (!result.driverOutput().isEmpty()) {
            html.append("<h2>Output of the driver</h2>\n")
                    .append(element("pre", result.driverOutput()));
            text.append("\nOutput of the driver:\n").append(result.driverOutput()).append('\n');
        }
        try {
            write("cells/" + cell.id() + ".html", page(title, html));
            write("cells/" + cell.id() + ".txt", text.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param conditions the servers, the machine and the time of the run, in words
    /// @param skipped the reason for each client that could not run
    public void writeSummary(String conditions, Map<String, String> skipped, JsonObject json)
            throws IOException {
        List<Pair> pairs = results.pairs();
        for (Pair pair : pairs) prependAdvice(pair);
        var html = new StringBuilder(element("p", conditions));
        TextTables.totals(results).forEach(line -> html.append(element("p", line)));
        html.append(
                """
                <p><span class="correct">correct, with the time to recover</span> <span class="trade-off">(trade-off)</span>
                <span class="needs-a-setting">needs this setting</span>
                <span class="wrong">wrong</span> <span class="not-supported">- not supported</span>
                <span class="not-measured">? not measured</span>. Each cell links to its timeline and wire log.</p>
                """);
        skipped.forEach(
                (name, reason) -> html.append(element("pre", "Skipped " + name + ": " + reason)));
        if (!pairs.isEmpty()) appendTable(html, pairs);
        else
            for (Settings settings : Settings.values())
                if (!results.clients(settings).isEmpty()) appendTable(html, settings);
        html.append("<h2>Findings</h2>\n<dl>\n");
        for (Finding finding : Finding.values())
            if (results.entries().stream().anyMatch(entry -> entry.judgement().has(finding)))
                html.append(element("dt", finding.label()))
                        .append(element("dd", finding.meaning()));
        html.append("</dl>\n");
        for (Manifest manifest : results.manifests()) appendSettings(html, manifest);
        write("index.html", page("Redis clients in a failover", html));
        write("table.md", TextTables.forMarkdown(results));
        json.writeTo(directory.resolve("results.json"));
    }

    /// The advice depends on both runs, so it is known only after their pages have been written.
    private void prependAdvice(Pair pair) throws IOException {
        String advice = pair.advice();
        String links =
                "<p>The run with <a href=\"%s.html\">default settings</a>, and with <a href=\"%s.html\">tuned settings</a>.</p>\n"
                        .formatted(pair.defaults().cell().id(), pair.tuned().cell().id());
        for (var entry : List.of(pair.defaults(), pair.tuned())) {
            String name = "cells/" + entry.cell().id();
            insertAfter(name + ".html", "</h1>\n", (advice.isEmpty() ? "" : prose(advice)) + links);
            if (!advice.isEmpty()) insertAfter(name + ".txt", "\n", advice + "\n");
        }
    }

    private void insertAfter(String name, String marker, String insertion) throws IOException {
        String text = Files.readString(directory.resolve(name));
        int index = text.indexOf(marker) + marker.length();
        write(name, text.substring(0, index) + insertion + text.substring(index));
    }

    private void appendTable(StringBuilder html, List<Pair> pairs) {
        appendHeader(html, results.manifests());
        for (Situation situation : results.situations()) {
            html.append(rowHeader(situation));
            for (Pair pair : pairs)
                if (pair.situation().equals(situation))
                    html.append(
                            tableCell(
                                    pair.decisive(),
                                    Keywords.of(pair.rating()),
                                    TextTables.label(pair, label -> label, label -> label)));
            html.append("</tr>\n");
        }
        html.append("</table>\n");
    }

    private void appendHeader(StringBuilder html, List<Manifest> manifests) {
        html.append("<table>\n<tr><th>situation</th>");
        for (Manifest manifest : manifests) html.append(element("th", titleOf(manifest)));
        html.append("</tr>\n");
    }

    private String titleOf(Manifest manifest) {
        return manifest.markIfOutdated(manifest.title() + " " + results.versionOf(manifest));
    }

    private static String rowHeader(Situation situation) {
        return "<tr><th>%s%s</th>"
                .formatted(Page.escapeHtml(situation.name()), element("small", situation.about()));
    }

    private void appendTable(StringBuilder html, Settings settings) {
        List<Client> clients = results.clients(settings);
        html.append(element("h2", TextTables.heading(settings)));
        appendHeader(html, clients.stream().map(Client::manifest).toList());
        for (Situation situation : results.situations()) {
            html.append(rowHeader(situation));
            for (Client client : clients)
                html.append(
                        results.find(client, situation)
                                .map(ReportDirectory::tableCell)
                                .orElse("<td></td>"));
            html.append("</tr>\n");
        }
        html.append("</table>\n");
    }

    private static String tableCell(Results.Entry entry) {
        return tableCell(
                entry, Keywords.of(entry.judgement().verdict()), entry.judgement().label());
    }

    private static String tableCell(Results.Entry entry, String style, String label) {
        Judgement judgement = entry.judgement();
        return "<td class=\"%s\"><a href=\"cells/%s.html\" title=\"%s\">%s</a></td>"
                .formatted(
                        style,
                        entry.cell().id(),
                        Page.escapeHtml(TextTables.summarize(judgement)).replace("\"", "&quot;"),
                        Page.escapeHtml(label));
    }

    private void appendSettings(StringBuilder html, Manifest manifest) {
        if (manifest.settings().isEmpty()) return;
        html.append(element("h2", "Tuned settings of " + titleOf(manifest)));
        for (Topology.Kind topology : Situation.KINDS) {
            if (!manifest.topologies().contains(topology)) continue;
            String code = manifest.settings().get(topology);
            html.append(element("h3", Keywords.of(topology)))
                    .append(
                            code == null
                                    ? element("p", "No setting was found that does better.")
                                    : element("pre", code));
        }
    }

    /// A driver's output may contain unpaired surrogates, which [Files#writeString] would reject.
    private void write(String name, String text) throws IOException {
        FileException.naming(
                directory.resolve(name),
                () -> Files.write(directory.resolve(name), text.getBytes(UTF_8)));
    }

    private static String prose(String text) {
        return "<pre class=\"prose\">" + Page.escapeHtml(text) + "</pre>\n";
    }

    private static String element(String tag, String text) {
        return "<%s>%s</%s>\n".formatted(tag, Page.escapeHtml(text), tag);
    }

    private static String page(String title, CharSequence body) {
        return """
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        %s<style>
        %s</style>
        %s%s</html>
        """
                .formatted(element("title", title), STYLE, element("h1", title), body);
    }
}
