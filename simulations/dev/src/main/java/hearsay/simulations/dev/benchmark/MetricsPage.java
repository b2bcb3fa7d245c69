package hearsay.simulations.dev.benchmark;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The documentation page with all measurements. Each measurement has a section, which is rewritten
/// when it is repeated. Other sections and the text before the first section are preserved.
final class MetricsPage {

    private static final Pattern CPU_MODEL = Pattern.compile("(?m)^model name\\s*:\\s*(.*)$");

    private final Path file;

    MetricsPage(Path file) {
        this.file = file;
    }

    /// Returns the documentation's page when run in a checkout, and otherwise a page in the working
    /// directory.
    static MetricsPage locate() {
        var benchmarks = Path.of("docs/results/benchmarks.md");
        boolean isCheckout = Files.isDirectory(Path.of("simulations")) && Files.exists(benchmarks);
        return new MetricsPage(isCheckout ? benchmarks : Path.of("figures.md"));
    }

    /// @param name the section's heading
    /// @param command the command that repeats the measurement
    /// @param versions the versions of the measured programs
    void write(String name, String title, String command, String versions, Table table) {
        var section =
                String.format(
                        Locale.ROOT,
                        "## %s%n%n`%s`: %s. On %s, %s.%n%n%s",
                        name,
                        command,
                        title,
                        describeMachine(),
                        versions,
                        table.toMarkdown());
        try {
            var page = Files.exists(file) ? Files.readString(file) : "# Benchmarks\n";
            Files.writeString(file, replaceSection(page, name, section));
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(file, e);
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }

    static String replaceSection(String page, String name, String section) {
        var oldSection =
                Pattern.compile("(?ms)^## " + Pattern.quote(name) + "\\R.*?(?=^## |\\z)")
                        .matcher(page);
        if (!oldSection.find()) return page.stripTrailing() + "\n\n" + section;
        var isLast = oldSection.end() == page.length();
        return oldSection.replaceFirst(Matcher.quoteReplacement(isLast ? section : section + "\n"));
    }

    private static String describeMachine() {
        int cores = Runtime.getRuntime().availableProcessors();
        var model = System.getProperty("os.arch");
        try {
            var matcher = CPU_MODEL.matcher(Files.readString(Path.of("/proc/cpuinfo")));
            if (matcher.find()) model = matcher.group(1).strip();
        } catch (IOException _) {
            // Fall back to the architecture name.
        }
        return String.format(Locale.ROOT, "%d cores (%s)", cores, model);
    }
}
