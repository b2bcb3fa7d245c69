package hearsay.simulations.simulator.output.page;

import hearsay.simulations.console.OutputPath;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// The `--report` option, shared by every command that can write a report page.
public final class ReportOption {

    private static final String EXTENSION = ".html";

    /// Placeholder used when `--report` is given without a file name.
    private static final Path DEFAULT_NAME = Path.of("");

    @Option(
            names = "--report",
            paramLabel = "FILE.html",
            arity = "0..1",
            parameterConsumer = FileNameConsumer.class,
            description =
                    "Writes a self-contained HTML report of what happened (default: named after the scenario).")
    private @Nullable Path file;

    /// Consumes the next argument as the file name, unless it is an option or the scenario, which
    /// may follow.
    static final class FileNameConsumer implements IParameterConsumer {
        @Override
        public void consumeParameters(Stack<String> args, ArgSpec option, CommandSpec command) {
            boolean hasFileName = !args.isEmpty() && isFileName(args.peek());
            option.setValue(hasFileName ? Path.of(args.pop()) : DEFAULT_NAME);
        }

        private static boolean isFileName(String arg) {
            return !arg.startsWith("-")
                    && !arg.endsWith(".conf")
                    && !ScenarioCatalogue.names().contains(arg)
                    && !ScenarioCatalogue.isKnownBugName(arg)
                    && !ScenarioCatalogue.isProtocolName(arg);
        }
    }

    /// Returns whether a report was requested, so that callers can skip building its data
    /// otherwise.
    public boolean isRequested() {
        return file != null;
    }

    /// Returns an error message if the option is invalid, or an empty string. Checked before the
    /// runs start.
    public String validationError() {
        if (file == null) return "";
        if (!file.equals(DEFAULT_NAME)) {
            if (!file.toString().endsWith(EXTENSION))
                return "--report must end in .html, as in " + file + EXTENSION;
            if (Files.isDirectory(file))
                return "--report must be a file, but is a directory: " + file + ".";
        }
        return OutputPath.findWriteProblem(
                        Objects.requireNonNullElse(file.getParent(), DEFAULT_NAME))
                .map(problem -> "--report: " + problem + ".")
                .orElse("");
    }

    /// Returns the file that a page with this title would be written to.
    public Optional<Path> path(String title) {
        return Optional.ofNullable(file).map(requested -> resolveFile(title, requested));
    }

    /// Returns the option as command-line arguments, for forwarding to another command.
    public List<String> toArgs() {
        if (file == null) return List.of();
        return file.equals(DEFAULT_NAME)
                ? List.of("--report")
                : List.of("--report", file.toString());
    }

    /// Writes the page if it was requested, and prints its location.
    public void write(PageData data, PrintWriter out) throws IOException {
        if (file == null) return;
        Path target = resolveFile(data.title(), file);
        new SavedPage(target).write(data);
        printLocation(target, out);
    }

    /// Writes an already rendered page if it was requested, and prints its location.
    public void write(String title, String page, PrintWriter out) throws IOException {
        if (file == null) return;
        Path target = resolveFile(title, file);
        new SavedPage(target).write(writer -> writer.write(page));
        printLocation(target, out);
    }

    private static Path resolveFile(String title, Path file) {
        return file.equals(DEFAULT_NAME) ? Path.of(title.replace('/', '-') + EXTENSION) : file;
    }

    private static void printLocation(Path target, PrintWriter out) {
        out.println("report: " + target.toAbsolutePath().toUri());
        out.flush();
    }
}
