package hearsay.simulations.review.kubernetes;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.config.Flaw;
import hearsay.simulations.review.analysis.HealthCheck;
import hearsay.simulations.review.kubernetes.ReplacementCheck.Mode;
import hearsay.simulations.review.manifest.FailoverRequest;
import hearsay.simulations.review.manifest.Manifests;
import hearsay.simulations.review.manifest.PreStop;
import hearsay.simulations.review.manifest.ServerConfig;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.ServerSpec.Volume;
import hearsay.simulations.review.manifest.ServerState.Phase;
import hearsay.simulations.review.manifest.StatefulSet;
import hearsay.simulations.review.trial.TrialScenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reviews manifests, with or without the deployment that runs in their pods. Without it, the
/// answer can name problems but is never safe.
public final class KubernetesReviewer {

    /// A Sentinel may refuse SENTINEL FAILOVER for about 5 s after the replicas were replaced. The
    /// promotion, and the news of it, take up to 5 s more.
    private static final Duration FORCED_FAILOVER_TIME = Duration.ofSeconds(10);

    private final Manifests manifests;
    private final List<Deployment> deployments;
    private final DataProfile data;
    private final Findings findings;
    private final Notices notices = new Notices();
    private final List<String> unmodelled;
    private final List<TrialScenario> scenarios = new ArrayList<>();

    private KubernetesReviewer(
            Manifests manifests, List<Deployment> deployments, DataProfile data) {
        this.manifests = manifests;
        this.deployments = deployments;
        this.data = data;
        findings = new Findings(manifests.repetitions());
        unmodelled = new ArrayList<>(manifests.unmodelled());
    }

    public static KubernetesAnswer review(
            Manifests manifests, List<Deployment> deployments, DataProfile data) {
        var reviewer = new KubernetesReviewer(manifests, deployments, data);
        reviewer.notices.addAll(manifests.notices());
        if (!manifests.serverSets().isEmpty()) reviewer.check();
        return new KubernetesAnswer(
                reviewer.findings,
                manifests.repetitions().merge(reviewer.unmodelled),
                reviewer.mergedNotices(),
                reviewer.scenarios);
    }

    private List<Notice> mergedNotices() {
        List<Notice> merged = new ArrayList<>();
        for (Notice.Kind kind : Notice.Kind.values())
            for (String text : manifests.repetitions().merge(notices.texts(kind)))
                merged.add(new Notice(kind, text));
        return merged;
    }

    private void check() {
        boolean isMatched =
                !deployments.isEmpty() && PodLayout.check(deployments, manifests, notices);
        List<Flaw> flaws = new ManifestFlaws(manifests, deployments).find(isCluster());
        for (Flaw flaw : flaws)
            for (Topic topic : List.of(Topic.ROLLING_UPDATE, Topic.DRAIN))
                findings.add(
                        topic,
                        flaw.isCertain() ? Outcome.LOSES_AVAILABILITY : Outcome.UNKNOWN,
                        flaw.text());
        manifests.serverSets().forEach(this::checkServers);
        for (StatefulSet set : manifests.statefulSets())
            for (Deployment deployment : deployments)
                if (set.hasSentinel() && deployment.monitor().isPresent())
                    SettingsCheck.compareSentinels(
                            set.sentinel().get(), deployment.monitor().get(), notices);
        checkConcurrency(ConcurrencyLimits.ofRollingUpdate(manifests), isMatched);
        checkConcurrency(ConcurrencyLimits.ofDrain(manifests), isMatched);
        deployments.forEach(this::checkHealth);
        for (Deployment deployment : deployments)
            if (isMatched
                    && flaws.isEmpty()
                    && HealthCheck.unhealthyMembers(deployment).isEmpty()
                    && deployment.unassignedSlots().isEmpty())
                scenarios.addAll(
                        new RolloutSimulation(manifests, deployment, data, findings, notices)
                                .run());
        if (deployments.isEmpty())
            for (Topic topic : List.of(Topic.ROLLING_UPDATE, Topic.DRAIN, Topic.CONTAINER_RESTART))
                findings.add(
                        topic,
                        Outcome.UNKNOWN,
                        "the manifests do not show which pods are masters and replicas. Provide the servers too: review --port PORT --manifests FILE --places PODS, where PODS is the output of kubectl get pods -o wide.");
        if (data.isPeakUnknown())
            for (Topic topic : List.of(Topic.BUFFERS, Topic.MEMORY))
                findings.add(
                        topic,
                        Outcome.UNKNOWN,
                        "the writes in INFO may be below your peak. Provide the peak growth of master_repl_offset per second with --writes.");
        data.notes().forEach(notices::data);
        findings.sentences(outcome -> outcome == Outcome.UNKNOWN)
                .forEach(text -> notices.doubt("%s", text));
        checkScripts();
        if (data.size().isPresent())
            notices.assumption(
                    "Times are predicted from %s, and may be %s times as long. An AOF may load more slowly.",
                    data.isCalibrated()
                            ? "--rates"
                            : (data.notes().isEmpty() ? "" : "INFO or ")
                                    + "default rates (hearsay check calibrate measures yours)",
                    data.isCalibrated() ? data.margin() : "2");
    }

