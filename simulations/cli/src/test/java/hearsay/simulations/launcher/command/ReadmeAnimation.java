package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.evidence.Checkout;
import hearsay.simulations.helpers.Browser;
import hearsay.tiers.ExternalTools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;

/// Films the live page of an Akka cluster for the README. CONTRIBUTING.md has the command.
class ReadmeAnimation {

    private static final Path ANIMATION = Checkout.ROOT.resolve("docs/cluster.webp");
    private static final int PORT = 7000;
    private static final int FRAME_MILLIS = 100;
    private static final int KEY_COUNT = 40;

    /// Leaves only the picture and its captions.
    private static final String TRIM_SCRIPT =
            """
            document.head.appendChild(document.createElement('style')).textContent =
              '#cluster > :not(.now, svg, .captions) { position: fixed; opacity: 0 }'
              + '#cluster { position: fixed; inset: 0 auto auto 0; z-index: 9; width: 640px; height: 640px; overflow: hidden }'
              + '#cluster > svg { max-height: 570px }';
            """;

    /// Goes back by some milliseconds and plays from there, one frame for each call of `nextFrame`.
    private static final String REWIND_SCRIPT =
            """
            return (async () => {
              const { Moment } = await import('hearsay/moment');
              const { refresh } = Moment.prototype;
              const moment = await new Promise(done => Moment.prototype.refresh = function () { done(this); });
              Moment.prototype.refresh = refresh;
              moment.goTo(moment.time - %s);
              await new Promise(done => requestAnimationFrame(() => setTimeout(done)));
              let now = performance.now();
              const callbacks = [];
              performance.now = () => now;
              window.requestAnimationFrame = (callback) => callbacks.push(callback);
              window.nextFrame = (millis) => {
                now += millis;
                for (let round = 0; round < 2; round++) callbacks.splice(0).forEach(callback => callback(now));
              };
              document.querySelector('.play').click();
            })();
            """;

    @TempDir Path frames;

    private final List<String> frameArguments = new ArrayList<>();

    @Test
    void write() throws Exception {
        Path encoder = ExternalTools.require("img2webp");
        LivePages.withPage(
                PORT,
                List.of("--jvms", "3", "--cluster-bus", "akka", "--cluster-node-timeout", "2s"),
                (browser, cluster) -> film(browser, new ClusterCommands(cluster.directory())));

        List<String> command =
                new ArrayList<>(
                        List.of(
                                encoder.toString(),
                                "-min_size",
                                "-lossy",
                                "-q",
                                "60",
                                "-d",
                                "" + FRAME_MILLIS));
        command.addAll(frameArguments);
        command.addAll(List.of("-o", ANIMATION.toString()));
        assertThat(new ProcessBuilder(command).inheritIO().start().waitFor()).isZero();
    }

    private void film(Browser browser, ClusterCommands hearsay) throws Exception {
        browser.awaitText(".boxes text", ": up, leader");
        browser.awaitText(".messages .routine title", "PING, from ");
        long millis;
        try (var client = new JedisCluster(new HostAndPort("127.0.0.1", PORT))) {
            for (int i = 0; i < KEY_COUNT; i++) client.set("{b}" + i, "x");
            long startNanos = System.nanoTime();
            act(hearsay, client);
            millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        }

        // A screenshot takes longer than a frame, so the page plays it all again with a slow clock.
        browser.executeScript(REWIND_SCRIPT.formatted(millis));
        browser.executeScript(TRIM_SCRIPT);
        for (int i = 0; i < millis / FRAME_MILLIS; i++) {
            Path frame = frames.resolve(i + ".png");
            browser.executeScript("nextFrame(%s)".formatted(FRAME_MILLIS));
            browser.saveScreenshot("#cluster", frame);
            frameArguments.add(frame.toString());
        }
    }

    /// Moves a slot while a client reads from it, and then cuts off a master. The pauses are for
    /// the viewer.
    private static void act(ClusterCommands hearsay, JedisCluster client)
            throws InterruptedException {
        hearsay.require("cluster reshard --slot 3300 --to %s --hold --yes", PORT + 1);
        for (int i = 0; i < KEY_COUNT; i++) client.get("{b}" + i);
        Thread.sleep(1_500);
        hearsay.require("cluster reshard --finish --yes");
        client.get("{b}0");
        Thread.sleep(1_500);
        hearsay.require("partition %s", PORT + 2);
        hearsay.require("wait failover");
        Thread.sleep(2_500);
    }
}
