package hearsay.simulations;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.flatMapping;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import hearsay.client.connection.NettyLoop;
import hearsay.node.fault.ClientFaults;
import hearsay.node.host.HostedPrimary;
import hearsay.simulations.faults.testbed.Machines;
import hearsay.simulations.faults.testbed.Network;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Testbed;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.simulator.answer.StateText;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import hearsay.simulations.simulator.judge.limit.Bound;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.testkit.group.Backend;
import hearsay.simulations.testkit.group.Group;
import hearsay.simulations.testkit.hosting.NodeGroup;
import hearsay.tiers.ComputeOnly;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Architecture rules")
@ComputeOnly
class ArchitectureIT {

    /// The modules in dependency order: none may depend on a later one.
    private static final List<String> MODULES =
            List.of(
                    "gossip",
                    "lua",
                    "node",
                    "client",
                    "sentinel",
                    "faults",
                    "observer",
                    "console",
                    "testkit",
                    "simulator",
                    "explain",
                    "launcher",
                    "run",
                    "review",
                    "search",
                    "claims",
                    "dev",
                    "serve",
                    "clients",
                    "cli");

    private static final Pattern MODULE =
            Pattern.compile("/(" + String.join("|", MODULES) + ")(?=[-./])");

    private static final Map<JavaClass, String> MODULE_BY_CLASS = new HashMap<>();

    /// The packages that may use Akka and Netty. Everything else is plain Java that a test or a
    /// simulation can run on its own.
    private static final String[] FRAMEWORK_PACKAGES = {
        "hearsay.node",
        "hearsay.node.actor..",
        "hearsay.node.durable..",
        "hearsay.node.net..",
        "hearsay.node.remote..",
        "hearsay.node.host..",
        "hearsay.client.actor..",
        "hearsay.client.mailbox..",
        "hearsay.sentinel.actor..",
        "hearsay.sentinel.host..",
        "hearsay.simulations.."
    };

    /// The classes that may read real clocks and create unseeded random numbers.
    private static final DescribedPredicate<JavaClass> NONDETERMINISTIC_CLASSES =
            resideInAnyPackage(
                            "hearsay.node.durable..",
                            "hearsay.node.host..",
                            "hearsay.node.remote..",
                            "hearsay.sentinel.host..",
                            "hearsay.simulations.simulator.command.sim..")
                    .or(
                            isPartOf(
                                    "testkit",
                                    "search",
                                    "launcher",
                                    "run",
                                    "review",
                                    "claims",
                                    "dev",
                                    "serve",
                                    "clients",
                                    "cli"));

    private static final DescribedPredicate<JavaClass> SIMULATOR_SHELL =
            resideInAnyPackage(
                    "hearsay.simulations.campaign..",
                    "hearsay.simulations.simulator.world.preload..",
                    "hearsay.simulations.simulator.experiment..",
                    "hearsay.simulations.simulator.output..",
                    "hearsay.simulations.simulator.command..",
                    "hearsay.simulations.simulator.load.usercode..");

    /// The deterministic code: the simulator without its command line, its web page, and the code
    /// that starts real servers.
    private static final DescribedPredicate<JavaClass> SIMULATOR_CORE =
            isPartOf("faults", "observer", "simulator").and(SIMULATOR_SHELL.negate());

    private static final JavaClasses PRODUCTION_CLASSES =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("hearsay")
                    .that(
                            resideInAnyPackage("hearsay.simulations.helpers..", "hearsay.tiers..")
                                    .negate());

    /// The client's adapters for the real network, clock and random numbers. The rest of the client
    /// uses these only through interfaces.
    private static final DescribedPredicate<JavaClass> CLIENT_ADAPTERS =
            type(NettyLoop.class)
                    .or(isOneOf("hearsay.client.connection.NettyTls"))
                    .or(isOneOf("hearsay.client.pattern.RealTimeAndChance"));

    @Test
    void modules_do_not_depend_on_later_modules() {
        for (int i = 0; i < MODULES.size() - 1; i++) {
            String[] laterModules = MODULES.subList(i + 1, MODULES.size()).toArray(String[]::new);
            noClasses()
                    .that(isPartOf(MODULES.get(i)))
                    .should()
                    .dependOnClassesThat(isPartOf(laterModules))
                    .check(PRODUCTION_CLASSES);
        }
    }

