package hearsay.simulations.review;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.launcher.command.CommandLines;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Eventually;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The review page")
@ComputeOnly
class ReviewPageIT {

    @Test
    void clicking_machine_opens_replay_of_its_failure(@TempDir Path directory) throws Exception {
        Path page = directory.resolve("review.html");
        var nodes = ReviewPageIT.class.getResource("/clusters/02-two-masters-on-one-host.txt");
        String file = Path.of(Objects.requireNonNull(nodes).toURI()).toString();
        var output = new StringWriter();

        int exitCode =
                CommandLines.of(new ReviewCommand())
                        .setOut(new PrintWriter(output))
                        .execute(file, "--pass", "tellnoone", "--report", page.toString());

        assertThat(exitCode).isEqualTo(1);
        assertThat(page).content().doesNotContain("tellnoone");
        try (Browser browser = Browser.start()) {
            browser.open(page.toUri());
            assertThat(browser.text("#answer")).startsWith("If machine 10.2.0.3 fails, the whole");
            assertThat(browser.texts(".machine.fatal .place"))
                    .containsExactly("10.2.0.3\nno recovery");
            browser.click(".machine.fatal .place");
            browser.switchToNewWindow();
            assertThat(browser.text(".findings")).contains("has not recovered");
        }
    }

    @Test
    void each_shard_has_a_colour_and_a_line_to_its_replica(@TempDir Path directory)
            throws Exception {
        Path page = directory.resolve("review.html");
        Path nodes =
                Files.writeString(directory.resolve("nodes"), ManifestReviewIT.read("nodes.txt"));
        Path pods = Files.writeString(directory.resolve("pods"), ManifestReviewIT.read("pods.txt"));
        CommandLines.of(new ReviewCommand())
                .setOut(new PrintWriter(new StringWriter()))
                .execute(
                        nodes.toString(),
                        "--places=" + pods,
                        "--node-timeout=1000",
                        "--report",
                        page.toString());

        try (Browser browser = Browser.start()) {
            browser.open(page.toUri());
            String podsByColour =
                    """
                    const shards = Object.groupBy(document.querySelectorAll("button.node"), node => node.style.getPropertyValue("--shard"));
                    return Object.values(shards).map(nodes => nodes.map(node => node.firstChild.textContent).sort().join("+")).sort().join(" ");
                    """;
            String drawnLinks =
                    "return '' + [...document.querySelectorAll('svg.links path')].filter(path => path.getTotalLength() > 50).length";

            assertThat(browser.executeScript(podsByColour))
                    .isEqualTo("redis-0+redis-3 redis-1+redis-4 redis-2+redis-5");
            assertThat(browser.texts("button.replica"))
                    .anyMatch(text -> text.contains("replica of redis-0"));
            Eventually.holds(() -> assertThat(browser.executeScript(drawnLinks)).isEqualTo("3"));
        }
    }
}
