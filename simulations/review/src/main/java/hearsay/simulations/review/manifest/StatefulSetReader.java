package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.config.Flaw;
import hearsay.simulations.review.manifest.ServerSpec.Volume;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads one StatefulSet, and lists the scripts in it that are not modelled.
final class StatefulSetReader {

    private static final int MAX_PODS = 2000;

    /// The annotations and labels with which a pod asks a webhook for another container.
    private static final String INJECTION =
            "sidecar\\.istio\\.io/inject|linkerd\\.io/inject|.*\\.hashicorp\\.com/(agent|connect)-inject";

    private final Resource resource;
    private final Field spec;
    private final Assumptions assumptions;
    private final Observations observations;
    private final Notices notices;
    private final ResourceIndex index;
    private final List<Container> containers = new ArrayList<>();
    private final List<Container> initContainers = new ArrayList<>();
    private final List<Flaw> flaws = new ArrayList<>();
    private final List<String> unmodelled = new ArrayList<>();

    StatefulSetReader(
            Resource resource,
            ResourceIndex index,
            Assumptions assumptions,
            Observations observations,
            Notices notices) {
        this.observations = observations;
        this.resource = resource;
        this.assumptions = assumptions;
        this.notices = notices;
        spec = resource.root().get("spec");
        this.index = index;
        for (Field container : spec.get("template", "spec", "containers").items())
            containers.add(new Container(container, resource, index));
        // A native sidecar is declared as an init container, but runs as long as the others.
        for (Field container : spec.get("template", "spec", "initContainers").items())
            (isNativeSidecar(container) ? containers : initContainers)
                    .add(new Container(container, resource, index));
    }

    /// Returns true if a workload's pod template has a container that may run Redis or Valkey.
    static boolean runsRedis(Resource workload) {
        return runsRedis(workload.root().get("spec", "template", "spec"));
    }

    static boolean runsRedis(Field podSpec) {
        return Stream.concat(
                        podSpec.get("containers").items().stream(),
                        podSpec.get("initContainers").items().stream()
                                .filter(StatefulSetReader::isNativeSidecar))
                .map(container ->
                        container.get("image").text("")
                                + " "
                                + container.get("command").texts()
                                + container.get("args").texts())
                .anyMatch(text ->
                        text.matches(
                                        "(\\S*/)?(redis|valkey)(?![^/\\s]*(exporter|operator|insight|commander))[^/\\s]* (?s:.*)")
                                || text.matches("(?s).*\\b(redis|valkey)-(server|sentinel)\\b.*"));
    }

    static List<String> podNames(Resource workload) {
        Field replicas = workload.root().get("spec", "replicas");
        if (replicas.number(1) > MAX_PODS) throw replicas.mustBe("at most " + MAX_PODS);
        int first = workload.root().get("spec", "ordinals", "start").number(0);
        return IntStream.range(first, first + replicas.number(1))
                .mapToObj(ordinal -> workload.name() + "-" + ordinal)
                .toList();
    }

    StatefulSet read() {
        List<String> pods = podNames(resource);
        checkFields();
        flaws.addAll(AdmissionCheck.run(resource, allContainers()));
        flaws.addAll(PodCheck.run(resource, allContainers()));
        allContainers()
                .forEach(container -> flaws.addAll(StartScriptCheck.run(container, resource)));
        Optional<Container> server = findServer();
        Optional<ServerSpec> serverSpec = server.map(found -> readServer(found, pods.size()));
        Optional<ServerConfig> sentinel =
                containers.stream()
                        .filter(StatefulSetReader::isSentinel)
                        .findFirst()
                        .map(found -> readSentinel(found, pods.size()));
        for (Container container : initContainers) describe("the init container", container);
        for (Container container : containers) {
            if (server.filter(container::equals).isPresent()) continue;
            if (!container.imageName().contains("exporter")) describe("the container", container);
            describeHook(container, "preStop");
            describeHook(container, "postStart");
        }
        List<Field> owners = resource.root().get("metadata", "ownerReferences").items();
        for (Field owner : owners)
            unmodelled.add(
                    "the operator of the %s %s may fail over, delete or reconfigure the pods of %s"
                            .formatted(
                                    owner.get("kind").text(),
                                    owner.get("name").text(),
                                    resource.name()));
        String manager =
                resource.root().get("metadata", "labels", "app.kubernetes.io/managed-by").text("");
        if (owners.isEmpty() && manager.contains("operator"))
            unmodelled.add(
                    "the operator that manages %s may fail over, delete or reconfigure its pods"
                            .formatted(resource.name()));
        return new StatefulSet(
                resource.root().get("metadata", "name").text(),
                pods,
                serverSpec,
                sentinel,
                updatesAtOnce(pods.size()),
                spec.get("minReadySeconds").number(0),
                spec.get("podManagementPolicy").text("").equals("Parallel"),
                !owners.isEmpty() || manager.contains("operator"),
                !initContainers.isEmpty(),
                List.copyOf(new LinkedHashSet<>(flaws)));
    }