    @Test
    void stages_of_a_run_use_only_earlier_stages() {
        List<String> stages =
                Stream.of(
                                "world",
                                "judge",
                                "load",
                                "run",
                                "answer",
                                "experiment",
                                "output",
                                "command")
                        .map(stage -> "hearsay.simulations.simulator." + stage + "..")
                        .toList();
        for (int i = 0; i < stages.size() - 1; i++)
            noClasses()
                    .that()
                    .resideInAPackage(stages.get(i))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(stages.subList(i + 1, stages.size()).toArray(String[]::new))
                    .check(PRODUCTION_CLASSES);
    }

    /// The other packages have classes that the manual or claim files name.
    @Test
    void package_names_its_module() {
        for (String module : MODULES.subList(MODULES.indexOf("faults"), MODULES.indexOf("cli")))
            classes()
                    .that(isPartOf(module))
                    .should()
                    .resideInAnyPackage(
                            "hearsay.simulations." + module + "..",
                            "hearsay.simulations.(junit|reply|syntax|campaign)",
                            "hearsay.simulations.claim.work")
                    .check(PRODUCTION_CLASSES);
    }

    @Test
    void nothing_in_a_release_depends_on_dev() {
        noClasses()
                .that(isPartOf("dev").negate())
                .should()
                .dependOnClassesThat(isPartOf("dev"))
                .check(PRODUCTION_CLASSES);
    }

    /// A testbed's own classes may call each other. A group's backend is one of them.
    @Test
    void only_the_nemesis_applies_faults_to_a_testbed() {
        var ports =
                List.of(
                        Processes.class,
                        Machines.class,
                        Network.class,
                        ScenarioTestbed.Platform.class);
        noClasses()
                .that()
                .resideOutsideOfPackage("hearsay.simulations.faults.nemesis")
                .and(
                        DescribedPredicate.not(
                                assignableTo(Testbed.class)
                                        .or(
                                                assignableTo(
                                                        "hearsay.simulations.testkit.group.Backend"))
                                        .or(assignableTo(Processes.class))
                                        .or(assignableTo(Network.class))))
                .should()
                .callMethodWhere(
                        DescribedPredicate.describe(
                                "changes a testbed",
                                call ->
                                        !call.getName().matches("is.*|startCount")
                                                && ports.stream()
                                                        .anyMatch(
                                                                call.getTargetOwner()
                                                                        ::isEquivalentTo)))
                .check(PRODUCTION_CLASSES);
    }

