package hearsay.simulations.review.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.launcher.deployment.places.PlacesFile;
import hearsay.simulations.review.kubernetes.DataProfile;
import hearsay.simulations.review.kubernetes.KubernetesReviewer;
import hearsay.simulations.review.kubernetes.ManifestSettings;
import hearsay.simulations.review.manifest.Assumptions;
import hearsay.simulations.review.manifest.ManifestReader;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewEffort;
import hearsay.simulations.review.verdict.ReviewQuery;
import hearsay.simulations.review.verdict.Reviewer;
import hearsay.simulations.simulator.world.DataRates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/// A safe deployment with one change, as listed in `mutation/mutants.txt`.
record Mutant(Base base, String target, String value) {

    static final int DATA_BYTES = 1 << 20;

    private static final int WRITTEN_BYTES_PER_SECOND = 1 << 10;

    private static final Map<String, String> ROOTS =
            Map.of(
                    "set", "spec",
                    "pod", "spec.template.spec",
                    "server", "spec.template.spec.containers.0");

    enum Base {
        CLUSTER,
        SENTINEL,
        VALKEY;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Returns the mutants, and the three unchanged deployments.
    static List<Mutant> all() {
        List<Mutant> mutants = new ArrayList<>();
        for (String line : resource("/mutation/mutants.txt").lines().toList()) {
            if (line.isBlank() || line.startsWith("#")) continue;
            String[] words = (line + " ").split(" +", 3);
            for (Base base : Base.values())
                if (words[0].contains(base.toString().substring(0, 1)))
                    mutants.add(new Mutant(base, words[1], words[2].strip()));
        }
        return mutants;
    }

    boolean isControl() {
        return target.equals("nothing");
    }

    String manifests() {
        var options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        var yaml = new Yaml(options);
        List<Object> objects = new ArrayList<>();
        yaml.loadAll(resource("/mutation/%s.yaml".formatted(base))).forEach(objects::add);
        if (target.endsWith(".conf"))
            mapping(child(objects.getFirst(), "data"))
                    .compute(target, (_, file) -> withDirective((String) file));
        else if (!isControl()) setField(objects.get(1), yaml.load(value));
        return yaml.dumpAll(objects.iterator());
    }

    private String withDirective(String file) {
        String line = value.replaceFirst("^without ", "");
        String name = line.replaceFirst("^((sentinel )?\\S+).*", "$1 ");
        List<String> lines = new ArrayList<>(file.lines().toList());
        lines.removeIf(other -> other.startsWith(name));
        // A Sentinel's other options need their master first.
        if (line.equals(value))
            lines.add(name.equals("sentinel monitor ") ? 0 : lines.size(), line);
        return String.join("\n", lines) + "\n";
    }

    private void setField(Object statefulSet, Object newValue) {
        String[] parts = target.split("\\.", 2);
        List<String> path = List.of((ROOTS.get(parts[0]) + "." + parts[1]).split("\\.", -1));
        Object parent = statefulSet;
        for (String key : path.subList(0, path.size() - 1)) parent = child(parent, key);
        mapping(parent).compute(path.getLast(), (_, _) -> newValue);
    }

    private static Object child(Object parent, String key) {
        return parent instanceof List<?> list
                ? list.get(Integer.parseInt(key))
                : mapping(parent).computeIfAbsent(key, _ -> new LinkedHashMap<>());
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> mapping(Object node) {
        return (Map<String, Object>) node;
    }

    /// Reviews the manifests with a list of healthy members, and one trial of each failure.
    Review review() throws InterruptedException {
        String text = manifests();
        // Pods with Sentinels need start scripts to find their master.
        var assumptions =
                base == Base.SENTINEL
                        ? new Assumptions(Map.of("scripts", "harmless"))
                        : Assumptions.NONE;
        Manifests manifests = ManifestReader.read(Map.of("redis.yaml", text), assumptions);
        Inventory inventory =
                InventoryReader.read(
                                base == Base.SENTINEL
                                        ? sentinelMembers(text)
                                        : resource("/manifests/nodes.txt"),
                                "members",
                                Optional.of(
                                        PlacesFile.parse(resource("/manifests/pods.txt"), "pods")))
                        .mapDeployments(
                                deployment -> ManifestSettings.apply(deployment, manifests));
        var data =
                new DataProfile(
                        OptionalLong.of(DATA_BYTES),
                        OptionalLong.of(WRITTEN_BYTES_PER_SECOND),
                        DataRates.DEFAULT,
                        false);
        return Reviewer.review(
                        inventory,
                        new ReviewQuery.SingleFailures(),
                        new ReviewEffort(1, false, true),
                        _ -> {})
                .with(KubernetesReviewer.review(manifests, inventory.deployments(), data));
    }

    /// Reviews the configuration files alone, with the same members on plain machines.
    Review reviewAsFiles() throws InterruptedException {
        Map<String, Object> files =
                mapping(child(new Yaml().loadAll(manifests()).iterator().next(), "data"));
        String members =
                base == Base.SENTINEL
                        ? "$ cat sentinel.conf\n"
                                + ((String) files.get("sentinel.conf"))
                                        .replaceAll("%(MASTER|SELF)%", "10.4.0.10")
                                + sentinelMembers("").replace("sentinel announce-ip 10.4.0.10", "")
                        : resource("/manifests/nodes.txt");
        Inventory inventory =
                InventoryReader.read(
                        members
                                + "\n$ redis-cli info server\n"
                                + (base == Base.VALKEY
                                        ? "valkey_version:9.0.3"
                                        : "redis_version:7.2.11")
                                + "\n$ cat redis.conf\n"
                                + files.get("redis.conf"),
                        "members",
                        Optional.of(PlacesFile.parse(resource("/manifests/pods.txt"), "pods")));
        return Reviewer.review(
                inventory,
                new ReviewQuery.SingleFailures(),
                new ReviewEffort(1, false, true),
                _ -> {});
    }

    /// Returns the members, with the quorum and the timeouts that the mutant's Sentinels get.
    private static String sentinelMembers(String manifests) {
        return manifests
                        .lines()
                        .map(String::strip)
                        .filter(line -> line.matches("sentinel (monitor|down-after|failover-t).*"))
                        .collect(Collectors.joining("\n", "", "\n"))
                        .replace("%MASTER%", "10.4.0.10")
                + """
                sentinel announce-ip 10.4.0.10
                sentinel known-replica shop 10.4.0.11 6379
                sentinel known-replica shop 10.4.0.12 6379
                sentinel known-sentinel shop 10.4.0.11 26379 %s
                sentinel known-sentinel shop 10.4.0.12 26379 %s
                """
                        .formatted("b".repeat(40), "c".repeat(40));
    }

    static String resource(String path) {
        try (var in = Mutant.class.getResourceAsStream(path)) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return "%s: %s %s".formatted(base, target, value).strip();
    }
}
