package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.config.Configuration;
import hearsay.simulations.launcher.deployment.config.Flaw;
import hearsay.simulations.launcher.deployment.config.Login;
import hearsay.simulations.review.manifest.ServerState.Phase;
import hearsay.simulations.review.shell.ProgramResult;
import hearsay.simulations.review.shell.UnknownText;
import hearsay.simulations.review.shell.UnsupportedScriptException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds out what the probes and the preStop hook of a server's container do, by interpreting their
/// commands against a model of the server.
final class LifecycleReader {

    /// The time that the model gives Sentinels to promote a replica. They usually need two seconds.
    static final long SENTINEL_PROMOTION_MILLIS = 5000;

    /// Sentinels reconfigure the old master at its next INFO, and no sooner than after 8 s.
    private static final long SENTINEL_DEMOTION_MILLIS = 20_000;

    private static final long CLUSTER_FAILOVER_MILLIS = 2000;

    /// The default `shutdown-timeout`, for which a stopping master waits for a replica to catch up.
    private static final long SHUTDOWN_MILLIS = 10_000;

    /// A hook may pause writes for this long before its failover, so that the replica catches up.
    private static final long MAX_STALL_MILLIS = 2000;

    private final Container container;
    private final ServerConfig config;
    private final Assumptions assumptions;
    private final String setName;
    private final Observations observations;
    private final Notices notices;
    private final Set<String> ports = new HashSet<>();
    private final List<Flaw> flaws = new ArrayList<>();
    private Optional<String> hookFailure = Optional.empty();
    private boolean hasUnknownProbe;
    private Optional<FailoverRequest> failoverRequest = Optional.empty();

    LifecycleReader(
            Container container,
            ServerConfig config,
            Assumptions assumptions,
            String setName,
            Observations observations,
            Notices notices) {
        this.setName = setName;
        this.observations = observations;
        this.container = container;
        this.config = config;
        this.assumptions = assumptions;
        this.notices = notices;
        config.get("port", "6379").ifPresent(ports::add);
        config.get("tls-port", "6379").filter(_ -> config.has("tls-port")).ifPresent(ports::add);
        List<Field> declaredPorts = container.spec().get("ports").items();
        if (config.inexactReason().isPresent() && !declaredPorts.isEmpty())
            ports.add(declaredPorts.getFirst().get("containerPort").text());
    }

    /// True if [#probe] has left out a probe because it cannot be interpreted.
    boolean hasUnknownProbe() {
        return hasUnknownProbe;
    }

    Optional<ProbeSpec> probe(String name) {
        Field field = container.spec().get(name);
        if (!field.isPresent()) return Optional.empty();
        Field command = field.get("exec", "command");
        Optional<String> obstacle =
                command.isPresent()
                        ? container.whyCannotRun(container.probeCommand(command))
                        : Optional.empty();
        if (obstacle.isPresent()) {
            hasUnknownProbe = true;
            flaws.add(
                    Flaw.certain(
                            "the probe %s never passes, because %s."
                                    .formatted(field, obstacle.get())));
            return Optional.empty();
        }
        Set<Phase> mayPass = EnumSet.allOf(Phase.class);
        Set<Phase> mayFail = EnumSet.noneOf(Phase.class);
        boolean needsReply;
        var served = new ProbedServer();
        try {
            needsReply = interpretProbe(field, served, mayPass, mayFail);
        } catch (UnsupportedScriptException e) {
            Optional<String> check = assumptions.get(name);
            Set<Phase> observed =
                    observations.failingPhases().get(Observations.probeKey(setName, name));
            if (observed == null && check.isEmpty()) {
                hasUnknownProbe = true;
                notices.doubt(
                        "%s cannot be interpreted, because %s. Provide what is missing, or state when it passes: --assume %s=tcp (once the port is open), responds (on any reply), ping (once the data is loaded) or synced (once a replica's link is up too).%s",
                        field, e.reason(), name, adviceToRun());
                return Optional.empty();
            }
            if (observed == null)
                notices.assumption(
                        "--assume says that the %s is of the kind '%s'.", name, check.get());
            mayFail = observed == null ? ProbeSpec.failingPhases(check.get()) : observed;
            mayPass = EnumSet.allOf(Phase.class);
            mayPass.removeAll(mayFail);
            needsReply = observed != null || !check.get().equals("tcp");
        }
        return Optional.of(
                new ProbeSpec(
                        name,
                        needsReply,
                        mayPass,
                        mayFail,
                        field.get("initialDelaySeconds").number(0),
                        positive(field.get("periodSeconds"), 10),
                        Math.clamp(
                                served.timeLimitMillis() / 1000,
                                1,
                                positive(field.get("timeoutSeconds"), 1)),
                        positive(field.get("failureThreshold"), 3),
                        positive(field.get("successThreshold"), 1)));
    }

