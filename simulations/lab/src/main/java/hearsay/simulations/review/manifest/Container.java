package hearsay.simulations.review.manifest;

import hearsay.simulations.review.shell.UnknownText;
import hearsay.simulations.review.shell.UnsupportedScriptException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A container of a pod template, with its environment and the files that ConfigMaps give it.
final class Container {

    /// The pod's own name or address. It differs from pod to pod, so scripts must not branch on it.
    static final String SELF = UnknownText.VALUE + "self";

    private static final int MAX_EXPANDED_LENGTH = 100_000;

    private static final Pattern VARIABLE_REFERENCE = Pattern.compile("\\$\\$|\\$\\((\\w+)\\)");

    enum VolumeKind {
        /// A PersistentVolumeClaim, which follows the pod to any node.
        PERSISTENT,
        /// An emptyDir or a hostPath, which outlives a container but does not follow the pod.
        EPHEMERAL,
        /// The container's own file system.
        NONE,
        SECRET,
        CONFIG_MAP,
        /// A volume whose lifetime and content the manifests do not show.
        OTHER
    }

    /// @param missingConfigMap the name of the volume's ConfigMap if the input lacks it
    private record Mount(String path, VolumeKind kind, String missingConfigMap) {}

    private final Field spec;
    private final Resource owner;
    private final List<Resource> resources;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final Map<String, String> files = new LinkedHashMap<>();
    private final List<Mount> mounts = new ArrayList<>();
    private boolean hasUnknownVariables;

    Container(Field spec, Resource owner, List<Resource> resources) {
        this.spec = spec;
        this.owner = owner;
        this.resources = resources;
        readEnvironment();
        spec.get("volumeMounts").items().forEach(this::readMount);
    }

    Field spec() {
        return spec;
    }

    String name() {
        return spec.get("name").text();
    }

    String image() {
        return spec.get("image").text("");
    }

    /// Returns the image without registry, organization, tag and digest.
    String imageName() {
        String path = image().split("@", 2)[0];
        return path.substring(path.lastIndexOf('/') + 1).split(":", 2)[0];
    }

    /// Returns `command` followed by `args`.
    List<String> commandLine() {
        List<String> words = new ArrayList<>(expand(spec.get("command")));
        words.addAll(expand(spec.get("args")));
        return words;
    }

    /// Replaces `$(NAME)` in a list of words, as the kubelet does.
    List<String> expand(Field words) {
        return words.texts().stream().map(this::expand).toList();
    }

    private String expand(String word) {
        var expanded = new StringBuilder();
        Matcher reference = VARIABLE_REFERENCE.matcher(word);
        while (reference.find()) {
            String name = reference.group(1);
            String value = name == null ? "$" : environment.getOrDefault(name, reference.group());
            reference.appendReplacement(expanded, Matcher.quoteReplacement(value));
            if (expanded.length() > MAX_EXPANDED_LENGTH)
                throw new ManifestException(
                        "%s has a $(NAME) that expands to more than %s characters. Provide its value."
                                .formatted(spec, MAX_EXPANDED_LENGTH));
        }
        return reference.appendTail(expanded).toString();
    }

    Map<String, String> environment() {
        return environment;
    }

    /// True if `envFrom` names a Secret, or a ConfigMap that the input lacks.
    boolean hasUnknownVariables() {
        return hasUnknownVariables;
    }

    /// Returns the contents of the files from ConfigMaps, by path.
    Map<String, String> files() {
        return files;
    }

    /// @throws UnsupportedScriptException if the input does not have the file
    String readFile(String path) {
        String content = files.get(path);
        if (content != null) return content;
        if (volumeOf(path) == VolumeKind.SECRET) return UnknownText.VALUE;
        String missing = mountOf(path).map(Mount::missingConfigMap).orElse("");
        throw new UnsupportedScriptException(
                missing.isEmpty()
                        ? "%s is not in a ConfigMap".formatted(UnknownText.excerpt(path))
                        : "%s is in the ConfigMap %s, which is not in the input"
                                .formatted(UnknownText.excerpt(path), missing));
    }

    VolumeKind volumeOf(String path) {
        return mountOf(path).map(Mount::kind).orElse(VolumeKind.NONE);
    }

