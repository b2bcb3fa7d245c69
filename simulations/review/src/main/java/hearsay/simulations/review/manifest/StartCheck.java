package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.config.Configuration;
import hearsay.simulations.launcher.deployment.config.Flaw;
import hearsay.simulations.launcher.deployment.config.ProcessRules;
import hearsay.simulations.review.shell.UnknownText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the settings with which a server or a Sentinel does not start in its container, or cannot
/// be reached by the other pods.
final class StartCheck {

    private static final int BUS_PORT_OFFSET = 10_000;

    private static final List<String> TLS_FILES =
            List.of(
                    "tls-cert-file",
                    "tls-key-file",
                    "tls-client-cert-file",
                    "tls-client-key-file",
                    "tls-ca-cert-file",
                    "tls-ca-cert-dir",
                    "tls-dh-params-file");

    private final Container container;
    private final ServerConfig config;
    private final Configuration values;
    private final ProcessRules rules;
    private final boolean isOnlyWriter;
    private final List<Flaw> flaws = new ArrayList<>();

    /// @param subject for example `a server of redis`
    /// @param isOnlyWriter true if no script or init container may prepare the volumes
    StartCheck(Container container, ServerConfig config, String subject, boolean isOnlyWriter) {
        this.container = container;
        this.config = config;

        this.isOnlyWriter = isOnlyWriter;
        values = config.configuration();
        rules = new ProcessRules(values, subject, "pod", flaws::add);
    }

    /// Returns the ports on which other members connect, as far as the input shows them.
    static List<String> memberPorts(ServerConfig config) {
        Configuration values = config.configuration();
        boolean usesTls = config.is("tls-replication", "yes") || config.is("tls-cluster", "yes");
        String port = usesTls ? values.get("tls-port", "") : config.port();
        if (!port.matches("[1-9]\\d{0,4}")) return List.of();
        if (!config.is("cluster-enabled", "yes")) return List.of(port);
        return List.of(
                port, "" + values.getLong("cluster-port", Long.parseLong(port) + BUS_PORT_OFFSET));
    }

    List<Flaw> ofServer(int podCount) {
        checkProcess();
        checkDataFiles();
        boolean isCluster = config.is("cluster-enabled", "yes");
        List<String> ports = memberPorts(config);
        if (isCluster) checkCluster(ports, podCount);
        else rules.checkMasterAddress();
        // A cluster finds its replicas through the bus. Only a hook reads this address, from ROLE.
        checkAnnouncedAddress(
                !isCluster, "replica-announce-ip", values.get("replica-announce-ip", ""), podCount);
        if (!ports.isEmpty()) checkAnnouncedPort("replica-announce-port", ports.getFirst());
        return flaws;
    }

    List<Flaw> ofSentinel(int podCount) {
        checkProcess();
        checkAnnouncedAddress(
                true, "sentinel announce-ip", option("announce-ip").orElse(""), podCount);
        option("announce-port")
                .filter(port -> port.matches("[1-9]\\d*") && !memberPorts(config).contains(port))
                .ifPresent(port -> rules.addWrongPort("sentinel announce-port", port));
        List<List<String>> monitors = values.sentinelLines("monitor");
        String resolvesNames = option("resolve-hostnames").orElse("").toLowerCase(Locale.ROOT);
        rules.checkHostNames();
        if (resolvesNames.equals("yes")
                && !option("announce-hostnames").orElse("").equalsIgnoreCase("yes"))
            rules.add(
                    false,
                    "resolves host names, but then remembers and announces addresses, which change when a pod is replaced. Set sentinel announce-hostnames yes.");

        for (List<String> line : values.sentinel()) {
            boolean namesMaster = line.size() > 2 && !line.get(1).contains(UnknownText.VALUE);
            if (namesMaster
                    && !monitors.isEmpty()
                    && monitors.stream().noneMatch(each -> each.getFirst().equals(line.get(1))))
                rules.addRefusal(
                        "sentinel %s names a master that it does not monitor"
                                .formatted(line.getFirst()));
        }
        for (String script : List.of("notification-script", "client-reconfig-script"))
            option(script).ifPresent(path -> checkSentinelScript(script, path));
        return flaws;
    }

    private Optional<String> option(String name) {
        return values.sentinelOption(name, Optional.empty());
    }

    private void checkSentinelScript(String name, String path) {
        Optional<String> obstacle = container.whyNotExecutable(path);
        if (obstacle.isPresent())
            rules.addRefusal("for sentinel %s, %s".formatted(name, obstacle.get()));
        else if (!container.files().containsKey(path)) rules.addUnseenFile("sentinel " + name);
    }

