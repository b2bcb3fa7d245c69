package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.host.HeapSize;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.syntax.ImmediateFault;
import hearsay.simulations.simulator.command.sim.SeedsOption;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Checks that all commands accept the same forms of times, sizes and seeds.
class ValueFormsTest {

    private static final CommandLine HEARSAY = AllCommands.commandLine();

    private static final Set<String> LABELS =
            Set.of("TIME", "SIZE", "NAME=SIZE", SeedsOption.LABEL);

    /// Matches a flag, label, field or type that suggests a time, a size or seeds.
    private static final Pattern QUANTITY =
            Pattern.compile(
                    "(?i)time(?!s)|after|delay|interval|period|duration|millis|seconds|minutes|nanos|\\b[mkg][sb]\\b|size\\b|bytes|heap|memory|seeds");

    /// These options take a calendar date.
    private static final Set<String> DATES = Set.of("explain --since", "explain --until");

    /// The parsers of options whose text a command passes on, to a fault or to a node.
    private static final Map<String, ITypeConverter<?>> PASSED_ON =
            Map.of(
                    "up --heap", HeapSize::options,
                    "dev measure --heap", HeapSize::options,
                    "delay TIME", Latency::parse,
                    "fault --by",
                            text ->
                                    ClientFaultSyntax.parse("delay-reply", Map.of("by", text))
                                            .action(),
                    "fault --bytes",
                            text ->
                                    ClientFaultSyntax.parse("slow-reply", Map.of("bytes", text))
                                            .action(),
                    "fault --down",
                            text -> ImmediateFault.parse("rolling-restart", Map.of("down", text)),
                    "fault --gap",
                            text -> ImmediateFault.parse("rolling-restart", Map.of("gap", text)),
                    "fault --latency",
                            text -> ImmediateFault.parse("delay", Map.of("latency", text)));

    /// These options keep the user's spelling, for the headings of a table.
    private static final Set<String> AS_WRITTEN =
            Set.of("dev compare resyncs --cut", "dev compare resyncs --backlog");

    private record Argument(String name, ArgSpec spec) {
        Object parse(String text) throws Exception {
            if (PASSED_ON.containsKey(name)) return PASSED_ON.get(name).convert(text);
            assertThat(spec.converters())
                    .as("%s needs a converter of TimeOption, SizeOption or SeedsOption", name)
                    .isNotEmpty();
            return spec.converters()[spec.converters().length - 1].convert(text);
        }

        void assertSameMeaning(String first, String... others) throws Exception {
            for (String other : others) {
                Object value = parse(other);
                if (!AS_WRITTEN.contains(name))
                    assertThat(value).as("%s %s", name, other).isEqualTo(parse(first));
            }
        }

        boolean looksLikeQuantity() {
            String field = spec.userObject() instanceof Field declared ? declared.getName() : "";
            return QUANTITY.matcher(
                            String.join(
                                    " ",
                                    flagOf(spec),
                                    spec.paramLabel(),
                                    field,
                                    spec.auxiliaryTypes()[0].getSimpleName()))
                    .find();
        }
    }

    @Test
    void no_option_takes_a_time_a_size_or_seeds_under_another_label() {
        var unlabelled =
                arguments(HEARSAY, "")
                        .filter(Argument::looksLikeQuantity)
                        .filter(argument -> !LABELS.contains(argument.spec().paramLabel()));

        assertThat(unlabelled.map(Argument::name)).isEmpty();
    }

    @Test
    void every_time_takes_each_unit() throws Exception {
        for (Argument time : labelled("TIME")) {
            time.assertSameMeaning("90s", "90000ms", "1.5m", "1.5min", "0.025h", "90 seconds");
            assertThat(time.parse("500ms")).as(time.name()).isNotEqualTo(time.parse("90s"));
            assertThatThrownBy(() -> time.parse("soon"), time.name())
                    .hasMessageContaining("'soon'");
        }
    }

