package hearsay.simulations.simulator.command.specification;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.run.syntax.ResourceDirectory;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The rules of a manual, or the fixed bugs of a protocol, each with the tests that cover it.
record SourceTable(Kind kind, String title, List<Entry> entries) {

    private static final String DIRECTORY = "/hearsay/simulations/simulator/command/specification/";
    private static final String TEST_PREFIX = "protocol/";

    enum Kind {
        RULES("section", "rule"),
        BUGS("fix", "bug");

        private final String sourceKey;
        private final String textKey;

        Kind(String sourceKey, String textKey) {
            this.sourceKey = sourceKey;
            this.textKey = textKey;
        }
    }

    /// @param source the section of the manual, or the fix
    /// @param harm empty for a rule
    /// @param reason why it has no test; otherwise empty
    record Entry(String source, String harm, String text, List<String> tests, String reason) {}

    /// Returns the tables of the built-in specification, the rules first.
    static List<SourceTable> loadAll() {
        List<SourceTable> tables = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            String directory = DIRECTORY + ScenarioSection.keyword(kind);
            for (String name : ResourceDirectory.names(SourceTable.class, directory, ".conf"))
                tables.add(
                        parse(
                                kind,
                                ConfigFactory.parseResources(
                                                SourceTable.class, directory + "/" + name + ".conf")
                                        .resolve()));
        }
        return tables;
    }

    /// Returns all tables for the whole specification, and otherwise the entries that have one of
    /// the tests.
    static List<SourceTable> covering(List<ProtocolTest> tests) {
        Set<String> names = tests.stream().map(ProtocolTest::name).collect(Collectors.toSet());
        if (names.containsAll(ScenarioCatalogue.protocolNames())) return loadAll();
        return loadAll().stream()
                .map(table -> table.narrowTo(names))
                .filter(table -> !table.entries.isEmpty())
                .toList();
    }

    private static SourceTable parse(Kind kind, Config file) {
        return new SourceTable(
                kind,
                file.getString("title"),
                file.getConfigList(ScenarioSection.keyword(kind)).stream()
                        .map(entry -> parseEntry(kind, entry))
                        .toList());
    }

    private static Entry parseEntry(Kind kind, Config entry) {
        List<String> tests = entry.hasPath("tests") ? entry.getStringList("tests") : List.of();
        return new Entry(
                entry.getString(kind.sourceKey),
                kind == Kind.BUGS ? entry.getString("harm") : "",
                entry.getString(kind.textKey),
                tests.stream().map(name -> TEST_PREFIX + name).toList(),
                entry.hasPath("reason") ? entry.getString("reason") : "");
    }

    private SourceTable narrowTo(Set<String> tests) {
        return new SourceTable(
                kind,
                title + " (excerpt)",
                entries.stream()
                        .filter(entry -> !Collections.disjoint(entry.tests, tests))
                        .toList());
    }

    private String heading() {
        long tested = entries.stream().filter(entry -> !entry.tests.isEmpty()).count();
        return "%s: %s %s%s, %s with a test"
                .formatted(
                        title,
                        entries.size(),
                        kind == Kind.BUGS ? "fixed bug" : "rule",
                        entries.size() == 1 ? "" : "s",
                        tested);
    }

    String toText() {
        var text = new StringBuilder(heading()).append('\n');
        for (Entry entry : entries) {
            text.append(
                    "  "
                            + entry.source
                            + (entry.harm.isEmpty() ? "" : ", " + entry.harm)
                            + ": "
                            + entry.text
                            + "\n");
            text.append(
                    (entry.tests.isEmpty()
                                    ? "no test: " + entry.reason
                                    : String.join(", ", entry.tests))
                            .indent(6));
        }
        return text.toString();
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("kind", ScenarioSection.keyword(kind))
                .put("title", title)
                .put("heading", heading())
                .put("entries", entries.stream().map(SourceTable::toJson).toList());
    }

    private static JsonObject toJson(Entry entry) {
        return new JsonObject()
                .put("source", entry.source)
                .put("harm", entry.harm)
                .put("text", entry.text)
                .put("tests", entry.tests)
                .put("reason", entry.reason);
    }
}
