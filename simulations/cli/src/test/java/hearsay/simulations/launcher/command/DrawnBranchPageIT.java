package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import hearsay.node.config.ConfigTokenizer;
import hearsay.simulations.JsonResult;
import hearsay.simulations.Launcher;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launcher.command.DrawnState.Replies;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.RealServers;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/// Clicks drawn actions on the page of `sim --watch`. After each, its picture must equal the
/// replies of the nodes at that moment, and its commands must give its hash. The properties
/// `hearsay.seed` and `hearsay.page.actions` choose another draw.
@ComputeOnly
class DrawnBranchPageIT {
    private static final long SEED = Long.getLong("hearsay.seed", 1);
    private static final int ACTION_COUNT = Integer.getInteger("hearsay.page.actions", 2);
    private static final int SECONDS = 14;
    private static final long START_NANOS = 3_000_000;
    private static final List<String> FAULTS =
            List.of("Crash", "Pause", "Cut off", "Restart", "Heal everything");
    private static final String SCENARIO =
            """
            about = test, parameters.rate = 20, lasts = 14s, ends-when-healthy = 2s, settles = 5s
            world { %s, age = young, redis-conf.repl-diskless-sync-delay = 0 }
            workloads = [{ kind = counters, clients = 2, keys = 6, rate = ${rate} }]
            faults = [{ at = 2s, crash = 7000, for = 4s }]
            """;