    @Test
    void every_size_takes_each_unit() throws Exception {
        for (Argument size : labelled("SIZE")) {
            size.assertSameMeaning(
                    "256mb", "256MB", "256Mi", "256MiB", "0.25gb", "262144kb", "268435456b");
            assertThat(size.parse("64m")).as(size.name()).isNotEqualTo(size.parse("1G"));
        }
    }

    @Test
    void all_seeds_are_a_number_or_a_range() throws Exception {
        for (Argument seeds : labelled(SeedsOption.LABEL)) {
            assertThat(seeds.parse("20")).isEqualTo(SeedsOption.ofCount(20));
            assertThat(seeds.parse("5..7")).isEqualTo(new SeedsOption(OptionalLong.of(5), 3));
            assertThatThrownBy(() -> seeds.parse("0")).hasMessageContaining("at least 1");
        }
    }

    @Test
    void bare_numbers_keep_their_released_meaning() throws Exception {
        for (Argument time : labelled("TIME")) {
            switch (flagOf(time.spec())) {
                case "--timeout" ->
                        assertThat(List.of(time.parse("30"), time.parse("30s")))
                                .as(time.name())
                                .hasToString("[30, 30]");
                case "--node-timeout",
                        "--cluster-node-timeout",
                        "--down-after",
                        "--failover-timeout",
                        "--stall" ->
                        assertThat(List.of(time.parse("30"), time.parse("30ms")))
                                .as(time.name())
                                .hasToString("[30, 30]");
                case "--at", "--since", "--until", "--around" ->
                        assertThat(time.parse("27.5")).isEqualTo(Duration.ofMillis(27_500));
                default ->
                        assertThatThrownBy(() -> time.parse("30"), time.name())
                                .hasMessageContaining("'30'");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "wait healthy --timeout soon, --timeout: 'soon' is not a duration",
        "wait healthy --timeout 30000d, --timeout: '30000d' is too long",
        "explain - --down-after 1.5, --down-after: '1.5' is not a whole number of milliseconds",
        "up --cluster-node-timeout 2x, --cluster-node-timeout: '2x' is not a duration",
        "review - --rates fork=9, --rates: the value must be a size with a unit",
        "check protocol --seed 2 --seeds 5..6, --seeds 5..6 already names the first seed",
        "check claims --seed 2 --seeds 5..6, --seeds 5..6 already names the first seed",
        "run calm --seed 2 --seeds 5..6, --seeds 5..6 already names the first seed"
    })
    void a_wrong_value_is_reported_with_its_option(String line, String message) {
        var result = CliResult.run(line.split(" ", -1));

        assertThat(result.exitCode()).isIn(2, 64);
        assertThat(result.output()).startsWith(message);
    }

    @Test
    void run_takes_a_range_of_seeds_in_one_world() {
        var result =
                CliResult.run("run", "aof-everysec-crash", "--on", "virtual", "--seeds", "5..6");

        assertThat(result.assertSuccess()).contains("5..6");
    }

    private static List<Argument> labelled(String label) {
        List<Argument> found =
                arguments(HEARSAY, "")
                        .filter(argument -> argument.spec().paramLabel().endsWith(label))
                        .toList();
        assertThat(found).isNotEmpty();
        return found;
    }

    private static Stream<Argument> arguments(CommandLine command, String prefix) {
        if (command.getCommandSpec().usageMessage().hidden()) return Stream.of();
        Stream<Argument> own =
                command.getCommandSpec().args().stream()
                        .filter(spec -> !spec.hidden() && spec.arity().max() > 0)
                        .map(spec -> new Argument(prefix + flagOf(spec), spec))
                        .filter(argument -> !DATES.contains(argument.name()));
        Stream<Argument> nested =
                command.getSubcommands().values().stream()
                        .flatMap(child -> arguments(child, prefix + child.getCommandName() + " "));
        return Stream.concat(own, nested);
    }

    private static String flagOf(ArgSpec spec) {
        return spec instanceof OptionSpec option ? option.longestName() : spec.paramLabel();
    }
}