    private boolean isCluster() {
        return manifests.serverSets().stream()
                .allMatch(set -> isCluster(set.server().orElseThrow()));
    }

    private Mode modeOf(StatefulSet set, ServerSpec server) {
        if (isCluster(server)) return Mode.CLUSTER;
        if (!deployments.isEmpty()
                || manifests.statefulSets().stream().anyMatch(StatefulSet::hasSentinel))
            return Mode.SENTINELS;
        boolean isShown =
                server.config().inexactReason().isEmpty()
                        || server.config().is("cluster-enabled", "no")
                        || manifests.trustsScripts();
        return isShown && !set.isOperated() ? Mode.STANDALONE : Mode.UNKNOWN;
    }

    private boolean isCluster(ServerSpec server) {
        return deployments.isEmpty()
                ? server.config().is("cluster-enabled", "yes")
                : deployments.getFirst().isCluster();
    }

    private void checkServers(StatefulSet set) {
        ServerSpec server = set.server().orElseThrow();
        RecoveryCosts costs = RecoveryCosts.of(server, data.rates());
        boolean isCluster = isCluster(server);
        Mode mode = modeOf(set, server);
        boolean isFullySeen = manifests.showsAllOf(set);
        if (set.updatesAtOnce() == 0)
            findings.add(
                    Topic.ROLLING_UPDATE,
                    Outcome.UNKNOWN,
                    "the updateStrategy of %s is OnDelete, so an operator or a person decides when pods are replaced. review --plan restart prints a safe order."
                            .formatted(set.name()));
        else
            new ReplacementCheck(
                            Topic.ROLLING_UPDATE, set, server, isFullySeen, costs, data, findings)
                    .run(mode);
        new ReplacementCheck(Topic.DRAIN, set, server, isFullySeen, costs, data, findings)
                .run(mode);
        checkOrderedStart(set, server);
        if (server.preStop() != PreStop.NO_FAILOVER)
            server.hookFailure()
                    .ifPresent(reason ->
                            notices.warning(
                                    "The preStop hook of %s cannot run, because %s.",
                                    set.name(), reason));
        checkPersistence(set.name(), server);
        server.failoverRequest().ifPresent(request -> checkFailoverRequest(set, request));
        if (server.preStop() == PreStop.FAILOVER) checkCompetingFailover(set);
        new ProbeCheck(set.name(), server, costs, data, findings).run();
        new BufferCheck(set.name(), server, costs, data, findings).run();
        new MemoryCheck(set.name(), server, costs, data, findings, notices).run();
        new SettingsCheck(set, server.config(), notices).run(deployments);
        if (!isCluster && server.config().inexactReason().isEmpty())
            unmodelled.add(
                    "how a restarted pod of %s finds the current master".formatted(set.name()));
    }