    private String adviceToRun() {
        return observations.wasRun() ? "" : " Or add --run-scripts, which runs it in a sandbox.";
    }

    /// Kubernetes replaces 0 by the default.
    private static int positive(Field field, int defaultValue) {
        return field.number(0) == 0 ? defaultValue : field.number(0);
    }

    /// A script may remember an earlier success in a file. So each state is tried in a new
    /// container, in one that has passed through the states before it, and in one that has served.
    ///
    /// @return whether the probe needs a reply
    private boolean interpretProbe(
            Field probe, ProbedServer served, Set<Phase> mayPass, Set<Phase> mayFail) {
        if (probe.get("tcpSocket").isPresent()) {
            requireServerPort(portNumber(probe.get("tcpSocket", "port").text()));
            return false;
        }
        if (!probe.get("exec").isPresent())
            throw new UnsupportedScriptException("it asks another program than Redis");
        List<String> command = container.probeCommand(probe.get("exec", "command"));
        mayPass.clear();
        var restarted = new ProbedServer();
        served.passes(command, ServerState.MASTER);
        for (ServerState state : ServerState.values()) {
            (new ProbedServer().passes(command, state) ? mayPass : mayFail).add(state.phase());
            (restarted.passes(command, state) ? mayPass : mayFail).add(state.phase());
            if (!served.passes(command, state)) mayFail.add(state.phase());
        }
        if (served.timeLimitMillis() < 1000)
            throw UnsupportedScriptException.uses("a timeout below one second");
        if (mayFail.contains(Phase.SERVING))
            throw new UnsupportedScriptException("it would fail on a healthy server");
        return served.wasAsked;
    }

    private String portNumber(String nameOrNumber) {
        return container.spec().get("ports").items().stream()
                .filter(port -> port.get("name").text("").equals(nameOrNumber))
                .map(port -> port.get("containerPort").text())
                .findFirst()
                .orElse(nameOrNumber);
    }

    private void requireServerPort(String port) {
        if (!ports.contains(UnknownText.requireKnown(port)))
            throw new UnsupportedScriptException(
                    "it asks port %s, which is not the server's"
                            .formatted(UnknownText.excerpt(port)));
    }

    /// Returns the probes that [#probe] has found unable to run.
    List<Flaw> flaws() {
        return flaws;
    }

    /// Returns a clause if [#preStop] has found that the hook cannot run.
    Optional<String> hookFailure() {
        return hookFailure;
    }

    /// Returns the command that [#preStop] has found in the hook.
    Optional<FailoverRequest> failoverRequest() {
        return failoverRequest;
    }

