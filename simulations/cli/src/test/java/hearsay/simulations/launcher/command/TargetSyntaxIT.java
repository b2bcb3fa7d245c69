package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.host.FreePorts;
import hearsay.simulations.CliResult;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterOptions;
import hearsay.simulations.launcher.live.LiveSite;
import hearsay.simulations.launcher.process.LaunchedClusterView;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that a target selects the same nodes in a scenario, on the command line, on the web page
/// and in the test kit. Each cluster has three masters, numbered 0 to 2, and their replicas, 3 to
/// 5.
@SuppressWarnings("NullAway.Init") // Set in start().
class TargetSyntaxIT {

    private static final int FIRST_PORT = FreePorts.reserveRangeWithBuses(6);

    private static TemporaryCluster cluster;
    private static LiveSite site;
    private static Thread poller;
    private static Cluster testKitCluster;

    @BeforeAll
    static void start() throws Exception {
        testKitCluster = Cluster.start(new ClusterOptions(3, 1, 60_000, List.of()));
        cluster = new TemporaryCluster(new PrintWriter(Writer.nullWriter()));
        cluster.launch(
                LaunchPlan.of(Topology.cluster(3, 1, Duration.ofMinutes(1)))
                        .firstPort(FIRST_PORT)
                        .timeoutSeconds(300));
        site =
                new LiveSite(
                        LaunchedClusterView.of(cluster.directory()),
                        StateFile.read(cluster.directory()).orElseThrow(),
                        Optional.of(0),
                        false,
                        new WebPageCommands(
                                ClusterCommandRunner.forDirectory(cluster.directory()), ""));
        poller =
                Thread.startVirtualThread(() -> {
                    try {
                        site.run();
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    @AfterAll
    static void stop() {
        poller.interrupt();
        site.close();
        cluster.markSucceeded();
        cluster.close();
        testKitCluster.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    master of slot 0                             | 0
                    the master of key foo                        | 2
                    best replica of slot 6000                    | 4
                    first replica of slot 6000                   | 4
                    replicas of slot 16383                       | 5
                    all masters                                  | 0 1 2
                    all replicas                                 | 3 4 5
                    any 3 replicas                               | 3 4 5
                    master of slot 0 and its replicas            | 0 3
                    master of slot 0, first replica of slot 6000 | 0 4
                    """)
    void a_target_selects_the_same_nodes_everywhere(String target, String expectedIndexes)
            throws Exception {
        List<Integer> expected =
                Stream.of(expectedIndexes.split(" ")).map(Integer::valueOf).toList();

        assertThat(selectInScenario(target)).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(parseNodeIndexes(resume(target).assertSuccess(), "not paused: (\\d+)"))
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(
                        parseNodeIndexes(
                                resume(target.split(" ")).assertSuccess(), "not paused: (\\d+)"))
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(parseNodeIndexes(previewOnPage(target).split("the other ", 2)[0], "(\\d{4,5})"))
                .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(testKitCluster.nodes(target))
                .map(testKitCluster.nodes()::indexOf)
                .containsExactlyInAnyOrderElementsOf(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"it", "the winner", "zone a", "zone of master of slot 0"})
    void rejects_scenario_only_target_and_lists_valid_forms(String target) throws Exception {
        String expectedError = "is valid only in a scenario; expected a port, 'master of slot N'";

        assertThat(resume(target).exitCode()).isEqualTo(1);
        assertThat(resume(target).output()).contains(expectedError);
        assertThat(previewOnPage(target)).contains(expectedError);
        assertThatThrownBy(() -> testKitCluster.kill(target))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(expectedError);
    }

    @Test
    void node_id_selects_running_node_but_is_rejected_in_scenario() {
        String id = testKitCluster.master(0).id().substring(0, 12);

        assertThat(testKitCluster.nodes(id)).containsExactly(testKitCluster.master(0));
        assertThatThrownBy(() -> selectInScenario("3fc9a1"))
                .hasMessageContaining("cannot name them by ID or address; expected a port");
    }

    private static List<Integer> selectInScenario(String target) {
        String value = target.contains(",") ? '"' + target + '"' : target;
        String text = "about = t, lasts = 1s, settles = 0s, faults = [{ at = 0s, pause = %s }]";
        var scenario = ScenarioFile.read(text.formatted(value), "t.conf", new TreeMap<>());
        return SeedRuns.of(scenario, 1).eventLog().entries().stream()
                .filter(entry -> entry.is(WorldEvent.PAUSE))
                .map(entry -> Integer.parseInt(entry.source()) - scenario.world().firstPort())
                .toList();
    }

    /// Runs `resume`, which prints each selected node and changes nothing because none is paused.
    private static CliResult resume(String... target) {
        List<String> args = new ArrayList<>(List.of("resume", "--dir=" + cluster.directory()));
        args.addAll(List.of(target));
        return CliResult.run(args.toArray(String[]::new));
    }

    /// Returns the web page's preview of a partition, which starts with the selected nodes.
    private static String previewOnPage(String target) throws Exception {
        String query = "&command=isolate&node=" + URLEncoder.encode(target, UTF_8);
        try (var client = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(
                                    URI.create(site.address().replace("/?", "/before?") + query))
                            .build();
            return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        }
    }

    private static List<Integer> parseNodeIndexes(String text, String portPattern) {
        return Pattern.compile(portPattern)
                .matcher(text)
                .results()
                .map(port -> Integer.parseInt(port.group(1)) - FIRST_PORT)
                .toList();
    }
}
