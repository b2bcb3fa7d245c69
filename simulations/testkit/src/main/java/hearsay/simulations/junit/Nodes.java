package hearsay.simulations.junit;

import hearsay.client.connection.Reply;
import hearsay.simulations.reply.ReplyTree;
import hearsay.simulations.testkit.hosting.CountedFaults;
import hearsay.simulations.testkit.hosting.FaultWatch;
import hearsay.simulations.testkit.hosting.Launching;
import hearsay.simulations.testkit.hosting.NodeGroup;
import hearsay.simulations.testkit.hosting.TestDoubt;
import hearsay.simulations.testkit.hosting.TimedOut;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The common type of [Cluster], [Sentinels], [ManagedPrimary] and [Redis]: running nodes, with
/// their faults and logs. The first three have more in common, which is in [NodeSet].
///
/// Each `await…` method fails with a [ClusterTimeout] after 30 seconds, or after the timeout that
/// it is given. In a [Simulated] test, that is virtual time.
public abstract class Nodes implements AutoCloseable {

    /// Longer timeouts are cut to this, so that a deadline in nanoseconds cannot overflow.
    private static final Duration MAX_TIMEOUT = Duration.ofDays(365);

    private final ApplicationLogin login;

    private final ExpectedFaults expectedFaults = new ExpectedFaults();
    private final Set<TestDoubt.Kind> acceptedDoubts = new CopyOnWriteArraySet<>();

    /// The doubts about the current test's use of the kit.
    private final Set<TestDoubt> usageDoubts = new CopyOnWriteArraySet<>();

    /// Whether the current test has asked for the address that a client needs.
    private volatile boolean isAddressGiven;

    /// Whether a client that outlives single tests may have the address.
    private volatile boolean isAddressShared;

    /// Whether the current test has sent or recorded commands.
    private volatile boolean hasUsedCommands;

    private @Nullable Tls tls;

    Nodes(ApplicationLogin login) {
        this.login = login;
    }

    /// Returns the credentials for an application under test.
    ApplicationLogin login() {
        return login;
    }

    abstract NodeGroup group();

    /// Returns all ports that these nodes occupy.
    int[] usedPorts() {
        return group().ports();
    }

    /// Returns the TLS configuration for clients of these nodes.
    ///
    /// @throws IllegalStateException if the nodes use plain TCP
    public synchronized Tls tls() {
        if (tls != null) return tls;
        var keys = group().clientKeys();
        if (keys == null)
            throw new IllegalStateException(
                    "these nodes use plain TCP: add tls = true to their annotation, or start them with Protection.TLS");
        tls = new Tls(keys);
        return tls;
    }

    boolean hasTls() {
        return group().clientKeys() != null;
    }

    /// Waits until all running nodes agree on the roles and suspect no running node, and every
    /// replica is in sync.
    ///
    /// @throws ClusterTimeout if that does not happen in time
    public void awaitHealthy() {
        awaitHealthyWithin(NodeGroup.TIMEOUT);
    }

    /// Like [#awaitHealthy()], with another timeout than 30 seconds.
    public void awaitHealthyWithin(Duration timeout) {
        translateTimeout(() -> group().awaitHealthy(checkTimeout(timeout)));
    }

    /// Arms a fault on the client connections of all nodes. It is in force when this method
    /// returns. Unless it is [optional][ClientFault#optional], the test fails if it never fires.
    ///
    /// @throws IllegalArgumentException if the fault is invalid
    /// @throws IllegalStateException if 100 faults are already armed
    public InjectedFault inject(ClientFault fault) {
        return injectAt(fault);
    }

    /// Injects a fault in the words of a scenario, such as `"clock-jump = all, by = 31s"` or
    /// `"full-disk = master, for = 2s"`. It is in force, and a failover or migration complete, when
    /// this method returns.
    ///
    /// @throws IllegalArgumentException if the fault is invalid, or not possible with these nodes
    /// @throws IllegalStateException if the state of a node does not allow it
    public NodeFault inject(String fault) {
        return new NodeFault((CountedFaults) group(), fault, expectedFaults);
    }

