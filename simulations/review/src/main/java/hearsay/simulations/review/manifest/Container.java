package hearsay.simulations.review.manifest;

import hearsay.simulations.review.shell.UnknownText;
import hearsay.simulations.review.shell.UnsupportedScriptException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A container of a pod template, with its environment and the files that ConfigMaps give it.
final class Container {

    /// The pod's own name or address. It differs from pod to pod, so scripts must not branch on it.
    static final String SELF = UnknownText.VALUE + "self";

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
    /// @param tmpfs the volume's emptyDir, if its medium is memory
    private record Mount(
            String path,
            VolumeKind kind,
            String missingConfigMap,
            boolean isReadOnly,
            Optional<Field> tmpfs) {}

    /// The mode of a ConfigMap's files unless `defaultMode` or `mode` says otherwise: 0644.
    private static final int DEFAULT_MODE = 420;

    private final Field spec;
    private final Resource owner;
    private final ResourceIndex index;
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final Map<String, String> files = new LinkedHashMap<>();
    private final Map<String, Integer> modes = new HashMap<>();
    private final List<Mount> mounts = new ArrayList<>();
    private final Set<Resource> configMaps = new LinkedHashSet<>();
    private final Set<String> missingConfigMaps = new LinkedHashSet<>();
    private final List<Field> missingKeys = new ArrayList<>();
    private boolean hasUnknownVariables;

    Container(Field spec, Resource owner, ResourceIndex index) {
        this.spec = spec;
        this.owner = owner;
        this.index = index;
        readEnvironment();
        spec.get("volumeMounts").items().forEach(this::readMount);
    }

    Field spec() {
        return spec;
    }

    String name() {
        return spec.get("name").text();
    }

    Image image() {
        return new Image(spec.get("image").text(""));
    }

    String imageName() {
        return image().name();
    }

    /// Returns a field of the container's `securityContext`, or else of the pod's.
    Field security(String key) {
        Field own = spec.get("securityContext", key);
        return own.isPresent() ? own : podSpec().get("securityContext", key);
    }

    private Field podSpec() {
        return owner.root().get("spec", "template", "spec");
    }

    /// Returns the ConfigMaps that the container uses and the input has.
    Set<Resource> configMaps() {
        return configMaps;
    }

    /// Returns the names of the ConfigMaps that the container needs and the input lacks.
    Set<String> missingConfigMaps() {
        return missingConfigMaps;
    }

    /// Returns the references to keys that a ConfigMap of the input must have, and lacks.
    List<Field> missingKeys() {
        return missingKeys;
    }

    void spend(long steps) {
        index.spend(steps);
    }

    /// Returns `command` followed by `args`.
    List<String> commandLine() {
        List<String> words = new ArrayList<>(expand(spec.get("command")));
        words.addAll(expand(spec.get("args")));
        return words;
    }

    /// Replaces `$(NAME)` in a list of words, as the kubelet does.
    private List<String> expand(Field words) {
        return words.texts().stream().map(word -> expand(word, environment)).toList();
    }

    /// Replaces `$(NAME)` in the command of a probe. There the kubelet knows only the `value` of
    /// each entry in `env`, so one with `valueFrom` is empty. In a hook it replaces nothing.
    List<String> probeCommand(Field words) {
        Map<String, String> values = new HashMap<>();
        for (Field variable : spec.get("env").items())
            values.put(variable.get("name").text(), variable.get("value").text(""));
        return words.texts().stream().map(word -> expand(word, values)).toList();
    }

    private String expand(String word, Map<String, String> variables) {
        String expanded = VariableReferences.expand(word, variables, spec);
        index.spend(expanded.length() / 100);
        return expanded;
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
        if (content != null && !permits(path, 4))
            throw new UnsupportedScriptException(
                    "the mode of %s may not let the container's user read it"
                            .formatted(UnknownText.excerpt(path)));
        if (content != null) {
            index.spend(content.length() / 100);
            return content;
        }
        if (volumeOf(path) == VolumeKind.SECRET) return UnknownText.VALUE;
        String missing = mountOf(path).map(Mount::missingConfigMap).orElse("");
        throw new UnsupportedScriptException(
                missing.isEmpty()
                        ? "%s is not in a ConfigMap".formatted(UnknownText.excerpt(path))
                        : "%s is in the ConfigMap %s, which is not in the input"
                                .formatted(UnknownText.excerpt(path), missing));
    }

