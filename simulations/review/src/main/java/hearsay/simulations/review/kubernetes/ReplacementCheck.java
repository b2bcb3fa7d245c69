package hearsay.simulations.review.kubernetes;

import hearsay.simulations.review.manifest.PreStop;
import hearsay.simulations.review.manifest.ProbeSpec;
import hearsay.simulations.review.manifest.ServerConfig;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.ServerSpec.Volume;
import hearsay.simulations.review.manifest.ServerState.Phase;
import hearsay.simulations.review.manifest.StatefulSet;
import java.util.Optional;

/// Checks the replacement of one pod, as a rolling update or a drain does it: a master must hand
/// over first, the new pod must be the same node, and it must not count as ready without its data.
///
/// @param isFullySeen false if a script, an init container or an operator may change the pods
record ReplacementCheck(
        Topic topic,
        StatefulSet set,
        ServerSpec server,
        boolean isFullySeen,
        RecoveryCosts costs,
        DataProfile data,
        Findings findings) {

    /// How the servers replace a master.
    enum Mode {
        CLUSTER,
        SENTINELS,
        STANDALONE,
        /// A script may enable the cluster, or an operator may run Sentinels that the input lacks.
        UNKNOWN
    }

    /// A master that answers nothing for longer makes its clients' requests fail.
    private static final int MAX_STALL_SECONDS = 2;

    /// A sync that is predicted to take at most this long may finish before the next pod stops. The
    /// prediction has 2 s for a handshake that can be immediate, and Kubernetes needs about 1 s.
    private static final int NEXT_STOP_SECONDS = 3;

    private static final String CLUSTER_HOOK =
            "a preStop hook that, if ROLE says master, sends CLUSTER FAILOVER to a replica and waits until ROLE says slave.";

    private static final String SENTINEL_HOOK =
            "a preStop hook that, only if ROLE says master, sends CLIENT PAUSE WRITE for the whole grace period, then SENTINEL FAILOVER, and sleeps for 10 s.";

    void run(Mode mode) {
        boolean isCluster = mode == Mode.CLUSTER;
        if (mode == Mode.UNKNOWN)
            add(
                    Outcome.UNKNOWN,
                    "the input does not show whether %s is a cluster, because a script or an operator provides its settings. Provide the servers, or state it with --assume cluster-enabled=yes or no."
                            .formatted(set.name()));
        if (mode == Mode.STANDALONE && server.preStop() == PreStop.NO_FAILOVER) {
            // Roles are fixed, so neither a replica's pod nor its readiness matters.
            add(
                    Outcome.LOSES_AVAILABILITY,
                    "the input has neither Sentinels nor cluster-enabled yes, so writes fail until the master's pod is back. Add Sentinels, and "
                            + SENTINEL_HOOK);
            if (server.returnsEmpty())
                add(
                        Outcome.LOSES_DATA,
                        "a replaced pod of %s starts empty. If it is the master, its replicas copy that. Set appendonly yes, and mount a volumeClaimTemplate at the server's dir."
                                .formatted(set.name()));
            return;
        }
        checkHandover(mode);
        if (isCluster) checkIdentity();
        if (!server.hasUnknownProbe() && mode != Mode.UNKNOWN) checkReadiness();
    }

    private void checkHandover(Mode mode) {
        boolean isCluster = mode == Mode.CLUSTER;
        switch (server.preStop()) {
            case FAILOVER, UNKNOWN -> {}
            case FAILOVER_ON_SIGTERM -> checkHandoverOnSigterm();
            case NO_FAILOVER -> addMissingHandover(mode);
            case UNAWAITED_FAILOVER ->
                    add(
                            Outcome.UNKNOWN,
                            "a master of %s starts a failover, but the server may stop before it completes. Make the preStop hook wait for it, within terminationGracePeriodSeconds."
                                    .formatted(set.name()));
            case STALLED_FAILOVER ->
                    add(
                            Outcome.LOSES_AVAILABILITY,
                            "the preStop hook of %s pauses writes for more than 2 s before a failover starts. Start the failover right after CLIENT PAUSE."
                                    .formatted(set.name()));
            case FAILOVER_ON_REPLICA ->
                    add(
                            isCluster ? harm() : Outcome.LOSES_DATA,
                            "the preStop hook of %s also starts a failover on a replica's pod, %s. Make it exit unless ROLE says master."
                                    .formatted(
                                            set.name(),
                                            isCluster
                                                    ? "which then stops as a master"
                                                    : "while the master is not paused and accepts writes that are then lost"));
            case LOSSY_FAILOVER ->
                    add(
                            Outcome.LOSES_DATA,
                            "the preStop hook of %s fails over while the old master still accepts writes, and those are lost. %s"
                                    .formatted(
                                            set.name(),
                                            isCluster
                                                    ? "Send CLUSTER FAILOVER without FORCE or TAKEOVER."
                                                    : "Before SENTINEL FAILOVER, send CLIENT PAUSE WRITE for the whole grace period, and let a Sentinel in the same pod sleep for 10 s in its own preStop."));
        }
    }

    private void addMissingHandover(Mode mode) {
        String remedy =
                switch (mode) {
                    case CLUSTER -> "Add " + CLUSTER_HOOK;
                    case SENTINELS, STANDALONE -> "Add " + SENTINEL_HOOK;
                    case UNKNOWN ->
                            "Add a preStop hook that hands over, with CLUSTER FAILOVER or SENTINEL FAILOVER.";
                };
        if (server.hookFailure().isPresent())
            remedy =
                    "Its preStop hook cannot run, because %s."
                            .formatted(server.hookFailure().get());
        else if (server.config().stopsWith("failover"))
            remedy =
                    "Remove safe from shutdown-on-sigterm: with it, a master refuses to stop and is killed.";
        String condition = "";
        if (topic == Topic.ROLLING_UPDATE && set.isOperated())
            condition = "unless its operator fails over first, ";
        else if (!isFullySeen
                && mode != Mode.SENTINELS
                && server.config().inexactReason().isPresent()
                && server.image().mayHandOver())
            condition = "unless a script sets shutdown-on-sigterm failover, ";
        add(
                condition.isEmpty() ? harm() : Outcome.UNKNOWN,
                "%s%s stops a master without a failover, so its slots refuse writes until a replica is promoted or the pod is back.%s %s"
                        .formatted(
                                condition,
                                set.name(),
                                server.returnsEmpty() && isFullySeen
                                        ? " If the pod is back first, it is empty, and its replicas copy that."
                                        : "",
                                remedy));
    }

    /// Valkey waits for its replicas, writes its final snapshot, and only then hands over, to a
    /// replica that has acknowledged everything.
    private void checkHandoverOnSigterm() {
        ServerConfig config = server.config();
        if (config.stopsWith("now") || config.is("shutdown-timeout", "0"))
            add(
                    data.writes().orElse(0) > 0 ? harm() : Outcome.UNKNOWN,
                    "a master of %s hands over at SIGTERM only to a replica that has caught up, and does not wait for that. Remove now from shutdown-on-sigterm, and leave shutdown-timeout above 0."
                            .formatted(set.name()));
        if (!config.stopsWith("save")
                && (config.stopsWith("nosave")
                        || config.configuration().get("save", "default").isEmpty())) return;
        Cost.Fit fit = Cost.ofRate(data.rates().snapshot()).fit(MAX_STALL_SECONDS, data);
        if (fit.outcome() == Outcome.OK) return;
        add(
                fit.outcome().isProblem() ? Outcome.LOSES_AVAILABILITY : Outcome.UNKNOWN,
                "a master of %s writes its final snapshot before it hands over at SIGTERM, and answers nothing meanwhile. Clients may wait %s, %s. Set shutdown-on-sigterm nosave failover."
                        .formatted(set.name(), Cost.format(MAX_STALL_SECONDS), fit.evidence()));
    }

    private void checkIdentity() {
        if (server.nodesConfVolume() == Volume.LOST)
            add(
                    isFullySeen ? Outcome.LOSES_DATA : Outcome.UNKNOWN,
                    "the nodes.conf of %s is not on a PersistentVolumeClaim, so %seach pod returns as an empty node that is not in the cluster. Mount a volumeClaimTemplate at the server's dir."
                            .formatted(
                                    set.name(),
                                    isFullySeen
                                            ? ""
                                            : "unless a script or an operator adds it again, "));
        else if (server.nodesConfVolume() == Volume.UNKNOWN)
            add(
                    Outcome.UNKNOWN,
                    "the input does not show whether the nodes.conf of %s is on a volume from volumeClaimTemplates. State its path, as in --assume cluster-config-file=/data/nodes.conf."
                            .formatted(set.name()));
    }

    private void checkReadiness() {
        Optional<Phase> earlyPhase =
                RecoveryCosts.PHASES.stream().filter(this::mayBeReadyIn).findFirst();
        if (earlyPhase.isEmpty()) return;
        int initialDelay =
                Math.max(
                        server.startup().map(ProbeSpec::initialDelay).orElse(0),
                        server.readiness().map(ProbeSpec::initialDelay).orElse(0));
        // Disruption budgets ignore minReadySeconds.
        int minReadySeconds = topic == Topic.DRAIN ? 0 : set.minReadySeconds();
        // The initial delay counts from the container's start, and minReadySeconds from the first
        // success of the readiness probe.
        Cost.Fit afterDelay = costs.sum(_ -> true).fit(initialDelay + minReadySeconds, data);
        Cost.Fit afterReady =
                costs.sum(phase -> phase.compareTo(earlyPhase.get()) >= 0)
                        .fit(minReadySeconds, data);
        Outcome outcome =
                afterDelay.outcome().compareTo(afterReady.outcome()) < 0
                        ? afterDelay.outcome()
                        : afterReady.outcome();
        boolean reliesOnMinReady =
                costs.sum(_ -> true).fit(initialDelay, data).outcome() != Outcome.OK;
        if (outcome == Outcome.OK && reliesOnMinReady && set.isParallel())
            add(
                    Outcome.UNKNOWN,
                    "an update of %s is safe only if it waits for minReadySeconds, which many releases of Kubernetes do not with podManagementPolicy: Parallel. Make the readinessProbe require PONG, and role:master or master_link_status:up."
                            .formatted(set.name()));
        if (outcome == Outcome.OK) return;
        // An operator may wait for more than readiness before it updates the next pod.
        boolean isCertain =
                (topic == Topic.DRAIN || !set.isOperated())
                        && costs.sum(_ -> true).fit(NEXT_STOP_SECONDS, data).outcome()
                                != Outcome.OK;
        add(
                outcome.isProblem() && isCertain ? harm() : Outcome.UNKNOWN,
                "a pod of %s counts as ready while it still %s%s, so its master can be stopped next. %s"
                        .formatted(
                                set.name(),
                                earlyPhase.get() == Phase.SYNCING ? "syncs" : "loads",
                                outcome.isProblem()
                                        ? ""
                                        : " (the delays give it %s, %s)"
                                                .formatted(
                                                        Cost.format(initialDelay + minReadySeconds),
                                                        afterDelay.evidence()),
                                "Make the readinessProbe require PONG, and role:master or master_link_status:up."));
    }

    private boolean mayBeReadyIn(Phase phase) {
        return !costs.of(phase).equals(Cost.NONE)
                && ProbeCheck.mayHaveStarted(server, phase)
                && server.readiness().map(probe -> probe.mayPass().contains(phase)).orElse(true);
    }

    /// Returns the consequence of stopping a shard's only complete copy.
    private Outcome harm() {
        return server.returnsEmpty() ? Outcome.LOSES_DATA : Outcome.LOSES_AVAILABILITY;
    }

    private void add(Outcome outcome, String text) {
        findings.add(topic, outcome, text);
    }
}
