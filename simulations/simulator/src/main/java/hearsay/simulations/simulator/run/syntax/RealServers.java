package hearsay.simulations.simulator.run.syntax;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerFinder;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Moves a scenario from the model to real servers, or explains why it cannot run on them.
public final class RealServers {

    private static final String OPTION = "--server";

    /// The values with which the model's own directives ask for nothing that a real server lacks.
    private static final Map<String, String> NEUTRAL_DIRECTIVES = Map.of("hearsay-rules", "redis");

    private RealServers() {}

    /// Returns the scenario with its nodes and Sentinels running the given programs in turn. A
    /// program of a version to which the scenario upgrades is kept for that.
    ///
    /// @param programs an empty one stands for the model
    /// @throws InvalidScenarioException listing everything in the scenario that real servers cannot
    ///   do
    public static Scenario apply(Scenario modelled, List<Optional<ServerProgram>> programs) {
        Scenario scenario =
                programs.stream().anyMatch(Optional::isPresent)
                        ? withoutOptionalData(modelled)
                        : modelled;
        var _ = probeNamed(scenario);
        List<ServerVersion> targets = upgradeTargets(scenario);
        ServerPlan servers =
                (programs.isEmpty() ? ServerPlan.MODEL : assign(programs, targets))
                        .withNamed(scenario.world().servers().named());
        if (!servers.hasRealServers()) return scenario;
        WorldPlan world = scenario.world().withServers(servers);
        world.requireApplicableRules();
        List<String> problems = findProblems(scenario, servers);
        findReleaseProblem(scenario, servers).ifPresent(problems::add);
        scenario.allFaults()
                .forEach(each -> checkRestart(each.fault(), each.target(), world, problems));
        if (programs.stream().anyMatch(Optional::isPresent)
                && world.allPorts().stream()
                        .allMatch(port -> world.overridesOf(port).choosesServer()))
            problems.add(
                    "in "
                            + scenario.name()
                            + ", every node has its own version or server, so none would run this program");
        throwIfAny(OPTION, problems);
        return scenario.withWorld(world);
    }

    /// Removes the data that a study has taken from INFO by itself, because only the model can hold
    /// it.
    public static Scenario withoutOptionalData(Scenario scenario) {
        WorldPlan world = scenario.world();
        if (world.platform().original().notes().stream()
                .noneMatch(note -> note.subject().equals(CopiedData.OPTIONAL))) return scenario;
        String text =
                "The nodes lack the data that INFO shows, so they load and sync at once. Repeat this with sim on the model.";
        return scenario.withWorld(world.withoutData().withoutNotesAbout(CopiedData.OPTIONAL))
                .withNotes(List.of(Doubt.Kind.INCOMPLETE_COPY.of(text)));
    }

    /// Returns a sentence for each program that a scenario names, to be printed before it runs.
    public static List<String> announcementsOf(Scenario scenario) {
        return scenario.world().servers().named().values().stream()
                .map(program ->
                        "The scenario %s runs the program %s."
                                .formatted(scenario.name(), program.path()))
                .toList();
    }

    /// Executes the programs that a scenario names, to check that they suit it.
    ///
    /// @return the same scenario
    /// @throws InvalidScenarioException if one does not
    public static Scenario probeNamed(Scenario scenario) {
        var servers = ServerPlan.MODEL.withNamed(scenario.world().servers().named());
        var problems = new ArrayList<String>();
        for (ServerProgram program : servers.programs()) {
            try {
                var _ = program.release();
            } catch (ServerException e) {
                problems.add("server: " + e.getMessage());
            }
        }
        if (problems.isEmpty()) findReleaseProblem(scenario, servers).ifPresent(problems::add);
        throwIfAny(scenario.name(), problems);
        return scenario;
    }

    /// Returns the scenario with the programs that its nodes and restarts name with `server`. They
    /// are not executed.
    ///
    /// @throws InvalidScenarioException if one is missing, or if the scenario cannot run on real
    ///   servers
    static Scenario findNamed(Scenario scenario, String file) {
        var names = new TreeSet<String>();
        for (var node : scenario.world().observedNodes())
            node.overrides().server().ifPresent(names::add);
        scenario.allFaults().flatMap(each -> serverNames(each.fault())).forEach(names::add);
        if (names.isEmpty()) return scenario;
        var programs = new TreeMap<String, ServerProgram>();
        var problems = new ArrayList<String>();
        for (String name : names) {
            try {
                programs.put(name, ServerFinder.load().find(name));
            } catch (ServerException e) {
                problems.add("server: " + e.getMessage());
            }
        }
        ServerPlan servers = ServerPlan.MODEL.withNamed(programs);
        problems.addAll(findProblems(scenario, servers));
        throwIfAny(file, problems);
        return scenario.withWorld(scenario.world().withServers(servers));
    }

    private static Stream<String> serverNames(Fault fault) {
        return switch (fault) {
            case Fault.Restart restart -> restart.replacement().server().stream();
            case Fault.Random(var choices) ->
                    choices.stream().flatMap(choice -> serverNames(choice.fault()));
            default -> Stream.empty();
        };
    }

