package hearsay.simulations.review.kubernetes;

import hearsay.simulations.review.manifest.ProbeSpec;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.ServerState.Phase;
import java.util.function.Predicate;

/// Checks whether the startup and liveness probes kill a server that is only loading or syncing.
record ProbeCheck(
        String setName,
        ServerSpec server,
        RecoveryCosts costs,
        DataProfile data,
        Findings findings) {

    void run() {
        if (server.hasUnknownProbe()) return;
        server.startup()
                .ifPresent(probe ->
                        check(
                                probe,
                                probe.initialDelay(),
                                probe.mayFail()::contains,
                                "at its start"));
        server.liveness().ifPresent(this::checkLiveness);
    }

    private void checkLiveness(ProbeSpec probe) {
        if (probe.mayFail().contains(Phase.CLUSTER_DOWN))
            findings.add(
                    Topic.PROBES,
                    Outcome.UNSUITABLE,
                    "the livenessProbe of %s fails on every pod while one shard is down, so one failure restarts them all. Make it ask only for a reply to PING."
                            .formatted(setName));
        Predicate<Phase> failsAtStart =
                phase -> probe.mayFail().contains(phase) && mayHaveStarted(server, phase);
        if (failsAtStart.test(Phase.LOADING)
                && check(probe, probe.initialDelay(), failsAtStart, "at its start").isProblem())
            return;
        // The startup probe and the initial delay do not protect a replica that syncs later.
        Predicate<Phase> failsLater =
                phase -> phase != Phase.LOADING && probe.mayFail().contains(phase);
        check(probe, 0, failsLater, "in a later full sync");
        if (probe.needsReply() && !probe.mayFail().contains(Phase.RELOADING)) checkStall(probe);
    }

    /// Returns true if the startup probe may have passed by this phase, which enables the others.
    static boolean mayHaveStarted(ServerSpec server, Phase phase) {
        return server.startup()
                .map(probe ->
                        probe.mayPass().stream().anyMatch(passed -> passed.compareTo(phase) <= 0))
                .orElse(true);
    }

    private Outcome check(ProbeSpec probe, int delay, Predicate<Phase> fails, String occasion) {
        Cost cost = costs.sum(fails);
        if (cost.equals(Cost.NONE)) return Outcome.OK;
        long allowed = delay + probe.toleratedSeconds();
        Cost.Fit fit = cost.fit(allowed, data);
        String remedy =
                probe.field().equals("livenessProbe")
                        ? " Let it accept LOADING and MASTERDOWN, or set failureThreshold to %s."
                        : " Set failureThreshold to %s.";
        findings.add(
                Topic.PROBES,
                fit.outcome(),
                "the %s of %s %s a server that %s for more than %s %s, %s.%s"
                        .formatted(
                                probe.field(),
                                setName,
                                fit.outcome().isProblem() ? "kills" : "would kill",
                                fails.test(Phase.SYNCING) ? "syncs" : "loads",
                                Cost.format(allowed),
                                occasion,
                                fit.evidence(),
                                fit.neededSeconds()
                                        .filter(_ -> fit.outcome() != Outcome.OK)
                                        .map(needed ->
                                                probe.field().equals("livenessProbe")
                                                        ? needed
                                                        : needed - delay)
                                        .map(needed ->
                                                remedy.formatted(
                                                        Math.ceilDiv(needed, probe.period()) + 1))
                                        .orElse("")));
        return fit.outcome();
    }

    /// A server answers nothing while it forks, or while it frees its old data before a load.
    private void checkStall(ProbeSpec probe) {
        boolean freesLonger = costs.free().secondsPerByte() > costs.fork().secondsPerByte();
        long allowed = probe.toleratedSeconds() + probe.timeout();
        Cost.Fit fit = (freesLonger ? costs.free() : costs.fork()).fit(allowed, data);
        if (fit.outcome() == Outcome.OK) return;
        findings.add(
                Topic.PROBES,
                fit.outcome(),
                "the livenessProbe of %s gets no reply while %s. It kills the server after %s, %s."
                        .formatted(
                                setName,
                                freesLonger
                                        ? "a replica frees its old data, unless replica-lazy-flush is yes"
                                        : "the server forks",
                                Cost.format(allowed),
                                fit.evidence()));
    }
}
