package hearsay.simulations.testkit.group;

import hearsay.client.connection.Reply;
import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.fault.ClientFaultSyntax;
import hearsay.simulations.faults.fault.InvalidFaultException;
import hearsay.simulations.faults.fault.LiveTargetResolver;
import hearsay.simulations.faults.fault.TargetSelector.Role;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.NoHits;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.junit.WriteLoss;
import hearsay.simulations.reply.ReplyTree;
import hearsay.simulations.testkit.hosting.ClientFaultStatus;
import hearsay.simulations.testkit.hosting.ClientKeys;
import hearsay.simulations.testkit.hosting.ClusterGroup;
import hearsay.simulations.testkit.hosting.CommandRecord;
import hearsay.simulations.testkit.hosting.CountedFaults;
import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.Launching;
import hearsay.simulations.testkit.hosting.NodeGroup;
import hearsay.simulations.testkit.hosting.ProtocolRecording;
import hearsay.simulations.testkit.hosting.TestDoubt;
import hearsay.simulations.testkit.hosting.TimedOut;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A group of related processes, and the operations common to all kinds of group. A [Backend] runs
/// the processes, in real or in virtual time.
public abstract class Group
        implements NodeGroup,
                CountedFaults,
                ProtocolRecording.Source,
                FaultWatch.Source,
                Launching.Source {

    /// Matches the commands with which a test can cause a failover.
    private static final Pattern DISRUPTIVE_COMMAND =
            Pattern.compile(
                    "(?i)((cluster|sentinel) )?failover|shutdown|replicaof|slaveof|debug|client pause");

    private final Backend backend;
    private final List<GroupNode> nodes;
    private final GroupClientFaults clientFaults;
    private final OperatorConnections operator;
    private final CutConnections cuts;
    private final GroupDoubts doubts;
    private final NodeFaultWatches watches;
    private final List<WriteLoss> writeLosses = new CopyOnWriteArrayList<>();

    /// The masters that an ordered failover has promoted, until the test waits for that failover or
    /// does something that may cause the next one.
    private final Set<Integer> unawaitedMasters = new ConcurrentSkipListSet<>();

    private volatile @Nullable GroupNemesis nemesis;
    private @Nullable LiveTestbed testbed;
    private volatile @Nullable GroupRecording recording;
    private volatile @Nullable EarlierEvents earlierEvents;
    private final AtomicLong actionCount = new AtomicLong();
    private volatile boolean isTestOfNodes;
    private boolean dirty;

    Group(Backend backend) {
        this.backend = backend;
        nodes = List.copyOf(backend.nodes());
        clientFaults = new GroupClientFaults(backend.clientFaults(), backend.eventLog());
        operator = backend.openOperator();
        cuts = new CutConnections(nodes);
        watches =
                new NodeFaultWatches(
                        backend,
                        this::shardOf,
                        port -> sentinels().stream().anyMatch(node -> node.port() == port));
        doubts = new GroupDoubts(clientFaults.log(), watches);
    }

    private int shardOf(GroupNode node) {
        return this instanceof ClusterGroup ? snapshot(node).master().orElse(node).port() : 0;
    }

    NodeFaultWatches watches() {
        return watches;
    }

    /// Returns whether all running nodes agree on the roles and every replica is in sync.
    public abstract boolean isHealthy();

    /// Records the currently agreed roles as the baseline for detecting a failover.
    abstract void recordBaseline();

    abstract void forgetBaseline();

    /// Crashes a master and waits until a replica has replaced it, unless one already has.
    ///
    /// @param master the master's snapshot from the time when it served
    /// @param crash kills it; to be run exactly once
    /// @return the new master
    abstract GroupNode replaceMaster(LiveTargetResolver.Node<GroupNode> master, Runnable crash);

    /// Waits until an ordered failover has replaced the master of a slot, and returns the new one.
    public abstract int awaitOrderedFailover(int slot, int oldMaster);

    /// Lets the nemesis reach the nodes.
    public synchronized void setTestbed(LiveTestbed liveTestbed) {
        testbed = liveTestbed;
    }

    /// Returns the nodes as a nemesis sees them, for a caller that has its own.
    public synchronized LiveTestbed testbed() {
        return Objects.requireNonNull(testbed);
    }

    /// Returns the injector of the faults of the scenario language, until the group is renewed.
    public synchronized GroupNemesis nemesis() {
        if (nemesis == null) nemesis = new GroupNemesis(testbed(), backend, watches);
        disturb();
        return nemesis;
    }

    @Override
    public TextFault inject(String line) {
        try {
            return nemesis().inject(FaultRequest.parse(line));
        } catch (InvalidFaultException e) {
            throw new IllegalArgumentException(
                    "'%s': %s: %s".formatted(line, e.field(), e.getMessage()), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while injecting '%s'".formatted(line), e);
        }
    }

    @Override
    public void awaitHits(TextFault fault, long hits, Duration timeout) {
        await(
                () -> fault.hits() >= hits,
                timeout,
                "'%s' has hit %s times".formatted(fault.text(), hits));
    }

    @Override
    public ProtocolRecording recordProtocol() {
        markAsTestOfNodes();
        var current = recording;
        if (current == null)
            current = new GroupRecording(this, Objects.requireNonNull(earlierEvents));
        recording = current;
        return current;
    }

    /// Returns the number of faults and commands with which this test has acted on the nodes.
    long actionCount() {
        return actionCount.get();
    }

    private void beginTest() {
        backend.resetEventLog();
        actionCount.set(0);
        isTestOfNodes = false;
        var previous = earlierEvents;
        if (previous != null) previous.stop();
        earlierEvents = new EarlierEvents(backend);
    }

    private void closeRecording() {
        var current = recording;
        if (current != null) current.close();
        recording = null;
    }

    private void closeNemesis() {
        var injector = nemesis;
        if (injector != null) injector.close();
        nemesis = null;
    }

    /// Lets the next wait for a failover return this master at once.
    public void recordOrderedFailover(int newMasterPort) {
        unawaitedMasters.add(newMasterPort);
    }

    /// Makes the next wait for a failover ignore those that have been ordered so far.
    public void forgetOrderedFailovers() {
        unawaitedMasters.clear();
    }

    /// Records a command that the test sends with `call`.
    public void beforeCall(String... args) {
        if (args.length > 0) watches.onCall(args);
        beforeCommand(args);
    }

    /// Like [#forgetOrderedFailovers], if the test's command may cause another failover.
    void beforeCommand(String... args) {
        actionCount.incrementAndGet();
        String start = String.join(" ", Arrays.asList(args).subList(0, Math.min(2, args.length)));
        if (DISRUPTIVE_COMMAND.matcher(start).lookingAt()) forgetOrderedFailovers();
    }

    /// Returns the current master if an ordered failover has promoted it and no wait has reported
    /// that yet. Otherwise waits for the next one.
    int awaitFailover(int currentMasterPort, IntSupplier awaitNext) {
        markAsTestOfNodes();
        boolean isOrdered =
                unawaitedMasters.contains(currentMasterPort)
                        && node(currentMasterPort).isResponsive();
        int port = isOrdered ? currentMasterPort : awaitNext.getAsInt();
        unawaitedMasters.remove(port);
        return port;
    }

    /// Describes the state of the group, one line per node.
    public String describeState() {
        var text = new StringBuilder();
        for (var node : nodes) {
            text.append(node.name()).append("  ");
            if (!node.isUp()) text.append("down");
            else text.append(node.isPaused() ? "paused, " : "").append(node.view());
            text.append('\n');
        }
        return text + describeDefaults();
    }

    List<GroupNode> sentinels() {
        return List.of();
    }

    /// Returns the masters, which together hold the group's data.
    List<GroupNode> masters() {
        return nodes.stream().filter(GroupNode::isMaster).toList();
    }

    /// Starts all nodes from scratch, and waits until the group is healthy.
    ///
    /// @throws IOException if a port is taken
    public void bootstrap() throws IOException {
        forgetBaseline();
        backend.install(this::isHealthy);
        awaitHealthy(TIMEOUT);
        beginTest();
    }

    public GroupNode node(int port) {
        for (var node : nodes) if (node.port() == port) return node;
        throw new IllegalArgumentException("no node of this group has port " + port);
    }

    public List<GroupNode> nodes() {
        return nodes;
    }

    public Backend backend() {
        return backend;
    }

    public OperatorConnections operator() {
        return operator;
    }

    void await(BooleanSupplier condition, String description) {
        await(condition, TIMEOUT, description);
    }

    void await(BooleanSupplier condition, Duration timeout, String description) {
        backend.await(condition, timeout, description, this::describeState);
    }

    /// @param obstacle finds the reason for a timeout, with which its message then begins
    void await(
            BooleanSupplier condition,
            Duration timeout,
            String description,
            Supplier<Optional<String>> obstacle) {
        try {
            await(condition, timeout, description);
        } catch (TimedOut timedOut) {
            throw obstacle.get().map(timedOut::withReason).orElse(timedOut);
        }
    }

    /// Returns the facts that decide whether a master can be replaced.
    abstract FailoverConditions failoverConditions(GroupNode master);

    /// Returns the masters that the group relies on, including those that are down.
    abstract List<GroupNode> slotOwners();

    /// Returns the most serious reason why the group is not healthy, if one is evident.
    Optional<String> findHealthObstacle() {
        if (nodes.stream().noneMatch(GroupNode::isResponsive))
            return Optional.of("every node is down or paused");
        for (var master : slotOwners())
            if (!master.isResponsive())
                return Optional.of(
                        "%s is %s, and %s"
                                .formatted(
                                        master.port(),
                                        master.isUp() ? "paused" : "down",
                                        failoverConditions(master).describeObstacle()));
        return findCut();
    }

    Optional<String> findCut() {
        var running = nodes.stream().filter(GroupNode::isResponsive).toList();
        for (var from : running)
            for (var to : running)
                if (isCut(from, to))
                    return Optional.of("%s is cut off from %s".formatted(from.port(), to.port()));
        return Optional.empty();
    }

    boolean isCut(GroupNode one, GroupNode other) {
        return one.port() != other.port()
                && (backend.isCut(one.port(), other.port())
                        || backend.isCut(other.port(), one.port()));
    }

    /// Returns the largest number of running voters that one running candidate can reach.
    int countReachable(List<GroupNode> candidates, List<GroupNode> voters) {
        long most = 0;
        for (var candidate : candidates) {
            if (!candidate.isResponsive()) continue;
            var reachable =
                    voters.stream()
                            .filter(voter -> voter.isResponsive() && !isCut(candidate, voter));
            most = Math.max(most, reachable.count());
        }
        return (int) most;
    }

    void log(String source, String text) {
        backend.eventLog().append(source, text);
    }

    /// Records that the test changed more than keys, so the next test gets a fresh group.
    public void disturb() {
        dirty = true;
        actionCount.incrementAndGet();
    }

    @Override
    public int[] ports() {
        return nodes.stream().mapToInt(GroupNode::port).toArray();
    }

    @Override
    public int[] select(String target) {
        var targets =
                new LiveTargetResolver<>(
                        nodes.stream().map(this::snapshot).toList(), backend.random());
        return targets.select(LiveTargetResolver.parse(List.of(target))).stream()
                .mapToInt(GroupNode::port)
                .toArray();
    }

    /// Returns a node's current role. The role of a node that is down is as its peers know it.
    public abstract LiveTargetResolver.Node<GroupNode> snapshot(GroupNode node);

    static LiveTargetResolver.Node<GroupNode> snapshot(
            GroupNode node, Role role, Optional<GroupNode> master, SlotSet slots, long epoch) {
        var view = node.view();
        return new LiveTargetResolver.Node<>(
                node,
                GroupNode.HOST,
                node.port(),
                node.id().hex(),
                role,
                master,
                slots,
                epoch,
                view == null ? -1 : view.offset(),
                node.isResponsive(),
                "");
    }

    @Override
    public boolean isUp(int port) {
        return testbed().processes().isUp(node(port).port());
    }

    @Override
    public boolean isPaused(int port) {
        return testbed().processes().isPaused(node(port).port());
    }

    @Override
    public boolean isMaster(int port) {
        return node(port).isMaster();
    }

    @Override
    public Object[] call(int port, String... args) {
        List<String> command = List.of(args);
        backend.checkCommand(port, command);
        beforeCall(args);
        Supplier<Reply> send = () -> backend.asClientSees(command, operator.call(node(port), args));
        return ReplyTree.of(backend.eventLog().recordCall(port, command, send));
    }

    @Override
    public Optional<Launching.Launched> launched() {
        return backend.launched();
    }

    @Override
    public void markAsTestOfNodes() {
        isTestOfNodes = true;
    }

    @Override
    public @Nullable ClientKeys clientKeys() {
        return backend.clientKeys();
    }

    @Override
    public void kill(int port) {
        nemesis().control().kill(port);
    }

    @Override
    public void restart(int port) {
        if (!isUp(port)) nemesis().control().start(port);
    }

    @Override
    public void pause(int port) {
        requireUp(port);
        nemesis().control().pause(port);
    }

    @Override
    public void resume(int port) {
        if (isPaused(port)) nemesis().control().resume(port);
    }

    // The operations from which the group's testbed builds the faults above.

    public void killProcess(int port) {
        disturb();
        cuts.update();
        unawaitedMasters.remove(port);
        log(node(port).name(), "--- killed");
        watches.onKilled(port);
        backend.kill(port);
        operator.disconnect(node(port));
    }

    public void startProcess(int port) {
        log(node(port).name(), "--- restarted");
        backend.flushEvents();
        backend.restart(port);
    }

    public void pauseProcess(int port) {
        disturb();
        unawaitedMasters.remove(port);
        log(node(port).name(), "--- paused");
        backend.pause(port);
    }

    public void resumeProcess(int port) {
        log(node(port).name(), "--- resumed");
        backend.resume(port);
        watches.onResumed(port);
    }

    @Override
    public void partition(int[]... groups) {
        var _ = countedPartition(groups);
    }

    @Override
    public LongSupplier countedPartition(int[]... groups) {
        log("net", "--- partition " + Arrays.deepToString(groups));
        var sides =
                Arrays.stream(groups).map(group -> Arrays.stream(group).boxed().toList()).toList();
        return nemesis().control().partition(sides, false).hits();
    }

    /// Cuts a route, and counts the connections on it.
    public Effect cut(Route route) {
        disturb();
        forgetOrderedFailovers();
        Runnable undo = backend.cut(route);
        var cut = cuts.add(route);
        return new Effect(
                () -> {
                    cut.end();
                    undo.run();
                },
                cut::count,
                NoHits.NO_CONNECTION);
    }

    @Override
    public WriteLoss loseWrites(int masterPort) {
        disturb();
        forgetOrderedFailovers();
        var loss = new HostedWriteLoss(this, node(masterPort));
        writeLosses.add(loss);
        return loss;
    }

    @Override
    public long addClientFault(String keyword, Map<String, String> options, int... ports) {
        var nodePorts = new TreeSet<Integer>();
        for (int port : ports) nodePorts.add(node(port).port());
        var rule = ClientFaultSyntax.parse(keyword, options);
        // Asking a Sentinel for the master is part of a library's handshake.
        if (rule.action().isOnCommands()
                && rule.filter().commands().isEmpty()
                && (ports.length == 0 || nodePorts.size() == nodes.size())
                && !sentinels().isEmpty()) {
            nodes.forEach(node -> nodePorts.add(node.port()));
            sentinels().forEach(node -> nodePorts.remove(node.port()));
        }
        long id = clientFaults.add(keyword, options, nodePorts);
        // A held command could otherwise run during the next test.
        disturb();
        return id;
    }

    @Override
    public boolean removeClientFault(long id) {
        return clientFaults.remove(id);
    }

    @Override
    public List<ClientFaultStatus> clientFaults() {
        return clientFaults.armed();
    }

    @Override
    public ClientFaultStatus clientFault(long id) {
        return clientFaults.get(id);
    }

    @Override
    public List<ClientFaultStatus> unappliedClientFaults() {
        return clientFaults.all().stream().filter(fault -> fault.applied() == 0).toList();
    }

    @Override
    public void awaitClientFault(long id, long applied, Duration timeout) {
        await(
                () -> clientFault(id).applied() >= applied,
                timeout,
                "'%s' has hit %s times".formatted(clientFault(id).text(), applied));
    }

    @Override
    public void startCommandLog(int capacity) {
        clientFaults.log().start(capacity);
    }

    @Override
    public void stopCommandLog() {
        clientFaults.log().stop();
    }

    @Override
    public List<CommandRecord> commands(Map<String, String> filter) {
        return clientFaults.commands(filter);
    }

    @Override
    public int executions(Map<String, String> filter) {
        int count = clientFaults.executions(filter);
        doubts.onCounted(ClientFaultSyntax.parseFilter(filter), count);
        return count;
    }

    @Override
    public FaultWatch watchClientFault(long id) {
        return new ClientFaultWatch(clientFaults.log().traffic().hitsOf(id));
    }

    @Override
    public FaultWatch watchNodes(String text, FaultWatch.Scope scope, int... ports) {
        return watches.start(text, scope, Arrays.stream(ports).boxed().toList());
    }

    @Override
    public boolean needsApplication(boolean isAddressGiven) {
        boolean assertsThroughKit = isTestOfNodes || watches.hasTestReadOutcome();
        // A client may also have got the address of a single node.
        return !assertsThroughKit || isAddressGiven || clientFaults.log().recentTotal() > 0;
    }

    @Override
    public List<TestDoubt> doubts(boolean needsApplication) {
        backend.flushEvents();
        List<TestDoubt> all = new ArrayList<>(doubts.list(needsApplication));
        all.addAll(clientFaults.doubts());
        return all;
    }

    @Override
    public String describeDefaults() {
        return backend.defaults().describe();
    }

    @Override
    public void heal() {
        log("net", "--- healed");
        var injector = nemesis;
        if (injector != null) injector.healAllButCrashes();
        clientFaults.removeAll();
        writeLosses.forEach(WriteLoss::cancel);
        writeLosses.clear();
        cuts.endAll();
        backend.heal();
        for (var node : nodes) if (node.isPaused()) resume(node.port());
    }

    @Override
    public void awaitHealthy(Duration timeout) {
        await(
                this::isHealthy,
                timeout,
                "all running nodes agree, and every replica is in sync",
                this::findHealthObstacle);
        recordBaseline();
        forgetOrderedFailovers();
    }

    @Override
    public void awaitReplicated(int masterPort, Duration timeout) {
        requireUp(masterPort);
        long masterOffset = backend.currentOffset(masterPort);
        var lagging = new ArrayList<>(replicas(masterPort));
        if (lagging.isEmpty()) return;
        await(
                () -> {
                    lagging.removeIf(replica -> hasReplicated(replica, masterOffset));
                    return lagging.isEmpty();
                },
                timeout,
                "every replica has replicated all writes to " + masterPort,
                () -> Optional.of(describeLag(lagging.getFirst(), node(masterPort))));
    }

    private static boolean hasReplicated(GroupNode replica, long offset) {
        var view = replica.view();
        return view != null && view.isInSync() && view.offset() >= offset;
    }

    private String describeLag(GroupNode replica, GroupNode master) {
        String subject = "the replica " + replica.port();
        if (replica.isPaused()) return subject + " is paused";
        return subject + (isCut(replica, master) ? " is cut off from its master" : " is behind");
    }

    @Override
    public int[] replicasOf(int masterPort) {
        return replicas(masterPort).stream().mapToInt(GroupNode::port).toArray();
    }

    private void requireUp(int port) {
        if (!isUp(port)) throw new IllegalStateException(node(port) + " is down");
    }

    /// Returns the running replicas of a master.
    abstract List<GroupNode> replicas(int masterPort);

    @Override
    public void awaitBlocked(int port, int clients, Duration timeout) {
        await(
                () -> {
                    var view = node(port).view();
                    return view != null && view.blockedClients() >= clients;
                },
                timeout,
                clients + " clients are blocked at " + port);
    }

    @Override
    public String eventLog() {
        return backend.eventLogText();
    }

    @Override
    public Object keys() {
        operator.leaveDatabases();
        return KeyspaceSnapshot.of(operator, masters());
    }

    @Override
    public void renew(@Nullable Object keys) {
        closeRecording();
        closeNemesis();
        clientFaults.reset();
        operator.leaveDatabases();
        if (dirty || !isHealthy()) {
            recreate();
        } else {
            for (var master : masters()) operator.callOrThrow(master, "FLUSHALL");
        }
        if (keys instanceof KeyspaceSnapshot snapshot && !snapshot.isEmpty()) {
            snapshot.restore(operator, this::ownerOf);
            for (var master : masters()) awaitReplicated(master.port(), TIMEOUT);
        }
        beginTest();
        doubts.reset();
        watches.reset(keys instanceof KeyspaceSnapshot restored && !restored.isEmpty());
    }

    /// Returns the node that owns a key.
    abstract GroupNode ownerOf(byte[] key);

    private void recreate() {
        heal();
        for (var node : nodes) {
            backend.kill(node.port());
            operator.disconnect(node);
        }
        dirty = false;
        try {
            bootstrap();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        closeRecording();
        closeNemesis();
        operator.close();
        backend.close();
    }
}
