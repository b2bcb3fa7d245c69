package hearsay.simulations.simulator.run.syntax;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.syntax.HoconLimits;
import hearsay.simulations.faults.syntax.HoconReader;
import hearsay.simulations.faults.syntax.ScenarioErrors;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.Program;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.BuiltInSources;
import hearsay.simulations.simulator.run.scenario.CommandLogPlan;
import hearsay.simulations.simulator.run.scenario.EachTarget;
import hearsay.simulations.simulator.run.scenario.Expectations;
import hearsay.simulations.simulator.run.scenario.Fix;
import hearsay.simulations.simulator.run.scenario.FullCache;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.ScenarioTargets;
import hearsay.simulations.simulator.run.scenario.Schedule;
import hearsay.simulations.simulator.run.scenario.SettleTime;
import hearsay.simulations.simulator.run.scenario.Study;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.WorldAge;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses a [Scenario] from HOCON.
///
/// ```
/// format = 5                                             see ScenarioFormat
/// about = "A master is killed; its replica takes over."
/// parameters { timeout = 2s }
/// world { node-timeout = ${timeout} }                    see WorldReader
/// workloads = [{ kind = counters, rate = 500 }]          see WorkloadReader
/// faults = [{ at = 10s, crash = master of slot 0 }]      see FaultReader
/// steps = [{ expect = elected, within = 15s }]           see StepReader
/// invariants { linearizable = off }                      the others are on
/// command-log = on                                       see CommandLogReader
/// fix { about = "a longer timeout", set { timeout = 5s } }    for a second run
/// lasts = 60s
/// settles = 30s
/// seed = 7                                               the default seed
/// ```
///
/// Parsing executes nothing: it only locates the servers that a scenario names. See
/// [RealServers#probeNamed].
///
/// All errors are reported together in one [InvalidScenarioException], unless one hides another.
public final class ScenarioFile {

    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??([^}]+)}");
    private static final Pattern FILE_AND_LINE =
            Pattern.compile("^.*?: ([0-9]+): ", Pattern.DOTALL);

    /// The value of `replicas-equal-master` that compares only those replicas that are in sync.
    static final String IF_SYNCED = "if-synced";

    private final String file;

    /// The file against which `like` and `places` are resolved.
    private final String worldFile;

    private final ReadOptions options;
    private final ScenarioErrors errors = new ScenarioErrors();

    /// The inputs that have been read, because a pipe can be read only once.
    private final Map<List<?>, ClusterReader.Model> copies = new HashMap<>(); // never iterated

    /// Whether this reads the scenario of a second run, which has no fix of its own.
    private boolean isFixed;

    /// Whether the text is a claim file, which states no format and so may be of any release.
    private boolean isClaim;

    private ScenarioFile(String file, String worldFile, ReadOptions options) {
        this.file = file;
        this.worldFile = worldFile;
        this.options = options;
        if (options.isForRealServers()) errors.assumeRealServers();
    }

    /// Parses a complete scenario.
    ///
    /// @param file the file name for messages; also determines the scenario's name
    /// @param settings parameters from the command line, by name
    /// @throws InvalidScenarioException with all errors found
    public static Scenario read(String text, String file, SortedMap<String, String> settings) {
        return read(text, file, settings, false);
    }

    /// @param isForRealServers true if no node is modelled, so that any directive may be set
    public static Scenario read(
            String text,
            String file,
            SortedMap<String, String> settings,
            boolean isForRealServers) {
        return read(text, file, settings, ReadOptions.of(isForRealServers));
    }

    static Scenario read(
            String text, String file, SortedMap<String, String> settings, ReadOptions options) {
        return new ScenarioFile(file, file, options).read(text, settings);
    }

    /// Parses the scenario in a claim file, whose `like` is relative to the working directory.
    public static Scenario readPartOf(
            String file, String text, SortedMap<String, String> settings) {
        var reader = new ScenarioFile(file, nameOf(file), ReadOptions.of(false));
        reader.isClaim = true;
        return reader.read(OldWords.renameIncludes(text), settings);
    }

    private Scenario read(String text, SortedMap<String, String> settings) {
        var hocon = new HoconReader(options.fileCheck(), this::lint);
        Config parsed = parse(text, hocon::parse);
        var format = ScenarioFormat.of(parsed, text, errors);
        Config parameters = readParameters(parsed.root().get("parameters"), settings);
        Origin origin = originOfValues(text);
        if (origin.yieldsToCopy()) parameters = adoptCopy(parsed, parameters, settings);
        Config upgraded = format.upgrade(resolve(parsed, parameters));
        if (isClaim) upgraded = OldWords.renameAll(upgraded);
        var root =
                new ScenarioSection(
                        WorldSettings.apply(upgraded, origin, settings, parameters).root(), errors);
        boolean hasFormat = root.has(ScenarioFormat.KEY);
        root.has("parameters");
        root.has("exhibit"); // Read by the museum.
        root.has("claim"); // Read by the claims command.
        String description = root.required("about", "", String::strip);

        ScenarioSection worldSection = root.section("world");
        WorldAge age = worldSection.enumValue("age", Schedule.defaultAge(root.has("steps")));
        WorldPlan stated = WorldReader.read(worldSection, worldFile, origin, this::readCluster);
        Optional<Study> study = Study.find(nameOf(file), description);
        // A saved study already has its grown data and its warnings.
        WorldPlan world =
                study.equals(Optional.of(Study.MEMORY)) && !hasFormat && errors.count() == 0
                        ? SyncBuffer.of(FullCache.grow(stated, settings.keySet()))
                                .warnIfNarrow(settings.keySet())
                        : stated;
        var each = new EachTarget(world, root.text(Schedule.EACH, "").strip());
        List<Step> steps =
                StepReader.read(root, world, each, hasFormat || ScenarioFormat.isSavedLayout(text));
        Duration stepsTime =
                steps.stream().map(Step::timeLimit).reduce(Duration.ZERO, Duration::plus);
        Duration duration =
                root.read(
                        "lasts",
                        Duration.ofSeconds(60).plus(stepsTime),
                        new WorldTimes(world)::parse);
        Duration settleTime = root.duration("settles", SettleTime.defaultOf(world));

        OptionalLong seed = root.read("seed", OptionalLong.empty(), ScenarioFile::parseSeed);
        List<Workload> workloads = new ArrayList<>();
        List<Program> programs = new ArrayList<>();
        for (ScenarioSection section : root.sections("workloads")) {
            if (ProgramReader.isProgram(section.text("kind", "")))
                ProgramReader.read(section, world, duration).ifPresent(programs::add);
            else WorkloadReader.read(section, world, duration).ifPresent(workloads::add);
        }
        List<ScheduledFault> faults = new ArrayList<>();

        Duration horizon = study.isPresent() ? WorldTimes.MAX : duration;
        var reader = new FaultReader(world, horizon, EventNames.triggers(), each);
        boolean isFirst = true;
        for (ScenarioSection section : root.sections("faults")) {
            reader.read(section, isFirst).ifPresent(faults::add);
            isFirst = false;
        }
        ScenarioSection invariantSection = root.section("invariants");
        CommandLogPlan commandLog = CommandLogReader.read(root, invariantSection);
        List<String> required = new ArrayList<>();
        List<String> invariants =
                readInvariants(invariantSection, required, world, workloads, programs, commandLog);
        if (!steps.isEmpty())
            invariants.removeIf(
                    name -> Invariants.needsSettling(name) && !invariantSection.has(name));
        Criteria criteria = Criteria.read(root);
        Schedule schedule = Schedule.read(root, each, age);
        ScenarioSection fix = root.section("fix");
        String fixDescription = root.has("fix") ? fix.required("about", "", String::strip) : "";
        SortedMap<String, String> fixSettings = readFixSettings(root, fix, parameters);
        root.close();

        SortedMap<String, String> values = new TreeMap<>();
        for (var entry : parameters.root().entrySet())
            values.put(entry.getKey(), String.valueOf(entry.getValue().unwrapped()));
        var scenario =
                root.build(() ->
                        new Scenario(
                                nameOf(file),
                                description,
                                values,
                                world,
                                workloads,
                                programs,
                                faults,
                                invariants,
                                duration,
                                settleTime,
                                seed,
                                commandLog,
                                required,
                                new Expectations(steps, criteria),
                                schedule));
        errors.throwIfAny();
        Scenario written = scenario.orElseThrow();
        if (study.isPresent()) written = study.get().fitToSettings(written, hasFormat);
        Scenario complete =
                RealServers.findNamed(
                        hasFormat ? written : OldQuantifiers.convert(written, text, file), file);
        if (isFixed || values.entrySet().containsAll(fixSettings.entrySet())) return complete;

        SortedMap<String, String> combined = new TreeMap<>(settings);
        combined.putAll(fixSettings);
        isFixed = true;
        Scenario fixed = read(text, combined);
        return complete.withFix(new Fix(fixDescription, fixSettings, fixed));
    }

    private Origin originOfValues(String text) {
        String name = file.replaceFirst("\\.conf$", "");
        if (!BuiltInSources.find(name).equals(Optional.of(text))) return Origin.USER;
        // The settings of a protocol test are part of the rule that it states.
        if (name.startsWith(ScenarioCatalogue.PROTOCOL_PREFIX)) return Origin.USER;
        return name.startsWith(Study.PREFIX) ? Origin.STUDY : Origin.BUILT_IN;
    }

    /// Errors in the copied input are left to [WorldReader], which reads it too.
    private Config adoptCopy(Config study, Config parameters, SortedMap<String, String> settings) {
        Config resolved =
                WorldSettings.apply(resolve(study, parameters), Origin.STUDY, settings, parameters);
        var world = new ScenarioSection(resolved.root(), new ScenarioErrors()).section("world");
        if (!world.has("like")) return parameters;
        int firstPort = world.integer("first-port", WorldPlan.DEFAULT.firstPort());
        var copy = ClusterModelReader.read(world, worldFile, this::readCluster, firstPort);
        return StudyParameters.adopt(parameters, copy, values -> resolve(study, values));
    }

    private ClusterReader.Model readCluster(
            List<Path> files, Optional<Path> places, int firstPort, ScenarioTargets targets) {
        files.forEach(options.fileCheck());
        places.ifPresent(options.fileCheck());
        return copies.computeIfAbsent(
                List.of(files, places, firstPort, targets),
                _ ->
                        ClusterReader.load()
                                .checking(options.fileCheck())
                                .read(files, places, firstPort, targets));
    }

    private SortedMap<String, String> readFixSettings(
            ScenarioSection root, ScenarioSection fix, Config parameters) {
        SortedMap<String, String> settings = new TreeMap<>();
        for (var entry : fix.section("set").entries()) {
            if (!parameters.root().containsKey(entry.key()))
                addUndeclared(entry.origin(), entry.key(), parameters);
            settings.put(entry.key(), entry.text());
        }
        if (root.has("fix") && settings.isEmpty())
            errors.add(
                    root.originOf("fix"),
                    "a fix must change a parameter; expected for instance set { timeout = 5s }");
        fix.close();
        return settings;
    }

    private static OptionalLong parseSeed(String text) {
        try {
            return OptionalLong.of(Long.parseLong(text.strip()));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a seed; expected a whole number, as in 7", e);
        }
    }

    /// Parses an additional fault for a scenario: `crash = 7003, for = 5s`. The syntax is that of
    /// an entry of `faults`, with times relative to the given moment. A fault without a time
    /// happens at that moment.
    ///
    /// @param sourceName the name of the input in messages
    /// @param offset the time since the start of the scenario
    /// @throws InvalidScenarioException with all errors found
    public static ScheduledFault parseFault(
            String text, String sourceName, Scenario scenario, Duration offset) {
        Optional<String> error = FaultArgumentValidator.validate(text);
        if (error.isPresent())
            throw new InvalidScenarioException(
                    List.of(new InvalidScenarioException.Problem(sourceName, 0, error.get())));
        try {
            return new ScenarioFile(sourceName, sourceName, ReadOptions.of(false))
                    .parseFault(text, scenario, offset);
        } catch (InvalidScenarioException e) {
            throw e.withoutLines();
        }
    }

    private ScheduledFault parseFault(String text, Scenario scenario, Duration offset) {
        Config config = parse(text, HoconReader::parseInline);
        boolean isTimed = FaultReader.TIME_KEYS.stream().anyMatch(config.root()::containsKey);
        if (!isTimed) config = config.withValue("at", ConfigValueFactory.fromAnyRef("0s"));
        var section = new ScenarioSection(resolve(config, ConfigFactory.empty()).root(), errors);
        var each = new EachTarget(scenario.world(), "");
        Duration remaining = scenario.duration().minus(offset);
        Optional<ScheduledFault> parsed =
                new FaultReader(scenario.world(), remaining, EventNames.triggers(), each)
                        .read(section, scenario.faults().isEmpty());
        if (!each.openCases().isEmpty())
            errors.add(
                    section.origin(),
                    "each works only in a scenario file; expected one zone, machine or master");
        errors.throwIfAny();
        ScheduledFault scheduled = parsed.orElseThrow();
        return new ScheduledFault(
                scheduled.when().delayedBy(offset),
                scheduled.fault(),
                scheduled.target(),
                scheduled.duration(),
                scheduled.isOptional());
    }

    /// Returns the file name without its directory and extension.
    static String nameOf(String file) {
        String baseName = file.substring(file.lastIndexOf('/') + 1);
        int dot = baseName.lastIndexOf('.');
        return dot > 0 ? baseName.substring(0, dot) : baseName;
    }

    private Config parse(String text, BiFunction<String, String, Config> parser) {
        lint(text, file);
        try {
            return parser.apply(text, file);
        } catch (ConfigException e) {
            throw syntaxError(e);
        }
    }

    private void lint(String text, String name) {
        SyntaxLint.report(text, name, errors);
        errors.throwIfAny();
    }

    private Config readParameters(
            @Nullable ConfigValue declared, SortedMap<String, String> settings) {
        Config parameters = ConfigFactory.empty();
        if (declared instanceof ConfigObject object)
            parameters = resolve(object.toConfig(), object.toConfig());
        else if (declared != null)
            errors.add(declared.origin(), "parameters: expected an object in braces");
        for (var entry : parameters.root().entrySet())
            checkScalar(entry.getKey(), entry.getValue());
        for (var setting : settings.entrySet()) {
            if (WorldSettings.pathOf(setting.getKey(), parameters).isPresent()) continue;
            ConfigOrigin origin = ConfigOriginFactory.newSimple("--set " + setting.getKey());
            if (parameters.root().containsKey(setting.getKey())) {
                ConfigValue value =
                        ConfigValueFactory.fromAnyRef(setting.getValue()).withOrigin(origin);
                parameters = parameters.withValue(setting.getKey(), value);
            } else if (parameters.isEmpty()) {
                errors.add(origin, "the scenario " + nameOf(file) + " has no parameters");
            } else {
                errors.addUnknown(
                        origin,
                        "parameter",
                        setting.getKey(),
                        new TreeMap<>(parameters.root()).keySet());
            }
        }
        return parameters;
    }

    private void checkScalar(String name, ConfigValue value) {
        if (value.valueType() == ConfigValueType.OBJECT
                || value.valueType() == ConfigValueType.LIST)
            errors.add(value.origin(), name + ": expected a single value for a parameter");
    }

    /// Substitutes parameter values. The environment is not consulted, so that a scenario and seed
    /// behave the same everywhere.
    private Config resolve(Config config, Config parameters) {
        HoconLimits.requireSmallExpansion(config, parameters, file);
        try {
            return config.resolveWith(parameters, ConfigResolveOptions.noSystem());
        } catch (ConfigException.UnresolvedSubstitution e) {
            Matcher name = SUBSTITUTION.matcher(String.valueOf(e.getMessage()));
            if (!name.find()) throw syntaxError(e);
            addUndeclared(originOf(e), name.group(1), parameters);
            errors.throwIfAny();
            throw syntaxError(e);
        } catch (ConfigException.BugOrBroken e) {
            errors.add(
                    originOf(e),
                    "an included value cannot be extended with += or replaced by a parameter; write the whole value, or copy the included file");
            errors.throwIfAny();
            throw e;
        } catch (ConfigException e) {
            throw syntaxError(e);
        }
    }

    private void addUndeclared(ConfigOrigin origin, String name, Config parameters) {
        if (parameters.isEmpty())
            errors.add(
                    origin,
                    "'%s' is not declared as a parameter; expected parameters { %s = … }"
                            .formatted(name, name));
        else
            errors.addUnknown(origin, "parameter", name, new TreeMap<>(parameters.root()).keySet());
    }

    /// Returns the invariants that apply to this kind of world and are not disabled.
    ///
    /// @param required receives those that are switched on by name
    private static List<String> readInvariants(
            ScenarioSection section,
            List<String> required,
            WorldPlan world,
            List<Workload> workloads,
            List<Program> programs,
            CommandLogPlan commandLog) {
        List<String> invariants = new ArrayList<>();
        boolean readsReplicas =
                workloads.stream()
                        .anyMatch(workload ->
                                workload.connection().address()
                                        == ConnectionOptions.Address.READER);
        for (String invariant : Invariants.names()) {
            if (invariant.equals(CommandLogReader.RUNS_ONCE)) {
                if (!commandLog.runsOnce().isEmpty()) invariants.add(invariant);
                continue;
            }
            if (invariant.equals(Invariants.EQUAL_REPLICAS.name())) {
                if (!world.isCluster() && !section.has(invariant)) continue;
                if (section.text(invariant, "").equalsIgnoreCase(IF_SYNCED)) {
                    invariants.add(invariant);
                    continue;
                }
            }
            boolean enabled =
                    section.read(
                            invariant, Invariants.isOnByDefault(invariant), ScenarioSection::flag);
            if (enabled && section.has(invariant)) required.add(invariant);
            boolean applies =
                    Invariants.appliesToPrograms(invariant)
                            ? !programs.isEmpty()
                            : Invariants.appliesTo(invariant, world);
            // A replica may go back to older data whenever it resynchronises.
            if (readsReplicas && invariant.equals(Invariants.MONOTONIC_COUNTERS.name())) continue;
            if (enabled && applies) invariants.add(invariant);
        }
        section.close();
        return invariants;
    }

    private InvalidScenarioException syntaxError(ConfigException e) {
        // The library's own message talks about HOCON and advises renaming the file.
        errors.add(
                originOf(e),
                "syntax error; expected key = value, with entries separated by commas or new lines");
        errors.throwIfAny();
        return new InvalidScenarioException(List.of());
    }

    private ConfigOrigin originOf(ConfigException e) {
        ConfigOrigin origin = e.origin();
        if (origin != null) return origin;
        Matcher line = FILE_AND_LINE.matcher(String.valueOf(e.getMessage()));
        ConfigOrigin fileOrigin = ConfigOriginFactory.newSimple(file);
        return line.find()
                ? fileOrigin.withLineNumber(Integer.parseInt(line.group(1)))
                : fileOrigin;
    }
}