    InjectedFault injectAt(ClientFault fault, int... ports) {
        long id = group().addClientFault(fault.keyword(), fault.options(), ports);
        var injected = new InjectedFault(group(), id);
        // The counts of a fault from @BeforeAll are gone once the nodes have been renewed.
        LongSupplier hits =
                () ->
                        group().unappliedClientFaults().stream()
                                        .anyMatch(status -> status.id() == id)
                                ? 0
                                : 1;
        if (!fault.isOptional())
            expectedFaults
                    .add(
                            injected.toString(),
                            hits,
                            () ->
                                    "it hit nothing (matches: %s); check its matchers against recordCommands()"
                                            .formatted(injected.matched()))
                    .makeRequired();
        return injected;
    }

    /// Runs an action whose faults may have no effect, such as killing a node that may be down
    /// already. Otherwise that fails the test, which has not shown what it claims.
    public void optionally(Runnable action) {
        expectedFaults.optionally(action);
    }

    /// States that the current test intends what a doubt or warning describes, such as
    /// `other-shard`. Their messages end with the name. Other names, and other tests, are not
    /// affected.
    ///
    /// @throws IllegalArgumentException if the name is unknown
    public void acceptDoubt(String name) {
        acceptedDoubts.add(TestDoubt.Kind.parse(name));
    }

    /// Records that the test may pass the address of these nodes to a client, which then has to use
    /// it.
    void onAddressGiven() {
        isAddressGiven = true;
    }

    /// Begins to serve another test class or method.
    void onLeased(boolean hasApplicationAddress) {
        isAddressShared = hasApplicationAddress;
    }

    /// Begins a test. A client that has got the address before it, as in `@BeforeAll`, keeps it.
    void beginTest() {
        if (isAddressGiven) isAddressShared = true;
        isAddressGiven = false;
        hasUsedCommands = false;
    }

    /// Returns whether the current test has done nothing with these nodes through the kit.
    boolean isUntouched() {
        return !isAddressGiven && !hasUsedCommands && expectedFaults.isEmpty();
    }

    ExpectedFaults expectedFaults() {
        return expectedFaults;
    }

    /// Expects that the application is used during or after a fault that is about to happen.
    void watch(String action, FaultWatch.Scope scope, int... ports) {
        expectedFaults
                .add(action, () -> 1, () -> "")
                .setWatch(((FaultWatch.Source) group()).watchNodes(action, scope, ports));
    }

    /// Returns the doubts and warnings about the test that has just passed, except those that it
    /// accepts. Call it before [#takeUnappliedFaults].
    List<TestDoubt> doubts() {
        var source = (FaultWatch.Source) group();
        boolean needsApplication = source.needsApplication(isAddressGiven || isAddressShared);
        var doubts = new ArrayList<>(source.doubts(needsApplication));
        if (needsApplication) doubts.addAll(expectedFaults.doubts());
        doubts.addAll(usageDoubts);
        return doubts.stream().filter(doubt -> !accepts(doubt.kind())).toList();
    }

    /// Adds a doubt about the test's use of the kit. It is also printed at once, because it may
    /// explain a failure.
    void addDoubt(TestDoubt doubt) {
        if (!accepts(doubt.kind()) && usageDoubts.add(doubt))
            System.err.println("Hearsay warning: " + doubt.text());
    }

    /// Reports an operation that did nothing, unless it is optional.
    void reportNoEffect(String text) {
        if (!expectedFaults.isInsideOptionally()) addDoubt(TestDoubt.Kind.NO_EFFECT.because(text));
    }

    String describeDefaults() {
        return ((FaultWatch.Source) group()).describeDefaults();
    }

    boolean accepts(TestDoubt.Kind kind) {
        return acceptedDoubts.contains(kind);
    }

    void killAll(int... ports) {
        watch("kill " + Arrays.toString(ports), FaultWatch.Scope.OUTAGE, ports);
        if (Arrays.stream(ports).noneMatch(group()::isUp))
            expectedFaults.addIneffective("kill " + Arrays.toString(ports), "already down");
        for (int port : ports) group().kill(port);
    }

