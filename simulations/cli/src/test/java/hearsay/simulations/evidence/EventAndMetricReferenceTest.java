package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Generates the manual's lists of events and metrics. Names, fields, units and runtimes come from
/// the code. The meanings are in the resources `events.txt` and `metrics.txt`, whose lines are `#
/// heading` or `name: meaning`.
class EventAndMetricReferenceTest {

    @Test
    void the_list_of_metrics_is_current() throws IOException {
        check(
                "metrics",
                "| metric | unit | meaning |",
                StandardMetrics.names(),
                EventAndMetricReferenceTest::unitOf);
    }

    @Test
    void the_list_of_events_is_current() throws IOException {
        check(
                "events",
                "| event | fields | reported by | meaning |",
                eventsOf(Observer.MODEL),
                event -> fieldsOf(event) + " | " + runtimesOf(event));
    }

    private static String unitOf(String metric) {
        String unit = StandardMetrics.parse(metric).orElseThrow().unit().symbol();
        return unit.isEmpty() ? "count" : unit;
    }

    private static String fieldsOf(String event) {
        return ProtocolEvents.fieldsOf(event).stream()
                .map(field -> "`" + field + "`")
                .collect(Collectors.joining(", "));
    }

    private static String runtimesOf(String event) {
        if (ProtocolEvents.isPodEvent(event)) return "virtual time";
        if (eventsOf(Observer.REAL_SERVERS).contains(event)) return "all";
        return eventsOf(Observer.SIMULATED_SERVERS).contains(event) ? "virtual time" : "the model";
    }

    private static Set<String> eventsOf(Observer observer) {
        var names = new TreeSet<>(ProtocolEvents.podNames(true, true));
        Stream.of(Topology.Kind.values())
                .forEach(kind -> names.addAll(ProtocolEvents.names(kind, observer)));
        return names;
    }

    /// @param cellsOf returns the cells between a name and its meaning
    private static void check(
            String topic, String header, Collection<String> names, Function<String, String> cellsOf)
            throws IOException {
        String source = "simulations/cli/src/test/resources/" + topic + ".txt";
        List<String> described = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(Checkout.ROOT.resolve(source))) {
            if (line.startsWith("# ")) {
                lines.addAll(
                        List.of("", "#" + line, "", header, header.replaceAll("[^|]+", "---")));
                continue;
            }
            String[] parts = line.split(": ", 2);
            assertThat(names).as("the %s that exist", topic).contains(parts[0]);
            described.add(parts[0]);
            lines.add("| `%s` | %s | %s |".formatted(parts[0], cellsOf.apply(parts[0]), parts[1]));
        }
        assertThat(described).as(source).containsExactlyInAnyOrderElementsOf(names);

        String tables = String.join("\n", lines).strip();
        var section = GeneratedSection.of("docs/reference/" + topic + ".md");
        section.rewriteIfRequested(tables);
        assertThat(section.read())
                .as("regenerate it with the command in CONTRIBUTING.md, under Documentation")
                .isEqualTo(tables);
    }
}
