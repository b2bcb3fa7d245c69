package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import example.table.SimulatedCell;
import hearsay.node.proxy.OldConnections;
import hearsay.simulations.clients.driver.Installer;
import hearsay.simulations.clients.driver.Manifests;
import hearsay.simulations.clients.load.Namespace;
import hearsay.simulations.clients.servers.SituationGroup;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.Situations;
import hearsay.simulations.clients.verdict.CellVerdict;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.Simulator;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the client table in virtual time, and compares its verdicts with the published ones, which
/// were measured in real time.
@Soak
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
class ClientTableIT {

    private static final Path PUBLISHED = Path.of("../../docs/results/clients.md");
    private static final long SEED = Long.getLong("hearsay.seed", 1);
    private static final String SITUATIONS = System.getProperty("hearsay.situations", ".*");

    /// The packages of the harness, which must read the virtual clock too.
    private static final List<String> HARNESS =
            List.of(
                    "hearsay.simulations.clients.",
                    "hearsay.simulations.faults.nemesis.",
                    "hearsay.simulations.faults.syntax.",
                    "hearsay.simulations.launcher.program.");

    @ParameterizedTest
    @ValueSource(strings = {"jedis", "lettuce", "redisson"})
    void nine_of_ten_verdicts_are_as_in_real_time(String library) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "off");
        Path driver =
                new Installer(Installer.defaultCache(), System.out::println)
                        .install(Manifests.builtIn(library))
                        .directory();
        var loader = ApplicationLoader.of(new DriverClasses(driver), HARNESS);
        Map<String, String> published = publishedCells(library);
        int compared = 0;
        int sameVerdicts = 0;
        int sameCells = 0;
        for (Situation situation : Situations.table()) {
            String real = published.getOrDefault(situation.name(), "?");
            Set<CellVerdict> expected = verdictsWithDefaults(real);
            if (real.equals("-") || !situation.name().matches(SITUATIONS)) continue;
            // These need real sockets.
            if (situation.usesDns() || situation.hasFailoverWith(OldConnections.DROPPED)) continue;
            List<String> virtual = simulate(loader, library, situation);
            boolean isSame = expected.contains(CellVerdict.valueOf(virtual.get(0)));
            if (!expected.isEmpty()) compared++;
            if (isSame) sameVerdicts++;
            if (isSame && real.replaceAll("[*()]", "").equals(virtual.get(1))) sameCells++;
            System.out.printf(
                    "%-9s %-32s real %-14s virtual %s%s%n",
                    library,
                    situation.name(),
                    real,
                    String.join(" ", virtual),
                    isSame || expected.isEmpty() ? "" : "  DIFFERS");
        }
        System.out.printf(
                "%s: %s of %s verdicts are the same, and %s also have the same finding or time%n",
                library, sameVerdicts, compared, sameCells);
        assertThat(compared).isPositive();
        assertThat(10 * sameVerdicts).isGreaterThanOrEqualTo(9 * compared);
    }

    /// Returns the cells of a library in the table.
    private static Map<String, String> publishedCells(String library) throws IOException {
        List<List<String>> rows =
                Files.readAllLines(PUBLISHED).stream()
                        .dropWhile(line -> !line.startsWith("| situation |"))
                        .takeWhile(line -> line.startsWith("|"))
                        .map(line -> Stream.of(line.split("\\|")).map(String::strip).toList())
                        .toList();
        int column = rows.getFirst().indexOf(library);
        var cells = new TreeMap<String, String>();
        for (var row : rows) cells.put(row.get(1), row.get(column).replace("&lt;", "<"));
        return cells;
    }

    private static Set<CellVerdict> verdictsWithDefaults(String cell) {
        if (cell.startsWith("**")) return Set.of(CellVerdict.WRONG);
        if (cell.startsWith("`")) return Set.of(CellVerdict.WRONG, CellVerdict.TRADE_OFF);
        if (cell.startsWith("(")) return Set.of(CellVerdict.TRADE_OFF);
        return cell.matches("[<>].*|correct") ? Set.of(CellVerdict.CORRECT) : Set.of();
    }

    @SuppressWarnings("unchecked")
    private static List<String> simulate(
            ApplicationLoader loader, String library, Situation situation) {
        var result = new AtomicReference<List<String>>();
        var plan = new Simulator.Plan(List.of(), false, Duration.ofMinutes(20), loader, "");
        var in = System.in;
        var out = System.out;
        Simulator.Outcome outcome;
        try {
            outcome =
                    new VirtualSimulator(_ -> loader)
                            .run(
                                    plan,
                                    SEED,
                                    hosting -> {
                                        Hosting started = start(hosting, situation);
                                        return classes -> {
                                            result.set(
                                                    (List<String>)
                                                            runCell(
                                                                    classes.apply(
                                                                            SimulatedCell.class
                                                                                    .getName()),
                                                                    started,
                                                                    library,
                                                                    situation.name()));
                                            return null;
                                        };
                                    });
        } finally {
            System.setIn(in);
            System.setOut(out);
        }
        return outcome.problem().isEmpty()
                ? result.get()
                : List.of(CellVerdict.NOT_MEASURED.name(), "?", outcome.problem());
    }

    private static Object runCell(Class<?> cell, Object... arguments) {
        try {
            return cell.getMethod("run", Hosting.class, String.class, String.class)
                    .invoke(null, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /// A world must exist before its threads, so this starts the situation's group now, and returns
    /// a hosting that hands it to the harness.
    private static Hosting start(Hosting hosting, Situation situation) {
        var group = new AtomicReference<Object>();
        var started =
                (Hosting)
                        Proxy.newProxyInstance(
                                Hosting.class.getClassLoader(),
                                new Class<?>[] {Hosting.class},
                                (_, method, arguments) -> {
                                    if (group.get() == null)
                                        group.set(method.invoke(hosting, arguments));
                                    return group.get();
                                });
        try {
            var _ =
                    SituationGroup.inProcess(started, 0)
                            .start(situation.topology(), List.of(new Namespace(1).aclRule()));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return started;
    }

    /// An installed driver with its library. Of the test's class path, which has other versions of
    /// the libraries, it shows only the harness and what that needs.
    private static final class DriverClasses extends URLClassLoader {

        private static final List<String> FROM_TEST =
                List.of("hearsay/", "example/", "com/typesafe/", "com/fasterxml/jackson/core/");

        DriverClasses(Path directory) throws IOException {
            super(classPath(directory), getPlatformClassLoader());
        }

        private static URL[] classPath(Path directory) throws IOException {
            var urls = new ArrayList<>(List.of(directory.resolve("classes").toUri().toURL()));
            try (var jars = Files.list(directory.resolve("lib"))) {
                for (Path jar : jars.sorted().toList()) urls.add(jar.toUri().toURL());
            }
            return urls.toArray(URL[]::new);
        }

        @Override
        public URL findResource(String name) {
            URL own = super.findResource(name);
            return own == null && FROM_TEST.stream().anyMatch(name::startsWith)
                    ? ClientTableIT.class.getClassLoader().getResource(name)
                    : own;
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("hearsay.") ? Class.forName(name) : super.findClass(name);
        }
    }
}