    private List<Container> allContainers() {
        return Stream.concat(containers.stream(), initContainers.stream()).toList();
    }

    private void checkFields() {
        FieldTable.check(resource, notices);
        Set<Resource> configMaps = new LinkedHashSet<>();
        allContainers().forEach(container -> configMaps.addAll(container.configMaps()));
        for (Resource configMap : configMaps) {
            FieldTable.check(configMap, notices);
            Field data = configMap.root().get("data");
            for (Map.Entry<String, String> file : data.textsByKey().entrySet()) {
                index.spend(1 + file.getValue().length() / 100);
                if (file.getKey().matches(".*\\.(conf|sh)")
                        && Resource.hasHelmExpression(file.getValue()))
                    throw data.get(file.getKey())
                            .invalid(
                                    "is a Helm template that has not been rendered. Provide the output of helm template or helm get manifest");
            }
        }
        for (String kind : List.of("annotations", "labels")) {
            Field entries = spec.get("template", "metadata", kind);
            for (String key : entries.keys())
                if (key.matches(INJECTION) && !entries.get(key).text("").matches("false|disabled"))
                    notices.unknown("the container that is injected for %s", entries.get(key));
        }
    }

    private ServerConfig readSentinel(Container container, int podCount) {
        ServerConfig config = ServerConfig.ofSentinel(container, allContainers());
        var check = new StartCheck(container, config, "a Sentinel of " + resource.name(), false);
        addFlaws(config, check.ofSentinel(podCount));
        List<String> command = container.commandLine();
        if (isPlainSentinel(container)
                && command.size() > 1
                && container.isReadOnly(command.get(1)))
            flaws.add(
                    Flaw.certain(
                            "a Sentinel of %s refuses to start, because it cannot write to its file. Copy the file to a volume first."
                                    .formatted(resource.name())));
        for (String name : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            Field probe = container.spec().get(name);
            if (!probe.isPresent()) continue;
            String port = probe.get("tcpSocket", "port").text("");
            if (port.matches("\\d+")
                    && !StartCheck.memberPorts(config).contains(port)
                    && config.has("port"))
                flaws.add(
                        Flaw.possible(
                                "the probe %s asks a port on which the Sentinel does not listen."
                                        .formatted(probe)));
            else if (port.isEmpty())
                unmodelled.add("the %s of the Sentinels of %s".formatted(name, resource.name()));
        }
        return config;
    }

    /// A script may still change the settings that are only a guess. The scripts in other images
    /// than the official ones rewrite even the files that the user's own leave alone.
    private void addFlaws(ServerConfig config, List<Flaw> ofStart) {
        config.unknown().forEach(phrase -> notices.unknown("%s", phrase));
        boolean isSeen =
                config.inexactReason().isEmpty()
                        || (assumptions.trustsScripts() && config.hasOfficialImage());
        Stream.concat(config.refusals().stream(), ofStart.stream())
                .forEach(flaw -> flaws.add(isSeen ? flaw : flaw.unlessScriptChangesIt()));
    }

