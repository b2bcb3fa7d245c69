package hearsay.simulations.testkit.group;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.Flag;
import hearsay.node.fault.ApplicationTraffic;
import hearsay.node.fault.LoggedCommand;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.testkit.hosting.CommandRecord;
import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.TestDoubt;
import hearsay.simulations.testkit.hosting.TestDoubt.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The application's traffic that a fault on nodes, or between them, has affected. Thread-safe.
///
/// A fault has reached the application if it met its commands, broke its connections, or hit data
/// that it had written and that the test then read. The kernel refuses connections to a node that
/// is down, so nobody sees those attempts. They are assumed if the application was using the shard,
/// and a pass that rests only on that assumption gets a warning.
///
/// Only commands on [data][CommandPurpose#DATA] are evidence, because a library reconnects and
/// polls whenever it likes. An application that sends none only monitors the nodes, and then all
/// its commands count.
final class NodeFaultWatch implements FaultWatch {
    /// The commands whose result depends on traffic between nodes.
    private static final Set<String> BETWEEN_NODES =
            Set.of("wait", "waitaof", "publish", "spublish", "migrate");

    private static final Pattern UNAVAILABLE =
            Pattern.compile(
                    "\\b(MOVED|ASK|TRYAGAIN|CLUSTERDOWN|MASTERDOWN|READONLY|NOREPLICAS|LOADING|MISCONF|REDIRECT)\\b");

    private final Backend backend;
    private final String text;
    private final Scope scope;
    private final List<Integer> ports;
    private final List<Integer> formerMasters;
    private final ApplicationTraffic.Window window;
    private volatile long endMillis = Long.MAX_VALUE;

    /// The targets with their masters and replicas; outside a cluster, all nodes.
    private final List<Integer> shards;

    /// True if the fault may have changed something that the test had prepared.
    private final boolean followsSetUp;

    private final boolean hitsOnlyReplicas;
    private final IntPredicate isSentinel;
    private final BooleanSupplier hasAnyFaultReached;
    private volatile int commandsUntilEnd = Integer.MAX_VALUE;
    private volatile boolean hidesAttempts;
    private volatile boolean hasTestReadData;

    NodeFaultWatch(
            Backend backend,
            String text,
            Scope scope,
            List<Integer> ports,
            List<Integer> shards,
            IntPredicate isSentinel,
            boolean followsSetUp,
            BooleanSupplier hasAnyFaultReached) {
        this.backend = backend;
        this.text = text;
        this.scope = scope;
        this.ports = ports;
        this.shards = shards;
        this.isSentinel = isSentinel;
        this.followsSetUp = followsSetUp || !areTargetsResponsive();
        this.hasAnyFaultReached = hasAnyFaultReached;
        hidesAttempts =
                scope == Scope.OUTAGE
                        || (scope == Scope.PAUSE && !backend.seesCommandsDuringPause());
        formerMasters = mastersOf(backend);
        hitsOnlyReplicas =
                backend.nodes().stream()
                        .filter(node -> ports.contains(node.port()))
                        .allMatch(NodeFaultWatch::isReplica);
        window = backend.clientFaults().log().openWindow();
    }

    private static List<Integer> mastersOf(Backend backend) {
        return backend.nodes().stream().filter(GroupNode::isMaster).map(GroupNode::port).toList();
    }

    private static boolean isReplica(GroupNode node) {
        var view = node.view();
        return view != null && !view.isMaster() && !(view instanceof SentinelView);
    }

    synchronized void end() {
        endMillis = Math.min(endMillis, backend.clientFaults().log().nowMillis());
        commandsUntilEnd = Math.min(commandsUntilEnd, window.commandCount());
    }

    void onResumed(int port) {
        if (isPausing(port) && areTargetsResponsive()) end();
    }

    /// A paused node that is killed never reads what was sent to it.
    void onKilled(int port) {
        if (isPausing(port)) hidesAttempts = true;
    }

    void onDataCall() {
        hasTestReadData = true;
    }

    boolean hidesAttempts() {
        return hidesAttempts;
    }

    void logWaitingCommands() {
        if (!hidesAttempts)
            ports.stream().filter(this::isPausing).forEach(backend::logWaitingCommands);
    }

    private boolean isPausing(int port) {
        return scope == Scope.PAUSE && endMillis == Long.MAX_VALUE && ports.contains(port);
    }

