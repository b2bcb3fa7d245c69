package hearsay.simulations.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.servers.Readiness;
import hearsay.simulations.clients.servers.SituationGroup;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.serve.http.JsonReader;
import hearsay.simulations.testkit.embedded.EmbeddedHosting;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@DisplayName("hearsay check clients")
class ClientsCommandIT {

    @TempDir private Path directory = Path.of("");

    private final StringWriter output = new StringWriter();

    private int run(String... arguments) {
        var all = new ArrayList<>(List.of(arguments));
        all.addAll(
                List.of(
                        "--out",
                        directory.resolve("report").toString(),
                        "--cache",
                        directory.resolve("cache").toString()));
        var writer = new PrintWriter(output);
        return new CommandLine(new ClientsCommand())
                .setOut(writer)
                .setErr(writer)
                .execute(all.toArray(String[]::new));
    }

    private String manifest(String name, String text) throws IOException {
        return "--driver=" + Files.writeString(directory.resolve(name + ".conf"), text);
    }

    private String scripted(ScriptedDriver.Behaviour behaviour) throws IOException {
        String command =
                "exec \"$JAVA\" -XX:TieredStopAtLevel=1 -cp %s %s %s"
                        .formatted(
                                ShellQuoting.quote(System.getProperty("java.class.path")),
                                ScriptedDriver.class.getName(),
                                behaviour);
        return manifest(
                Keywords.of(behaviour),
                "shared = true, resolves-names = true, topologies = [managed], run = "
                        + JsonObject.format(command));
    }

    private String report(String file) throws IOException {
        return Files.readString(directory.resolve("report").resolve(file));
    }

    /// Returns each cell's verdict, with its first finding.
    private Map<String, String> verdicts() throws IOException {
        var verdicts = new TreeMap<String, String>();
        for (Object each :
                (List<?>)
                        JsonReader.readObject(report("results.json").getBytes(UTF_8))
                                .get("cells")) {
            var cell = (Map<?, ?>) each;
            var findings = (List<?>) cell.get("findings");
            String finding =
                    findings.isEmpty()
                            ? ""
                            : " " + ((Map<?, ?>) findings.getFirst()).get("finding");
            verdicts.put(
                    cell.get("client") + " " + cell.get("situation"),
                    cell.get("verdict") + finding);
        }
        return verdicts;
    }