    /// @param hasLingeringSentinel whether a Sentinel in this pod keeps running during the hook
    PreStop preStop(int gracePeriodSeconds, boolean hasLingeringSentinel) {
        Field hook = container.spec().get("lifecycle", "preStop");
        Field command = hook.get("exec", "command");
        hookFailure =
                command.isPresent() ? container.whyCannotRun(command.texts()) : Optional.empty();
        PreStop observed = observations.hooks().getOrDefault(setName, PreStop.UNKNOWN);
        try {
            if (hookFailure.isPresent()) return onSigterm(gracePeriodSeconds * 1000L);
            PreStop effect =
                    interpretPreStop(hook, gracePeriodSeconds * 1000L, hasLingeringSentinel);
            // One good run does not refute a fault that the model shows, but a bad run counts.
            return effect == PreStop.FAILOVER && observed != PreStop.UNKNOWN ? observed : effect;
        } catch (UnsupportedScriptException e) {
            boolean isTrusted = container.image().hasShellTools() && !config.stopsWith("failover");
            if (observed != PreStop.UNKNOWN && isTrusted) return observed;
            Optional<String> assumed = assumptions.get("preStop");
            if (assumed.isEmpty()) {
                notices.doubt(
                        "%s cannot be interpreted, because %s. Provide what is missing, or state what it does: --assume preStop=failover (a master hands over without losing writes, and waits for that) or preStop=none.%s",
                        hook, e.reason(), adviceToRun());
                return PreStop.UNKNOWN;
            }
            notices.assumption("--assume says that preStop is '%s'.", assumed.get());
            return assumed.get().equals("failover") ? PreStop.FAILOVER : PreStop.NO_FAILOVER;
        }
    }

    /// All pods of a StatefulSet have the same hook, so it must also be harmless on a replica.
    private PreStop interpretPreStop(Field hook, long graceMillis, boolean hasLingeringSentinel) {
        if (!hook.isPresent() || hook.get("sleep").isPresent())
            return onSigterm(graceMillis - 1000L * hook.get("sleep", "seconds").number(0));
        if (!hook.get("exec").isPresent())
            throw new UnsupportedScriptException("it asks another program than Redis");
        List<String> command = hook.get("exec", "command").texts();
        var master = new StoppingServer(ServerState.MASTER);
        master.execute(command);
        // A probe that lacks a program shows at once, but a hook fails unnoticed.
        if (master.usesShellTools() && !container.image().hasShellTools())
            throw new UnsupportedScriptException(
                    "the input does not show that the image %s has the programs that it uses"
                            .formatted(container.image()));
        PreStop effect = effectOnMaster(master, graceMillis, hasLingeringSentinel);
        if (effect != PreStop.FAILOVER && effect != PreStop.UNAWAITED_FAILOVER) return effect;
        if (master.stallMillisUntil(Math.min(graceMillis, master.elapsedMillis()))
                > MAX_STALL_MILLIS) return PreStop.STALLED_FAILOVER;
        return failsOverOnReplica(command, graceMillis) ? PreStop.FAILOVER_ON_REPLICA : effect;
    }

    private PreStop effectOnMaster(
            StoppingServer master, long graceMillis, boolean hasLingeringSentinel) {
        long endMillis = Math.min(graceMillis, master.elapsedMillis());
        if (master.promotedAtMillis > graceMillis) return onSigterm(graceMillis - endMillis);
        failoverRequest = master.request;
        // Writes that a pause has held back run on the old master as soon as the pause ends.
        boolean isViaSentinel = failoverRequest.orElseThrow() instanceof FailoverRequest.ToSentinel;
        // A server below a shell gets no SIGTERM, and runs until the grace period is over.
        boolean outlivesHook = config.inexactReason().isEmpty() && !config.isFirstProcess();
        long stopMillis = outlivesHook ? graceMillis : endMillis;
        if (master.losesWrites || (isViaSentinel && master.pausedUntilMillis < stopMillis))
            return PreStop.LOSSY_FAILOVER;
        if (master.asksOwnSentinel && !hasLingeringSentinel)
            throw new UnsupportedScriptException(
                    "the Sentinel that it asks has no preStop hook, and so stops during the failover");
        return endMillis >= master.promotedAtMillis ? PreStop.FAILOVER : PreStop.UNAWAITED_FAILOVER;
    }

    private boolean failsOverOnReplica(List<String> command, long graceMillis) {
        var replica = new StoppingServer(ServerState.REPLICATING);
        try {
            replica.execute(command);
        } catch (UnsupportedScriptException e) {
            if (replica.request.isEmpty())
                throw new UnsupportedScriptException("on a replica " + e.reason());
        }
        return replica.requestedAtMillis <= graceMillis;
    }

