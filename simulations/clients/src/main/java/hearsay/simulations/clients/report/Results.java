package hearsay.simulations.clients.report;

import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.run.Cell;
import hearsay.simulations.clients.run.CellResult;
import hearsay.simulations.clients.run.Client;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.verdict.CellVerdict;
import hearsay.simulations.clients.verdict.Judgement;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The verdicts of a run, by client and situation. Thread-safe.
public final class Results {

    /// @param version the version that the library reported; empty if it did not connect
    public record Entry(Cell cell, Judgement judgement, String version) {}

    private final List<Cell> cells;
    private final List<String> commonArguments;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    /// @param cells all that will be run, in the order of the table
    /// @param commonArguments the options that a command needs to repeat any of them
    public Results(List<Cell> cells, List<String> commonArguments) {
        this.cells = cells;
        this.commonArguments = commonArguments;
    }

    public void add(CellResult result) {
        entries.put(
                result.cell().id(), new Entry(result.cell(), result.judgement(), result.version()));
    }

    public List<Entry> entries() {
        return cells.stream().map(cell -> entries.get(cell.id())).filter(Objects::nonNull).toList();
    }

    public Optional<Entry> find(Client client, Situation situation) {
        return Optional.ofNullable(entries.get(new Cell(client, situation).id()));
    }

    public long count(CellVerdict verdict) {
        return entries().stream().filter(entry -> entry.judgement().verdict() == verdict).count();
    }

    /// Returns each pair of library and situation once; none unless all have run with both
    /// settings.
    public List<Pair> pairs() {
        Map<String, Entry> tuned = new HashMap<>();
        List<Entry> all = entries();
        for (Entry entry : all)
            if (entry.cell().client().settings() == Settings.TUNED)
                tuned.put(pairKey(entry), entry);
        List<Pair> pairs =
                all.stream()
                        .filter(entry -> entry.cell().client().settings() == Settings.DEFAULTS)
                        .flatMap(entry ->
                                Stream.ofNullable(tuned.get(pairKey(entry)))
                                        .map(other -> new Pair(entry, other)))
                        .toList();
        return 2 * pairs.size() == all.size() ? pairs : List.of();
    }

    private static String pairKey(Entry entry) {
        return entry.cell().client().manifest().name() + " " + entry.cell().situation().name();
    }

    public List<JsonObject> pairsToJson() {
        return pairs().stream().map(Pair::toJson).toList();
    }

    List<Situation> situations() {
        return cells.stream().map(Cell::situation).distinct().toList();
    }

    List<Client> clients(Settings settings) {
        return cells.stream()
                .map(Cell::client)
                .filter(client -> client.settings() == settings)
                .distinct()
                .toList();
    }

    List<Manifest> manifests() {
        return cells.stream().map(cell -> cell.client().manifest()).distinct().toList();
    }

    /// Returns the version that the library reported, or else the one that was asked for.
    String versionOf(Manifest manifest) {
        return entries().stream()
                .filter(entry ->
                        entry.cell().client().manifest().name().equals(manifest.name())
                                && !entry.version().isEmpty())
                .map(Entry::version)
                .findFirst()
                .orElse(manifest.version());
    }

    /// Returns the command that runs one cell again.
    public String commandFor(Cell cell) {
        var arguments = new ArrayList<>(cell.client().manifest().arguments());
        arguments.addAll(
                List.of(
                        "--settings",
                        Keywords.of(cell.client().settings()),
                        "--situation",
                        cell.situation().source()));
        arguments.addAll(commonArguments);
        return ProgramName.NAME
                + " check clients "
                + arguments.stream().map(ShellQuoting::quote).collect(Collectors.joining(" "));
    }

    public List<JsonObject> toJson() {
        return entries().stream().map(this::toJson).toList();
    }

    private JsonObject toJson(Entry entry) {
        Cell cell = entry.cell();
        Judgement judgement = entry.judgement();
        return new JsonObject()
                .put("id", cell.id())
                .put("client", cell.client().manifest().name())
                .put("version", entry.version())
                .put("outdated", cell.client().manifest().isOutdated())
                .put("settings", Keywords.of(cell.client().settings()))
                .put("situation", cell.situation().name())
                .put("verdict", Keywords.of(judgement.verdict()))
                .put("label", judgement.label())
                .put("reason", judgement.reason())
                .put(
                        "recoveryMillis",
                        judgement.recoveryMillis().stream().boxed().findFirst().orElse(null))
                .put("timeClass", judgement.timeClass().map(Keywords::of).orElse(null))
                .put(
                        "findings",
                        judgement.observations().stream()
                                .map(each ->
                                        new JsonObject()
                                                .put("finding", Keywords.of(each.finding()))
                                                .put("count", each.count())
                                                .put("tradeOff", each.isTradeOff())
                                                .put("example", each.example())
                                                .put("note", each.note()))
                                .toList())
                .put("command", commandFor(cell));
    }
}