    /// Returns a clause if the runtime certainly cannot start this command.
    Optional<String> whyCannotRun(List<String> command) {
        if (command.isEmpty()) return Optional.of("it has no command");
        String program = command.getFirst();
        boolean runsFile = program.matches("(.*/)?(ba|a|da)?sh") && command.size() > 1;
        return whyNotExecutable(program)
                .or(() -> whyNoInterpreter(program))
                .or(() -> runsFile ? whyNotFound(command.get(1)) : Optional.empty());
    }

    /// A shell runs a script without `#!` itself, but a container runtime does not.
    private Optional<String> whyNoInterpreter(String path) {
        return Optional.ofNullable(files.get(path))
                .filter(content -> !content.startsWith("#!"))
                .map(_ -> UnknownText.excerpt(path) + " does not begin with #!/bin/sh");
    }

    /// Returns a clause if this program or script certainly cannot be executed.
    Optional<String> whyNotExecutable(String path) {
        String program = path.replaceFirst("^(/usr(/local)?)?/bin/", "");
        if (image().lacks(program))
            return Optional.of("the image %s has no %s".formatted(image(), program));
        String content = files.get(path);
        if (content == null) return whyNotFound(path);
        if (!permits(path, 1))
            return Optional.of(
                    "%s has the mode 0%o and is not executable (give its volume defaultMode: 0755)"
                            .formatted(UnknownText.excerpt(path), modes.get(path)));
        if (content.matches("(?s)#![^\\n]*\\r\\n.*"))
            return Optional.of(UnknownText.excerpt(path) + " has Windows line ends");
        if (image().lacks("bash") && content.matches("(?s)#![^\\n]*\\bbash\\b.*"))
            return Optional.of("the image %s has no bash".formatted(image()));
        return Optional.empty();
    }

    private Optional<String> whyNotFound(String path) {
        if (path.matches("[^\\s-]*\\$\\(\\w+\\)\\S*"))
            return Optional.of(
                    "the kubelet does not expand the variable in " + UnknownText.excerpt(path));
        return isMissing(path)
                ? Optional.of("its ConfigMap does not provide " + UnknownText.excerpt(path))
                : Optional.empty();
    }

    /// Returns true if the path is in the volume of a ConfigMap that does not have it.
    boolean isMissing(String path) {
        return !files.containsKey(path)
                && !path.contains(UnknownText.VALUE)
                && !path.matches(".*(/\\.|//).*")
                && mountOf(path)
                        .filter(mount ->
                                mount.kind() == VolumeKind.CONFIG_MAP
                                        && mount.missingConfigMap().isEmpty())
                        .isPresent()
                && configMaps.stream().allMatch(map -> map.root().get("binaryData").isEmpty());
    }

    /// The files of a ConfigMap belong to root, and to the group `fsGroup`, which may read them.
    ///
    /// @param permission 4 to read, 1 to execute
    private boolean permits(String path, int permission) {
        int mode = modes.getOrDefault(path, DEFAULT_MODE);
        if (security("runAsUser").text("0").equals("0"))
            return permission == 4 || (mode & 0b001_001_001) != 0;
        boolean hasFsGroup = podSpec().get("securityContext", "fsGroup").isPresent();
        if (hasFsGroup && permission == 4) return true;
        boolean isInGroup = hasFsGroup || security("runAsGroup").text("0").equals("0");
        return ((isInGroup ? mode >> 3 : mode) & permission) != 0;
    }

    boolean isReadOnly(String path) {
        return mountOf(path)
                .map(Mount::isReadOnly)
                .orElse(
                        spec.get("securityContext", "readOnlyRootFilesystem")
                                .text("")
                                .equals("true"));
    }

    boolean isMountPoint(String path) {
        return mountOf(path).filter(mount -> mount.path().equals(path)).isPresent();
    }

    VolumeKind volumeOf(String path) {
        return mountOf(path).map(Mount::kind).orElse(VolumeKind.NONE);
    }

    /// Returns the emptyDir in memory that holds a file, or any such if the path is not known.
    Optional<Field> tmpfsOf(Optional<String> path) {
        if (path.isPresent()) return mountOf(path.get()).flatMap(Mount::tmpfs);
        return mounts.stream().flatMap(mount -> mount.tmpfs().stream()).findFirst();
    }

    boolean mayKeepFiles() {
        return mounts.stream()
                .anyMatch(mount ->
                        mount.kind() == VolumeKind.PERSISTENT || mount.kind() == VolumeKind.OTHER);
    }

    private Optional<Mount> mountOf(String path) {
        index.spend(mounts.size() / 10);
        return mounts.stream()
                .filter(mount -> (path + "/").startsWith(mount.path() + "/"))
                .max(Comparator.comparingInt(mount -> mount.path().length()));
    }