    @Test
    void tells_careful_clients_from_careless_ones() throws IOException {
        Path late =
                Files.writeString(
                        directory.resolve("late.conf"),
                        """
                        about = "A reply comes after the timeout."
                        world { managed {} }
                        workloads = [{ kind = incr }]
                        faults = [{ delay-reply = all, command = INCRBY, key = "*", by = 8s, times = 1 }]
                        """);

        int exitCode =
                run(
                        scripted(ScriptedDriver.Behaviour.CAREFUL),
                        scripted(ScriptedDriver.Behaviour.RESENDING),
                        scripted(ScriptedDriver.Behaviour.CARELESS),
                        "--recovery-timeout=12s",
                        "--situation=managed-reply-lost,managed-failover-readonly,managed-pipeline-cut,cluster-tryagain,"
                                + late);

        assertThat(verdicts())
                .as(output.toString())
                .containsEntry("careful managed-reply-lost", "correct")
                .containsEntry("careful managed-failover-readonly", "correct")
                .containsEntry("careful late", "correct")
                .containsEntry("careful managed-pipeline-cut", "not-supported")
                .containsEntry("careful cluster-tryagain", "not-supported")
                .containsEntry("resending managed-reply-lost", "wrong duplicate")
                .containsEntry("resending managed-failover-readonly", "wrong no-recovery")
                .containsEntry("careless late", "wrong wrong-reply");
        assertThat(exitCode).isEqualTo(1);
        assertThat(report("cells/resending-defaults-managed-reply-lost.html"))
                .contains(
                        "<svg",
                        "reply lost",
                        "--situation managed-reply-lost --recovery-timeout 12s");
        assertThat(report("index.html"))
                .contains("cells/careless-defaults-late.html", "1.0&lt;b>")
                .doesNotContain("<b>");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_client_must_resolve_a_moved_name_again() throws IOException {
        run(
                scripted(ScriptedDriver.Behaviour.CAREFUL),
                scripted(ScriptedDriver.Behaviour.CARELESS),
                manifest("plain", "run = true"),
                "--recovery-timeout=8s",
                "--situation=managed-dns-failover");
        assertThat(verdicts())
                .as(output.toString())
                .containsEntry("careful managed-dns-failover", "correct")
                .containsEntry("careless managed-dns-failover", "wrong no-recovery")
                .containsEntry("plain managed-dns-failover", "not-supported");
    }

    @Test
    void gives_the_same_verdict_on_real_servers() throws IOException {
        String server = "--server=" + ExternalTools.require("redis-server");

        run(scripted(ScriptedDriver.Behaviour.RESENDING), server, "--situation=managed-reply-lost");

        assertThat(verdicts())
                .as(output.toString())
                .containsEntry("resending managed-reply-lost", "wrong duplicate");
    }

    @Test
    void clients_start_only_when_the_slot_map_lists_the_replicas() throws Exception {
        var world = new Topology(Topology.Kind.CLUSTER, 3, 1, 0, Duration.ofSeconds(3));
        try (var group =
                SituationGroup.inProcess(new EmbeddedHosting(), 0).start(world, List.of())) {
            new Readiness(group).awaitHealthy(0);

            for (int port : group.dataNodes())
                assertThat(group.callForList(port, "CLUSTER", "SLOTS"))
                        .containsAll(group.dataNodes().stream().map(String::valueOf).toList());
        }
    }

    @Test
    void calls_continue_during_a_rolling_restart_and_a_fault_without_effect_gives_no_verdict()
            throws IOException {
        run(
                scripted(ScriptedDriver.Behaviour.CAREFUL),
                "--recovery-timeout=6s",
                situation("rolling", "{ rolling-restart = all, down = 1s, gap = 1s }"),
                situation(
                        "healed",
                        "{ isolate = master, clients = with-others }, { at = 1s, heal = all }"),
                situation("idle", "{ full-disk = all }"));

        assertThat(verdicts())
                .as(output.toString())
                .containsEntry("careful rolling", "correct")
                .containsEntry("careful healed", "correct")
                .containsEntry("careful idle", "not-measured");
        assertThat(output.toString()).contains("full-disk had no effect, because no node wrote");
        assertThat(report("cells/careful-defaults-rolling.txt"))
                .containsPattern("(?s)rolling-restart = all.*incr.*restart is complete");
    }

    @Test
    void refuses_a_fault_that_real_servers_cannot_have_before_it_starts_any() throws IOException {
        run("--driver=true", "--server=true", situation("disk", "{ full-disk = all }"));

        assertThat(output.toString())
                .contains(
                        "full-disk does not work with tests of client libraries on redis-server",
                        "control of the disks");
        assertThat(directory.resolve("report/results.json")).doesNotExist();
    }

    private String situation(String name, String faults) throws IOException {
        String text =
                "about = x, world { managed {} }, workloads = [{ kind = incr }], faults = [%s]"
                        .formatted(faults);
        return "--situation=" + Files.writeString(directory.resolve(name + ".conf"), text);
    }

    @Test
    void does_not_measure_a_driver_that_crashes_hangs_or_prints_something_else()
            throws IOException {
        int exitCode =
                run(
                        "--driver=echo no such module >&2; exit 3",
                        "--driver=cat >/dev/null; true",
                        "--driver=echo Welcome; cat >/dev/null",
                        manifest(
                                "absent",
                                "run = x, needs = [{ any-of = [no-such-runtime], install = \"Cobol 85\" }]"),
                        "--start-timeout=3s",
                        "--situation=managed-reply-lost");

        assertThat(verdicts().values())
                .containsExactly("not-measured", "not-measured", "not-measured");
        assertThat(output.toString())
                .contains(
                        "the driver exited with code 3",
                        "did not answer connect within 3s",
                        "not a JSON object: Welcome",
                        "Skipped absent: no-such-runtime is not on the PATH; install Cobol 85");
        assertThat(report("cells/driver1-defaults-managed-reply-lost.txt"))
                .contains("no such module");
        assertThat(exitCode).isEqualTo(4);
    }

    @Test
    void installs_and_runs_a_sample_of_the_table() throws IOException {
        ExternalTools.require("npm");

        run(
                "ioredis",
                "--settings=defaults",
                "--situation=cluster-master-crash,cluster-slot-migrating,cluster-reply-lost,sentinel-reply-lost");

        assertThat(verdicts())
                .as(output.toString())
                .containsEntry("ioredis cluster-master-crash", "correct")
                .containsEntry("ioredis cluster-slot-migrating", "correct");
        assertThat(verdicts().get("ioredis cluster-reply-lost")).endsWith(" duplicate");
        assertThat(verdicts().get("ioredis sentinel-reply-lost")).endsWith(" duplicate");
    }

    @Test
    void reports_what_the_servers_see_of_an_application() throws Exception {
        try (var threads = Executors.newSingleThreadExecutor()) {
            Future<Integer> exitCode =
                    threads.submit(() ->
                            run("--app=managed", "--port=0", "--situation=managed-reply-lost"));
            int port =
                    Eventually.get(() -> {
                        Matcher address =
                                Pattern.compile("127.0.0.1:([0-9]+),").matcher(output.toString());
                        assertThat(address.find()).isTrue();
                        return Integer.valueOf(address.group(1));
                    });
            var application = new ScriptedDriver(ScriptedDriver.Behaviour.RESENDING, port);
            var orders = new AtomicInteger();
            Eventually.holdsWithin(
                    Duration.ofSeconds(40),
                    () -> {
                        try {
                            application.incr("order:" + orders.incrementAndGet(), "1");
                        } catch (IOException _) {
                            // The servers stop at the end.
                        }
                        assertThat(exitCode).isDone();
                    });

            assertThat(output.toString())
                    .containsPattern(
                            "worked again after .*\\n  looks repeated: INCRBY order:[0-9]+ 1\\n");
            assertThat(exitCode.get()).isEqualTo(1);
            assertThat(output.toString())
                    .contains("Verdict: wrong in 1 of 1 situations: managed-reply-lost.");
            assertThat(JsonReader.readObject(report("results.json").getBytes(UTF_8)))
                    .containsEntry("verdict", "wrong");
            assertThat(report("index.html")).contains("looks repeated");
        }
    }
}
