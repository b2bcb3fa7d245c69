package hearsay.simulations.review;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.SizeOption;
import hearsay.simulations.review.kubernetes.DataProfile;
import hearsay.simulations.review.manifest.Assumptions;
import hearsay.simulations.simulator.world.DataInputs;
import hearsay.simulations.simulator.world.DataKey;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.simulations.simulator.world.ReportedData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/// The options of `hearsay review` that concern Kubernetes.
final class ManifestOptions {

    private static final long MIN_RATE = 1024;

    @Option(
            names = "--manifests",
            paramLabel = "FILE",
            description =
                    "StatefulSets, PodDisruptionBudgets and ConfigMaps as YAML or JSON, from helm template or"
                            + " kubectl get; a file or a directory; repeatable. Also reviews rolling updates, drains, probes and buffers.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--data",
            paramLabel = "SIZE",
            converter = SizeOption.WithUnit.class,
            description =
                    "With manifests: used_memory of the largest shard, such as 20gb (default: from INFO in FILE).")
    private Optional<Long> size = Optional.empty();

    @Option(
            names = "--writes",
            paramLabel = "SIZE",
            converter = SizeOption.WithUnitOrZero.class,
            description =
                    "With manifests: a master's peak replication traffic per second, such as 5mb.")
    private Optional<Long> writes = Optional.empty();

    @Option(
            names = "--rates",
            paramLabel = "NAME=SIZE",
            converter = {CommandLine.UseDefaultConverter.class, SizeOption.WithUnit.class},
            split = ",",
            description =
                    "With manifests: bytes per second for fork, snapshot, transfer, load and free, as"
                            + " check calibrate prints them.")
    private Map<String, Long> rates = new LinkedHashMap<>();

    @Option(
            names = "--assume",
            paramLabel = "NAME=VALUE",
            description =
                    "States what the manifests do not show: the kind of a probe or of preStop, a directive of"
                            + " redis.conf, or scripts=harmless. The output says which is needed.")
    private Map<String, String> assumptions = new LinkedHashMap<>();

    @Option(
            names = "--run-scripts",
            description =
                    "With manifests: runs their pods with real servers in a sandbox, to see what the probes and the"
                            + " preStop hook do. Needs Linux, bubblewrap, and redis-server or valkey-server on the PATH.")
    private boolean runsScripts;

    @Option(
            names = "--image-files",
            paramLabel = "IMAGE=DIR",
            description =
                    "With --run-scripts: a directory with scripts that an image provides, laid out like its root"
                            + " directory. IMAGE is its name without registry and tag; repeatable.")
    private Map<String, Path> imageFiles = new LinkedHashMap<>();

    boolean runsScripts() {
        return runsScripts;
    }

    Map<String, Path> imageFiles() {
        return imageFiles;
    }

    void check() {
        if (!runsScripts && !imageFiles.isEmpty())
            throw CommandFailedException.usage("--image-files needs --run-scripts.");
        for (Path directory : imageFiles.values())
            if (!Files.isDirectory(directory))
                throw CommandFailedException.usage(
                        "--image-files needs a directory, but %s is none.".formatted(directory));
    }

    List<String> files() {
        return files;
    }

    void requireUnused() {
        if (runsScripts)
            throw CommandFailedException.usage(
                    "--run-scripts needs Kubernetes manifests, but no input has apiVersion. Add --manifests FILE.");
        if (size.isPresent() || writes.isPresent() || !rates.isEmpty() || !assumptions.isEmpty())
            throw CommandFailedException.usage(
                    "--data, --writes, --rates and --assume need Kubernetes manifests, but no input has apiVersion. Add --manifests FILE.");
    }

    Assumptions assumptions() {
        try {
            return new Assumptions(assumptions);
        } catch (IllegalArgumentException e) {
            throw CommandFailedException.usage("--assume: " + e.getMessage() + ".");
        }
    }

    /// Completes the options from INFO. The rest of the review does not need a usable INFO.
    DataProfile data(Supplier<ReportedData> info) {
        DataProfile given = data();
        Map<DataKey, Double> stated = new EnumMap<>(DataKey.class);
        size.ifPresent(bytes -> stated.put(DataKey.SIZE, bytes.doubleValue()));
        writes.ifPresent(bytes -> stated.put(DataKey.WRITES, bytes.doubleValue()));
        for (DataKey key : DataKey.values()) {
            Long rate = rates.get(key.keyword());
            if (rate != null) stated.put(key, rate.doubleValue());
        }
        try {
            return given.completedBy(new DataInputs(info.get(), stated));
        } catch (IllegalArgumentException e) {
            return given.withNote("The data in INFO is not used: " + e.getMessage() + ".");
        }
    }

    DataProfile data() {
        Map<String, Long> unused = new LinkedHashMap<>(rates);
        DataRates defaults = DataRates.DEFAULT;
        var given =
                new DataRates(
                        takeRate(unused, "fork", defaults.fork()),
                        takeRate(unused, "snapshot", defaults.snapshot()),
                        takeRate(unused, "transfer", defaults.transfer()),
                        takeRate(unused, "load", defaults.load()),
                        takeRate(unused, "free", defaults.free()));
        if (!unused.isEmpty())
            throw CommandFailedException.usage(
                    "--rates takes fork, snapshot, transfer, load and free, but was given %s."
                            .formatted(String.join(", ", unused.keySet())));
        return new DataProfile(
                size.map(OptionalLong::of).orElse(OptionalLong.empty()),
                writes.map(OptionalLong::of).orElse(OptionalLong.empty()),
                given,
                rates.keySet()
                        .containsAll(List.of("fork", "snapshot", "transfer", "load", "free")));
    }

    private static long takeRate(Map<String, Long> rates, String name, long defaultValue) {
        long rate = Objects.requireNonNullElse(rates.remove(name), defaultValue);
        if (rate < MIN_RATE)
            throw CommandFailedException.usage(
                    "--rates %s must be at least 1kb, but was %sb.".formatted(name, rate));
        return rate;
    }
}