    /// Tools and experiments could otherwise reach past the testbed, to the processes under it.
    @Test
    void only_testbeds_crash_and_pause_processes() {
        var testbeds =
                assignableTo(Testbed.class)
                        .or(assignableTo(Processes.class))
                        .or(resideInAnyPackage("hearsay.simulations.simulator.world.."));
        noClasses()
                .that(DescribedPredicate.not(testbeds))
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "crashes or pauses a process",
                                access ->
                                        isAccessTo(
                                                        access,
                                                        Host.class,
                                                        "crash|powerCut|pause|resume")
                                                || isAccessTo(
                                                        access,
                                                        Group.class,
                                                        "(kill|start|pause|resume)Process")))
                .check(PRODUCTION_CLASSES);
        // AotTraining freezes its own children before it kills them.
        noClasses()
                .that(DescribedPredicate.not(testbeds))
                .and()
                .haveSimpleNameNotEndingWith("AotTraining")
                .and()
                .haveNameNotMatching(Pattern.quote(Signal.class.getName()) + ".*")
                .should()
                .accessField(Signal.class, "STOP")
                .check(PRODUCTION_CLASSES);
    }

    /// The number that a run has seen may be only the lower end of what happened.
    @Test
    void judges_get_readings_instead_of_raw_numbers() {
        DescribedPredicate<JavaClass> judges =
                DescribedPredicate.describe(
                        "judge a bound",
                        type ->
                                type.getDirectDependenciesFromSelf().stream()
                                        .anyMatch(used ->
                                                used.getTargetClass()
                                                        .isEquivalentTo(Judgement.class)));
        noClasses()
                .that(
                        judges.or(
                                isOneOf(
                                        "hearsay.simulations.simulator.answer.Verdict",
                                        "hearsay.simulations.simulator.output.report.Decision")))
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "returns a number without its range",
                                access ->
                                        isAccessTo(access, Metric.class, "value|reading|range")
                                                || isAccessTo(
                                                        access, MetricId.class, "find|require|read")
                                                || isAccessTo(access, Reading.class, "seen")))
                .check(PRODUCTION_CLASSES);
    }

    /// The named classes print the number.
    @Test
    void number_of_a_bound_stays_with_its_judge() {
        noClasses()
                .that()
                .resideOutsideOfPackage("hearsay.simulations.simulator.judge.limit")
                .and()
                .haveNameNotMatching(".*\\.(LimitCheck|Question|ClaimOutcome)")
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "is the number of a bound",
                                access -> isAccessTo(access, Bound.class, "limit|number")))
                .check(PRODUCTION_CLASSES);
    }

    private static boolean isAccessTo(JavaAccess<?> access, Class<?> owner, String names) {
        return access.getTargetOwner().isAssignableTo(owner) && access.getName().matches(names);
    }

    /// A situation could otherwise reach past the testbed, to the kit's group or to the proxy.
    @Test
    void situations_apply_faults_only_through_the_nemesis() {
        var owners =
                List.of(
                        NodeGroup.class,
                        Backend.class,
                        Testbed.class,
                        ClientFaults.class,
                        HostedPrimary.class);
        String faults =
                "kill|restart|pause|resume|partition|cut|failover|loseWrites|inject|add|addClientFault";
        noClasses()
                .that(isPartOf("clients"))
                .and()
                .haveNameNotMatching(".*Testbed(\\$.*)?")
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "applies a fault",
                                access ->
                                        access.getName().matches(faults)
                                                && owners.stream()
                                                        .anyMatch(
                                                                access.getTargetOwner()
                                                                        ::isAssignableTo)))
                .check(PRODUCTION_CLASSES);
    }

    private static DescribedPredicate<JavaClass> isPartOf(String... modules) {
        return DescribedPredicate.describe(
                "are part of " + String.join(", ", modules),
                resideInAPackage("hearsay..")
                        .and(
                                DescribedPredicate.describe(
                                        "",
                                        type ->
                                                List.of(modules)
                                                        .contains(
                                                                MODULE_BY_CLASS.computeIfAbsent(
                                                                        type,
                                                                        ArchitectureIT
                                                                                ::findModule)))));
    }

    /// Returns the last module named in the path of the directory or jar that contains the class.
    private static String findModule(JavaClass type) {
        String location = type.getSource().map(s -> s.getUri().toString()).orElse("");
        int packageStart = location.lastIndexOf(type.getPackageName().replace('.', '/'));
        return MODULE.matcher(location.substring(0, Math.max(0, packageStart)))
                .results()
                .map(match -> match.group(1))
                .reduce("", (_, later) -> later);
    }

    @Test
    void packages_have_no_dependency_cycles() {
        slices().matching("hearsay.(**)").should().beFreeOfCycles().check(PRODUCTION_CLASSES);
    }

    @Test
    void cycles_within_a_package_span_at_most_three_files() {
        Map<String, Set<String>> dependencies =
                PRODUCTION_CLASSES.stream()
                        .collect(
                                groupingBy(
                                        ArchitectureIT::fileOf,
                                        flatMapping(
                                                ArchitectureIT::samePackageDependencies, toSet())));
        Set<Set<String>> cycles = new HashSet<>();
        for (String file : dependencies.keySet()) {
            Set<String> cycle = reachableFrom(file, dependencies);
            cycle.removeIf(other -> !reachableFrom(other, dependencies).contains(file));
            if (cycle.size() > 3) cycles.add(new TreeSet<>(cycle));
        }
        assertThat(cycles).isEmpty();
    }

    private static String fileOf(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "");
    }

    /// Returns the files in the same package that the type depends on. Annotations are skipped:
    /// they name the extension that handles them, but have no code that depends on it.
    private static Stream<String> samePackageDependencies(JavaClass type) {
        if (type.isAnnotation()) return Stream.of();
        return type.getDirectDependenciesFromSelf().stream()
                .map(Dependency::getTargetClass)
                .filter(other -> other.getPackageName().equals(type.getPackageName()))
                .map(ArchitectureIT::fileOf);
    }

    private static Set<String> reachableFrom(String file, Map<String, Set<String>> dependencies) {
        Set<String> visited = new HashSet<>();
        Deque<String> pending = new ArrayDeque<>(dependencies.getOrDefault(file, Set.of()));
        while (!pending.isEmpty()) {
            String current = pending.pop();
            if (visited.add(current)) pending.addAll(dependencies.getOrDefault(current, Set.of()));
        }
        return visited;
    }

    @Test
    void server_core_does_not_depend_on_subsystems() {
        noClasses()
                .that()
                .resideInAPackage("hearsay.node.server..")
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage(
                                "hearsay.node.parts..",
                                "hearsay.node.command..",
                                "hearsay.node.cluster..",
                                "hearsay.node.replication..",
                                "hearsay.node.storage..",
                                "hearsay.node.script..",
                                "hearsay.node.migration..",
                                "hearsay.node.pubsub..",
                                "hearsay.node.tracking.."))
                .check(PRODUCTION_CLASSES);
    }

    @Test
    void gossip_is_plain_java() {
        noClasses()
                .that()
                .resideInAPackage("hearsay.gossip..")
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("akka..", "io.netty..", "org.slf4j..", "scala.."))
                .check(PRODUCTION_CLASSES);
    }

    @Test
    void protocol_code_does_not_depend_on_akka_or_netty() {
        noClasses()
                .that(
                        resideInAPackage("hearsay..")
                                .and(resideInAnyPackage(FRAMEWORK_PACKAGES).negate())
                                .and(CLIENT_ADAPTERS.negate()))
                .should()
                .dependOnClassesThat(resideInAnyPackage("akka..", "io.netty..", "scala.."))
                .because("protocols must run in a plain unit test")
                .check(PRODUCTION_CLASSES);
    }

    @Test
    void deterministic_code_uses_no_system_clock_or_unseeded_random() {
        noClasses()
                .that(
                        resideInAPackage("hearsay..")
                                .and(NONDETERMINISTIC_CLASSES.negate())
                                .and(CLIENT_ADAPTERS.negate()))
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(UUID.class, "randomUUID")
                .orShould()
                .callMethod(ThreadLocalRandom.class, "current")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callConstructor(Random.class)
                .because("a seed must decide the whole history")
                .check(PRODUCTION_CLASSES);
    }

    @Test
    void shared_code_accesses_files_only_through_disk_port() {
        noClasses()
                .that(
                        resideInAnyPackage(
                                        "hearsay.gossip..",
                                        "hearsay.node..",
                                        "hearsay.client..",
                                        "hearsay.sentinel..")
                                .and(NONDETERMINISTIC_CLASSES.negate())
                                .and(isFileSystemAdapter().negate()))
                .should()
                .dependOnClassesThat(
                        resideInAPackage("java.nio.file..")
                                .or(isOneOf("java.io.File", "java.io.FileInputStream"))
                                .or(isOneOf("java.io.FileOutputStream", "java.io.FileWriter"))
                                .or(isOneOf("java.io.RandomAccessFile"))
                                .or(isOneOf("java.nio.channels.FileChannel")))
                .because("a simulated disk must be able to lose what was not synced")
                .check(PRODUCTION_CLASSES);
    }

    /// Matches the adapters for real files and the main classes.
    private static DescribedPredicate<JavaClass> isFileSystemAdapter() {
        return isOneOf("hearsay.node.disk.FileDisk")
                .or(isOneOf("hearsay.node.disk.FileNames"))
                .or(isOneOf("hearsay.node.disk.SecretFile"))
                .or(isOneOf("hearsay.node.certificate.CertificateDirectory"))
                .or(isOneOf("hearsay.node.config.DiskConfigFiles"))
                .or(isOneOf("hearsay.node.log.NodeLog", "hearsay.node.log.Terminal"))
                .or(isOneOf("hearsay.node.log.ReopeningFileStream"))
                .or(isOneOf("hearsay.node.net.PacketFilter"))
                .or(isOneOf("hearsay.sentinel.script.LocalProgramRunner"))
                .or(
                        isOneOf(
                                "hearsay.node.machine.LocalMachine",
                                "hearsay.node.machine.AvailableMemory"))
                .or(isOneOf("hearsay.node.Main"))
                .or(isOneOf("hearsay.sentinel.Main"));
    }

    /// Matches the named classes and their nested classes.
    private static DescribedPredicate<JavaClass> isOneOf(String... names) {
        return DescribedPredicate.describe(
                "is " + String.join(" or ", names),
                type ->
                        Arrays.stream(names)
                                .anyMatch(name ->
                                        type.getName().equals(name)
                                                || type.getName().startsWith(name + "$")));
    }

    /// Deterministic code must not depend on anything that the seed does not control.
    @Test
    void simulator_uses_no_processes_sockets_or_threads() {
        noClasses()
                .that(SIMULATOR_CORE)
                .should()
                .dependOnClassesThat(
                        SIMULATOR_SHELL.or(
                                resideInAnyPackage(
                                        "hearsay.node.host..", "hearsay.node.net..", "io.netty..")))
                .orShould()
                .callConstructor(Thread.class, Runnable.class)
                .orShould()
                .callMethod(Thread.class, "sleep", long.class)
                .check(PRODUCTION_CLASSES);
    }

    /// Commands that explain the logs of real deployments need no simulation.
    @Test
    void reading_server_logs_does_not_depend_on_the_simulator() {
        var serverLog = resideInAPackage("hearsay.simulations.observer.serverlog");
        noClasses()
                .that(serverLog)
                .should()
                .dependOnClassesThat(
                        resideInAPackage("hearsay.simulations..").and(serverLog.negate()))
                .check(PRODUCTION_CLASSES);
    }

    /// The JUnit extension is for users who have JUnit. Nothing else may require it.
    @Test
    void only_the_junit_extension_depends_on_junit() {
        noClasses()
                .that(
                        resideInAPackage("hearsay..")
                                .and(resideInAPackage("hearsay.simulations.junit..").negate()))
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("org.junit..", "hearsay.simulations.junit.."))
                .check(PRODUCTION_CLASSES);
    }

    @Test
    void no_class_uses_java_serialization() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("java.io.ObjectInputStream")
                .because("what a stranger sends must not choose what is built here")
                .check(PRODUCTION_CLASSES);
    }

    /// Invariants keep reading raw events, so that they remain an independent check.
    @Test
    void answers_and_metrics_read_the_timeline_instead_of_the_event_log() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "hearsay.simulations.simulator.answer..",
                        "hearsay.simulations.simulator.judge.metric..",
                        "hearsay.simulations.simulator.judge.measure..",
                        "hearsay.simulations.simulator.judge.shard..",
                        "hearsay.simulations.simulator.judge.recovery..",
                        "hearsay.simulations.simulator.judge.limit..",
                        "hearsay.simulations.simulator.experiment.rerun..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(EventLogEntry.class)
                .orShould()
                .callMethod(EventLog.class, "entries")
                .check(PRODUCTION_CLASSES);
    }

    /// So rewording a sentence cannot change a metric, a verdict or the choice of lines.
    @Test
    void only_printing_reads_the_words_for_a_state() {
        noClasses()
                .that(isPartOf("observer", "simulator"))
                .and()
                .haveNameNotMatching(
                        ".*\\.(State\\$.*|StateText|TimelineText|Line|Course|MissedFailover|PeriodRows|ResultJson)")
                .should()
                .accessTargetWhere(
                        DescribedPredicate.describe(
                                "words a state",
                                access ->
                                        isAccessTo(access, StateText.class, ".*")
                                                || isAccessTo(access, State.Quoted.class, "quote")))
                .check(PRODUCTION_CLASSES);
    }

    @Test
    void no_metric_reads_the_message_of_a_failed_request() {
        noClasses()
                .that()
                .resideInAnyPackage("..simulator.judge..", "..simulator.answer")
                .should()
                .callMethod(RequestFailure.class, "message")
                .check(PRODUCTION_CLASSES);
    }
}
