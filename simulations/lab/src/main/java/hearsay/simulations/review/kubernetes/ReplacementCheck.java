package hearsay.simulations.review.kubernetes;

import hearsay.simulations.review.manifest.PreStop;
import hearsay.simulations.review.manifest.Probe;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.ServerSpec.Volume;
import hearsay.simulations.review.manifest.ServerState.Phase;
import java.util.Optional;

/// Checks the replacement of one pod, as a rolling update or a drain does it: a master must hand
/// over first, the new pod must be the same node, and it must not count as ready without its data.
///
/// @param minReadySeconds 0 for a drain, because budgets ignore that field
record ReplacementCheck(
        Topic topic,
        String setName,
        ServerSpec server,
        int minReadySeconds,
        RecoveryCosts costs,
        DataProfile data,
        Findings findings) {

    private static final String SENTINEL_HOOK =
            "a preStop hook that, only if ROLE says master, sends CLIENT PAUSE WRITE for the whole grace period, then SENTINEL FAILOVER, and sleeps for 10 s.";

    void run(boolean isCluster, boolean hasSentinels) {
        if (!isCluster && !hasSentinels && server.preStop() == PreStop.NO_FAILOVER) {
            // Roles are fixed, so neither a replica's pod nor its readiness matters.
            add(
                    Outcome.LOSES_AVAILABILITY,
                    "the input has neither Sentinels nor cluster-enabled yes, so writes fail until the master's pod is back. Add Sentinels, and "
                            + SENTINEL_HOOK);
            if (server.returnsEmpty())
                add(
                        Outcome.LOSES_DATA,
                        "a replaced pod of %s starts empty. If it is the master, its replicas copy that. Set appendonly yes, and mount a volumeClaimTemplate at the server's dir."
                                .formatted(setName));
            return;
        }
        checkHandover(isCluster);
        if (isCluster) checkIdentity();
        if (!server.hasUnknownProbe()) checkReadiness();
    }

    private void checkHandover(boolean isCluster) {
        String remedy =
                isCluster
                        ? "Add a preStop hook that, if ROLE says master, sends CLUSTER FAILOVER to a replica and waits until ROLE says slave."
                        : "Add " + SENTINEL_HOOK;
        switch (server.preStop()) {
            case FAILOVER, UNKNOWN -> {}
            case NO_FAILOVER ->
                    add(
                            harm(),
                            "%s stops a master without a failover, so its slots refuse writes until a replica is promoted or the pod is back.%s %s"
                                    .formatted(
                                            setName,
                                            server.returnsEmpty()
                                                    ? " If the pod is back first, it is empty, and its replicas copy that."
                                                    : "",
                                            remedy));
            case UNAWAITED_FAILOVER ->
                    add(
                            Outcome.UNKNOWN,
                            "a master of %s starts a failover, but the server may stop before it completes. Make the preStop hook wait for it, within terminationGracePeriodSeconds."
                                    .formatted(setName));
            case STALLED_FAILOVER ->
                    add(
                            Outcome.LOSES_AVAILABILITY,
                            "the preStop hook of %s pauses writes for more than 2 s before a failover starts. Start the failover right after CLIENT PAUSE."
                                    .formatted(setName));
            case FAILOVER_ON_REPLICA ->
                    add(
                            isCluster ? harm() : Outcome.LOSES_DATA,
                            "the preStop hook of %s also starts a failover on a replica's pod, %s. Make it exit unless ROLE says master."
                                    .formatted(
                                            setName,
                                            isCluster
                                                    ? "which then stops as a master"
                                                    : "while the master is not paused and accepts writes that are then lost"));
            case LOSSY_FAILOVER ->
                    add(
                            Outcome.LOSES_DATA,
                            "the preStop hook of %s fails over while the old master still accepts writes, and those are lost. %s"
                                    .formatted(
                                            setName,
                                            isCluster
                                                    ? "Send CLUSTER FAILOVER without FORCE or TAKEOVER."
                                                    : "Before SENTINEL FAILOVER, send CLIENT PAUSE WRITE for the whole grace period, and let a Sentinel in the same pod sleep for 10 s in its own preStop."));
        }
    }

    private void checkIdentity() {
        if (server.nodesConfVolume() == Volume.LOST)
            add(
                    Outcome.LOSES_DATA,
                    "the nodes.conf of %s is not on a PersistentVolumeClaim, so each pod returns as an empty node that is not in the cluster. Mount a volumeClaimTemplate at the server's dir."
                            .formatted(setName));
        else if (server.nodesConfVolume() == Volume.UNKNOWN)
            add(
                    Outcome.UNKNOWN,
                    "the input does not show whether the nodes.conf of %s is on a volume from volumeClaimTemplates. State its path, as in --assume cluster-config-file=/data/nodes.conf."
                            .formatted(setName));
    }

    private void checkReadiness() {
        Optional<Phase> earlyPhase =
                RecoveryCosts.PHASES.stream().filter(this::mayBeReadyIn).findFirst();
        if (earlyPhase.isEmpty()) return;
        int initialDelay =
                Math.max(
                        server.startup().map(Probe::initialDelay).orElse(0),
                        server.readiness().map(Probe::initialDelay).orElse(0));
        // The initial delay counts from the container's start, and minReadySeconds from the first
        // success of the readiness probe.
        Cost.Fit afterDelay = costs.sum(phase -> true).fit(initialDelay + minReadySeconds, data);
        Cost.Fit afterReady =
                costs.sum(phase -> phase.compareTo(earlyPhase.get()) >= 0)
                        .fit(minReadySeconds, data);
        Outcome outcome =
                afterDelay.outcome().compareTo(afterReady.outcome()) < 0
                        ? afterDelay.outcome()
                        : afterReady.outcome();
        if (outcome == Outcome.OK) return;
        add(
                outcome.isProblem() ? harm() : Outcome.UNKNOWN,
                "a pod of %s counts as ready while it still %s%s, so its master can be stopped next. %s"
                        .formatted(
                                setName,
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
