package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.JsonResult;
import hearsay.simulations.helpers.Browser;
import hearsay.tiers.ComputeOnly;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/// The pages that `sim --report` saves, in both browsers.
@ComputeOnly
class SavedPagesIT {
    @TempDir private static Path directory;

    @BeforeAll
    static void savePages() {
        save("run", "kill-master --set rate=20 --set timeout=2s --set down=5s");
        save(
                "branch",
                "kill-master --set rate=20 --set timeout=2s --set down=5s --at 11 --fault pause=7003,for=4s");
        save("seeds", "kill-master --set rate=20 --set timeout=2s --set down=5s --seeds 2");
        save("sweep", "choose-node-timeout --sweep timeout=15s,16s --seeds 2 --limit outage<10s");
    }

    private static void save(String name, String arguments) {
        JsonResult.run(
                "sim %s --second-runs 0 --report %s.html"
                        .formatted(arguments, directory.resolve(name))
                        .split(" "));
    }

    private static URI page(String name, String fragment) {
        return URI.create(directory.resolve(name + ".html").toUri() + fragment);
    }

    @Test
    void firefox_shows_each_kind_of_page() {
        try (Browser browser = Browser.startFirefox()) {
            browser.open(page("run", ""));
            browser.awaitText("#cluster .now", "7000 killed");
            browser.press(Keys.ARROW_RIGHT);
            browser.awaitText("#cluster .now", "suspects 7000");
            browser.click(".node[aria-label='The view of 7004'] .disc");
            browser.awaitText("#cluster .whose", "as 7004 sees it");
            assertThat(browser.texts("#notice")).containsExactly("");

            browser.open(page("branch", ""));
            browser.awaitText("#cluster .node .below", "paused");
            assertThat(browser.texts("#pair .uplot")).hasSizeGreaterThanOrEqualTo(4);
            assertThat(browser.texts("#notice")).containsExactly("");

            browser.open(page("seeds", ""));
            browser.awaitText(".spread h2", "failover");
            assertThat(browser.texts("#notice")).containsExactly("");

            browser.open(page("sweep", ""));
            browser.click(".decision button");
            browser.awaitText("#cluster .whose", "actual state");
            assertThat(browser.texts("#notice")).containsExactly("");
        }
    }

    @Test
    void run_of_a_rejected_setting_keeps_its_limit_and_is_not_recommended() {
        try (Browser browser = Browser.start()) {
            browser.emulateScreen(390, 844, 1);
            browser.open(page("sweep", ""));
            browser.awaitText(".decision", "EXCEEDED");
            assertThat(
                            browser.executeScript(
                                    "return document.documentElement.scrollWidth <= innerWidth"))
                    .isEqualTo("true");

            browser.click(".decision button");

            browser.awaitText("#answer .title", "timeout=15s, seed");
            assertThat(browser.text(".headline")).startsWith("LIMIT EXCEEDED");
            assertThat(browser.text("#answer"))
                    .contains("outage<10s", "All 2 runs with timeout=15s");
            assertThat(browser.text("body")).doesNotContain("In redis.conf");
            assertThat(browser.text(".whatif code"))
                    .containsOnlyOnce("--watch")
                    .contains("--set timeout=15s", "--limit");
        }
    }
}
