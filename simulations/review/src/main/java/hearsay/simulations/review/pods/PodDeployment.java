package hearsay.simulations.review.pods;

import hearsay.simulations.review.manifest.Field;
import hearsay.simulations.review.manifest.Resource;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// A copy of a deployment: its StatefulSets run as pods with real servers, in a sandbox and in real
/// time. All methods are thread-safe, and several copies can run at once.
///
/// The rules are written from Kubernetes' documentation, and share no code with the simulator.
public final class PodDeployment implements AutoCloseable {

    public static final int MAX_PODS = 30;

    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);
    private static final int DEFAULT_PORT = 6379;

    private final Node node;
    private final List<StatefulSetController> controllers = new ArrayList<>();
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();

    private PodDeployment(Node node) {
        this.node = node;
    }

    public static PodDeployment start(String manifests, Path server) {
        return start(
                Resource.parseAll(manifests, "the manifests"),
                new ImageSources(server, Map.of()),
                SandboxLimits.DEFAULT);
    }

    /// Creates the sandbox and starts the controllers, without waiting for the pods.
    public static PodDeployment start(
            List<Resource> resources, ImageSources sources, SandboxLimits limits) {
        List<Resource> sets =
                resources.stream().filter(each -> each.kind().equals("StatefulSet")).toList();
        long podCount = 0;
        for (Resource set : sets) {
            Field replicas = set.root().get("spec", "replicas");
            podCount += replicas.number(1);
            if (podCount > MAX_PODS)
                throw replicas.invalid(
                        "makes more than %s pods, which are too many to be run. Provide the manifests with fewer replicas"
                                .formatted(MAX_PODS));
        }
        resources.forEach(resource -> resource.root().index());
        var sandbox = new Sandbox(limits);
        try {
            var deployment = new PodDeployment(new Node(resources, sandbox, sources));
            for (Resource set : sets)
                deployment.controllers.add(new StatefulSetController(set, deployment.node));
            deployment.controllers.forEach(controller -> deployment.node.spawn(controller::run));
            return deployment;
        } catch (RuntimeException e) {
            sandbox.close();
            throw e;
        }
    }

    /// Returns the names by StatefulSet, and then by ordinal.
    public List<String> podNames() {
        return controllers.stream().flatMap(controller -> controller.podNames().stream()).toList();
    }

    public PodStatus status(String name) {
        int generation = controllerOf(name).generation(name);
        return pod(name)
                .map(pod ->
                        new PodStatus(
                                name,
                                pod.address(),
                                pod.isRunning(),
                                pod.isReady(),
                                pod.all().mapToInt(PodContainer::restarts).sum(),
                                generation))
                .orElse(new PodStatus(name, "", false, false, 0, generation));
    }

    /// Returns the time since the start, on the clock of the events.
    public long millis() {
        return node.millis();
    }

    /// Polls a condition. Returns false if the time is over, or the copy has exceeded a limit.
    public boolean await(Duration timeout, BooleanSupplier condition) {
        return node.await(timeout, condition);
    }

    /// Returns false once the copy is closed or has exceeded a limit, or this thread is
    /// interrupted.
    public boolean isRunning() {
        return !node.isStopped();
    }

    /// Runs a task in the background, and interrupts it when the copy is closed. Its failure is
    /// among the [#differences].
    public void spawn(Runnable task) {
        node.spawn(task);
    }

    public boolean awaitReady(Duration timeout) {
        return await(timeout, () -> podNames().stream().allMatch(name -> status(name).isReady()));
    }

    /// Makes a cluster of all pods, as soon as their servers answer. The first pods become the
    /// masters, and the others their replicas in turn.
    public boolean formCluster(int replicasPerMaster, Duration timeout) {
        return new ClusterFormation(this, podNames(), millis() + timeout.toMillis())
                .form(replicasPerMaster);
    }

    /// Sends a command to a pod's server from outside the pod. Logs in if the server asks for it,
    /// and the password is among the pod's variables, Secrets or files.
    public Reply call(String pod, String... command) {
        return call(pod, port(pod), command);
    }

    public Reply call(String pod, int port, String... command) {
        return call(pod, port, REPLY_TIMEOUT, command);
    }

    public Reply call(String name, int port, Duration timeout, String... command) {
        return pod(name)
                .map(pod ->
                        node.client().call(pod.address(), port, pod.passwords(), timeout, command))
                .orElse(Reply.NONE);
    }

    /// Returns the port of a pod's server: the lowest one on which the pod listens.
    public int port(String name) {
        Integer known = ports.get(name);
        if (known != null) return known;
        List<Integer> listening = pod(name).map(this::listeningPorts).orElse(List.of());
        for (int port : listening) {
            Reply info = call(name, port, "INFO", "server");
            if (info.failed() || info.text().contains("_mode:sentinel")) continue;
            ports.put(name, port);
            return port;
        }
        return listening.isEmpty() ? DEFAULT_PORT : listening.getFirst();
    }

    /// Returns the Sentinels' replies to SENTINEL MASTERS.
    public List<Reply> monitoredMasters() {
        return podNames().stream()
                .flatMap(name ->
                        pod(name).map(this::listeningPorts).orElse(List.of()).stream()
                                .map(port -> call(name, port, "SENTINEL", "MASTERS")))
                .filter(reply -> !reply.failed())
                .toList();
    }

    private List<Integer> listeningPorts(Pod pod) {
        try {
            return node.sandbox()
                    .run(
                            "nsenter --net=$1 cat /proc/net/tcp /proc/net/tcp6 | grep ' 0A ' || true",
                            PodNetwork.namespaceOf(pod.address()))
                    .lines()
                    .filter(line -> line.matches(" *\\d+: \\w+:\\w{4} .*"))
                    .map(line ->
                            Integer.parseInt(
                                    line.replaceFirst(" *\\d+: \\w+:(\\w{4}) .*", "$1"), 16))
                    .distinct()
                    .sorted()
                    .limit(4)
                    .toList();
        } catch (UncheckedIOException _) {
            return List.of();
        }
    }

    /// Runs a program in a container, like `kubectl exec`.
    ///
    /// @param container empty for the first
    public ExecResult exec(String pod, String container, Duration timeout, String... command) {
        return container(pod, container)
                .map(found -> found.exec(List.of(command), timeout))
                .orElse(new ExecResult(-1, "the container does not exist", false));
    }

    /// Runs a probe once, besides its schedule.
    ///
    /// @param probe `startupProbe`, `livenessProbe` or `readinessProbe`
    public ExecResult probe(String pod, String container, String probe) {
        return container(pod, container)
                .map(found -> found.probe(probe))
                .orElse(new ExecResult(-1, "the container does not exist", false));
    }

    /// Sets whether failing startup and liveness probes restart their container, as they do at
    /// first.
    public void setProbesRestart(boolean value) {
        node.setProbesRestart(value);
    }

    /// Sets the wait before a container's second restart. It is 1 s at first, and 10 s on
    /// Kubernetes.
    public void setFirstBackOff(Duration value) {
        node.setFirstBackOff(value);
    }

    /// Runs preStop, sends SIGTERM, and SIGKILL after the grace period. Returns when the pod is
    /// gone. Its controller then creates it again.
    public void delete(String pod) {
        pod(pod).ifPresent(Pod::delete);
    }

    /// Removes a pod at once, like the loss of its node.
    public void kill(String pod) {
        pod(pod).ifPresent(Pod::kill);
    }

    /// Kills a pod's containers, which the kubelet then restarts in the same pod.
    public void crash(String pod) {
        pod(pod).ifPresent(Pod::crash);
    }

    /// Keeps a pod from being created again until it is released.
    public void hold(String pod) {
        controllerOf(pod).held().add(pod);
    }

    public void release(String pod) {
        controllerOf(pod).held().remove(pod);
    }

    /// Updates all StatefulSets at once. Returns false if the replacement of a pod takes longer
    /// than the timeout.
    public boolean rollingUpdate(Duration timeout) {
        var finished = new AtomicInteger();
        List<Node.Task> updates = new ArrayList<>();
        for (StatefulSetController controller : controllers)
            updates.add(node.spawn(() -> finished.addAndGet(controller.update(timeout) ? 1 : 0)));
        node.await(() -> updates.stream().allMatch(Node.Task::isDone));
        return finished.get() == controllers.size();
    }

    public List<PodEvent> events() {
        return node.events();
    }

    /// Returns the end of the output of a pod's containers.
    public String log(String name) {
        return controllerOf(name).pod(name).stream()
                .flatMap(Pod::all)
                .map(container -> "== " + container.name() + "\n" + container.log())
                .collect(Collectors.joining());
    }

    /// Returns a clause for each way in which the copy was seen to differ from the real deployment,
    /// such as a program that a script missed. What the copy did then proves nothing.
    public List<String> differences() {
        Node.Task collection =
                node.spawn(() ->
                        podNames().forEach(name -> pod(name).ifPresent(Pod::collectDifferences)));
        node.await(collection::isDone);
        return node.differences();
    }

    private Optional<PodContainer> container(String pod, String name) {
        return pod(pod).stream()
                .flatMap(Pod::all)
                .filter(each -> name.isEmpty() || each.name().equals(name))
                .findFirst();
    }

    private Optional<Pod> pod(String name) {
        return controllerOf(name).pod(name).filter(pod -> !pod.isGone());
    }

    private StatefulSetController controllerOf(String pod) {
        return controllers.stream()
                .filter(controller -> controller.podNames().contains(pod))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no pod " + pod));
    }

    @Override
    public void close() {
        node.close();
    }
}
