package hearsay.simulations.runner;

import hearsay.simulations.answer.Outcome;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioFormatter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.UUID;

/// The finished runs of a sweep, so that an interrupted one continues. Each line has the key of its
/// scenario, the seed, the outcome, names and values, and `end`, separated by tabs. It is a cache:
/// a line that cannot be read is run again.
public final class SweepJournal {
    public static final String FILE = "sweep.journal";
    private static final String END = "\tend";

    private final Optional<Path> file;
    private final Map<String, SortedMap<Long, RunRow>> rowsByKey = new TreeMap<>();

    /// @param directory empty to keep the runs only in memory
    public SweepJournal(Optional<Path> directory) throws IOException {
        file = directory.map(each -> each.resolve(FILE));
        if (file.filter(Files::exists).isEmpty()) return;
        try (var reader =
                new BufferedReader(
                        new InputStreamReader(
                                Files.newInputStream(file.orElseThrow()),
                                StandardCharsets.UTF_8))) {
            reader.lines().filter(line -> line.endsWith(END)).forEach(this::read);
        }
    }

    /// Covers everything on which the results of a point depend.
    public static String keyOf(Scenario scenario, String runtime) {
        String text =
                String.join(
                        "\n",
                        ScenarioFormatter.of(scenario),
                        scenario.world().servers().describe().toString(),
                        runtime,
                        ProgramVersion.version(),
                        System.getProperty("hearsay.commit", ""));
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    private void read(String line) {
        String[] fields = line.split("\t", -1);
        Map<String, Double> values = new LinkedHashMap<>();
        try {
            for (int i = 3; i + 1 < fields.length; i += 2)
                values.put(fields[i].intern(), Double.valueOf(fields[i + 1]));
            var row = new RunRow(Long.parseLong(fields[1]), Outcome.valueOf(fields[2]), values);
            rowsOf(fields[0]).put(row.seed(), row);
        } catch (IllegalArgumentException damaged) {
            // The run is repeated.
        }
    }

    public synchronized SortedMap<Long, RunRow> rowsOf(String key) {
        return rowsByKey.computeIfAbsent(key, unused -> new TreeMap<>());
    }

    /// A run that the simulator could not finish is not saved, so it is tried again.
    public synchronized void add(String key, RunRow row) {
        if (rowsOf(key).put(row.seed(), row) != null || file.isEmpty() || row.values().isEmpty())
            return;
        var line =
                new StringJoiner("\t", "\n", END)
                        .add(key)
                        .add(Long.toString(row.seed()))
                        .add(row.outcome().name());
        row.values().forEach((name, value) -> line.add(name).add(value.toString()));
        try {
            Files.writeString(
                    file.get(),
                    line.toString(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
