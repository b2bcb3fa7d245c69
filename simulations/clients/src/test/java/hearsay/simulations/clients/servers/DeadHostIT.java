package hearsay.simulations.clients.servers;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.clients.driver.Driver;
import hearsay.simulations.clients.driver.Installer;
import hearsay.simulations.clients.driver.Manifests;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.process.ChildProcess;
import hearsay.simulations.clients.run.Cell;
import hearsay.simulations.clients.run.Client;
import hearsay.simulations.clients.run.Limits;
import hearsay.simulations.clients.run.TableRun;
import hearsay.simulations.clients.situation.Situations;
import hearsay.simulations.testkit.embedded.EmbeddedHosting;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Compares the socket filter of `old-connections = dropped` with a [DroppedRoute]. Needs root.
@Soak
class DeadHostIT {

    private static final List<String> LIBRARIES = List.of("glide", "lettuce", "ioredis");
    private static final Duration WATCH = Duration.ofSeconds(75);

    @Test
    @Timeout(600)
    void the_filter_gives_the_verdicts_of_a_dropped_route() throws Exception {
        List.of("unshare", "nsenter", "ip", "nft", "npm", "mvn").forEach(ExternalTools::require);
        // This also installs the libraries, which a namespace could not download.
        Map<String, String> filtered = runWithFilter();

        assertThat(runWithRoute()).isEqualTo(filtered);
        assertThat(filtered).containsValues("CORRECT", "WRONG").doesNotContainValue("NOT_MEASURED");
    }

    private static Map<String, String> runWithFilter() throws Exception {
        var situation = Situations.select(List.of("managed-failover-dropped")).getFirst();
        var installer = new Installer(Installer.defaultCache(), System.out::println);
        var drivers = new ArrayList<Driver>();
        var cells = new ArrayList<Cell>();
        for (String library : LIBRARIES) {
            var driver = installer.install(Manifests.builtIn(library));
            drivers.add(driver);
            for (Settings settings : Settings.values())
                cells.add(new Cell(new Client(driver, settings), situation));
        }
        var verdicts = new ConcurrentSkipListMap<String, String>();
        try {
            new TableRun(
                            SituationGroup.inProcess(new EmbeddedHosting(), 0),
                            false,
                            new Limits(Duration.ofSeconds(90), WATCH, cells.size(), 2),
                            System.out::println,
                            result -> record("filter", DroppedRoute.describe(result), verdicts))
                    .run(cells);
        } finally {
            drivers.forEach(Driver::close);
        }
        return verdicts;
    }

    private static Map<String, String> runWithRoute() throws IOException {
        var command =
                new ArrayList<>(
                        List.of(
                                "unshare",
                                "-n",
                                System.getProperty("java.home") + "/bin/java",
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                DroppedRoute.class.getName(),
                                "" + WATCH.toSeconds()));
        command.addAll(LIBRARIES);
        var verdicts = new ConcurrentSkipListMap<String, String>();
        try (var child =
                ChildProcess.start(new ProcessBuilder(command).redirectErrorStream(true))) {
            child.process().inputReader().lines().forEach(line -> record("route", line, verdicts));
        }
        return verdicts;
    }

    private static void record(String method, String line, Map<String, String> verdicts) {
        System.out.println(method + ": " + line);
        String[] words = line.split(" ", -1);
        if (words.length == 3 && words[0].endsWith("-dropped")) verdicts.put(words[0], words[1]);
    }
}