    private boolean areTargetsResponsive() {
        return backend.nodes().stream()
                .filter(node -> ports.contains(node.port()))
                .allMatch(GroupNode::isResponsive);
    }

    private boolean isBetweenNodes() {
        return scope == Scope.BETWEEN_NODES || scope == Scope.BETWEEN_NODES_AND_CLIENTS;
    }

    @Override
    public List<String> connections() {
        Stream<String> open =
                window.connections().stream()
                        .filter(each ->
                                !isBetweenNodes()
                                        && scope != Scope.WRITES
                                        && ports.contains(each.node()))
                        .map(ApplicationTraffic.Connection::address);
        return Stream.concat(open, commands().stream().map(CommandRecord::address))
                .distinct()
                .toList();
    }

    @Override
    public List<CommandRecord> commands() {
        return window.commands().stream()
                .filter(this::isAffected)
                .map(GroupClientFaults::toRecord)
                .toList();
    }

    private boolean isAffected(LoggedCommand command) {
        if (command.faultId() == 0 && CommandPurpose.of(command) == CommandPurpose.HOUSEKEEPING)
            return false;
        boolean isRefused =
                command.outcome() == LoggedCommand.Outcome.REJECTED
                        && UNAVAILABLE.matcher(command.reply()).find();
        boolean isTarget = ports.contains(command.node());
        // A replaced master goes on redirecting after the fault has ended.
        if (command.timeMillis() > endMillis) return isRefused && isTarget;
        return isRefused
                || switch (scope) {
                    case PAUSE, OUTAGE, DISCONNECTION, NODES -> isTarget;
                    case WRITES -> isTarget && mayWrite(command.command());
                    case BETWEEN_NODES -> dependsOnOtherNodes(command);
                    case BETWEEN_NODES_AND_CLIENTS ->
                            dependsOnOtherNodes(command) || command.faultId() != 0;
                };
    }

    private boolean dependsOnOtherNodes(LoggedCommand command) {
        return BETWEEN_NODES.contains(command.command()) || !formerMasters.contains(command.node());
    }

    static boolean mayWrite(String name) {
        var command = Commands.table(ServerVersion.DEFAULT).findByFullName(name);
        return command == null || command.is(Flag.WRITE) || command.is(Flag.RUNS_SCRIPT);
    }

    @Override
    public boolean followsLastCommand() {
        return window.commandCount() == 0;
    }

    /// A library subscribes to the channels of Sentinels only to find the master.
    private boolean isData(LoggedCommand command) {
        return CommandPurpose.of(command) == CommandPurpose.DATA
                && !isSentinel.test(command.node());
    }

    /// Returns the test for the commands that count as use by the application.
    private Predicate<LoggedCommand> useFilter() {
        boolean usesData =
                window.mayFollow(this::isData) || window.commands().stream().anyMatch(this::isData);
        return command -> !usesData || isData(command);
    }

    private List<LoggedCommand> usesSince() {
        return window.commands().stream().filter(useFilter()).toList();
    }

    private Stream<LoggedCommand> commandsDuring() {
        return window.commands().stream().limit(commandsUntilEnd);
    }

    @Override
    public Optional<TestDoubt> doubt() {
        var log = backend.clientFaults().log();
        // A group that no application has used has a doubt of its own.
        if (!log.isRecording() || !log.traffic().wasUsed() || isBusy()) return Optional.empty();
        return findMiss().or(this::findWeakEvidence);
    }

    private Optional<TestDoubt> findMiss() {
        if (hasReachedApplication()) return Optional.empty();
        boolean isOnOtherShard =
                !isBetweenNodes()
                        && shards.size() < backend.nodes().size()
                        && !window.mayFollow(this::usesShard)
                        && window.commands().stream().noneMatch(this::usesShard);
        // It may be part of a larger failure, as when a test kills a majority one by one.
        if (isOnOtherShard && hasAnyFaultReached.getAsBoolean()) return Optional.empty();
        logWaitingCommands();
        if (hasReachedApplication() || hasMovedToOtherShards()) return Optional.empty();
        return Optional.of(explain(isOnOtherShard));
    }

    /// Returns whether the fault has met commands that do not count as use. The test may have
    /// waited for those, as for a reconnection or a health check.
    private boolean hasMetPossibleUse() {
        if (window.isFull()) return true;
        if (isBetweenNodes())
            return window.commands().stream().anyMatch(this::isAffected)
                    || (!followsLastCommand() && !mastersOf(backend).equals(formerMasters));
        if (scope == Scope.PAUSE && !hidesAttempts && mastersOf(backend).equals(formerMasters))
            return commandsDuring().anyMatch(command -> ports.contains(command.node()));
        return !followsLastCommand() && usesSince().isEmpty();
    }