    /// Valkey 9 can hand a cluster master's slots over by itself.
    private PreStop onSigterm(long remainingMillis) {
        if (!config.is("cluster-enabled", "yes") || !config.stopsWith("failover"))
            return PreStop.NO_FAILOVER;
        // With `safe`, a master that has slots refuses to stop, before it would hand over.
        if (config.stopsWith("safe") && !config.stopsWith("force")) return PreStop.NO_FAILOVER;
        if (container.image().majorVersion().isEmpty())
            throw new UnsupportedScriptException(
                    "shutdown-on-sigterm failover needs Valkey 9, and the image %s does not show its version"
                            .formatted(container.image()));
        if (!config.isFirstProcess())
            throw new UnsupportedScriptException(
                    "shutdown-on-sigterm failover needs the server to be process 1, which alone gets SIGTERM, and the container's command is not seen to start it with exec");
        long waitMillis =
                1000 * config.configuration().getLong("shutdown-timeout", SHUTDOWN_MILLIS / 1000);
        return remainingMillis >= Math.min(waitMillis, SHUTDOWN_MILLIS) + CLUSTER_FAILOVER_MILLIS
                ? PreStop.FAILOVER_ON_SIGTERM
                : PreStop.UNAWAITED_FAILOVER;
    }

    private CliCall parseCall(List<String> arguments, Map<String, String> environment) {
        if (!CliCall.isCli(arguments.getFirst()))
            throw UnsupportedScriptException.uses(arguments.getFirst());
        CliCall call = CliCall.parse(arguments, environment, container.image().isValkey());
        if (config.renames(call.command().getFirst()))
            throw UnsupportedScriptException.uses(
                    "the renamed command " + call.command().getFirst());
        if (config.is("tls-port", call.port()) && !call.usesTls())
            throw new UnsupportedScriptException("it asks the TLS port without --tls");
        return call;
    }

    /// If a script provides the settings, only a missing password is certainly wrong.
    private boolean isRefused(CliCall call) {
        Configuration server = config.configuration();
        boolean isGuess = config.inexactReason().isPresent();
        boolean hasPassword = !call.login().password().isEmpty();
        if (isGuess
                && !hasPassword
                && container.environment().keySet().stream()
                        .anyMatch(name -> name.matches("(REDIS|VALKEY)_PASSWORD.*"))) return true;
        if (server.values().containsKey("aclfile")) return !hasPassword;
        if (isGuess && hasPassword && !assumptions.trustsScripts()) return false;
        Login.Access access = call.login().mayRun(server, List.of(call.aclName()));
        if (access == Login.Access.UNKNOWN && !isGuess)
            throw new UnsupportedScriptException(
                    "the input does not show that its password is the server's, and may run "
                            + call.aclName());
        return access == Login.Access.DENIED;
    }

    private ProgramResult askLocalServer(CliCall call, ServerState state) {
        if (!call.isLocal()) throw new UnsupportedScriptException("it asks another server");
        requireServerPort(call.port());
        if (!call.host().equals(Container.SELF)
                && config.has("bind")
                && config.get("bind", "").isEmpty()
                && !config.configuration()
                        .get("bind", "")
                        .matches(".*(\\*|0\\.0\\.0\\.0|127\\.0\\.0\\.1).*"))
            throw new UnsupportedScriptException(
                    "it asks localhost, to which the server may not bind");
        if (isRefused(call)) return call.print("-NOAUTH Authentication required.");
        return call.print(
                ServerReplies.of(
                        call.command(), state, !config.is("replica-serve-stale-data", "no")));
    }

    private final class ProbedServer extends ContainerHost {

        private ServerState state = ServerState.MASTER;
        private boolean wasAsked;

        ProbedServer() {
            super(container);
        }

        boolean passes(List<String> command, ServerState newState) {
            state = newState;
            int status = execute(command);
            if (elapsedMillis() > 0) throw UnsupportedScriptException.uses("sleep");
            return status == 0;
        }

        @Override
        ProgramResult runOther(List<String> arguments, Map<String, String> environment) {
            wasAsked = true;
            return askLocalServer(parseCall(arguments, environment), state);
        }
    }

