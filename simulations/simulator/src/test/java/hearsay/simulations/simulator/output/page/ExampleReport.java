package hearsay.simulations.simulator.output.page;

import hearsay.simulations.helpers.Browser;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/// The example report that the README links to, with its screenshot and the checksums of both.
final class ExampleReport {

    private static final String SCENARIO = "failover-time";
    private static final long SEED = 7;
    private static final Path DIRECTORY = Path.of("../example");

    static final Path REPORT = DIRECTORY.resolve("failover.html");
    static final Path SCREENSHOT = DIRECTORY.resolve("failover.webp");
    static final Path CHECKSUMS = DIRECTORY.resolve("SHA256SUMS");

    /// Regenerates all three files. Requires a browser; CONTRIBUTING.md has the command.
    @Test
    void write() throws IOException {
        RunResult result = run();
        Files.writeString(REPORT, renderPage(result));
        long electedNanos =
                result.eventLog().entries().stream()
                        .filter(entry -> entry.is("elected"))
                        .findFirst()
                        .orElseThrow()
                        .nanos();
        try (Browser browser = Browser.start()) {
            browser.emulateScreen(1280, 720, 1.5);
            browser.open(REPORT.toUri().resolve("#t=" + result.clock().formatMicros(electedNanos)));
            browser.awaitText("#cluster .labels", "yes");
            browser.saveWebpScreenshot(SCREENSHOT);
        }
        Files.writeString(CHECKSUMS, checksums());
    }

    static RunResult run() {
        return SeedRuns.recorded(ScenarioCatalogue.scenario(SCENARIO), SEED);
    }

    /// Renders the page without the machine description, which affects nothing in it, and without
    /// the hash, which changes with every new log line.
    static String renderPage(RunResult result) throws IOException {
        var data = new RunData(result, "./hearsay sim %s --seed %s".formatted(SCENARIO, SEED));
        var text = new StringWriter();
        String json =
                data.json()
                        .replace(RunData.generatorInfo(), "Hearsay")
                        .replace(result.hashText(), "");
        Page.write(data.title(), data.summary(), json, false, text);
        return text.toString();
    }

    /// Returns the checksums of the report and the screenshot, as `sha256sum` prints them.
    static String checksums() throws IOException {
        return checksumLine(REPORT) + checksumLine(SCREENSHOT);
    }

    private static String checksumLine(Path file) throws IOException {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
            return "%s  %s%n".formatted(HexFormat.of().formatHex(digest), file.getFileName());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