    private Optional<TestDoubt> findWeakEvidence() {
        if (!hasReachedApplication())
            return hasMovedToOtherShards()
                    ? Optional.of(
                            doubt(
                                    Kind.IDLE_TARGET,
                                    "The application used only the other shards during '%s'."))
                    : Optional.empty();
        if (hasStayedOnReplacedMaster())
            return Optional.of(
                    doubt(
                            Kind.MISSED_FAULT,
                            "After '%s', the application used only the old master, which refused nothing. Wait until the group is healthy, and then use the application."));
        if (isDataChecked() || hasSubscriber()) return Optional.empty();
        if (hidesAttempts && usesSince().isEmpty())
            return Optional.of(
                    doubt(
                            Kind.UNSEEN_ATTEMPT,
                            "'%s' came after the last command that a node received. The nodes cannot see attempts during an outage, so assert that the application met the error."));
        if (!mastersOf(backend).equals(formerMasters)) return Optional.empty();
        if (hasHitUnusedReplicas())
            return Optional.of(
                    doubt(
                            Kind.IDLE_TARGET,
                            "'%s' hit only replicas, and nothing shows that the application read from them or waited for them."));
        if (scope == Scope.OUTAGE && precedesFirstUse() && areTargetsResponsive())
            return Optional.of(
                    doubt(
                            Kind.UNSEEN_ATTEMPT,
                            "'%s' ended before its nodes received their first command. The nodes cannot see attempts during an outage, so assert that the application met the error."));
        return Optional.empty();
    }

    /// After an ordered failover, Sentinels let the old master serve for some more seconds. A test
    /// that writes meanwhile and then reads the data itself is about exactly that.
    private boolean hasStayedOnReplacedMaster() {
        List<LoggedCommand> since = window.commands().stream().filter(this::isData).toList();
        return scope == Scope.NODES
                && backend.nodes().stream().anyMatch(node -> isSentinel.test(node.port()))
                && !formerMasters.containsAll(mastersOf(backend))
                && backend.nodes().stream()
                        .filter(node -> formerMasters.contains(node.port()))
                        .allMatch(GroupNode::isResponsive)
                && !since.isEmpty()
                && !(hasTestReadData
                        && since.stream().anyMatch(command -> mayWrite(command.command())))
                && since.stream()
                        .allMatch(command ->
                                formerMasters.contains(command.node())
                                        && command.outcome() == LoggedCommand.Outcome.EXECUTED);
    }

    /// A test that the other shards keep serving uses the target's shard only outside the fault.
    private boolean hasMovedToOtherShards() {
        List<LoggedCommand> since = usesSince();
        return !isBetweenNodes()
                && (window.mayFollow(this::usesShard) || since.stream().anyMatch(this::usesShard))
                && commandsDuring().anyMatch(command -> !usesShard(command) && isData(command));
    }

    private boolean hasHitUnusedReplicas() {
        return hitsOnlyReplicas
                && (scope == Scope.OUTAGE || scope == Scope.PAUSE)
                && !window.mayFollow(command -> ports.contains(command.node()) && isData(command))
                && usesSince().stream()
                        .noneMatch(command ->
                                isAffected(command) || BETWEEN_NODES.contains(command.command()));
    }

    private boolean precedesFirstUse() {
        return !followsSetUp && window.connections().isEmpty() && !window.mayFollow(_ -> true);
    }

    boolean hasReachedApplication() {
        if (isBusy()) return true;
        List<LoggedCommand> since = usesSince();
        List<LoggedCommand> during = commandsDuring().filter(useFilter()).toList();
        if (isBetweenNodes())
            return since.stream().anyMatch(this::isAffected)
                    || (!mastersOf(backend).equals(formerMasters)
                            && (!since.isEmpty() || isDataChecked()));
        if (during.stream().anyMatch(this::isAffected)) return true;
        if (hidesAttempts)
            return isOutcomeUsed(since) || hasBrokenConnection(since) || mayHaveTried(since);
        if (scope == Scope.PAUSE)
            return during.stream()
                            .anyMatch(
                                    command -> ports.contains(command.node()) || usesShard(command))
                    || hasDelayedHandshake(since)
                    || (hasSubscriber() && !connections().isEmpty())
                    || (!formerMasters.containsAll(mastersOf(backend)) && isOutcomeUsed(since));
        if (scope == Scope.DISCONNECTION)
            // The nodes are back, so an application that had recovered would have sent something.
            return (hasBrokenConnection(since) && (!since.isEmpty() || hasSubscriber()))
                    || (isOutcomeUsed(since) && !precedesFirstUse());
        return isOutcomeUsed(since);
    }