    /// Returns a clause for each script or controller whose effects the review does not know.
    List<String> unmodelled() {
        return unmodelled;
    }

    private static boolean isNativeSidecar(Field initContainer) {
        return initContainer.get("restartPolicy").text("").equals("Always");
    }

    /// Sidecars often use the server's image for its redis-cli, so the image alone is the weakest
    /// evidence.
    private Optional<Container> findServer() {
        int best = containers.stream().mapToInt(StatefulSetReader::serverEvidence).max().orElse(0);
        List<Container> servers =
                containers.stream().filter(container -> serverEvidence(container) == best).toList();
        boolean hasSentinel = containers.stream().anyMatch(StatefulSetReader::isSentinel);
        if (best == 0 && hasSentinel) return Optional.empty();
        if (best == 0 || servers.size() > 1)
            throw spec.get("template", "spec", "containers")
                    .invalid(
                            "must have exactly one Redis server, but %s may run one. Provide the manifest without the other containers"
                                    .formatted(
                                            String.join(
                                                    " and ",
                                                    servers.stream()
                                                            .map(Container::name)
                                                            .toList())));
        return Optional.of(servers.getFirst());
    }

    private static int serverEvidence(Container container) {
        if (isSentinel(container) || container.imageName().contains("exporter")) return 0;
        if (String.join(" ", container.commandLine())
                .matches("(?s).*\\b(redis|valkey)-server\\b.*")) return 3;
        if (!container.imageName().matches("(redis|valkey).*")) return 0;
        return container.spec().get("ports").isPresent() || container.commandLine().isEmpty()
                ? 2
                : 1;
    }

    private static boolean isSentinel(Container container) {
        String command = String.join(" ", container.commandLine());
        return command.matches("(?s).*(\\b(redis|valkey)-sentinel\\s|\\s--sentinel\\b).*")
                || (container.imageName().matches("(redis|valkey)(?!.*exporter).*")
                        && (container.imageName() + " " + container.name())
                                .matches(".*sentinel( .*)?"));
    }

    private static boolean isPlainSentinel(Container container) {
        List<String> command = container.commandLine();
        return !command.isEmpty() && command.getFirst().matches("(redis|valkey)-(sentinel|server)");
    }

    private ServerSpec readServer(Container container, int podCount) {
        ServerConfig config = ServerConfig.of(container, allContainers(), assumptions);
        boolean isOnlyWriter = config.inexactReason().isEmpty() && initContainers.isEmpty();
        var check =
                new StartCheck(container, config, "a server of " + resource.name(), isOnlyWriter);
        addFlaws(config, check.ofServer(podCount));
        config.inexactReason().ifPresent(reason -> describeStart(container, reason));
        var lifecycle =
                new LifecycleReader(
                        container, config, assumptions, resource.name(), observations, notices);
        int gracePeriod = spec.get("template", "spec", "terminationGracePeriodSeconds").number(30);
        Optional<ProbeSpec> startup = lifecycle.probe("startupProbe");
        Optional<ProbeSpec> liveness = lifecycle.probe("livenessProbe");
        Optional<ProbeSpec> readiness = lifecycle.probe("readinessProbe");
        PreStop preStop = lifecycle.preStop(gracePeriod, hasLingeringSentinel());
        if (preStop == PreStop.UNKNOWN) describeHook(container, "preStop");
        describeHook(container, "postStart");
        flaws.addAll(lifecycle.flaws());
        Optional<Field> tmpfs = container.tmpfsOf(config.path("dbfilename", "dump.rdb"));
        return new ServerSpec(
                container.spec(),
                container.image(),
                config,
                startup,
                liveness,
                readiness,
                lifecycle.hasUnknownProbe(),
                preStop,
                lifecycle.hookFailure(),
                lifecycle.failoverRequest(),
                gracePeriod,
                volumeOf(config.path("dbfilename", "dump.rdb"), container),
                volumeOf(config.path("cluster-config-file", "nodes.conf"), container),
                volumeAfterCrash(config.path("dbfilename", "dump.rdb"), container),
                Quantity.bytes(container.spec().get("resources", "limits", "memory")),
                tmpfs.map(dir -> Quantity.bytes(dir.get("sizeLimit")))
                        .filter(OptionalLong::isPresent)
                        .orElseGet(this::largestClaim),
                tmpfs.isPresent());
    }

