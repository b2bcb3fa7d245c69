package hearsay.simulations.review.oracle;

import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.launcher.deployment.places.PlacesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The outputs of a real deployment, and what happened when one of its machines or zones failed. On
/// disk it is a directory with one file for each output, and `outcome.properties`.
///
/// @param outputs by file name; [#LIVE_FILE] has the replies that `review --port` received
/// @param failure for example `machine 127.0.1.11`
/// @param liveExitCode the exit code of `review --port`
record Recording(
        String name,
        String version,
        DeploymentSpec.Defect defect,
        SortedMap<String, String> outputs,
        Optional<String> places,
        String failure,
        int liveExitCode,
        CanaryClient.Outcome outcome) {

    static final String LIVE_FILE = "live.txt";

    private static final String OUTCOME_FILE = "outcome.properties";
    private static final String PLACES_FILE = "places.txt";

    static List<Recording> readAll(Path parent) throws IOException {
        List<Recording> recordings = new ArrayList<>();
        for (Path directory : list(parent))
            if (Files.exists(directory.resolve(OUTCOME_FILE))) recordings.add(read(directory));
        return recordings;
    }

    private static Recording read(Path directory) throws IOException {
        SortedMap<String, String> files = new TreeMap<>();
        for (Path file : list(directory))
            files.put(file.getFileName().toString(), Files.readString(file));
        var values = new Properties();
        values.load(new java.io.StringReader(files.remove(OUTCOME_FILE)));
        Optional<String> places = Optional.ofNullable(files.remove(PLACES_FILE));
        return new Recording(
                directory.getFileName().toString(),
                values.getProperty("version"),
                DeploymentSpec.Defect.valueOf(values.getProperty("defect")),
                files,
                places,
                values.getProperty("failure"),
                Integer.parseInt(values.getProperty("live-exit-code")),
                new CanaryClient.Outcome(
                        Boolean.parseBoolean(values.getProperty("recovered")),
                        Boolean.parseBoolean(values.getProperty("noticed"))));
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    void writeTo(Path parent) throws IOException {
        Path directory = Files.createDirectories(parent.resolve(name));
        for (var output : outputs.entrySet())
            Files.writeString(directory.resolve(output.getKey()), output.getValue());
        if (places.isPresent()) Files.writeString(directory.resolve(PLACES_FILE), places.get());
        Files.writeString(
                directory.resolve(OUTCOME_FILE),
                "version=%s\ndefect=%s\nfailure=%s\nlive-exit-code=%s\nrecovered=%s\nnoticed=%s\n"
                        .formatted(
                                version,
                                defect,
                                failure,
                                liveExitCode,
                                outcome.hasRecovered(),
                                outcome.hadErrors()));
    }

    Inventory inventory(String output) {
        return InventoryReader.read(
                outputs.get(output),
                output,
                places.map(text -> PlacesFile.parse(text, PLACES_FILE)));
    }

    @Override
    public String toString() {
        return name;
    }
}