    /// A real server must come back as a real server, and a modelled node as a modelled one.
    private static void checkRestart(
            Fault fault, TargetSelector target, WorldPlan world, List<String> problems) {
        List<Integer> ports =
                target instanceof TargetSelector.Port one ? List.of(one.port()) : world.allPorts();
        if (ports.stream().anyMatch(port -> world.programOf(port).isPresent()))
            upgradeTargets(fault)
                    .filter(version -> world.servers().find(version).isEmpty())
                    .forEach(version ->
                            problems.add(
                                    "the scenario upgrades to %s; name such a server with another %s of sim, or with server in a restart"
                                            .formatted(version, OPTION)));
        else
            serverNames(fault)
                    .forEach(name ->
                            problems.add(
                                    "a modelled node cannot come back as %s; start it on a real server, or restart it with a version"
                                            .formatted(name)));
    }

    private static List<String> findProblems(Scenario scenario, ServerPlan servers) {
        var problems = new ArrayList<>(findProblems(scenario.world()));
        for (String missing :
                scenario.expectations()
                        .findUnobservable(
                                scenario.world().withServers(servers), Observer.SIMULATED_SERVERS))
            problems.add(
                    "only the model reports "
                            + missing
                            + "; expected a message or a view in its place");
        if (scenario.silencesEvents())
            problems.add(
                    scenario.name()
                            + " raises the loglevel, which would hide events from its 'never'; expected a message or a view there");
        for (var scheduled : scenario.allFaults().toList())
            RuntimeKind.SIMULATED_BINARIES.refusal(scheduled.fault()).ifPresent(problems::add);
        return problems;
    }

    private static Optional<String> findReleaseProblem(Scenario scenario, ServerPlan servers) {
        if (scenario.expectations().mentions(EventNames.SUSPECTS)
                && servers.programs().stream().anyMatch(program -> program.release().isValkey()))
            return Optional.of(
                    "Valkey's masters do not report the event suspects; expected a view with { flags = pfail } in its place");
        return Optional.empty();
    }

    private static void throwIfAny(String source, List<String> problems) {
        if (!problems.isEmpty())
            throw new InvalidScenarioException(
                    problems.stream()
                            .distinct()
                            .map(text -> new InvalidScenarioException.Problem(source, 0, text))
                            .toList());
    }

    /// Chooses the programs that a scenario's model imitates: the one of its version's release
    /// line, or else the first, followed by those to which it upgrades.
    public static List<ServerProgram> choose(Scenario scenario, List<ServerProgram> programs) {
        Optional<ServerVersion> named =
                ServerVersion.fromId(
                        scenario.world().directives().getOrDefault("hearsay-version", ""));
        var available = new ServerPlan(List.of(), programs);
        return Stream.concat(
                        Stream.of(named.flatMap(available::find).orElse(programs.getFirst())),
                        upgradeTargets(scenario).stream()
                                .flatMap(target -> available.find(target).stream()))
                .distinct()
                .toList();
    }

    private static List<ServerVersion> upgradeTargets(Scenario scenario) {
        return scenario.allFaults()
                .flatMap(scheduled -> upgradeTargets(scheduled.fault()))
                .distinct()
                .toList();
    }

    private static ServerPlan assign(
            List<Optional<ServerProgram>> programs, List<ServerVersion> targets) {
        Predicate<ServerProgram> isUpgrade =
                program ->
                        targets.stream()
                                .anyMatch(target -> target.release().isSameLine(program.release()));
        var initial =
                programs.stream().filter(program -> program.filter(isUpgrade).isEmpty()).toList();
        if (initial.stream().noneMatch(Optional::isPresent))
            return new ServerPlan(programs, List.of());
        return new ServerPlan(
                initial, programs.stream().flatMap(Optional::stream).filter(isUpgrade).toList());
    }

    private static Stream<ServerVersion> upgradeTargets(Fault fault) {
        return switch (fault) {
            case Fault.RollingRestart restart -> restart.version().stream();
            case Fault.Restart restart -> restart.replacement().version().stream();
            case Fault.Random(var choices) ->
                    choices.stream().flatMap(choice -> upgradeTargets(choice.fault()));
            default -> Stream.empty();
        };
    }

    private static List<String> findProblems(WorldPlan world) {
        var problems = new ArrayList<String>();
        if (world.platform()
                .data()
                .filter(data -> data.size() > 0 || data.writes() > 0)
                .isPresent())
            problems.add(
                    "the scenario declares data that only the model can pretend to hold; remove world.data");
        if (world.hasCapacity())
            problems.add(
                    "only the model gives commands a duration, so the capacity would not apply; remove capacity from the world and its nodes");
        if (world.limitsMemory())
            problems.add(
                    "only the model computes a node's memory, so the limit would not apply; remove memory from the world and its nodes");
        if (world.heartbeats().equals(Optional.of(HeartbeatMode.FAST)))
            problems.add("real servers send every heartbeat; remove heartbeats = fast");
        for (int port = world.firstPort(); port <= world.lastPort(); port++)
            world.directivesOf(port)
                    .forEach((name, value) -> {
                        if (isModelOnly(name, value))
                            problems.add(
                                    "'%s %s' is a setting of the model, which real servers do not have"
                                            .formatted(name, value));
                        if (name.matches("tls-(port|cluster|replication)")
                                && !value.matches("0|no"))
                            problems.add(
                                    "the simulator must read the traffic, so it cannot use TLS; remove "
                                            + name);
                        if (name.equals("io-threads") && !value.equals("1"))
                            problems.add(
                                    "io-threads must be 1, because they wait by spinning, but was "
                                            + value);
                    });
        return problems;
    }

    /// The program takes the place of `hearsay-version`.
    private static boolean isModelOnly(String name, String value) {
        return name.startsWith("hearsay-")
                && !name.equals("hearsay-version")
                && !value.equals(NEUTRAL_DIRECTIVES.get(name));
    }
}
