package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.Eventually;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs twelve nodes under three agents on three loopback addresses, which the agents treat as
/// three machines. Each test leaves all nodes healthy.
@DisplayName("A cluster across three hosts")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MultiHostLaunchIT {

    private static final int FIRST_PORT = FreePorts.reserveRangeWithBuses(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final List<String> HOSTS = List.of("a", "b", "c");
    private static final List<String> ADDRESSES = List.of("127.0.0.2", "127.0.0.8", "127.0.0.9");

    /// Commands that must be rejected, with the start of their output and their exit code.
    private static final String REJECTED_COMMANDS =
            """
            up --on hosts               | There is a cluster on the hosts already | 1
            up --on hosts --jvms 2      | --jvms cannot be used with --on hosts. Remove it. | 2
            up --on hosts --cluster no  | --on hosts supports only clusters | 2
            kill machine d              | 'machine d' matches no node; expected | 1
            status --on mars            | --on must be hosts, but was 'mars'. | 2
            host drain d                | There is no host 'd'. The hosts are a, b, c. | 1
            cluster add --port 60000    | The node on port 60000 needs port 70000 for its bus, but the highest port is 65535 | 1
            """;

    private final CliProcesses commands;
    private final CliProcesses.Shell shell;
    private final Map<String, Process> agents = new TreeMap<>();
    private final String agentPort = Integer.toString(FreePorts.reserveRange(2));

    MultiHostLaunchIT(@TempDir Path directory) throws IOException {
        commands = new CliProcesses(directory);
        shell = commands.startShell();
    }

    @BeforeAll
    void launchCluster() throws IOException {
        assertThat(shell.types("up --on hosts"))
                .isEqualTo(
                        "No agent is running on this machine. Start one with: hearsay host\nexit 3");
        startAgent("a");
        String[] joinArgs = commands.awaitJoinArgs("a");
        assertThat(shell.types("status")).contains("No cluster in .hearsay").endsWith("exit 3");
        assertThat(shell.types("up --on hosts"))
                .startsWith("One machine cannot keep masters and their replicas apart")
                .endsWith("exit 1");
        for (String name : HOSTS.subList(1, 3)) {
            startAgent(name, joinArgs);
            commands.awaitText("a", "Host " + name + " has come");
            joinArgs = commands.awaitJoinArgs("a");
        }
        assertThat(shell.types("up --on hosts --masters 8192"))
                .containsPattern("Host a would get [0-9]+ nodes, which need more than its")
                .endsWith("exit 1");
        assertThat(shell.types("up --on hosts --port " + agentPort))
                .contains("On host a port " + agentPort + " is taken by")
                .endsWith("exit 1");
        interruptLaunch();
        String upCommand =
                "up --on hosts --masters 6 --port %s --cluster-node-timeout 2000 --timeout 300";
        assertThat(shell.types(upCommand.formatted(FIRST_PORT)))
                .contains(
                        "Host b: 2 masters, 2 replicas",
                        "The cluster survives the loss of any one machine",
                        "Starting 12 nodes on 3 machines")
                .endsWith("exit 0");
    }

    /// Simulates Ctrl-C while the machines are starting their nodes.
    private void interruptLaunch() throws IOException {
        String port = Integer.toString(FIRST_PORT);
        Process launch =
                commands.start("up", "up", "--on", "hosts", "--replicas", "0", "--port", port);
        commands.awaitText("up", "Starting 3 nodes on 3 machines");
        launch.destroy();
        launch.onExit().join();
        assertThat(shell.types("status --on hosts")).startsWith("No cluster on the hosts.");
    }

    private void startAgent(String name, String... extraArgs) throws IOException {
        List<String> args = new ArrayList<>(List.of("host"));
        args.addAll(List.of(extraArgs));
        String ip = ADDRESSES.get(HOSTS.indexOf(name));
        args.addAll(List.of("--bind", ip, "--port", agentPort));
        agents.put(name, commands.start(name, args.toArray(String[]::new)));
    }

    @AfterAll
    void stopCluster() throws Exception {
        try (commands) {
            assertThat(shell.types("down --purge"))
                    .isEqualTo(
                            "All 12 nodes on 3 hosts have stopped, and the data is deleted.\nexit 0");
        }
    }

    /// Fails back to the original masters wherever a replica has taken over.
    @AfterEach
    void restoreOriginalMasters() throws IOException {
        String status = awaitHealthyStatus();
        boolean hasFailedOver = false;
        for (int port = FIRST_PORT; port < FIRST_PORT + 6; port++) {
            if (findAll("(?m) (%s) .* replica of ".formatted(port), status).isEmpty()) continue;
            assertThat(shell.types("failover " + port)).startsWith(port + " is the master now");
            hasFailedOver = true;
        }
        if (hasFailedOver) awaitHealthyStatus();
    }

    @Test
    void masters_of_killed_host_fail_over_and_rejoin() throws IOException {
        assertThat(shell.types("kill machine b")).contains("Killed ").endsWith("exit 0");
        awaitNoMasterOn("b");
        assertThat(shell.types("restart machine b --timeout 300")).endsWith("exit 0");
    }

    /// The master of the key is dead when `down` begins, so only its replica has the key.
    @Test
    void down_keeps_the_data_and_up_brings_it_back() throws IOException {
        String master =
                findAll("(?m) ([0-9]+) +[0-9]+ +master +0-", shell.types("status")).getFirst();
        assertThat(callOwnerOfSlotZero("SET", "{06S}", "kept")).isEqualTo("OK");
        assertThat(shell.types("wait replicated")).endsWith("exit 0");
        assertThat(shell.types("kill " + master)).endsWith("exit 0");

        assertThat(shell.types("down")).contains("the data stays there").endsWith("exit 0");
        assertThat(shell.types("up --on hosts --masters 3"))
                .contains("up --on hosts", "down --purge --on hosts")
                .endsWith("exit 1");
        assertThat(shell.types("up --on hosts --timeout 300")).endsWith("exit 0");
        assertThat(callOwnerOfSlotZero("GETDEL", "{06S}")).isEqualTo("kept");
    }

    private String callOwnerOfSlotZero(String... command) throws IOException {
        String[] row =
                findAll("(?m)^([abc] +[0-9]+) +[0-9]+ +master +0-", shell.types("status"))
                        .getFirst()
                        .split(" +", -1);
        String address = ADDRESSES.get(HOSTS.indexOf(row[0]));
        try (var node = RespConnection.to(address, Integer.parseInt(row[1]), 60_000)) {
            return node.call(command);
        }
    }

    /// Losing the machine kills its agent and its nodes. The restarted agent starts the nodes
    /// again.
    @Test
    @Soak
    void lost_host_fails_over_and_rejoins_with_its_nodes() throws Exception {
        String before = shell.types("status");
        Objects.requireNonNull(agents.get("c")).destroyForcibly().waitFor();
        for (String pid : findAll("(?m)^c +[0-9]+ +([0-9]+) ", before))
            ProcessHandle.of(Long.parseLong(pid)).ifPresent(ProcessHandle::destroyForcibly);
        awaitNoMasterOn("c");
        assertThat(findAll("(?m)^c .* (down) ", shell.types("status --user default --pass any")))
                .hasSize(4);
        assertThat(shell.types("kill machine c"))
                .startsWith("Host c does not answer")
                .endsWith("exit 1");
        startAgent("c");
        commands.awaitText("c", "Starting the nodes that this host had");
    }

    @Test
    @Soak
    void masters_of_partitioned_host_fail_over() throws IOException {
        assertThat(shell.types("partition machine a"))
                .contains("do not reach each other.", "heal --on hosts")
                .endsWith("exit 0");
        Eventually.holdsWithin(
                TIMEOUT,
                () -> {
                    String status = shell.types("status");
                    assertThat(status).contains("Partition: ");
                    assertThat(findAll("(?m)^[bc] .* (master) +[0-9]", status)).hasSize(6);
                });
        assertThat(shell.types("heal")).isEqualTo("All nodes reach each other again.\nexit 0");
        assertThat(shell.types("heal")).startsWith("There is no partition.");
    }

    @Test
    void pauses_and_resumes_all_nodes_of_a_host() throws IOException {
        assertThat(findAll("Paused ([0-9]+)", shell.types("pause machine c"))).hasSize(4);
        assertThat(findAll("(?m)^c .* (paused) ", shell.types("status"))).hasSize(4);
        assertThat(findAll("Resumed ([0-9]+)", shell.types("resume machine c"))).hasSize(4);
    }

    @Test
    @Soak
    void failover_and_reshard_work_across_hosts() throws IOException {
        String replica = findAll("([0-9]+) +[0-9]+ +replica of ", shell.types("status")).getFirst();
        assertThat(shell.types("failover " + replica)).startsWith(replica + " is the master now");
        List<String> masters = findAll("([0-9]+) +[0-9]+ +master +[0-9]", shell.types("status"));
        assertThat(masters).hasSize(6).contains(replica);
        assertThat(
                        shell.types(
                                "cluster reshard --from %s --to %s --slots 10 --yes"
                                        .formatted(masters.getFirst(), masters.getLast())))
                .contains("Moved 10 slots")
                .endsWith("exit 0");
    }

    @Test
    @Soak
    void status_warns_about_host_with_too_many_masters() throws IOException {
        int replica = FIRST_PORT + 6;
        assertThat(shell.types("status")).doesNotContain("no majority");
        assertThat(shell.types("failover " + replica)).startsWith(replica + " is the master now");
        assertThat(shell.types("status"))
                .contains("Host b has 3 of the 6 masters: if it", "To fix this: hearsay failover ");
    }

    /// The new replica's master is on the first host and the existing replica is on the second.
    @Test
    void adds_replica_on_separate_host_and_removes_it() throws IOException {
        String addedPort = Integer.toString(FIRST_PORT + 12);
        String output =
                shell.types("cluster add --replica-of %s --timeout 300".formatted(FIRST_PORT));
        assertThat(output)
                .contains("Starting a node on port " + addedPort + " of host c")
                .contains("The cluster survives the loss of any one machine.")
                .endsWith("exit 0");
        assertThat(
                        findAll(
                                "(?m)^c +%s .* (replica of %s) ".formatted(addedPort, FIRST_PORT),
                                output))
                .hasSize(1);
        assertThat(shell.types("cluster remove %s --yes".formatted(addedPort)))
                .contains("Removed ", "The cluster survives the loss of any one machine.")
                .endsWith("exit 0");
        assertThat(shell.types("status")).doesNotContain(addedPort);
    }

    /// The removed master's slots and replicas go to the other masters, and no replica gets a
    /// master on its own host.
    @Test
    @Soak
    void removing_master_keeps_replicas_off_their_masters_host() throws IOException {
        String addedPort = Integer.toString(FIRST_PORT + 12);
        assertThat(shell.types("cluster add --timeout 300"))
                .contains("It serves no slot yet:")
                .endsWith("exit 0");
        assertThat(shell.types("cluster reshard --to %s --slots 12 --yes".formatted(addedPort)))
                .endsWith("exit 0");
        assertThat(shell.types("cluster add --replica-of %s --timeout 300".formatted(addedPort)))
                .endsWith("exit 0");
        String replica = Integer.toString(FIRST_PORT + 13);
        assertThat(shell.types("cluster remove %s --yes".formatted(addedPort)))
                .contains(
                        replica + " gets another master",
                        "The cluster survives the loss of any one machine.")
                .endsWith("exit 0");
        assertThat(shell.types("cluster remove %s --yes".formatted(replica))).endsWith("exit 0");
    }

    @Test
    @Soak
    void drain_fails_over_masters_and_stops_nodes() throws IOException {
        assertThat(shell.types("host drain b"))
                .contains("The 4 nodes on host b have stopped")
                .endsWith("exit 0");
        String status = shell.types("status");
        assertThat(findAll("(?m)^b .* (down) ", status)).hasSize(4);
        assertThat(findAll("(?m)^[ac] .* (master) +[0-9]", status)).hasSize(6);
        assertThat(shell.types("host drain b")).startsWith("No node runs on host b.");
        assertThat(shell.types("restart machine b --timeout 300")).endsWith("exit 0");
    }

    @Test
    @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void web_page_shows_logs_of_all_hosts() throws Exception {
        commands.start("page", "watch", "--port", "0", "--no-probe");
        commands.awaitText("page", "Ctrl-C stops the page");
        String address = findAll("(http://\\S+)", commands.output("page")).getFirst();
        var page = HttpRequest.newBuilder(URI.create(address)).build();
        var events = HttpRequest.newBuilder(URI.create(address.replace("/?", "/events?"))).build();
        try (var httpClient = HttpClient.newHttpClient()) {
            // The title lists the agents that have answered so far.
            Eventually.holds(() ->
                    assertThat(httpClient.send(page, HttpResponse.BodyHandlers.ofString()).body())
                            .contains("The cluster on the hosts a, b, c"));
            // Each node logs its id when it starts, whether or not another test has restarted it.
            var ids = new TreeSet<String>();
            try (var lines = httpClient.send(events, HttpResponse.BodyHandlers.ofLines()).body()) {
                for (var line = lines.iterator(); ids.size() < 12; )
                    ids.addAll(findAll("starts as (?:the new )?node (\\w+)", line.next()));
            }
            httpClient.shutdownNow();
        }
    }

    /// All cases are in one test, because the nodes' health is checked after each test.
    @Test
    void rejects_invalid_commands_with_reason() throws IOException {
        var softly = new SoftAssertions();
        for (String line : REJECTED_COMMANDS.lines().toList()) {
            String[] columns = line.split(" +\\| ", 3);
            softly.assertThat(shell.types(columns[0]))
                    .as(columns[0])
                    .startsWith(columns[1])
                    .endsWith("exit " + columns[2]);
        }
        softly.assertAll();
    }

    private void awaitNoMasterOn(String host) {
        Eventually.holdsWithin(
                TIMEOUT,
                () -> {
                    String status = shell.types("status");
                    assertThat(findAll("(?m)^[abc] .* (master) +[0-9]", status)).hasSize(6);
                    assertThat(findAll("(?m)^%s .* (master) +[0-9]".formatted(host), status))
                            .isEmpty();
                });
    }

    /// Waits until the cluster is healthy and returns the output of `status`.
    private String awaitHealthyStatus() {
        var output = new AtomicReference<>("");
        Eventually.holdsWithin(
                TIMEOUT,
                () -> {
                    output.set(shell.types("status"));
                    assertThat(output.get()).endsWith("exit 0");
                });
        return output.get();
    }

    /// Returns the first capturing group of every match.
    private static List<String> findAll(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(m -> m.group(1)).toList();
    }
}