    private void checkProcess() {
        if (config.is("daemonize", "yes"))
            rules.add(
                    true,
                    "has daemonize yes, so its first process exits and the container stops. Set daemonize no.");
        if (config.port().equals("0") && !config.has("tls-port"))
            rules.add(true, "has port 0 and no tls-port, so no other pod can reach it.");
        String bind = config.get("bind", "*").orElse("*");
        rules.checkBind(bind, _ -> false, UnknownText.excerpt(bind));
        // The official images change the default to no.
        boolean isProtected =
                config.is("protected-mode", "yes")
                        || (!config.has("protected-mode")
                                && !config.isSentinel()
                                && values.isComplete()
                                && !container.image().isOfficial());
        if (isProtected)
            rules.checkProtectedMode(config.has("protected-mode") && values.isComplete());
        for (String name : List.of("logfile", "unixsocket"))
            if (!values.get(name, "").isEmpty())
                config.path(name, "").ifPresent(path -> checkWritable(name, parentOf(path)));
        if (values.values().containsKey("tls-port") || config.is("tls-cluster", "yes")) checkTls();
    }

    private void checkTls() {
        if (!values.isComplete()) return;
        rules.checkTls(config::has);
        for (String name : TLS_FILES)
            if (config.has(name)
                    && config.path(name, "")
                            .filter(path -> container.volumeOf(path) == Container.VolumeKind.NONE)
                            .isPresent()) rules.addUnseenFile(name);
    }

    private void checkDataFiles() {
        config.get("dir", "").ifPresent(directory -> checkWritable("dir", directory));
        List<String> paths =
                Stream.of(
                                config.path("dbfilename", "dump.rdb"),
                                config.path("appenddirname", "appendonlydir"),
                                config.path("cluster-config-file", "nodes.conf"))
                        .flatMap(Optional::stream)
                        .toList();
        rules.checkFileNames(paths);
        if (config.has("cluster-config-file") && config.is("cluster-enabled", "yes"))
            config.path("cluster-config-file", "")
                    .ifPresent(path -> checkWritable("cluster-config-file", parentOf(path)));
        if (values.isComplete() && config.has("loadmodule") && !config.hasBundledModules())
            rules.addUnseenFile("loadmodule");
    }

    private void checkWritable(String name, String path) {
        String directory = path.replaceFirst("(?<=.)/+$", "");
        if (directory.matches("/dev|/proc/.*")) return;
        if (container.isReadOnly(directory))
            rules.add(
                    true,
                    "must write to %s for its %s, which is read-only. Use a writable volume."
                            .formatted(UnknownText.excerpt(directory), name));
        else if (isOnlyWriter
                && !container.isMountPoint(directory)
                && !directory.matches("/(tmp|data|run|var/(run|log|tmp))?"))
            rules.add(
                    false,
                    "does not start unless the directory %s of its %s exists, and nothing in the input creates it. Mount a volume there."
                            .formatted(UnknownText.excerpt(directory), name));
    }

    private void checkCluster(List<String> ports, int podCount) {
        if (config.has("replicaof") && !config.is("replicaof", "no one"))
            rules.addRefusal("replicaof is not allowed in a cluster");
        checkAnnouncedAddress(
                true, "cluster-announce-ip", values.get("cluster-announce-ip", ""), podCount);
        if (config.is("cluster-preferred-endpoint-type", "hostname"))
            checkAnnouncedAddress(
                    true,
                    "cluster-announce-hostname",
                    values.get("cluster-announce-hostname", ""),
                    podCount);
        if (ports.isEmpty()) return;
        rules.checkBusPort(Long.parseLong(ports.getFirst()));
        checkAnnouncedPort("cluster-announce-port", config.port());
        checkAnnouncedPort("cluster-announce-bus-port", ports.getLast());
        if (config.has("tls-port"))
            checkAnnouncedPort("cluster-announce-tls-port", values.get("tls-port", ""));
    }

    /// All pods of a StatefulSet have the same settings, so only a value from the pod tells them
    /// apart.
    private void checkAnnouncedAddress(
            boolean isCertain, String name, String address, int podCount) {
        if (address.isEmpty() || address.contains(UnknownText.VALUE) || podCount < 2) return;
        rules.add(
                isCertain,
                "announces %s %s, like every other pod. Take the value from the pod, as with $(POD_IP) and a fieldRef to status.podIP."
                        .formatted(name, UnknownText.excerpt(address)));
    }

    private void checkAnnouncedPort(String name, String actual) {
        String announced = values.get(name, actual);
        if (!announced.equals(actual) && !(announced + actual).contains(UnknownText.VALUE))
            rules.addWrongPort(name, announced);
    }

    private static String parentOf(String path) {
        return path.substring(0, Math.max(1, path.lastIndexOf('/')));
    }
}