    private OptionalLong largestClaim() {
        return spec.get("volumeClaimTemplates").items().stream()
                .map(claim -> claim.get("spec", "resources", "requests", "storage"))
                .flatMapToLong(storage -> Quantity.bytes(storage).stream())
                .max();
    }

    private static Volume volumeOf(Optional<String> path, Container container) {
        if (!container.mayKeepFiles()) return Volume.LOST;
        return switch (path.map(container::volumeOf).orElse(Container.VolumeKind.OTHER)) {
            case PERSISTENT -> Volume.KEPT;
            case EPHEMERAL, NONE -> Volume.LOST;
            case SECRET, CONFIG_MAP, OTHER -> Volume.UNKNOWN;
        };
    }

    private static Volume volumeAfterCrash(Optional<String> path, Container container) {
        return switch (path.map(container::volumeOf).orElse(Container.VolumeKind.OTHER)) {
            case PERSISTENT, EPHEMERAL -> Volume.KEPT;
            case NONE -> Volume.LOST;
            case SECRET, CONFIG_MAP, OTHER -> Volume.UNKNOWN;
        };
    }

    /// All containers of a pod are stopped at once, so a Sentinel outlasts the server's hook only
    /// by a hook of its own, or as a native sidecar. A script there is listed as not modelled.
    private boolean hasLingeringSentinel() {
        return containers.stream()
                .filter(StatefulSetReader::isSentinel)
                .map(Container::spec)
                .anyMatch(sentinel ->
                        isNativeSidecar(sentinel)
                                || sentinel.get("lifecycle", "preStop", "exec").isPresent()
                                || 1000L
                                                * sentinel.get(
                                                                "lifecycle",
                                                                "preStop",
                                                                "sleep",
                                                                "seconds")
                                                        .number(0)
                                        >= LifecycleReader.SENTINEL_PROMOTION_MILLIS);
    }

    private int updatesAtOnce(int podCount) {
        Field type = spec.get("updateStrategy", "type");
        if (type.text("").equals("OnDelete")) return 0;
        if (!type.text("RollingUpdate").equals("RollingUpdate"))
            throw type.mustBe("RollingUpdate or OnDelete");
        Field rollingUpdate = spec.get("updateStrategy", "rollingUpdate");
        if (rollingUpdate.get("partition").number(0) > 0)
            notices.assumption(
                    "The partition of %s is ignored: all its pods are assumed to be updated in the end.",
                    resource.name());
        return Math.max(
                1, rollingUpdate.get("maxUnavailable").podCountRoundedDown(podCount).orElse(1));
    }

    private void describeStart(Container server, String reason) {
        boolean isPlain =
                !server.commandLine().isEmpty()
                        && server.commandLine().getFirst().matches("(redis|valkey)-server");
        if (!isPlain) describe("the container", server);
        unmodelled.add(
                "the settings of %s are those of its ConfigMaps, or the defaults; its start cannot be followed, because %s"
                        .formatted(resource.name(), reason));
    }

    private void describe(String kind, Container container) {
        List<String> command =
                container.spec().get("command").isPresent() ? container.commandLine() : List.of();
        unmodelled.add(
                "%s %s of %s %s"
                        .formatted(
                                kind,
                                container.name(),
                                resource.name(),
                                ScriptSummary.of(command, container)));
    }

    private void describeHook(Container container, String name) {
        Field hook = container.spec().get("lifecycle", name);
        if (!hook.isPresent() || hook.get("sleep").isPresent()) return;
        unmodelled.add(
                "the %s hook of the container %s of %s %s"
                        .formatted(
                                name,
                                container.name(),
                                resource.name(),
                                hook.get("exec").isPresent()
                                        ? ScriptSummary.of(
                                                hook.get("exec", "command").texts(), container)
                                        : "calls another program"));
    }
}
