package hearsay.simulations.review.scripts;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.review.manifest.Field;
import hearsay.simulations.review.manifest.Image;
import hearsay.simulations.review.manifest.ManifestException;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.manifest.Observations;
import hearsay.simulations.review.manifest.PreStop;
import hearsay.simulations.review.manifest.Resource;
import hearsay.simulations.review.manifest.ServerState.Phase;
import hearsay.simulations.review.manifest.StatefulSet;
import hearsay.simulations.review.pods.ImageSources;
import hearsay.simulations.review.pods.PodDeployment;
import hearsay.simulations.review.pods.PodEvent;
import hearsay.simulations.review.pods.SandboxLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Starts a copy of the manifests' pods, and tries the probes and the hook of one shard. If the
/// copy is seen to differ from the images, nothing that it did is used.
public final class ScriptRunner {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final int MAX_RESTARTS = 3;
    private static final int MAX_LINE_LENGTH = 160;

    private final Manifests manifests;
    private final List<Resource> resources = new ArrayList<>();
    private final Map<String, PreStop> hooks = new HashMap<>();
    private final Map<String, Set<Phase>> failingPhases = new HashMap<>();
    private final Notices notices = new Notices();

    private ScriptRunner(Manifests manifests) {
        this.manifests = manifests;
    }

