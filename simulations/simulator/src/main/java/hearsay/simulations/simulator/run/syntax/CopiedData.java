package hearsay.simulations.simulator.run.syntax;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.simulator.run.scenario.ScenarioTargets;
import hearsay.simulations.simulator.world.DataInputs;
import hearsay.simulations.simulator.world.DataKey;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.Origin;
import hearsay.simulations.simulator.world.ReportedData;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The data of a world, completed from the INFO in the file that `like` names.
///
/// @param directives the settings that INFO shows, and that the world does not have yet
record CopiedData(Optional<DataPlan> plan, Map<String, String> directives, List<Doubt> notes) {

    /// The subject of the note on data that a study has taken although nothing asked for it.
    static final String OPTIONAL = "optional-data";

    /// @param file the name of the scenario's file
    /// @param limitsMemory whether the world or one of its nodes has the key `memory`
    /// @param configured the names of the directives that the world has
    static CopiedData read(
            ScenarioSection world,
            String file,
            Origin fileOrigin,
            ScenarioSection redisConf,
            ClusterReader.Model model,
            boolean limitsMemory,
            Set<String> configured) {
        if (model.data().isEmpty())
            return limitsMemory && !model.nodes().isEmpty()
                    ? stated(
                            world,
                            "The input has no used_memory, so the data is the scenario's and not yours. Append the output of INFO ALL.")
                    : stated(world);
        // A scenario that only copies a topology has timeouts and a length that assume empty nodes.
        boolean needsData = model.nodes().isEmpty() || limitsMemory || leavesSizeOpen(world);
        // The file's data is only an example if the command line names the input for a built-in
        // study, or for a scenario that asks for the input's data.
        boolean replacesExample =
                world.has("data")
                        && WorldSettings.isSetting(world.originOf("like"))
                        && (needsData || ScenarioTargets.isBuiltIn(world.peekAtRoot(), file));
        boolean isRequested = needsData || replacesExample || setsEviction(redisConf);
        // A study's times follow the data. Its capacity is an example, which real traffic would
        // exceed.
        if (!isRequested && (fileOrigin != Origin.STUDY || world.has("capacity")))
            return stated(
                    world,
                    "The copy ignores the data that INFO shows. To use it, set world.memory to a limit or to none.");
        try {
            CopiedData copied = copy(world, model.data().get().get(), configured, replacesExample);
            return isRequested ? copied : copied.asOptional();
        } catch (IllegalArgumentException e) {
            if (!needsData)
                return stated(
                        world,
                        "The copy ignores the data that INFO shows: " + e.getMessage() + ".");
            world.allowKeys(List.of("data"));
            world.errors().add(world.originOf("like"), "like: " + e.getMessage());
            return new CopiedData(Optional.empty(), Map.of(), List.of());
        }
    }

    private CopiedData asOptional() {
        List<Doubt> all = new ArrayList<>(notes);
        all.add(Kind.COPIED_INPUT.about(OPTIONAL, "The nodes hold the data that INFO shows."));
        return new CopiedData(plan, directives, all);
    }

    /// Returns whether the command line sets a directive whose effect depends on the size of the
    /// data.
    private static boolean setsEviction(ScenarioSection redisConf) {
        return Stream.of("maxmemory", "maxmemory-policy")
                .anyMatch(name ->
                        redisConf.has(name) && WorldSettings.isSetting(redisConf.originOf(name)));
    }

    private static CopiedData stated(ScenarioSection world, String... notes) {
        return new CopiedData(
                DataReader.readData(world), Map.of(), Kind.INCOMPLETE_COPY.ofEach(List.of(notes)));
    }

    private static boolean leavesSizeOpen(ScenarioSection world) {
        return world.has("data")
                && !world.hasSingleValue("data")
                && !world.section("data").has("size");
    }

    private static CopiedData copy(
            ScenarioSection world,
            ReportedData reported,
            Set<String> configured,
            boolean replacesExample) {
        Map<DataKey, Double> stated = readStated(world, reported, replacesExample);
        var inputs = new DataInputs(reported, stated);
        if (!inputs.hasTraffic())
            throw new IllegalArgumentException(
                    "INFO does not show the writes to this data; provide INFO ALL of a busy master, or state its replication traffic per second, as in --set world.data.writes=5mb");
        List<Doubt> notes = new ArrayList<>(inputs.notes());
        var directives = new TreeMap<>(reported.directives());
        reported.backlog().ifPresent(size -> directives.put("repl-backlog-size", "" + size));
        directives.keySet().removeAll(configured);
        // Today's maxmemory would evict the growth that the user asks about, or refuse its writes.
        if (stated.containsKey(DataKey.SIZE)) directives.remove("maxmemory");
        if (reported.maxMemory().isPresent()
                && !directives.containsKey("maxmemory")
                && !configured.contains("maxmemory"))
            notes.add(
                    Kind.INCOMPLETE_COPY.of(
                            "The copy lacks your maxmemory. To apply one, set it and maxmemory-policy."));
        if (!directives.isEmpty())
            notes.add(
                    Kind.COPIED_INPUT.of(
                            directives.entrySet().stream()
                                    .map(entry -> entry.getKey() + " " + entry.getValue())
                                    .collect(
                                            Collectors.joining(
                                                    ", ",
                                                    "To behave as INFO shows, the copy has ",
                                                    "."))));
        return new CopiedData(Optional.of(inputs.plan()), directives, notes);
    }

    /// @param replacesExample true to drop the file's values that INFO can replace
    private static Map<DataKey, Double> readStated(
            ScenarioSection world, ReportedData reported, boolean replacesExample) {
        boolean isOnlySize = world.hasSingleValue("data");
        ScenarioSection section = isOnlySize ? world : world.section("data");
        Map<DataKey, Double> stated = new EnumMap<>(DataKey.class);
        for (DataKey key : isOnlySize ? List.of(DataKey.SIZE) : List.of(DataKey.values())) {
            String name = isOnlySize ? "data" : key.keyword();
            Optional<Double> value =
                    section.read(name, Optional.empty(), text -> Optional.of(parse(key, text)));
            boolean isReplaced =
                    replacesExample
                            && !WorldSettings.isSetting(section.originOf(name))
                            && (!key.isSpeed() || reported.readings().containsKey(key));
            if (value.isPresent() && !isReplaced) stated.put(key, value.get());
        }
        if (!isOnlySize) section.close();
        return stated;
    }

    private static double parse(DataKey key, String text) {
        return switch (key) {
            case KEYS, WRITTEN_KEYS -> (double) DataReader.parseCount(text);
            case WRITE_RATE, PAGES_PER_WRITE, FRAGMENTATION -> Quantities.parseNumber(text);
            case SIZE, WRITES, COPY_ON_WRITE, FORK, SNAPSHOT, TRANSFER, LOAD, FREE ->
                    (double) DataReader.parseSize(text);
        };
    }
}