    /// A master with one replica, or that replica. A master becomes a replica itself when a
    /// failover completes.
    private final class StoppingServer extends ContainerHost {

        private final ServerState initialState;
        private Optional<FailoverRequest> request = Optional.empty();
        private long requestedAtMillis = Long.MAX_VALUE;
        private long promotedAtMillis = Long.MAX_VALUE;
        private long demotedAtMillis = Long.MAX_VALUE;
        private long pausedAtMillis;
        private long pausedUntilMillis;
        private long earlierStallMillis;
        private boolean pausesReads;
        private boolean losesWrites;
        private boolean asksOwnSentinel;

        StoppingServer(ServerState initialState) {
            super(container);
            this.initialState = initialState;
        }

        /// Returns for how long writes were paused before this time, with no failover under way.
        long stallMillisUntil(long millis) {
            long endMillis = Math.min(Math.min(millis, requestedAtMillis), pausedUntilMillis);
            return earlierStallMillis + Math.max(0, endMillis - pausedAtMillis);
        }

        @Override
        ProgramResult runOther(List<String> arguments, Map<String, String> environment) {
            CliCall call = parseCall(arguments, environment);
            String command = String.join(" ", call.command());
            if (command.matches("sentinel failover \\S+") && !ports.contains(call.port()))
                return failOverBySentinel(call, arguments.getLast());
            if (call.isLocal() && pausesReads)
                sleep(Math.max(0, pausedUntilMillis - elapsedMillis()));
            if (isRefused(call)) return call.print("-NOAUTH Authentication required.");
            if (command.matches("cluster failover( force| takeover)?"))
                return failOverInCluster(call);
            if (call.isLocal() && command.matches("client pause \\d{1,9}( write| all)?"))
                return pause(call);
            return askLocalServer(
                    call,
                    elapsedMillis() >= demotedAtMillis ? ServerState.REPLICATING : initialState);
        }

        private ProgramResult failOverBySentinel(CliCall call, String masterName) {
            asksOwnSentinel |= call.isLocal();
            losesWrites |= pausedUntilMillis <= elapsedMillis();
            // A pause also holds back the Sentinels' commands.
            start(
                    new FailoverRequest.ToSentinel(masterName, call.port(), call.login()),
                    SENTINEL_PROMOTION_MILLIS,
                    Math.max(SENTINEL_DEMOTION_MILLIS, pausedUntilMillis - elapsedMillis() + 1));
            return call.print("OK");
        }

        private ProgramResult failOverInCluster(CliCall call) {
            requireServerPort(call.port());
            if (!call.isLocal() && !call.host().equals(ServerReplies.PEER_ADDRESS))
                throw new UnsupportedScriptException("it may not ask a member of this shard");
            boolean asksMaster = call.isLocal() == initialState.isMaster();
            if (asksMaster) return call.print("-ERR You should send CLUSTER FAILOVER to a replica");
            losesWrites |= call.command().size() > 2;
            start(
                    new FailoverRequest.ToReplica(),
                    CLUSTER_FAILOVER_MILLIS,
                    CLUSTER_FAILOVER_MILLIS);
            return call.print("OK");
        }

        /// Like the server, this never shortens a pause.
        private ProgramResult pause(CliCall call) {
            requireServerPort(call.port());
            earlierStallMillis = stallMillisUntil(elapsedMillis());
            pausedAtMillis = elapsedMillis();
            pausedUntilMillis =
                    Math.max(
                            pausedUntilMillis,
                            pausedAtMillis + Long.parseLong(call.command().get(2)));
            pausesReads = !call.command().getLast().equals("write");
            return call.print("OK");
        }

        private void start(FailoverRequest newRequest, long promotionMillis, long demotionMillis) {
            if (request.isPresent()) return;
            request = Optional.of(newRequest);
            requestedAtMillis = elapsedMillis();
            promotedAtMillis = requestedAtMillis + promotionMillis;
            demotedAtMillis = requestedAtMillis + demotionMillis;
        }
    }
}