    boolean mayKeepFiles() {
        return mounts.stream()
                .anyMatch(mount ->
                        mount.kind() == VolumeKind.PERSISTENT || mount.kind() == VolumeKind.OTHER);
    }

    private Optional<Mount> mountOf(String path) {
        return mounts.stream()
                .filter(mount -> (path + "/").startsWith(mount.path() + "/"))
                .max(Comparator.comparingInt(mount -> mount.path().length()));
    }

    private void readEnvironment() {
        environment.put("HOSTNAME", SELF);
        for (Field source : spec.get("envFrom").items()) {
            Optional<Map<String, String>> data = configMap(source.get("configMapRef", "name"));
            hasUnknownVariables |= data.isEmpty();
            data.orElse(Map.of())
                    .forEach((key, value) ->
                            environment.put(source.get("prefix").text("") + key, value));
        }
        for (Field variable : spec.get("env").items())
            environment.put(variable.get("name").text(), valueOf(variable));
    }

    private String valueOf(Field variable) {
        Field source = variable.get("valueFrom");
        if (!source.isPresent()) return expand(variable.get("value").text(""));
        if (source.get("fieldRef", "fieldPath").text("").matches("status.podIP|metadata.name"))
            return SELF;
        return configMap(source.get("configMapKeyRef", "name"))
                .map(data -> data.get(source.get("configMapKeyRef", "key").text()))
                .orElse(UnknownText.VALUE);
    }

    private void readMount(Field mount) {
        String name = mount.get("name").text();
        String path = mount.get("mountPath").text().replaceFirst("/+$", "");
        boolean isClaimed =
                owner.root().get("spec", "volumeClaimTemplates").items().stream()
                        .anyMatch(claim -> claim.get("metadata", "name").text("").equals(name));
        if (isClaimed) {
            mounts.add(new Mount(path, VolumeKind.PERSISTENT, ""));
            return;
        }
        Field volume =
                owner.root().get("spec", "template", "spec", "volumes").items().stream()
                        .filter(candidate -> candidate.get("name").text().equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                mount.invalid(
                                        "names the volume %s, which is not defined. Provide the whole manifest"
                                                .formatted(name)));
        Field configMapName = volume.get("configMap", "name");
        Optional<Map<String, String>> data = configMap(configMapName);
        mounts.add(new Mount(path, kindOf(volume), data.isEmpty() ? configMapName.text("") : ""));
        data.ifPresent(keys -> addFiles(keys, volume, path, mount.get("subPath").text("")));
    }

    /// One claim for all pods counts as [VolumeKind#OTHER], because they might share its files.
    private static VolumeKind kindOf(Field volume) {
        if (volume.get("configMap").isPresent()) return VolumeKind.CONFIG_MAP;
        if (volume.get("secret").isPresent()) return VolumeKind.SECRET;
        boolean isEphemeral =
                volume.get("emptyDir").isPresent()
                        || volume.get("hostPath").isPresent()
                        || volume.get("ephemeral").isPresent();
        return isEphemeral ? VolumeKind.EPHEMERAL : VolumeKind.OTHER;
    }

    private void addFiles(Map<String, String> data, Field volume, String path, String subPath) {
        List<Field> items = volume.get("configMap", "items").items();
        Map<String, String> contents = new LinkedHashMap<>(items.isEmpty() ? data : Map.of());
        for (Field item : items) {
            String content = data.get(item.get("key").text());
            if (content != null) contents.put(item.get("path").text(), content);
        }
        contents.forEach((file, content) -> {
            if (subPath.isEmpty()) files.put(path + "/" + file, content);
            else if (subPath.equals(file)) files.put(path, content);
        });
    }

    private Optional<Map<String, String>> configMap(Field name) {
        List<Resource> matches =
                resources.stream()
                        .filter(resource -> resource.kind().equals("ConfigMap"))
                        .filter(resource -> name.isPresent() && resource.name().equals(name.text()))
                        .filter(owner::isInNamespaceOf)
                        .toList();
        if (matches.size() > 1)
            throw name.invalid("names a ConfigMap that the input has twice. Remove one of them");
        return matches.stream().findFirst().map(map -> map.root().get("data").textsByKey());
    }
}
