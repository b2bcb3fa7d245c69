package hearsay.simulations.search;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.FileException;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.syntax.HoconReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The file from which a search resumes: one JSON object in each line, of which the first names the
/// servers. Lines are only appended, so an interruption can damage only the last one.
final class Journal {

    static final String FILE_NAME = "search.jsonl";

    /// A run that had a symptom, or that marks the passing of time.
    ///
    /// @param runCount the runs since the search began, this one included
    /// @param millis the time that the search has run, over all its interruptions
    /// @param trial of a run that had a symptom, reduced to the steps of its [Trigger]
    /// @param notJudged why a run could not be judged
    /// @param consultedRules the methods of the user's rules that a run has called
    record Line(
            long runCount,
            long millis,
            Optional<Trial> trial,
            Optional<Symptom> symptom,
            Optional<String> notJudged,
            List<String> consultedRules) {

        Line(long runCount, long millis, List<String> consultedRules) {
            this(
                    runCount,
                    millis,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    consultedRules);
        }

        Line(
                long runCount,
                long millis,
                Optional<Trial> trial,
                Optional<Symptom> symptom,
                Optional<String> notJudged) {
            this(runCount, millis, trial, symptom, notJudged, List.of());
        }

        Line(long runCount, long millis, Optional<Trial> trial, Optional<Symptom> symptom) {
            this(runCount, millis, trial, symptom, Optional.empty());
        }
    }

    private final Path file;

    Journal(Path directory) {
        file = directory.resolve(FILE_NAME);
    }

    /// Keeps other searches out of the directory until the result is closed.
    Closeable lock() throws IOException {
        var channel =
                FileChannel.open(
                        file.resolveSibling(".search.lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) return channel;
        } catch (OverlappingFileLockException _) {
            // A search in this process holds the lock.
        }
        channel.close();
        throw CommandFailedException.usage(
                "Another search is using %s. Stop it, or choose another directory with --out."
                        .formatted(file));
    }

    /// Returns the lines of an earlier search, or starts the file.
    ///
    /// @param subject describes the servers
    /// @throws CommandFailedException if the earlier search had another subject, or is damaged
    List<Line> open(String subject) throws IOException {
        String text = Files.exists(file) ? Files.readString(file) : "";
        List<String> texts = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        if (texts.isEmpty() && !text.isEmpty() && !text.startsWith("{\"s"))
            throw CommandFailedException.usage(
                    "%s is not the journal of a search. Choose another directory with --out."
                            .formatted(file));
        // A search that has not run anything does not claim the directory.
        if (texts.isEmpty() || (texts.size() == 1 && text.startsWith("{\"subject\""))) {
            FileException.naming(
                    file,
                    () -> Files.writeString(file, new JsonObject().put("subject", subject) + "\n"));
            return List.of();
        }
        var lines = new ArrayList<Line>();
        try {
            String earlier =
                    HoconReader.parseInline(texts.getFirst(), file.toString()).getString("subject");
            if (!earlier.equals(subject))
                throw CommandFailedException.usage(
                        "%s belongs to a search of %s. Choose another directory with --out."
                                .formatted(file, earlier));
            for (String line : texts.subList(1, texts.size()))
                lines.add(parse(HoconReader.parseInline(line, file.toString())));
        } catch (ConfigException | IllegalArgumentException _) {
            throw CommandFailedException.usage(
                    "%s is damaged near line %s. Delete the lines from there on, or choose another directory with --out."
                            .formatted(file, lines.size() + 2));
        }
        if (!text.endsWith("\n")) Files.write(file, texts);
        return lines;
    }

    void append(Line line) {
        var json = new JsonObject().put("runs", line.runCount()).put("millis", line.millis());
        line.trial().ifPresent(trial -> json.put("trial", toJson(trial)));
        line.notJudged().ifPresent(reason -> json.put("notJudged", reason));
        if (!line.consultedRules().isEmpty()) json.put("consultedRules", line.consultedRules());
        line.symptom()
                .ifPresent(symptom ->
                        json.put("invariant", symptom.invariant()).put("symptom", symptom.text()));
        try {
            FileException.naming(
                    file, () -> Files.writeString(file, json + "\n", StandardOpenOption.APPEND));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Line parse(Config json) {
        return new Line(
                json.getLong("runs"),
                json.getLong("millis"),
                json.hasPath("trial")
                        ? Optional.of(parseTrial(json.getConfig("trial")))
                        : Optional.empty(),
                json.hasPath("symptom")
                        ? Optional.of(
                                new Symptom(json.getString("invariant"), json.getString("symptom")))
                        : Optional.empty(),
                json.hasPath("notJudged")
                        ? Optional.of(json.getString("notJudged"))
                        : Optional.empty(),
                json.hasPath("consultedRules") ? json.getStringList("consultedRules") : List.of());
    }

    private static JsonObject toJson(Trial trial) {
        Setting setting = trial.setting();
        return new JsonObject()
                .put("masters", setting.masters())
                .put("replicas", setting.replicas())
                .put("spare", setting.hasSpare())
                .put("timeout", setting.timeoutMillis())
                .put("pods", setting.hasPods())
                .put("clients", setting.hasClients())
                .put("directives", setting.directives())
                .put("plain", setting.isPlain())
                .put("seed", trial.seed())
                .put("steps", trial.steps().stream().map(Journal::toJson).toList());
    }

    private static JsonObject toJson(Step step) {
        return new JsonObject()
                .put("kind", step.kind().name())
                .put("at", step.atMillis())
                .put("on", step.event())
                .put("node", step.node())
                .put("other", step.other())
                .put("millis", step.millis())
                .put("variant", step.variant())
                .put("held", step.held());
    }

    private static Trial parseTrial(Config json) {
        return new Trial(
                new Setting(
                        json.getInt("masters"),
                        json.getInt("replicas"),
                        json.getBoolean("spare"),
                        json.getInt("timeout"),
                        json.getBoolean("pods"),
                        json.getBoolean("clients"),
                        json.getStringList("directives").stream()
                                .map(text -> requireForm(text, "[a-z-]+ = \\w[\\w -]*"))
                                .toList(),
                        json.hasPath("plain") && json.getBoolean("plain")),
                json.getConfigList("steps").stream().map(Journal::parseStep).toList(),
                json.getLong("seed"));
    }

    private static Step parseStep(Config json) {
        return new Step(
                StepKind.valueOf(json.getString("kind")),
                json.getInt("at"),
                requireForm(json.getString("on"), "[a-z-]*"),
                json.getInt("node"),
                json.getInt("other"),
                json.getInt("millis"),
                json.getInt("variant"),
                json.hasPath("held") ? requireForm(json.getString("held"), "[a-z-]*") : "");
    }

    /// These texts become part of a scenario, in which anything more could name a program.
    private static String requireForm(String text, String regex) {
        if (!text.matches(regex)) throw new IllegalArgumentException("no search writes " + text);
        return text;
    }
}
