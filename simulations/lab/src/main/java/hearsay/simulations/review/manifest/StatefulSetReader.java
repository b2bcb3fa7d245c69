package hearsay.simulations.review.manifest;

import hearsay.simulations.deployment.Notices;
import hearsay.simulations.review.manifest.ServerSpec.Volume;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads one StatefulSet, and lists the scripts in it that are not modelled.
final class StatefulSetReader {

    private static final int MAX_PODS = 2000;

    private static final Pattern QUANTITY =
            Pattern.compile("(\\d{1,18}(?:\\.\\d{1,9})?(?:[eE]\\d\\d?)?)(|m|[kMGT]|[KMGT]i)");

    private final Resource resource;
    private final Field spec;
    private final Assumptions assumptions;
    private final Notices notices;
    private final List<Container> containers;
    private final List<Container> initContainers;
    private final List<String> unmodelled = new ArrayList<>();

    StatefulSetReader(
            Resource resource, List<Resource> resources, Assumptions assumptions, Notices notices) {
        this.resource = resource;
        this.assumptions = assumptions;
        this.notices = notices;
        spec = resource.root().get("spec");
        containers = readContainers("containers", resources);
        initContainers = readContainers("initContainers", resources);
    }

    /// Returns true if a workload's pod template has a container that may run Redis or Valkey.
    static boolean runsRedis(Resource workload) {
        return workload.root().get("spec", "template", "spec", "containers").items().stream()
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
        Optional<Container> server = findServer();
        Optional<ServerSpec> serverSpec = server.map(this::readServer);
        for (Container container : initContainers) describe("the init container", container);
        for (Container container : containers) {
            if (server.filter(container::equals).isPresent()) continue;
            if (!container.imageName().contains("exporter") && !isPlainSentinel(container))
                describe("the container", container);
            describeHook(container, "preStop");
            describeHook(container, "postStart");
        }
        for (Field owner : resource.root().get("metadata", "ownerReferences").items())
            unmodelled.add(
                    "the operator of the %s %s may fail over, delete or reconfigure the pods of %s"
                            .formatted(
                                    owner.get("kind").text(),
                                    owner.get("name").text(),
                                    resource.name()));
        return new StatefulSet(
                resource.root().get("metadata", "name").text(),
                pods,
                serverSpec,
                containers.stream().anyMatch(StatefulSetReader::isSentinel),
                updatesAtOnce(pods.size()),
                spec.get("minReadySeconds").number(0),
                spec.get("podManagementPolicy").text("").equals("Parallel"));
    }

    /// Returns a clause for each script or controller whose effects the review does not know.
    List<String> unmodelled() {
        return unmodelled;
    }

    private List<Container> readContainers(String key, List<Resource> resources) {
        return spec.get("template", "spec", key).items().stream()
                .map(container -> new Container(container, resource, resources))
                .toList();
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

    private ServerSpec readServer(Container container) {
        List<Container> pod = Stream.concat(containers.stream(), initContainers.stream()).toList();
        ServerConfig config = ServerConfig.of(container, pod, assumptions);
        config.inexactReason().ifPresent(reason -> describeStart(container, reason));
        var lifecycle = new LifecycleReader(container, config, assumptions, notices);
        int gracePeriod = spec.get("template", "spec", "terminationGracePeriodSeconds").number(30);
        Optional<Probe> startup = lifecycle.probe("startupProbe");
        Optional<Probe> liveness = lifecycle.probe("livenessProbe");
        Optional<Probe> readiness = lifecycle.probe("readinessProbe");
        PreStop preStop = lifecycle.preStop(gracePeriod, hasLingeringSentinel());
        if (preStop == PreStop.UNKNOWN) describeHook(container, "preStop");
        describeHook(container, "postStart");
        return new ServerSpec(
                container.image(),
                config,
                startup,
                liveness,
                readiness,
                lifecycle.hasUnknownProbe(),
                preStop,
                lifecycle.failoverRequest(),
                gracePeriod,
                volumeOf(config.path("dbfilename", "dump.rdb"), container),
                volumeOf(config.path("cluster-config-file", "nodes.conf"), container),
                volumeAfterCrash(config.path("dbfilename", "dump.rdb"), container),
                bytes(container.spec().get("resources", "limits", "memory")));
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
    /// by a hook of its own. A script there is listed as not modelled.
    private boolean hasLingeringSentinel() {
        return containers.stream()
                .filter(StatefulSetReader::isSentinel)
                .map(sentinel -> sentinel.spec().get("lifecycle", "preStop"))
                .anyMatch(hook ->
                        hook.get("exec").isPresent()
                                || 1000L * hook.get("sleep", "seconds").number(0)
                                        >= LifecycleReader.SENTINEL_PROMOTION_MILLIS);
    }

    private static OptionalLong bytes(Field quantity) {
        if (!quantity.isPresent()) return OptionalLong.empty();
        Matcher matcher = QUANTITY.matcher(quantity.text());
        if (!matcher.matches()) throw quantity.mustBe("a quantity such as 4Gi");
        String unit = matcher.group(2);
        int exponent = unit.isEmpty() ? 0 : "KMGT".indexOf(unit.replace('k', 'K').charAt(0)) + 1;
        double factor =
                Math.pow(unit.endsWith("i") ? 1024 : 1000, unit.equals("m") ? -1 : exponent);
        return OptionalLong.of((long) (new BigDecimal(matcher.group(1)).doubleValue() * factor));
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
        return Math.max(1, rollingUpdate.get("maxUnavailable").podCount(podCount).orElse(1));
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
