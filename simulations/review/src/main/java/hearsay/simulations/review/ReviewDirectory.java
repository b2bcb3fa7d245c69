package hearsay.simulations.review;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.FileException;
import hearsay.simulations.console.OutputPath;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.review.trial.TrialScenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The directory of `--save`: one scenario for each trial, and the replies of a live review.
final class ReviewDirectory {

    private final Path directory;

    /// @throws CommandFailedException if the directory cannot be written, or has files that might
    ///   be overwritten
    ReviewDirectory(Path directory) throws IOException {
        this.directory = directory;
        Optional<String> problem = OutputPath.findWriteProblem(directory);
        if (problem.isPresent())
            throw CommandFailedException.usage("--save: " + problem.get() + ".");
        if (!Files.exists(directory)) return;
        try (Stream<Path> files = Files.list(directory)) {
            if (files.findAny().isPresent())
                throw CommandFailedException.usage(
                        "--save: %s is not empty. Name a new directory.".formatted(directory));
        }
    }

    void writeReplies(String transcript) throws IOException {
        write("replies.txt", transcript);
    }

    /// @param options the further arguments that a replay needs
    void writeScenarios(List<TrialScenario> scenarios, List<String> options, PrintWriter out)
            throws IOException {
        Set<String> names = new LinkedHashSet<>();
        for (TrialScenario scenario : scenarios) {
            String name = scenario.name();
            for (int number = 2; !names.add(name + ".conf"); number++)
                name = scenario.name() + "-" + number;
            write(name + ".conf", scenario.text());
        }
        if (names.isEmpty()) out.println("No trial was run, so no scenario was saved.");
        else
            out.printf(
                    "Saved %s scenarios. Replay one: %s sim %s%s --report%n",
                    names.size(),
                    ProgramName.NAME,
                    ShellQuoting.quote(directory.resolve(names.iterator().next())),
                    options.stream()
                            .map(word -> " " + ShellQuoting.quote(word))
                            .collect(Collectors.joining()));
    }

    private void write(String name, String text) throws IOException {
        FileException.naming(
                directory.resolve(name),
                () ->
                        Files.writeString(
                                Files.createDirectories(directory).resolve(name),
                                text,
                                StandardOpenOption.CREATE_NEW));
    }
}
