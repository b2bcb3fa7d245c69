package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.JsonResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs `hearsay` commands on drafts, in this JVM and in one directory.
final class Cli {

    /// A command makes second runs only if it has this option.
    static final String SECOND_RUNS = "--second-runs";

    private static final Set<Integer> REFUSALS = Set.of(2, 64);
    private static final int SENT_COLUMN = 5;

    /// Hearsay has refused a scenario as invalid.
    static final class RefusedException extends RuntimeException {
        RefusedException(String message) {
            super(message);
        }
    }

    private final Path directory;
    private final List<Rung> ladder;

    Cli(Path directory) {
        this.directory = directory;
        for (String input : List.of("info.txt", "nodes.txt", "places.txt"))
            TextFiles.write(directory.resolve(input), TextFiles.resource(input));
        // An earlier build lacks the newer metrics. Its error lists those that it has.
        String known =
                execute("about = x, limits = [\"worst unheard < 1\"]").errors().strip() + ",";
        ladder =
                Rung.ladder().stream()
                        .filter(rung -> known.contains(" " + rung.metric() + ","))
                        .toList();
        assertThat(ladder).as(known).isNotEmpty();
    }

    /// Returns the limits on the metrics whose names match a regular expression.
    List<Rung> ladder(String metrics) {
        var isWanted = Pattern.compile(metrics).asMatchPredicate();
        return ladder.stream().filter(rung -> isWanted.test(rung.metric())).toList();
    }

    /// Runs a scenario with limits on all metrics, and reads the files that it saves.
    Run record(Draft draft) {
        return record(draft, ladder);
    }

    /// @param options further options of `sim`
    Run record(Draft draft, List<Rung> limits, String... options) {

        Path saved = directory.resolve("run");
        Answer answer = ask(draft, limits, concat(options, "--out", saved.toString()));
        return new Run(
                draft,
                answer,
                TextFiles.read(saved.resolve("history.txt")).stream().map(Call::parse).toList(),
                readLastSent(saved.resolve("requests.csv")),
                TextFiles.read(saved.resolve("events.jsonl")).stream().map(Event::parse).toList(),
                String.join("\n", TextFiles.read(saved.resolve("story.conf"))));
    }

    private static Map<String, Double> readLastSent(Path requests) {
        return TextFiles.read(requests).stream()
                .skip(1)
                .map(line -> line.split(",", -1))
                .filter(cells -> !cells[SENT_COLUMN].isEmpty())
                .collect(
                        Collectors.toMap(
                                cells -> "c" + cells[0],
                                cells -> Long.parseLong(cells[SENT_COLUMN]) / 1e9,
                                Math::max));
    }

    /// Leaves out the limits on the availability where they would keep a run from ending early.
    Answer ask(Draft draft, List<Rung> wanted, String... options) {
        boolean endsEarly = draft.has("^ends-when-healthy");
        List<Rung> limits =
                wanted.stream()
                        .filter(limit -> !(endsEarly && limit.metric().equals("availability")))
                        .toList();
        var quoted = limits.stream().map(limit -> "\"" + limit + "\"").toList();
        JsonResult result = execute(draft + "\nlimits = " + quoted, options);
        if (result.json().has("error")) throw toException(result);
        return new Answer(result.exitCode(), result.json(), result.errors(), limits);
    }

    /// Writes a file that a draft names.
    void write(String name, List<String> lines) {
        TextFiles.write(directory.resolve(name), lines);
    }

    JsonResult execute(String scenario, String... options) {
        Path file = directory.resolve("drawn.conf");
        TextFiles.write(file, List.of(scenario));
        String[] command = concat(new String[] {"sim", file.toString()}, options);
        return JsonResult.run(
                List.of(options).contains(SECOND_RUNS)
                        ? command
                        : concat(command, SECOND_RUNS, "0"));
    }

    private static String[] concat(String[] first, String... rest) {
        return Stream.concat(Stream.of(first), Stream.of(rest)).toArray(String[]::new);
    }

    private static RuntimeException toException(JsonResult result) {
        return REFUSALS.contains(result.exitCode())
                ? new RefusedException(result.errors())
                : new IllegalStateException(result.errors());
    }
}