    /// After a failover, the master may be in a later pod than its replica.
    private void checkOrderedStart(StatefulSet set, ServerSpec server) {
        boolean waitsForMaster =
                Stream.concat(server.startup().stream(), server.readiness().stream())
                        .anyMatch(probe ->
                                !probe.mayPass().contains(Phase.SYNCING)
                                        || !probe.mayPass().contains(Phase.CLUSTER_DOWN));
        if (waitsForMaster && !set.isParallel() && set.pods().size() > 1)
            notices.warning(
                    "If several pods of %s are down at once, they may never return: with podManagementPolicy: OrderedReady, a pod is created only when those before it are ready, and their probe waits for a master that may be in a later pod. Set podManagementPolicy: Parallel.",
                    set.name());
    }

    /// A failover of the other kind, or of a master that the Sentinels do not know, is refused.
    private void checkFailoverRequest(StatefulSet set, FailoverRequest request) {
        for (Deployment deployment : deployments) {
            if (deployment
                    .members(
                            member -> !member.isSentinel() && set.pods().contains(member.podName()))
                    .isEmpty()) continue;
            Optional<String> name = deployment.monitor().map(MonitorSettings::name);
            Optional<String> requested =
                    request instanceof FailoverRequest.ToSentinel sentinel
                            ? Optional.of(sentinel.masterName())
                            : Optional.empty();
            if (requested.equals(name)) continue;
            for (Topic topic : List.of(Topic.ROLLING_UPDATE, Topic.DRAIN))
                findings.add(
                        topic,
                        Outcome.LOSES_AVAILABILITY,
                        "the failover in the preStop hook of %s is refused. These servers need %s."
                                .formatted(
                                        set.name(),
                                        name.map("SENTINEL FAILOVER "::concat)
                                                .orElse("CLUSTER FAILOVER")));
        }
        if (request instanceof FailoverRequest.ToSentinel)
            unmodelled.add(
                    "whether the preStop hook of %s reaches a Sentinel and may log in"
                            .formatted(set.name()));
    }

    /// A master that pauses writes holds back a Sentinel's PUBLISH, and with it every later PING on
    /// that connection. So the Sentinels count it as down, and start a failover of their own, which
    /// knows nothing of the forced one. If both promote a replica, the writes to one are lost.
    private void checkCompetingFailover(StatefulSet set) {
        for (Deployment deployment : deployments) {
            Duration downAfter =
                    deployment
                            .monitor()
                            .map(MonitorSettings::downAfter)
                            .orElse(FORCED_FAILOVER_TIME);
            if (downAfter.compareTo(FORCED_FAILOVER_TIME) >= 0) continue;
            for (Topic topic : List.of(Topic.ROLLING_UPDATE, Topic.DRAIN))
                findings.add(
                        topic,
                        Outcome.UNKNOWN,
                        "while the preStop hook of %s pauses writes, the Sentinels count the master as down after %s. Their failover can then promote another replica than the hook's does, and writes are lost. Raise down-after-milliseconds to at least %s."
                                .formatted(
                                        set.name(),
                                        Cost.format(downAfter.toMillis() / 1000.0),
                                        FORCED_FAILOVER_TIME.toMillis()));
        }
    }