    private void readEnvironment() {
        environment.put("HOSTNAME", SELF);
        for (Field source : spec.get("envFrom").items()) {
            Optional<Map<String, String>> data = configMap(source.get("configMapRef"));
            hasUnknownVariables |= data.isEmpty();
            index.spend(data.map(Map::size).orElse(0));
            data.orElse(Map.of())
                    .forEach((key, value) ->
                            environment.put(source.get("prefix").text("") + key, value));
        }
        for (Field variable : spec.get("env").items())
            environment.put(variable.get("name").text(), valueOf(variable));
    }

    private String valueOf(Field variable) {
        Field source = variable.get("valueFrom");
        if (!source.isPresent()) return expand(variable.get("value").text(""), environment);
        if (source.get("fieldRef", "fieldPath").text("").matches("status.podIP|metadata.name"))
            return SELF;
        // The placeholder names its Secret, so that two uses of one password are seen to be equal.
        Field secret = source.get("secretKeyRef");
        if (secret.isPresent())
            return UnknownText.VALUE
                    + secret.get("name").text("")
                    + "."
                    + secret.get("key").text("");
        Field reference = source.get("configMapKeyRef");
        return configMap(reference)
                .flatMap(data -> lookUp(data, reference, reference.get("key")))
                .orElse(UnknownText.VALUE);
    }

    /// @param reference the field with the ConfigMap's `name` and `optional`
    private Optional<String> lookUp(Map<String, String> data, Field reference, Field key) {
        String value = data.get(key.text());
        if (value == null
                && !reference.get("optional").text("").equals("true")
                && configMaps.stream()
                        .noneMatch(map -> map.root().get("binaryData", key.text()).isPresent()))
            missingKeys.add(key);
        return Optional.ofNullable(value);
    }

    private void readMount(Field mount) {
        String name = mount.get("name").text();
        String path = mount.get("mountPath").text().replaceFirst("/+$", "");
        boolean isReadOnly = mount.get("readOnly").text("").equals("true");
        index.spend(
                (long) podSpec().get("volumes").items().size()
                        + owner.root().get("spec", "volumeClaimTemplates").items().size());
        boolean isClaimed =
                owner.root().get("spec", "volumeClaimTemplates").items().stream()
                        .anyMatch(claim -> claim.get("metadata", "name").text("").equals(name));
        if (isClaimed) {
            mounts.add(new Mount(path, VolumeKind.PERSISTENT, "", isReadOnly, Optional.empty()));
            return;
        }
        Field volume =
                podSpec().get("volumes").items().stream()
                        .filter(candidate -> candidate.get("name").text().equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                mount.invalid(
                                        "names the volume %s, which is not defined. Provide the whole manifest"
                                                .formatted(name)));
        Optional<Map<String, String>> data = configMap(volume.get("configMap"));
        VolumeKind kind = kindOf(volume);
        mounts.add(
                new Mount(
                        path,
                        kind,
                        data.isEmpty() ? volume.get("configMap", "name").text("") : "",
                        isReadOnly || kind == VolumeKind.CONFIG_MAP || kind == VolumeKind.SECRET,
                        Optional.of(volume.get("emptyDir"))
                                .filter(dir -> dir.get("medium").text("").equals("Memory"))));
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
        int defaultMode = volume.get("configMap", "defaultMode").mode(DEFAULT_MODE);
        index.spend((long) data.size() + items.size());
        if (items.isEmpty())
            data.forEach((key, content) -> addFile(key, content, defaultMode, path, subPath));
        for (Field item : items) {
            Optional<String> content = lookUp(data, volume.get("configMap"), item.get("key"));
            if (content.isPresent())
                addFile(
                        item.get("path").text(),
                        content.get(),
                        item.get("mode").mode(defaultMode),
                        path,
                        subPath);
        }
    }

    private void addFile(String name, String content, int mode, String mountPath, String subPath) {
        String path;
        if (subPath.isEmpty()) path = mountPath + "/" + name;
        else if ((name + "/").startsWith(subPath + "/"))
            path = mountPath + name.substring(subPath.length());
        else return;
        files.put(path, content);
        modes.put(path, mode);
    }

    /// @param reference a field with `name` and `optional`; may be absent
    private Optional<Map<String, String>> configMap(Field reference) {
        Optional<Resource> found = index.configMap(reference.get("name"), owner);
        found.ifPresent(configMaps::add);
        if (found.isEmpty()
                && reference.isPresent()
                && !reference.get("optional").text("").equals("true"))
            missingConfigMaps.add(UnknownText.excerpt(reference.get("name").text("")));
        return found.map(map -> map.root().get("data").textsByKey());
    }
}
