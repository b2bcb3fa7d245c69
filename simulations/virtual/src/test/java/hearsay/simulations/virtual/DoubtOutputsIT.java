package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import hearsay.simulations.junit.Experiment;
import hearsay.simulations.run.RunCommand;
import hearsay.simulations.simulator.command.sim.ReplayCommand;
import hearsay.simulations.simulator.command.sim.SimCommand;
import hearsay.simulations.simulator.command.specification.ProtocolCommand;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Sends a real example of every kind of doubt through every output.
@ComputeOnly
class DoubtOutputsIT {
    @TempDir Path directory;

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"FEW_SEEDS", "WORSE_LIBRARY"})
    void every_output_has_the_doubt(Kind kind) throws IOException {
        DoubtExample example = DoubtExample.of(kind);
        Path file = example.writeTo(directory);
        List<Object> options = new ArrayList<>(List.of(file, "--seeds=" + example.seeds()));
        Experiment java = Experiment.of(file).seeds(example.seeds());
        example.server()
                .ifPresent(server -> {
                    options.add("--server=" + server);
                    java.server(server);
                });
        if (example.isSwept()) {
            options.add("--sweep=maxclients=500,600");
            java.sweep("maxclients", "500", "600");
        }

        CommandOutput output = run(new SimCommand(), options, "--all", "--out=" + out());
        Doubt doubt = find(kind, output);
        assertShown(doubt, output);
        List<Doubt> all = doubtsOf(output.json());
        assertThat(doubtsOf(CommandOutput.readFigures(out()))).isEqualTo(all);

        var results = java.run();
        assertThat(results.doubts()).isEqualTo(all.stream().map(Doubt::describe).toList());
        assertThat(results.warnings().contains(doubt.describe()))
                .isEqualTo(kind.level() == Level.WARNING);

        if (!example.isSwept()) assertInProtocolTest(kind, options);
    }

    @ParameterizedTest
    @EnumSource(names = {"MISSING_FAULT", "IGNORED_DIRECTIVE"})
    void every_way_to_run_shows_the_doubt_unasked(Kind kind) throws IOException {
        List<Object> file = List.of(DoubtExample.of(kind).writeTo(directory));
        CommandOutput single = run(new SimCommand(), file, "--out=" + out());
        Doubt doubt = find(kind, single);

        assertShown(doubt, single);
        assertShown(doubt, run(new ReplayCommand(), List.of(out())));
        assertShown(doubt, run(new RunCommand(), file, "--on=virtual"));

        String[] sweep = {
            "--seeds=1", "--sweep=maxclients=500,600", "--out=" + directory.resolve("sweep")
        };
        assertShown(doubt, run(new SimCommand(), file, sweep));
        CommandOutput resumed = run(new SimCommand(), file, sweep);
        assertThat(resumed.text()).contains("Reusing 2 runs");
        assertShown(doubt, resumed);
    }

    @Test
    void sweep_names_the_settings_that_have_a_doubt() throws IOException {
        var example =
                new DoubtExample(
                        "world.standalone = yes, workloads = [{ kind = sets, rate = 20 }], faults = [{ at = 1s, full-disk = 7000, for = 500ms }]",
                        1,
                        Optional.empty(),
                        false);
        List<Object> file = List.of(example.writeTo(directory));

        CommandOutput output =
                run(new SimCommand(), file, "--seeds=1", "--sweep=appendonly=yes,no");

        assertThat(find(Kind.MISSING_FAULT, output).text())
                .endsWith("This applies to appendonly=no.");
    }

    @Test
    void requested_strict_mode_reaches_a_single_run_and_its_replay() throws IOException {
        Path file = DoubtExample.of(Kind.IGNORED_DIRECTIVE).writeTo(directory);
        assertThat(CommandOutput.of(new SimCommand(), file, "--out", out()).exitCode()).isZero();

        System.setProperty("hearsay.strict", "true");
        try {
            assertThat(CommandOutput.of(new SimCommand(), file).exitCode()).isEqualTo(4);
            assertThat(CommandOutput.of(new ReplayCommand(), out()).exitCode()).isEqualTo(4);
        } finally {
            System.clearProperty("hearsay.strict");
        }
    }

    @Test
    void exhibit_warns_of_few_seeds() throws IOException {
        var output =
                CommandOutput.of(new SimCommand(), "museum/data-age", "--seeds=1", "--out", out());

        Doubt doubt = find(Kind.FEW_SEEDS, output);
        assertThat(output.text()).contains(doubt.describe());
        assertThat(doubtsOf(CommandOutput.readFigures(out()))).contains(doubt);
    }

    @Test
    void protocol_test_names_a_development_build() throws IOException {
        DoubtExample example = DoubtExample.of(Kind.REAL_SERVERS);
        var options =
                List.<Object>of(
                        example.writeTo(directory),
                        "--server=" + example.server().orElseThrow() + "@255.255.255");

        assertThat(run(new ProtocolCommand(), options, "--all").text())
                .contains("is a development build");
    }

    private void assertInProtocolTest(Kind kind, List<Object> options) throws IOException {
        Path xml = directory.resolve("junit.xml");
        CommandOutput output = run(new ProtocolCommand(), options, "--all", "--junit=" + xml);
        Doubt doubt = find(kind, output);
        assertShown(doubt, output);
        assertThat(Files.readString(xml))
                .contains(doubt.text().replace("<", "&lt;").replace(">", "&gt;"));
    }

    /// Checks the text, the JSON and the page.
    private void assertShown(Doubt doubt, CommandOutput output) throws IOException {
        JsonNode page = CommandOutput.readPage(page());
        for (String shown : List.of(output.text(), page.path("overall").toString())) {
            // The verdict and the table of limits state what is undecided, in their own words.
            if (doubt.kind() == Kind.UNDECIDED_LIMIT || doubt.kind() == Kind.UNDECIDED_CHECK)
                assertThat(shown).containsIgnoringCase("undecided");
            else assertThat(shown).containsIgnoringCase(doubt.text().replaceFirst("\\.$", ""));
        }
        assertThat(doubtsOf(output.json())).contains(doubt).isEqualTo(doubtsOf(page));
        Files.delete(page());
    }

    private CommandOutput run(Object command, List<Object> options, String... more)
            throws IOException {
        List<Object> arguments = new ArrayList<>(options);
        arguments.addAll(List.of(more));
        arguments.add("--report=" + page());
        return CommandOutput.of(command, arguments.toArray());
    }

    private static Doubt find(Kind kind, CommandOutput output) {
        return doubtsOf(output.json()).stream()
                .filter(doubt -> doubt.kind() == kind)
                .findFirst()
                .orElseThrow(
                        () -> new AssertionError(kind + " is missing from:\n" + output.text()));
    }

    private static List<Doubt> doubtsOf(JsonNode json) {
        List<Doubt> doubts = new ArrayList<>();
        for (JsonNode each : json.at("/result/doubts")) {
            String kind = each.path("kind").asText().toUpperCase(Locale.ROOT).replace('-', '_');
            doubts.add(
                    Kind.valueOf(kind)
                            .about(each.path("subject").asText(), each.path("text").asText()));
        }
        return doubts;
    }

    private Path out() {
        return directory.resolve("out");
    }

    private Path page() {
        return directory.resolve("page.html");
    }
}
