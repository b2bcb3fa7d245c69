package hearsay.simulations.run.option;

import hearsay.simulations.console.FileException;
import hearsay.simulations.console.IndentedJson;
import hearsay.simulations.console.JsonOption;
import hearsay.simulations.console.JsonReport;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.command.sim.SeedsOption;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/// The picocli mixin for the options that experiments share. Each command selects the options that
/// apply to it, with its own defaults:
///
/// ```
/// @Mixin ExperimentOptions options = new ExperimentOptions().withOption(RUNS, 5).withOption(PORT, 7100);
/// ```
@Command
public final class ExperimentOptions {

    private static final String ON = "--on";
    private static final String SEED = "--seed";
    private static final String OUT = "--out-file";

    /// The value of `--on` that stands for `jvms,redis-server`.
    private static final String BOTH = "both";

    private final Map<String, OptionSpec> options = new LinkedHashMap<>();
    private List<WorldKind> supportedWorlds = List.of();
    private CommandSpec command = CommandSpec.create();

    @Mixin JsonOption jsonOption = new JsonOption();

    @Spec(Spec.Target.MIXEE)
    void addTo(CommandSpec mixee) {
        command = mixee;
        options.values().forEach(mixee::addOption);
    }

    /// Adds `--on`.
    public ExperimentOptions withWorlds(String defaultValue, WorldKind... supported) {
        supportedWorlds = List.of(supported);
        String description =
                "Where to run: %s (default: %s). hearsay means jvms, and both means jvms,redis-server."
                        .formatted(worldNames(), defaultValue);
        return add(
                OptionSpec.builder(ON)
                        .paramLabel("WORLD")
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex(",")
                        .defaultValue(defaultValue)
                        .description(description));
    }

    public ExperimentOptions withOption(NumberOption option, int defaultValue) {
        return withOption(option, defaultValue, option.description);
    }

    /// @param description replaces the option's general description
    public ExperimentOptions withOption(NumberOption option, int defaultValue, String description) {
        return add(
                builder(
                                option,
                                "%s (default: %s)."
                                        .formatted(description, option.format(defaultValue)))
                        .defaultValue(Integer.toString(defaultValue)));
    }

    /// Adds an option whose default depends on other input. Read it with [#find].
    public ExperimentOptions withOptional(NumberOption option, String description) {
        return add(builder(option, description));
    }

    private static OptionSpec.Builder builder(NumberOption option, String description) {
        var builder =
                OptionSpec.builder(option.flag).paramLabel(option.label).description(description);
        return option == NumberOption.SEEDS
                ? builder.type(SeedsOption.class).converters(new SeedsOption.Converter())
                : builder.type(Integer.class).converters(option::parse);
    }

    /// Adds `--seed`.
    public ExperimentOptions withSeed() {
        return add(
                OptionSpec.builder(SEED)
                        .paramLabel("N")
                        .type(Long.class)
                        .defaultValue("1")
                        .description(
                                "Seed for random choices; further runs use the next seeds (default: 1)."));
    }

    /// Adds `--out-file`, for a JSON file.
    public ExperimentOptions withJsonOutput() {
        return add(
                OptionSpec.builder(OUT)
                        .paramLabel("FILE.json")
                        .type(Path.class)
                        .converters(ExperimentOptions::parseFile)
                        .description("Writes the measurements of all runs to this file."));
    }

    private static Path parseFile(String text) {
        if (Files.isDirectory(Path.of(text)))
            throw new TypeConversionException("must be a file, but " + text + " is a directory");
        return Path.of(text);
    }

    private ExperimentOptions add(OptionSpec.Builder builder) {
        OptionSpec option = builder.build();
        options.put(option.longestName(), option);
        return this;
    }

    public int get(NumberOption option) {
        return find(option).orElseThrow();
    }

    public Optional<Integer> find(NumberOption option) {
        if (option == NumberOption.SEEDS) return seeds().map(SeedsOption::count);
        return Optional.ofNullable(option(option.flag).getValue());
    }

    private Optional<SeedsOption> seeds() {
        OptionSpec option = options.get(NumberOption.SEEDS.flag);
        SeedsOption seeds = option == null ? null : option.getValue();
        if (seeds != null) seeds.checkAgainstSeed(command);
        return Optional.ofNullable(seeds);
    }

    /// Returns the seeds of `--seeds`, in a command where that option has a default.
    public SeedRange seedRange() {
        return SeedRange.of(seed(), get(NumberOption.SEEDS));
    }

    /// Sets the seed, unless the command line has one.
    public void setDefaultSeed(long seed) {
        if (!command.commandLine().getParseResult().hasMatchedOption(SEED))
            option(SEED).setValue(seed);
    }

    /// Returns the first seed: that of a range in `--seeds`, or else that of `--seed`, or else 1.
    public long seed() {
        long given = options.containsKey(SEED) ? option(SEED).<Long>getValue() : 1;
        return seeds().map(seeds -> seeds.first().orElse(given)).orElse(given);
    }

    /// Returns the worlds of `--on` in command-line order, without duplicates.
    public List<WorldKind> worlds() {
        Set<WorldKind> worlds = new LinkedHashSet<>();
        for (String name : option(ON).<List<String>>getValue()) {
            if (name.equals(BOTH)) worlds.addAll(List.of(WorldKind.JVMS, WorldKind.REDIS_SERVER));
            else worlds.add(parseWorld(name.strip()));
        }
        return List.copyOf(worlds);
    }

    private WorldKind parseWorld(String name) {
        return WorldKind.parse(name)
                .filter(supportedWorlds::contains)
                .orElseThrow(() ->
                        usageError("--on must be %s, but was '%s'.".formatted(worldNames(), name)));
    }

    private String worldNames() {
        List<String> names = supportedWorlds.stream().map(WorldKind::toString).toList();
        return String.join(", ", names.subList(0, names.size() - 1)) + " or " + names.getLast();
    }

    /// Writes the file of `--out-file`, if that was given.
    public void writeJson(Object value) throws IOException {
        PrintWriter out = command.commandLine().getOut();
        if (value instanceof Map<?, ?> members) JsonReport.putAll(out, members);
        else JsonReport.put(out, "results", value);
        Path file = option(OUT).getValue();
        if (file != null)
            FileException.naming(file, () -> Files.writeString(file, IndentedJson.of(value)));
    }

    /// Returns an error that exits with the command's code for invalid input.
    public ParameterException usageError(String message) {
        return new ParameterException(command.commandLine(), message);
    }

    private OptionSpec option(String flag) {
        return Objects.requireNonNull(options.get(flag), flag);
    }
}