    /// Returns whether the application has sent more than the window can hold.
    private boolean isBusy() {
        return window.isFull() && !usesSince().isEmpty();
    }

    /// Returns whether a request came on a connection that was opened to a target while the fault
    /// lasted.
    private boolean hasDelayedHandshake(List<LoggedCommand> since) {
        var delayed =
                commandsDuring()
                        .filter(command -> ports.contains(command.node()))
                        .map(NodeFaultWatch::connectionOf)
                        .collect(Collectors.toCollection(HashSet::new));
        window.connections().forEach(delayed::remove);
        return since.stream().map(NodeFaultWatch::connectionOf).anyMatch(delayed::contains);
    }

    private static ApplicationTraffic.Connection connectionOf(LoggedCommand command) {
        return new ApplicationTraffic.Connection(command.node(), command.address());
    }

    /// Returns whether the application or its data met the state that the fault left behind. An
    /// application that only monitors the nodes may learn of that state from any of them.
    private boolean isOutcomeUsed(List<LoggedCommand> since) {
        return since.stream().anyMatch(this::usesShard)
                || (!since.isEmpty() && since.stream().noneMatch(this::isData))
                || isDataChecked();
    }

    private boolean isDataChecked() {
        return hasTestReadData
                && window.mayFollow(command -> usesShard(command) && mayWrite(command.command()));
    }

    /// A cluster client also keeps idle connections to the shards that it does not use.
    private boolean hasBrokenConnection(List<LoggedCommand> since) {
        return !connections().isEmpty() && (since.isEmpty() || window.mayFollow(this::usesShard));
    }

    private boolean mayHaveTried(List<LoggedCommand> since) {
        return since.isEmpty() ? !areTargetsResponsive() : window.mayFollow(this::usesShard);
    }

    private boolean hasSubscriber() {
        return window.mayFollow(command ->
                ports.contains(command.node()) && command.command().endsWith("subscribe"));
    }

    /// Published messages travel to all shards.
    private boolean usesShard(LoggedCommand command) {
        return shards.size() == backend.nodes().size()
                || command.command().equals("publish")
                || (shards.contains(command.node()) && isData(command));
    }

    private TestDoubt explain(boolean isOnOtherShard) {
        if (isOnOtherShard)
            return doubt(
                    Kind.OTHER_SHARD,
                    "'%s' hit a shard that received none of the application's reads and writes. Choose a target such as 'master of key K'.");
        if (hasMetPossibleUse())
            return doubt(Kind.POSSIBLE_USE, "'%s' met none of the application's reads and writes.");
        if (hidesAttempts)
            return doubt(
                    Kind.MISSED_FAULT,
                    "No node received a command from the application during or after '%s', and its attempts to connect meanwhile cannot be seen. Use the application once the nodes are back.");
        if (scope == Scope.DISCONNECTION && usesSince().isEmpty() && !connections().isEmpty())
            return doubt(
                    Kind.MISSED_FAULT,
                    "No node received a command from the application during or after '%s', and its use of a broken connection cannot be seen. Use the application until it has reconnected.");
        if (usesSince().isEmpty())
            return doubt(
                    Kind.MISSED_FAULT,
                    "No node received a command from the application during or after '%s'. Inject the fault before you use the application.");
        if (isBetweenNodes())
            return doubt(
                    Kind.BETWEEN_NODES,
                    "'%s' hit only the traffic between nodes, and the application noticed nothing. Use a client fault such as delay-reply or silence.");
        return doubt(
                Kind.MISSED_FAULT,
                "'%s' met none of the application's commands. Use the application before the fault and while it lasts.");
    }

    private TestDoubt doubt(Kind kind, String template) {
        String note =
                window.commands().stream().allMatch(useFilter())
                        ? ""
                        : " Commands without data, such as HELLO, INFO and PING, do not count, because libraries also send them unasked.";
        return kind.because(template.formatted(text) + note);
    }
}
