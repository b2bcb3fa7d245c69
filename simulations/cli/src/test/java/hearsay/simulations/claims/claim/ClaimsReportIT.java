package hearsay.simulations.claims.claim;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.simulations.helpers.Browser;
import hearsay.tiers.ComputeOnly;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/// The cases of [ClaimsReportTest] that need a browser.
@ComputeOnly
class ClaimsReportIT {

    /// A script that lists the texts with too little contrast to their background, with the
    /// contrast ratio.
    private static final String LOW_CONTRAST_SCRIPT =
            """
            const part = (c) => (c /= 255) <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
            const light = ([r, g, b]) => 0.2126 * part(r) + 0.7152 * part(g) + 0.0722 * part(b);
            const numbers = (colour) => colour.match(/[\\d.]+/g).map(Number);
            const behind = (element) => {
              for (let at = element; at; at = at.parentElement) {
                const colour = numbers(getComputedStyle(at).backgroundColor);
                if (colour.length === 3 || colour[3] > 0) return colour;
              }
              return [255, 255, 255];
            };
            const pale = [];
            for (const element of document.querySelectorAll("body *:not(svg *, script, option)")) {
              const hasText = [...element.childNodes].some((it) => it.nodeType === 3 && it.data.trim());
              if (!hasText || !element.checkVisibility({ visibilityProperty: true })) continue;
              const [one, other] = [light(numbers(getComputedStyle(element).color)), light(behind(element))];
              const ratio = (Math.max(one, other) + 0.05) / (Math.min(one, other) + 0.05);
              if (ratio < 4.5) pale.push(ratio.toFixed(1) + " " + element.textContent.slice(0, 40));
            }
            return pale.join("\\n");
            """;

    /// A script that lists the nodes that the picture draws as running masters.
    private static final String MASTERS_SCRIPT =
            """
            const discs = [...document.querySelectorAll("#C10 .node > .disc[stroke-dasharray='none']")]
                .filter((disc) => disc.parentNode.querySelector(".role").textContent === "master");
            return discs.map((disc) => disc.parentNode.querySelector("title").textContent).sort().join(" ");
            """;

    @Test
    void report_playback_is_keyboard_accessible(@TempDir Path directory) {
        Path page = directory.resolve("book.html");
        var output = new StringWriter();

        int exitCode =
                Launcher.commandLine()
                        .setOut(new PrintWriter(output))
                        .execute(
                                "check",
                                "claims",
                                "C10",
                                "C06",
                                "--seeds",
                                "1",
                                "--report",
                                page.toString());

        assertThat(exitCode).as(output::toString).isZero();
        try (Browser browser = Browser.start()) {
            browser.open(page.toUri());
            assertThat(browser.texts("nav li"))
                    .as("chapter order")
                    .containsExactly(
                            "Where is a key while its slot is on its way?",
                            "How small may a cluster be that survives the loss of a master?");
            browser.awaitText("#C06 .transport", "Play");
            browser.executeScript("document.querySelector('#C10').scrollIntoView()");
            browser.awaitText("#C10 .picture", "7000 killed");
            assertThat(browser.executeScript(MASTERS_SCRIPT)).isEqualTo("7001 7002");
            browser.executeScript("document.querySelector('#C10 .transport button').focus()");
            browser.press(Keys.SPACE);
            browser.awaitText("#C10 .transport", "Pause");
            browser.awaitText("#C10 .picture .now", "serves clients: cluster_state:ok");
            assertThat(browser.executeScript(MASTERS_SCRIPT)).isEqualTo("7001 7002 7003");
            assertThat(browser.executeScript(LOW_CONTRAST_SCRIPT)).isEmpty();
        }
    }
}