    /// @param manifests the texts as they were read without running anything
    /// @param imageFiles see [ImageSources#filesByImage]
    /// @throws CommandFailedException if there is no sandbox or no server
    public static Observations run(
            Map<String, String> textsBySource, Manifests manifests, Map<String, Path> imageFiles) {
        if (manifests.serverSets().isEmpty()) return Observations.NONE;
        var runner = new ScriptRunner(manifests);
        textsBySource.forEach((source, text) ->
                Resource.parseAll(text, source).stream()
                        .filter(runner::isNeeded)
                        .forEach(runner.resources::add));
        List<String> problems = new ArrayList<>();
        runner.requireImages(imageFiles.keySet());
        Path server = runner.serverProgram();
        try (var copy =
                PodDeployment.start(
                        runner.resources,
                        new ImageSources(server, imageFiles),
                        SandboxLimits.DEFAULT)) {
            try {
                runner.observe(copy);
            } catch (InconclusiveException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
            List<String> differences = copy.differences();
            if (!differences.isEmpty())
                return unusable(
                        String.join("; ", differences.subList(0, Math.min(3, differences.size())))
                                + (differences.stream().anyMatch(text -> text.endsWith(" may have"))
                                        ? ". Provide the image's scripts with --image-files IMAGE=DIR"
                                        : ""));
        } catch (ManifestException e) {
            return unusable(String.valueOf(e.getMessage()).replaceFirst("\\.$", ""));
        }
        problems.forEach(problem ->
                runner.notices.doubt(
                        "--run-scripts did not finish, because %s.", printable(problem)));
        runner.notices.assumption(
                "The scripts ran with %s and this machine's shell tools, which are assumed to act like the image's.",
                server);
        imageFiles.forEach((image, directory) ->
                runner.notices.assumption(
                        "The files in %s are assumed to be those of the image %s.",
                        directory, image));
        return new Observations(true, runner.hooks, runner.failingPhases, runner.notices.toList());
    }

    private static Observations unusable(String reason) {
        var notices = new Notices();
        notices.doubt(
                "--run-scripts shows nothing, because %s.", reason.replaceAll("\\p{Cc}", " "));
        return new Observations(true, Map.of(), Map.of(), notices.toList());
    }

    private boolean isNeeded(Resource resource) {
        return !resource.kind().equals("StatefulSet")
                || manifests.statefulSets().stream()
                        .anyMatch(set -> set.name().equals(resource.name()));
    }

    private void requireImages(Set<String> names) {
        Set<String> used = new TreeSet<>();
        for (Resource resource : resources)
            if (resource.kind().equals("StatefulSet"))
                for (String list : List.of("initContainers", "containers"))
                    for (Field container :
                            resource.root().get("spec", "template", "spec", list).items())
                        used.add(new Image(container.get("image").text("")).name());
        for (String name : names)
            if (!used.contains(name))
                throw CommandFailedException.usage(
                        "--image-files names the image %s, which no pod uses. The images are: %s."
                                .formatted(name, printable(String.join(", ", used))));
    }

    private Path serverProgram() {
        boolean isValkey =
                manifests.serverSets().getFirst().server().orElseThrow().image().isValkey();
        String name = isValkey ? "valkey-server" : "redis-server";
        return LocalSystem.findOnPath(name)
                .orElseThrow(() ->
                        CommandFailedException.usage(
                                "--run-scripts needs %s on the PATH. Install the version of your image."
                                        .formatted(name)));
    }

    private void observe(PodDeployment copy) {
        List<String> pods =
                manifests.serverSets().stream().flatMap(set -> set.pods().stream()).toList();
        Shard shard = start(copy, pods);
        copy.setProbesRestart(false);
        if (setOf(shard.replicas().getFirst()).equals(setOf(shard.master()))) {
            observeProbes(shard);
            observeHook(shard);
        } else observeFixedRoles(shard);
    }

    /// The master has a StatefulSet of its own. Its probes are tried while it follows its replica.
    private void observeFixedRoles(Shard shard) {
        if (shard.isCluster()
                || manifests.statefulSets().stream().anyMatch(StatefulSet::hasSentinel))
            throw new InconclusiveException(
                    "the master and its replica are in different StatefulSets, between which a failover moves the roles");
        observeProbes(shard);
        Shard swapped = shard.swapRoles();
        observeProbes(swapped);
        swapped.swapRoles();
        observeHook(shard);
        shard.copy().hold(shard.master());
        shard.copy().kill(shard.master());
        String replica = shard.replicas().getFirst();
        for (String probe : probesOf(replica)) {
            if (shard.copy()
                    .probe(replica, containerOf(replica).get("name").text(), probe)
                    .succeeded()) continue;
            String text =
                    "On the copy, the %s of %s failed while the master was gone, so "
                            .formatted(probe, setOf(replica).name());
            if (probe.equals("readinessProbe"))
                notices.warning("%sthe replicas' Service then has no endpoints.", text);
            else
                notices.doubt(
                        "%san outage of the master can restart its replicas. Make it ask only its own server.",
                        text);
        }
    }

    /// Tries the probes of the first replica's StatefulSet.
    private void observeProbes(Shard shard) {
        String replica = shard.replicas().getFirst();
        StatefulSet set = setOf(replica);
        if (!probesOf(replica).isEmpty())
            new ProbeTrial(
                            shard,
                            set.pods(),
                            containerOf(replica).get("name").text(),
                            probesOf(replica))
                    .run()
                    .forEach((probe, phases) -> addProbe(set.name(), probe, phases));
    }

    /// Tries the hook of the master's StatefulSet.
    private void observeHook(Shard shard) {
        PodDeployment copy = shard.copy();
        String set = setOf(shard.master()).name();
        Field container = containerOf(shard.master());
        String name = container.get("name").text();
        if (!container.get("lifecycle", "preStop", "exec").isPresent()) return;
        if (!copy.awaitReady(START_TIMEOUT))
            throw new InconclusiveException("the pods did not become ready again");
        PreStop effect = new HookTrial(shard, name).run();
        hooks.put(set, effect);
        notices.assumption(
                "On the copy, the preStop hook of %s %s (%s). It is assumed to do the same in production.",
                set,
                describe(effect),
                copy.events().stream()
                        .filter(event ->
                                event.kind() == PodEvent.Kind.HOOK_FINISHED
                                        && event.container().equals(name)
                                        && event.detail().startsWith("preStop"))
                        .map(event -> printable(event.detail()))
                        .findFirst()
                        .orElse("it did not end"));
    }

    /// Waits for the servers, and makes a cluster of them unless their scripts do.
    private Shard start(PodDeployment copy, List<String> pods) {
        await(copy, "did not start", () -> !copy.call(pods.getFirst(), "INFO", "cluster").failed());
        if (copy.call(pods.getFirst(), "CLUSTER", "INFO")
                        .field("cluster_slots_assigned")
                        .equals("0")
                && !copy.formCluster(1, START_TIMEOUT))
            throw new InconclusiveException("the pods did not form a cluster");
        await(
                copy,
                "did not become ready",
                () -> copy.podNames().stream().allMatch(pod -> copy.status(pod).isReady()));
        await(
                copy,
                "did not replicate",
                () ->
                        pods.stream()
                                .allMatch(pod ->
                                        Shard.isMaster(copy, pod) || Shard.isLinked(copy, pod)));
        return Shard.find(copy, pods)
                .orElseThrow(
                        () -> new InconclusiveException("no master of the copy has a replica"));
    }

    private static void await(PodDeployment copy, String failure, BooleanSupplier condition) {
        copy.await(
                START_TIMEOUT,
                () ->
                        condition.getAsBoolean()
                                || copy.podNames().stream()
                                        .anyMatch(pod ->
                                                copy.status(pod).restarts() >= MAX_RESTARTS));
        if (condition.getAsBoolean()) return;
        throw new InconclusiveException(
                "the pods "
                        + failure
                        + copy.events().reversed().stream()
                                .filter(event -> event.kind() == PodEvent.Kind.EXITED)
                                .map(event ->
                                        ": %s of %s %s"
                                                .formatted(
                                                        event.container(),
                                                        event.pod(),
                                                        event.detail()))
                                .findFirst()
                                .orElse(""));
    }

    /// A server that loads its own files calls itself a master. So the load of a snapshot stands
    /// for that phase only if the probe does not look at the replica's link.
    private void addProbe(String set, String probe, Set<Phase> phases) {
        notices.assumption(
                "On the copy, the %s of %s %s. It is assumed to do the same in production.",
                probe,
                set,
                phases.isEmpty()
                        ? "passed in every phase"
                        : phases.stream()
                                .map(phase ->
                                        phase.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                                .collect(Collectors.joining(", ", "failed in these phases: ", "")));
        if (phases.contains(Phase.SERVING) || phases.contains(Phase.SYNCING)) return;
        Set<Phase> failing = EnumSet.copyOf(phases);
        if (failing.contains(Phase.RELOADING)) failing.add(Phase.LOADING);
        failingPhases.put(Observations.probeKey(set, probe), failing);
    }

    private List<String> probesOf(String pod) {
        return Stream.of("startupProbe", "livenessProbe", "readinessProbe")
                .filter(probe -> containerOf(pod).get(probe, "exec").isPresent())
                .toList();
    }

    private Field containerOf(String pod) {
        return setOf(pod).server().orElseThrow().container();
    }

    private StatefulSet setOf(String pod) {
        return manifests.serverSets().stream()
                .filter(set -> set.pods().contains(pod))
                .findFirst()
                .orElseThrow();
    }

    private static String describe(PreStop effect) {
        return switch (effect) {
            case FAILOVER -> "handed over without losing a write";
            case LOSSY_FAILOVER -> "failed over and lost acknowledged writes";
            case STALLED_FAILOVER -> "paused writes long before its failover";
            case UNAWAITED_FAILOVER -> "ended before a replica was promoted";
            case FAILOVER_ON_REPLICA -> "also failed over on a replica";
            case NO_FAILOVER, FAILOVER_ON_SIGTERM, UNKNOWN -> "caused no failover";
        };
    }

    private static String printable(String text) {
        return text.substring(0, Math.min(text.length(), MAX_LINE_LENGTH))
                .replaceAll("\\p{Cc}", " ");
    }
}
