package hearsay.simulations.dev.experiment.histories.runner;

import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The runs of one history on one side.
///
/// With a directory, each run is saved as `SIDE/KEY-RUN.txt`, with the servers' log next to it.
/// Real servers do not change, so their saved runs can be loaded instead of being repeated.
final class Runs {

    private final Side side;
    private final List<Step> steps;
    private final Optional<Path> directory;
    private final List<Transcript> transcripts = new ArrayList<>();

    Runs(Side side, List<Step> steps, Optional<Path> directory) {
        this.side = side;
        this.steps = steps;
        this.directory = directory;
    }

    /// Returns the name that the files of a history start with.
    static String keyOf(List<Step> steps) {
        byte[] schedule = Step.format(steps).getBytes(StandardCharsets.UTF_8);
        return UUID.nameUUIDFromBytes(schedule).toString().replace("-", "").substring(0, 12);
    }

    void loadSaved() throws IOException {
        while (directory.isPresent() && Files.exists(nextFile(".txt"))) {
            Transcript saved = Transcript.parse(Files.readString(nextFile(".txt")));
            if (saved.outputs().size() != steps.size())
                throw new CommandFailedException(
                        "%s does not have one paragraph for each of %s steps. Delete it."
                                .formatted(nextFile(".txt"), steps.size()));
            transcripts.add(saved);
        }
    }

    /// Runs the history until there are this many runs.
    void extendTo(int count) throws IOException, InterruptedException {
        while (transcripts.size() < count) {
            Transcript transcript = side.run(steps, transcripts.size());
            if (directory.isPresent()) {
                Files.createDirectories(directory.get().resolve(side.name()));
                Files.writeString(nextFile(".log"), side.log());
                Files.writeString(nextFile(".txt"), transcript.format());
            }
            transcripts.add(transcript);
        }
    }

    private Path nextFile(String extension) {
        String name = keyOf(steps) + "-" + transcripts.size() + extension;
        return directory.orElseThrow().resolve(side.name()).resolve(name);
    }

    String sideName() {
        return side.name();
    }

    List<Step> steps() {
        return steps;
    }

    List<Transcript> transcripts() {
        return transcripts;
    }

    Transcript first() {
        return transcripts.getFirst();
    }

    /// Returns the number of runs that made an observation.
    long count(Transcript.Observation observation) {
        return transcripts.stream().filter(run -> run.observations().contains(observation)).count();
    }

    /// Returns the first of these observations that no run has made.
    Optional<Transcript.Observation> firstMissing(List<Transcript.Observation> observations) {
        return observations.stream().filter(observation -> count(observation) == 0).findFirst();
    }
}
