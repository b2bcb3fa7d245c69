package hearsay.simulations.simulator.experiment.runner;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import hearsay.simulations.console.FileException;
import hearsay.simulations.console.Fingerprint;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/// The finished runs of the experiments in one directory, so that an interrupted one resumes.
///
/// Each line has a checksum of its rest, the key of the scenario, the key of the programs, and the
/// run as JSON, separated by tabs. A line with `{}` as its run discards the earlier ones with its
/// keys. Lines are only appended, and a run that cannot be read is made again.
public final class RunJournal {

    public static final String FILE = "sweep.journal";

    /// The end of a line that 6e5424234 wrote.
    private static final String OLD_END = "\tend";

    private static final String DISCARD = "{}";

    private static final ObjectMapper JSON =
            JsonMapper.builder().addModules(new Jdk8Module(), new SealedTypesModule()).build();

    /// @param scenario covers the resolved scenario without its limits, and the runtime
    /// @param programs covers the content of Hearsay, the servers and the user's classes
    private record Key(String scenario, String programs) {}

    private final Path directory;
    private final List<Path> otherPrograms;
    private final boolean resumes;
    private final List<Key> keys = new ArrayList<>();
    private List<Variant> variants = List.of();
    private int oldCount;
    private int damagedCount;
    private int otherBuildCount;

    /// @param otherPrograms those that the scenarios do not name: the user's class path, or the
    ///   servers of real processes
    /// @param resumes false to make all runs again
    public RunJournal(Path directory, List<Path> otherPrograms, boolean resumes) {
        this.directory = directory;
        this.otherPrograms = otherPrograms;
        this.resumes = resumes;
    }

    /// Passes on each saved run with the index of its variant, and returns messages for the user.
    List<String> open(List<Variant> newVariants, BiConsumer<Integer, SeedResult> onSaved)
            throws IOException {
        variants = newVariants;
        Files.createDirectories(directory);
        computeKeys();
        if (!Files.exists(file())) return List.of();
        if (!resumes) {
            keys.forEach(key -> append(key, DISCARD));
            return List.of();
        }
        Map<Key, SortedMap<Long, SeedResult>> saved = new HashMap<>(); // never iterated
        try (var reader =
                new BufferedReader(
                        new InputStreamReader(
                                Files.newInputStream(file()), StandardCharsets.UTF_8))) {
            reader.lines().filter(line -> !line.isBlank()).forEach(line -> read(line, saved));
        }
        int reusedCount = 0;
        for (int i = 0; i < keys.size(); i++)
            for (SeedResult run : saved.getOrDefault(keys.get(i), new TreeMap<>()).values()) {
                if (!variants.get(i).seeds().contains(run.seed())) continue;
                onSaved.accept(i, run);
                reusedCount++;
            }
        return describe(reusedCount);
    }

    private void computeKeys() throws IOException {
        String shared =
                Runtime.version().feature()
                        + Fingerprint.ofHearsay()
                        + Fingerprint.ofFiles(otherPrograms);
        Map<List<Path>, String> contentByPaths = new HashMap<>(); // never iterated
        for (Variant variant : variants) {
            ServerPlan servers = variant.scenario().world().servers();
            List<Path> paths = servers.programs().stream().map(ServerProgram::path).toList();
            if (!contentByPaths.containsKey(paths))
                contentByPaths.put(paths, Fingerprint.ofFiles(paths));
            List<Boolean> areReal = servers.initial().stream().map(Optional::isPresent).toList();
            String scenario =
                    ScenarioFormatter.contentOf(variant.scenario().withoutCriteria())
                            + variant.runtime()
                            + areReal;
            keys.add(
                    new Key(
                            Fingerprint.ofText(scenario),
                            Fingerprint.ofText(shared + contentByPaths.get(paths))));
        }
    }

    private void read(String line, Map<Key, SortedMap<Long, SeedResult>> saved) {
        String[] fields = line.split("\t", 4);
        if (fields.length < 4
                || !fields[0].equals(Fingerprint.ofText(line.substring(fields[0].length() + 1)))) {
            if (line.endsWith(OLD_END)) oldCount++;
            else damagedCount++;
            return;
        }
        var key = new Key(fields[1], fields[2]);
        if (fields[3].equals(DISCARD)) {
            saved.remove(key);
        } else if (keys.contains(key)) {
            try {
                SeedResult run = JSON.readValue(fields[3], SeedResult.class);
                saved.computeIfAbsent(key, _ -> new TreeMap<>()).putIfAbsent(run.seed(), run);
            } catch (IOException _) {
                damagedCount++;
            }
        } else if (keys.stream().noneMatch(own -> own.programs.equals(key.programs))) {
            // Another build may write the same scenario in other words, so its key says nothing.
            otherBuildCount++;
        }
    }

    private List<String> describe(int reusedCount) {
        List<String> messages = new ArrayList<>();
        if (reusedCount > 0)
            messages.add(
                    "Reusing %s from %s."
                            .formatted(reusedCount == 1 ? "1 run" : reusedCount + " runs", file()));
        if (reusedCount == variants.stream().mapToLong(variant -> variant.seeds().count()).sum())
            return messages;
        String unused = "%s saved runs are not reused, because %s.";
        if (oldCount > 0)
            messages.add(
                    unused.formatted(
                            oldCount,
                            "an earlier release made them, and did not record its build"));
        if (otherBuildCount > 0)
            messages.add(
                    unused.formatted(
                            otherBuildCount,
                            "they were made with another build of Hearsay, Java, the server or your classes"));
        if (damagedCount > 0)
            messages.add(unused.formatted(damagedCount, "their lines are damaged"));
        if (messages.isEmpty())
            messages.add(
                    "The saved runs are not reused, because they have another scenario or other seeds.");
        return messages;
    }

    /// A run that the simulator could not finish is not saved. Neither is the failure of a
    /// simulated real server, which Ctrl-C may have caused.
    void append(int variant, SeedResult run) {
        boolean hasServers = variants.get(variant).scenario().world().servers().hasRealServers();
        if (run.runSummary().isEmpty() || (hasServers && !run.failedVerdicts().isEmpty())) return;
        try {
            append(keys.get(variant), JSON.writeValueAsString(run));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void append(Key key, String json) {
        String rest = String.join("\t", key.scenario, key.programs, json);
        // The line break comes first, so that an incomplete line does not damage the next.
        byte[] line =
                ("\n" + Fingerprint.ofText(rest) + "\t" + rest).getBytes(StandardCharsets.UTF_8);
        try {
            FileException.naming(
                    file(),
                    () ->
                            Files.write(
                                    file(),
                                    line,
                                    StandardOpenOption.CREATE,
                                    StandardOpenOption.APPEND));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file() {
        return directory.resolve(FILE);
    }
}
