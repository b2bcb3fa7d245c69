package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import hearsay.node.host.FreePorts;
import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launcher.command.DrawnState.Disc;
import hearsay.simulations.launcher.command.DrawnState.Replies;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/// Clicks drawn actions on the live page, and compares its picture with the replies of the nodes
/// after each. The properties `hearsay.seed` and `hearsay.page.actions` choose another draw.
class DrawnLivePageIT {
    private static final long SEED = Long.getLong("hearsay.seed", 1);
    private static final int ACTION_COUNT = Integer.getInteger("hearsay.page.actions", 3);
    private static final int TIMEOUT_MILLIS = 400;

    private final int port = FreePorts.reserveRangeWithBuses(10);
    private final List<String> actions = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--jvms 3 --cluster-node-timeout 2s",
                "--jvms 3 --cluster-node-timeout 2s --cluster-bus akka",
                "--on redis-server --cluster-node-timeout 2s",
                "--sentinels 3 --replicas 2 --down-after 2s --failover-timeout 5s --sentinel-port 0 --tls",
                "--managed --replicas 2 --down-after 2s"
            })
    void picture_equals_the_replies_after_each_action(String options) throws Exception {
        if (options.contains("redis-server")) ExternalTools.require("redis-server");
        var random = new SplittableRandom(SEED + options.hashCode());
        LivePages.withPage(
                port,
                List.of(options.split(" ", -1)),
                (browser, cluster) -> {
                    for (int i = 0; i < ACTION_COUNT; i++) {
                        act(browser, random, /* canPartition= */ !options.contains("redis-server"));
                        Eventually.holds(() -> compare(browser, cluster.directory()));
                    }
                });
        System.out.println(options + ": " + actions);
    }

    /// A node that was hit is mostly restored next, so that the nodes stay able to fail over.
    private void act(Browser browser, SplittableRandom random, boolean canPartition) {
        List<String> undoings = browser.texts(".undo button:not([hidden])");
        if (random.nextInt(3) < undoings.size()) {
            order(browser, undoings.get(random.nextInt(undoings.size())));
            return;
        }
        Map<String, Disc> discs = DrawnState.read(browser).discs();
        List<String> names =
                discs.keySet().stream()
                        .filter(name -> !discs.get(name).note().matches("down|paused.*"))
                        .toList();
        String node = names.get(random.nextInt(names.size()));
        int kind = random.nextInt(6);
        if (kind == 0) {
            actions.add("reload");
            browser.reload();
        } else if (kind == 1) {
            actions.add("write to " + node);
            browser.select(".console select", node);
            browser.type(".console input", "SET key" + actions.size() + " José" + Keys.ENTER);
            browser.awaitText(".console li:first-child:has(pre)", "key" + actions.size());
        } else {
            browser.clickText(node);
            browser.awaitText("#cluster .choice b", node);
            List<String> offers =
                    browser.texts(".whatif > .choice:not(.undo) button:not([hidden])").stream()
                            .filter(text ->
                                    text.matches("Kill|Pause|Restart")
                                            || (undoings.isEmpty()
                                                    && text.matches("Promote|Move its.*"))
                                            || (text.startsWith("Cut off")
                                                    && canPartition
                                                    && !undoings.contains("Heal the partition")))
                            .toList();
            actions.add(node + ":");
            order(browser, offers.get(random.nextInt(offers.size())));
        }
    }

    /// The page may refuse an order, as it does a pause of one node in a JVM with others.
    private void order(Browser browser, String button) {
        actions.add(button);
        String before =
                browser.executeScript(
                        "return document.querySelector('.orders li')?.dataset.number");
        browser.executeScript(
                "[...document.querySelectorAll('.whatif .choice button:not([hidden])')].find(each => each.textContent === '%s').click()"
                        .formatted(button));
        browser.text(".will li");
        if (!browser.texts(".will.refused").isEmpty()) {
            actions.add("(refused)");
            browser.clickText("Cancel");
            browser.press(Keys.ESCAPE);
            return;
        }
        browser.clickText("Do it");
        browser.text(
                ".orders li:first-child:is(.done, .refused):not([data-number='%s'])"
                        .formatted(before));
        if (!browser.texts(".orders li:first-child.refused").isEmpty())
            actions.add("(failed: " + browser.text(".orders li span") + ")");
        assertThat(browser.text("#cluster .whose"))
                .as("the view after %s", actions)
                .startsWith("This is ");
    }

    private void compare(Browser browser, Path directory) {
        StateFile state = StateFile.read(directory).orElseThrow();
        Map<String, Replies> replies =
                state.members().parallelStream()
                        .collect(
                                Collectors.toMap(
                                        member -> "" + member.port(),
                                        member -> ask(member, directory, state)));
        assertThatCode(
                        () -> {
                            DrawnState drawn = DrawnState.read(browser);
                            drawn.assertEquals(replies);
                            assertThat(drawn.roughCount()).isZero();
                        })
                .as("after %s", actions)
                .doesNotThrowAnyException();
    }

    private static Replies ask(LaunchedMember member, Path directory, StateFile state) {
        try (RespConnection node = member.connect(directory, TIMEOUT_MILLIS)) {
            List<String> cutOff =
                    member.kind().isSentinel()
                            ? node.callForList("SENTINEL", "CONFIG", "GET", "hearsay-cut-off")
                            : node.callForList("CONFIG", "GET", "hearsay-cut-off");
            return new Replies(
                    "",
                    node.callForFields("INFO"),
                    state.isClusterMode()
                            ? ClusterNodesLine.parseAll(node.call("CLUSTER", "NODES"))
                            : List.of(),
                    !cutOff.isEmpty()
                            && cutOff.getLast().split(" ", -1).length
                                    == state.members().size() - 1);
        } catch (IOException e) {
            return Replies.none(
                    e instanceof ConnectException || e.getCause() instanceof ConnectException
                            ? "down"
                            : "paused");
        }
    }
}