    void pauseAll(int... ports) {
        watch("pause " + Arrays.toString(ports), FaultWatch.Scope.PAUSE, ports);
        if (Arrays.stream(ports).allMatch(group()::isPaused))
            expectedFaults.addIneffective("pause " + Arrays.toString(ports), "already paused");
        for (int port : ports) group().pause(port);
    }

    /// Returns the client faults that have not been ended, oldest first.
    public List<InjectedFault> injectedFaults() {
        return group().clientFaults().stream()
                .map(fault -> new InjectedFault(group(), fault.id()))
                .toList();
    }

    /// Starts recording the commands of clients, up to 100,000, until the test ends. Calling it
    /// again empties the log.
    public CommandLog recordCommands() {
        return recordCommands(CommandLog.DEFAULT_CAPACITY);
    }

    /// Like [#recordCommands()], with room for up to 1,000,000 commands.
    public CommandLog recordCommands(int capacity) {
        hasUsedCommands = true;
        group().startCommandLog(capacity);
        return new CommandLog(group(), Map.of());
    }

    /// Returns the failure for the faults that should have had an effect and did not, or null if
    /// there are none. Each is reported only once.
    @Nullable AssertionError takeUnappliedFaults() {
        acceptedDoubts.clear();
        usageDoubts.clear();
        isAddressGiven = false;
        return expectedFaults.takeFailure();
    }

    /// Ends all partitions and other faults, and resumes all paused nodes. Killed nodes stay down.
    public void heal() {
        group().heal();
    }

    /// Returns the event log so far: seconds since the start, a port and Redis' log line,
    /// interleaved with the most recent client commands.
    public String eventLog() {
        return group().eventLog();
    }

    /// Copies the log of each process to `PORT.log` in a directory. The JUnit extension does so
    /// when a test fails.
    ///
    /// @throws IllegalStateException unless the nodes have [Processes] of their own
    public void saveLogs(Path directory) throws IOException {
        launched("log files").saveLogs(directory);
    }

    boolean hasOwnProcesses() {
        return ((Launching.Source) group()).launched().isPresent();
    }

    /// @param wanted completes "they have no"
    Launching.Launched launched(String wanted) {
        if (!hasOwnProcesses())
            throw new IllegalStateException(
                    "these nodes run in the test's JVM, so they have no %s; add jvms to their annotation, or start them with Processes"
                            .formatted(wanted));
        return ((Launching.Source) group()).launched().orElseThrow();
    }

    /// Stops all nodes and releases their threads, ports and files.
    ///
    /// In a test that has injected a fault, it also checks that the test has reached its
    /// application. Outside a test, only a [ClientFault] must have had an effect. Any other fault
    /// without one gives a warning on the standard error, unless the system property
    /// `hearsay.strict` or the environment variable `HEARSAY_STRICT` is `true`.
    ///
    /// @throws AssertionError if a fault has tested nothing; the nodes are stopped anyway
    @Override
    public void close() {
        boolean hasFaults = !expectedFaults.isEmpty() || !usageDoubts.isEmpty();
        List<TestDoubt> doubts = hasFaults && Strictness.isJudgedAsTest() ? doubts() : List.of();
        var failure = expectedFaults.takeFailureOrWarn();
        usageDoubts.clear();
        group().close();
        if (hasTls()) tls().deleteFiles();
        if (failure == null)
            failure =
                    DoubtfulPass.report(
                            "The test", doubts, Strictness.isStrict(), System.err::println);
        if (failure != null) throw failure;
    }

    Reply call(int port, String... args) {
        hasUsedCommands = true;
        return ReplyTree.reply(group().call(port, args));
    }

    /// Runs an action, translating an internal timeout into the public API's exception.
    static <T> T translateTimeout(Supplier<T> action) {
        try {
            return action.get();
        } catch (TimedOut e) {
            throw new ClusterTimeout(String.valueOf(e.getMessage()), e.state(), e.eventLog());
        }
    }

    static void translateTimeout(Runnable action) {
        translateTimeout(() -> {
            action.run();
            return true;
        });
    }

    static Duration checkTimeout(Duration timeout) {
        if (timeout.isNegative())
            throw new IllegalArgumentException("timeout must not be negative, but was " + timeout);
        return timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
    }
}