    @TempDir private Path directory;
    private final List<String> actions = new ArrayList<>();
    private final Map<String, Scenario> scenariosByCommand = new HashMap<>();
    private final List<Optional<ServerProgram>> programs = new ArrayList<>();
    private long roughCount;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node-timeout = 1s | false",
                "node-timeout = 1s | true",
                "replicas = 2, sentinels { count = 3, down-after = 1s, failover-timeout = 3s } | false",
                "replicas = 2, sentinels { count = 3, down-after = 1s, failover-timeout = 3s } | true"
            })
    void picture_equals_the_replies_and_commands_give_its_hash(String world, boolean isReal)
            throws Exception {
        Path file =
                Files.writeString(directory.resolve("my scenario.conf"), SCENARIO.formatted(world));
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "sim",
                                file.toString(),
                                "--set",
                                "rate=10",
                                "--limit",
                                "outage < 30s",
                                "--seed",
                                "" + SEED,
                                "--at",
                                "1",
                                "--fault",
                                "pause = 7001, for = 300ms",
                                "--watch",
                                "--port",
                                "0"));
        if (isReal) {
            arguments.addAll(
                    List.of("--server", ExternalTools.requireServer("redis-7.2").toString()));
            programs.add(ServerOption.find(arguments.getLast()));
        }
        var output = new StringWriter();
        String[] words = arguments.toArray(String[]::new);
        Thread server =
                Thread.ofPlatform()
                        .start(() ->
                                Launcher.commandLine()
                                        .setOut(new PrintWriter(output))
                                        .setErr(new PrintWriter(output))
                                        .execute(words));
        var random = new SplittableRandom(SEED + world.hashCode() + (isReal ? 1 : 0));
        try (Browser browser = Browser.start()) {
            Eventually.holds(() ->
                    assertThat(output.toString().contains("Ctrl-C") || !server.isAlive()).isTrue());
            assertThat(output.toString()).contains("See it: ");
            browser.open(
                    URI.create(output.toString().replaceFirst("(?s).*See it: (\\S+).*", "$1")));
            for (int i = 0; i < ACTION_COUNT; i++) {
                act(browser, random);
                assertThatCode(() -> compare(browser))
                        .as("after %s", actions)
                        .doesNotThrowAnyException();
            }
        } finally {
            server.interrupt();
            server.join();
        }
        System.out.printf(
                "%s, real: %s: %s; rough counts: %s%n", world, isReal, actions, roughCount);
    }

    private void act(Browser browser, SplittableRandom random) {
        browser.text("#cluster .node");
        int kind = random.nextInt(10);
        List<String> links = browser.texts("#comparison a:not([download])");
        if (kind < 2 && !links.isEmpty()) {
            actions.add(links.get(random.nextInt(links.size())));
            navigate(browser, () -> browser.clickText(actions.getLast()));
            return;
        }
        String seconds = BigDecimal.valueOf(random.nextLong(SECONDS * 900_000L), 6).toPlainString();
        actions.add("at " + seconds);
        browser.open(URI.create(browser.currentUrl().replaceFirst("#.*", "") + "#t=" + seconds));
        browser.text("#cluster .node");
        if (kind < 4) return;
        List<String> names = List.copyOf(DrawnState.read(browser).discs().keySet());
        String node = names.get(random.nextInt(names.size()));
        if (kind < 6) write(browser, node);
        else inject(browser, FAULTS.get(random.nextInt(FAULTS.size())), node);
    }

    private void inject(Browser browser, String fault, String node) {
        actions.add(fault + " " + node);
        browser.select(".whatif select[aria-label='Fault']", fault);
        if (!fault.startsWith("Heal")) select(browser, node);
        navigate(browser, () -> browser.click(".whatif .go"));
        if (!fault.startsWith("Heal"))
            assertThat(browser.texts("#pair h2").getLast()).contains(node);
    }

    private void write(Browser browser, String node) {
        actions.add("write to " + node);
        select(browser, node);
        String key = "name" + actions.size();
        browser.type(".console input", "SET " + key + " José" + Keys.ENTER);
        browser.text(".console li pre");
        if (browser.texts(".console li button").isEmpty()) {
            actions.add("(refused)");
            browser.open(URI.create(browser.currentUrl().replaceFirst("&eyes=.*", "")));
            return;
        }
        String owner = browser.texts(".console li b").getLast();
        navigate(browser, () -> browser.click(".console li button"));
        browser.select(".console select", owner);
        browser.type(".console input", "GET " + key + Keys.ENTER);
        assertThat(browser.text(".console li pre"))
                .as("after %s", actions)
                .isEqualTo("\"Jos\\xc3\\xa9\"");
    }

    private static void select(Browser browser, String node) {
        browser.clickText(node);
        browser.awaitText("#cluster .whose", node);
    }

    private static void navigate(Browser browser, Runnable click) {
        browser.executeScript("document.body.classList.add('left')");
        click.run();
        assertThat(browser.text("body:not(.left) #cluster .now, .refused")).doesNotContain("--");
    }

    private void compare(Browser browser) throws Exception {
        String command = browser.text("#foot code");
        assertThat(command).contains("--set rate=10", "--limit");
        Scenario scenario = scenariosByCommand.get(command);
        if (scenario == null) scenario = checkCommands(browser, command);
        scenariosByCommand.put(command, scenario);
        // The address has the moment to the microsecond, once the page has been moved.
        browser.executeScript(
                "document.body.dispatchEvent(new KeyboardEvent('keydown', { key: '+', bubbles: true }))");
        Eventually.holds(() -> assertThat(browser.currentUrl()).contains("&to="));
        var moment =
                Duration.parse(
                        "PT%sS"
                                .formatted(
                                        browser.currentUrl().replaceFirst(".*#t=([^&]+).*", "$1")));
        DrawnState drawn = DrawnState.read(browser);
        roughCount += drawn.roughCount();
        drawn.assertEquals(
                ScenarioRun.start(
                        RunPlan.of(scenario, SEED),
                        run -> run.interrupt(moment, DrawnBranchPageIT::askAll)));
    }

    /// Returns the scenario that the page's command runs.
    private Scenario checkCommands(Browser browser, String command) throws Exception {
        String hash =
                browser.text("#foot p:has(code)").replaceFirst("(?s).*\\(hash (\\w+)\\).*", "$1");
        Path saved = directory.resolve(scenariosByCommand.size() + ".conf");
        assertThat(hashOf(command + " --second-runs 0 --save " + saved))
                .as(command)
                .isEqualTo(hash);
        for (String replay : browser.texts("#replay code")) {
            String text =
                    browser.executeScript(
                            "return decodeURIComponent(document.querySelector('a[download]').href.replace(/^[^,]*,/, ''))");
            Path file = Files.writeString(directory.resolve("what-if.conf"), text);
            assertThat(hashOf(replay.replace("what-if.conf", file.toString())))
                    .as(replay)
                    .isEqualTo(hash);
        }
        return RealServers.apply(
                ScenarioFile.read(Files.readString(saved), saved.toString(), new TreeMap<>()),
                programs);
    }

    /// Lets a shell split the command into words.
    private static String hashOf(String command) throws IOException {
        Process shell = new ProcessBuilder("sh").start();
        try (var script = shell.outputWriter(StandardCharsets.UTF_8)) {
            script.write("printf '%s\\0' " + command);
        }
        String[] words =
                new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                        .split("\0");
        JsonResult result = JsonResult.run(Arrays.copyOfRange(words, 1, words.length));
        assertThat(result.json().has("hash")).as(result.json().toString()).isTrue();
        return result.json().getString("hash");
    }

    /// A real server and a Sentinel begin to listen a moment after their start, so a reply that
    /// takes as long decides nothing.
    private static boolean hasJustStarted(Host host, World world) {
        return world.eventLog().entries().stream()
                .anyMatch(entry ->
                        entry.is(WorldEvent.START)
                                && entry.isFrom(host.name())
                                && entry.nanos() > world.nanos() - START_NANOS);
    }

    private static Map<String, Replies> askAll(World world, SimulatedTestbed testbed) {
        Map<String, Replies> replies = new TreeMap<>();
        Map<String, Boolean> areCutOff = new TreeMap<>();
        Map<String, String> texts = new HashMap<>();
        List<String> commands =
                world.plan().isCluster() ? List.of("INFO", "CLUSTER NODES") : List.of("INFO");
        Operator.Session session = testbed.openForViews();
        for (Host host : world.processes()) {
            if (!host.isUp() || host.isPaused()) {
                replies.put(host.name(), Replies.none(host.isUp() ? "paused" : "down"));
                continue;
            }
            if ((host.binary() != null || world.sentinels().contains(host))
                    && hasJustStarted(host, world)) {
                replies.put(host.name(), Replies.none(Replies.UNDECIDED));
                continue;
            }
            areCutOff.put(
                    host.name(),
                    world.processes().stream()
                            .allMatch(other ->
                                    other == host
                                            || world.network().isBlocked(host.ip(), other.ip())));
            for (String command : commands)
                session.send(
                        host.port(),
                        ConfigTokenizer.splitText(command),
                        reply -> texts.put(host.name() + command, reply.text()),
                        reason -> texts.put(host.name() + command, reason));
        }
        while (texts.size() < areCutOff.size() * commands.size())
            world.simulation().runUntil(world.nanos() + 20_000);
        areCutOff.forEach((name, isCutOff) -> {
            assertThat(texts.get(name + "INFO"))
                    .as("the INFO of " + name)
                    .contains("redis_version");
            Map<String, String> info =
                    texts.get(name + "INFO")
                            .lines()
                            .map(line -> line.split(":", 2))
                            .filter(field -> field.length == 2)
                            .collect(
                                    Collectors.toMap(
                                            field -> field[0],
                                            field -> field[1],
                                            (first, _) -> first));
            replies.put(
                    name,
                    new Replies(
                            "",
                            info,
                            ClusterNodesLine.parseAll(
                                    texts.getOrDefault(name + "CLUSTER NODES", "")),
                            isCutOff));
        });
        return replies;
    }
}
