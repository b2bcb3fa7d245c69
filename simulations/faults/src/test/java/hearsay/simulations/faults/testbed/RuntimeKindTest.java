package hearsay.simulations.faults.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.Replacement;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.faults.syntax.ImmediateFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RuntimeKindTest {

    private static final Path MANUAL = Path.of("../../docs/reference/faults.md");

    /// Matches the table of groups, and the table of runtimes after it.
    private static final String TABLES = "\\| group \\| faults \\|\n(\\|.*\n)*\n(\\|.*\n)*";

    /// The options that keywords need.
    private static final Map<String, String> OPTIONS =
            Map.ofEntries(
                    Map.entry("clock-jump", "by = 1s"),
                    Map.entry("clock-drift", "ppm = 1"),
                    Map.entry("delay", "latency = 1ms"),
                    Map.entry("loss", "probability = 0.1"),
                    Map.entry("duplication", "probability = 0.1"),
                    Map.entry("reordering", "probability = 0.1"),
                    Map.entry("bandwidth", "bytes = 1"),
                    Map.entry("drop", "type = ping"),
                    Map.entry("error-reply", "error = LOADING"),
                    Map.entry("delay-command", "by = 1s"),
                    Map.entry("delay-reply", "by = 1s"),
                    Map.entry("slow-reply", "bytes = 1"),
                    Map.entry("slow-lookup", "takes = 1s"),
                    Map.entry("slow-disk", "sync = 1s"),
                    Map.entry("unreadable-file", "file = a"),
                    Map.entry("lose-file", "file = a"),
                    Map.entry("reshard", "slots = 0"),
                    Map.entry("move-slots", "slots = 0"),
                    Map.entry("send", "command = PING"));

    /// `-Dhearsay.write=docs` writes the table.
    @Test
    void manual_has_the_table_of_the_capabilities() throws IOException {
        Map<List<RuntimeKind>, List<String>> rows = new LinkedHashMap<>();
        for (String keyword : ImmediateFault.keywords()) addRow(rows, keyword, example(keyword));
        addRow(rows, "restart` with `disk = initial", new Fault.Restore());
        addRow(
                rows,
                "restart` with `address`, `version` or `server",
                new Fault.Restart(
                        true, false, new Replacement(true, Optional.empty(), Optional.empty())));
        addRow(
                rows,
                "rolling-restart` with `version",
                parse("rolling-restart = all, version = valkey-9.0"));
        addRow(
                rows,
                "restart` and `rolling-restart` with `redis-conf",
                parse("restart = 7000, redis-conf = hz 5"));
        addRow(rows, "clients = with-targets", parse("isolate = 7000, clients = with-targets"));
        addRow(rows, "clients = both-sides", parse("isolate = 7000, clients = both-sides"));
        addRow(
                rows,
                "hold-in",
                parse("move-slots = 7000, slots = 0, hold-in = any, hold-for = 1s"));
        String tables = groupTable(rows.values()) + "\n" + runtimeTable(rows.keySet());

        if ("docs".equals(System.getProperty("hearsay.write")))
            Files.writeString(MANUAL, Files.readString(MANUAL).replaceFirst(TABLES, tables));

        assertThat(Files.readString(MANUAL)).contains(tables + "\n");
    }

    private static String groupTable(Collection<List<String>> faultsByGroup) {
        var table = new StringBuilder("| group | faults |\n|---|---|\n");
        int group = 1;
        for (List<String> faults : faultsByGroup)
            table.append("| %s | `%s` |\n".formatted(group++, String.join("`, `", faults)));
        return table.toString();
    }

    private static String runtimeTable(Collection<List<RuntimeKind>> runtimesByGroup) {
        var table = new StringBuilder("| runtime |");
        for (int group = 1; group <= runtimesByGroup.size(); group++)
            table.append(" %s |".formatted(group));
        table.append("\n|---|").append("---|".repeat(runtimesByGroup.size())).append("\n");
        for (RuntimeKind runtime : RuntimeKind.values()) {
            table.append("| %s |".formatted(runtime.description()));
            for (List<RuntimeKind> runtimes : runtimesByGroup)
                table.append(runtimes.contains(runtime) ? " yes |" : " |");
            table.append("\n");
        }
        return table.toString();
    }

    @Test
    void in_process_nodes_have_43_keywords() {
        assertThat(
                        ImmediateFault.keywords().stream()
                                .filter(keyword -> RuntimeKind.EMBEDDED.supports(example(keyword))))
                .hasSize(43);
    }

    @Test
    void situations_have_42_keywords() {
        assertThat(ImmediateFault.keywords())
                .filteredOn(keyword -> RuntimeKind.CLIENTS.supports(example(keyword)))
                .hasSize(42);
    }

    @Test
    void refusal_names_the_need_and_a_runtime_that_has_it() {
        assertThatThrownBy(() -> RuntimeKind.JVMS.check(example("full-disk")))
                .hasMessageContainingAll(
                        "full-disk", "control of the disks", RuntimeKind.SIMULATED.description());
    }

    private static void addRow(
            Map<List<RuntimeKind>, List<String>> rows, String name, Fault fault) {
        var runtimes =
                Stream.of(RuntimeKind.values()).filter(runtime -> runtime.supports(fault)).toList();
        rows.computeIfAbsent(runtimes, _ -> new ArrayList<>()).add(name);
    }

    private static Fault example(String keyword) {
        return parse(keyword + " = all, " + OPTIONS.getOrDefault(keyword, ""));
    }

    private static Fault parse(String line) {
        return FaultRequest.parse(line).fault();
    }
}