    /// The kubelet restarts a crashed container at once, usually before any failover.
    private void checkPersistence(String setName, ServerSpec server) {
        ServerConfig config = server.config();
        boolean isExact = config.inexactReason().isEmpty() || manifests.trustsScripts();
        if (server.dataAfterCrash() == Volume.LOST && isExact)
            findings.add(
                    Topic.CONTAINER_RESTART,
                    Outcome.LOSES_DATA,
                    "%s has no volume at the server's dir, so a crashed master returns empty, and its replicas copy that. Mount a volumeClaimTemplate there."
                            .formatted(setName));
        else if (server.dataAfterCrash() != Volume.KEPT)
            findings.add(
                    Topic.CONTAINER_RESTART,
                    Outcome.UNKNOWN,
                    "the input does not show that the data of %s is on a volume of its own. State the directory, as in --assume dir=/data."
                            .formatted(setName));
        if (config.is("appendonly", "yes")) return;
        boolean isCertain = isExact && config.get("appendonly", "no").isPresent();
        findings.add(
                Topic.CONTAINER_RESTART,
                isCertain ? Outcome.LOSES_DATA : Outcome.UNKNOWN,
                "%s, the kubelet can restart a crashed master before a replica is promoted, and the replicas then copy its %s. %s"
                        .formatted(
                                isCertain
                                        ? "as %s has no AOF".formatted(setName)
                                        : "the ConfigMaps of %s do not enable the AOF. Without it"
                                                .formatted(setName),
                                server.mayPersist() ? "last snapshot" : "empty data set",
                                isCertain
                                        ? "Set appendonly yes."
                                        : "If a script or the image enables it, add --assume appendonly=yes."));
    }

    private void checkConcurrency(ConcurrencyLimits limits, boolean isMatched) {
        boolean returnsEmpty =
                manifests.serverSets().stream()
                        .anyMatch(set -> set.server().orElseThrow().returnsEmpty());
        var check =
                new ConcurrencyCheck(
                        limits,
                        returnsEmpty ? Outcome.LOSES_DATA : Outcome.LOSES_AVAILABILITY,
                        findings);
        List<String> serverPods =
                manifests.serverSets().stream().flatMap(set -> set.pods().stream()).toList();
        if (isMatched) deployments.forEach(check::run);
        else if (!serverPods.isEmpty())
            check.run(
                    serverPods,
                    manifests.statefulSets().stream()
                            .filter(StatefulSet::hasSentinel)
                            .flatMap(set -> set.pods().stream())
                            .toList(),
                    isCluster());
        if (limits.topic() != Topic.DRAIN) return;
        List<String> blocked =
                manifests.statefulSets().stream()
                        .flatMap(set -> set.pods().stream())
                        .filter(limits::isBlocked)
                        .toList();
        if (!blocked.isEmpty())
            findings.add(
                    Topic.DRAIN,
                    Outcome.UNSUITABLE,
                    "a drain never finishes: the budget of %s allows no eviction, or several budgets overlap. Use one budget with maxUnavailable: 1."
                            .formatted(Member.abbreviate(blocked)));
    }

    /// Kubernetes may count a pod as ready although its replica has no link.
    private void checkHealth(Deployment deployment) {
        List<Member> unhealthy = HealthCheck.unhealthyMembers(deployment);
        if (unhealthy.isEmpty()) return;
        for (Topic topic : List.of(Topic.ROLLING_UPDATE, Topic.DRAIN))
            findings.add(
                    topic,
                    Outcome.UNSUITABLE,
                    "not all members are healthy. Repair %s before an update or a drain."
                            .formatted(Member.names(unhealthy)));
    }

    private void checkScripts() {
        if (unmodelled.isEmpty()) return;
        if (manifests.trustsScripts())
            notices.assumption(
                    "--assume says that what is listed under \"Not modelled\" is harmless.");
        else
            notices.doubt(
                    "What is listed under \"Not modelled\" may change the outcome. If each pod keeps its settings and its node ID, and returns as a replica of the current master, add --assume scripts=harmless.%s",
                    describePassedTopics());
    }

    /// Explains the topics that are "cannot tell" only because of the scripts.
    private String describePassedTopics() {
        boolean hasOtherDoubt =
                !findings.sentences(outcome -> outcome == Outcome.UNKNOWN)
                                .containsAll(notices.texts(Notice.Kind.DOUBT))
                        || !notices.texts(Notice.Kind.UNKNOWN).isEmpty();
        List<String> passed =
                Stream.of(Topic.values())
                        .filter(topic -> findings.outcomeOf(topic) == Outcome.OK)
                        .map(Topic::label)
                        .toList();
        return hasOtherDoubt || passed.isEmpty()
                ? ""
                : " Nothing else is in doubt for: %s.".formatted(String.join(", ", passed));
    }
}
