package hearsay.simulations.dev.experiment.histories.sentinels;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.dev.experiment.compare.CuttableProxy;
import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.launcher.command.LaunchPlan;
import hearsay.simulations.run.realtime.Polling;
import hearsay.simulations.run.realtime.ProcessGroup;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The six processes of a Sentinel history, identified by their [TargetProcess#index]. Each has a
/// TCP proxy, through which connections can be cut:
///
/// ```
///   ──→ first port + 6 + index ──✂──→ first port + index
/// ```
public abstract class ComparedNodes implements AutoCloseable {

    /// Number of consecutive ports needed.
    public static final int PORT_COUNT = 2 * TargetProcess.COUNT;

    protected final ProcessGroup group;
    private final WorldKind world;
    private final int firstPort;
    private final List<CuttableProxy> proxies = new ArrayList<>();
    private final BitSet cutProxies = new BitSet();

    /// The values that settings had before a step changed them, by process.
    private final Map<Integer, Map<String, String>> originalSettings = new TreeMap<>();

    protected ComparedNodes(WorldKind world, int firstPort, PrintWriter out) throws IOException {
        this.world = world;
        this.firstPort = firstPort;
        group = new ProcessGroup(out);
    }

    protected abstract LaunchPlan launchPlan();

    /// Executes a step that is specific to the kind of history.
    ///
    /// @return the reply that an operator would see
    protected abstract String executeSpecificStep(Step step) throws InterruptedException;

    /// Replaces addresses, which differ between the two sides, with placeholders.
    protected abstract String replaceAddresses(String text);

    /// Returns `redis-server` or `hearsay`.
    public final String name() {
        return world.nodeKind().toString();
    }

    final void launch(int timeoutSeconds) throws IOException {
        group.launch(world.configure(launchPlan(), firstPort, timeoutSeconds));
        for (int index = 0; index < TargetProcess.COUNT; index++)
            proxies.add(new CuttableProxy(proxyPort(index), portOf(index)));
    }

    /// Reverts all faults and settings.
    public final void restoreAll() throws IOException, InterruptedException {
        for (int index = 0; index < TargetProcess.COUNT; index++) {
            heal(index);
            group.control().resume(portOf(index));
            start(index);
        }
        originalSettings.forEach((index, settings) ->
                settings.forEach((name, value) -> call(index, "CONFIG", "SET", name, value)));
        originalSettings.clear();
    }

    /// Executes a step, and returns it with the reply that an operator would see.
    public final String perform(Step step) throws IOException, InterruptedException {
        String reply = "";
        switch (step) {
            case Step.Inject(Fault.Crash _, TargetProcess target) -> kill(target.index());
            case Step.Revert(Fault.Crash _, TargetProcess target) -> start(target.index());
            case Step.Inject(Fault.Pause _, TargetProcess target) ->
                    group.control().pause(portOf(target.index()));
            case Step.Revert(Fault.Pause _, TargetProcess target) ->
                    group.control().resume(portOf(target.index()));
            case Step.Inject(Fault.Partition _, TargetProcess target) -> cut(target.index());
            case Step.Revert(Fault.Partition _, TargetProcess target) -> heal(target.index());
            default -> reply = executeSpecificStep(step);
        }
        return step.format() + ": " + normalize(reply);
    }

    /// Kills a process and makes its proxy refuse connections, unless the proxy is cut and so
    /// unreachable anyway.
    protected final void kill(int index) {
        if (!isCut(index)) proxies.get(index).stopListening();
        group.control().kill(portOf(index));
        group.testbed().awaitKilled(portOf(index));
    }

    /// Restarts a process that was killed or has exited, and waits until it serves requests.
    protected void start(int index) throws IOException, InterruptedException {
        if (group.isAlive(portOf(index))) return;
        group.control().start(portOf(index));
        awaitReply(index, "PONG"::equals, "PING");
        proxies.get(index).startListening();
    }

    private void cut(int index) {
        proxies.get(index).cut();
        cutProxies.set(index);
    }

    private void heal(int index) {
        proxies.get(index).heal();
        if (isCut(index) && !group.isAlive(portOf(index))) proxies.get(index).stopListening();
        cutProxies.clear(index);
    }

    /// Sends CONFIG SET to a node, and remembers the previous value for [#restoreAll].
    protected final String setConfig(int index, String name, String value) {
        List<String> before = isDown(index) ? List.of() : callForList(index, "CONFIG", "GET", name);
        if (before.size() == 2)
            originalSettings
                    .computeIfAbsent(index, _ -> new LinkedHashMap<>())
                    .putIfAbsent(name, before.getLast());
        return call(index, "CONFIG", "SET", name, value);
    }

    /// Sends a command and returns the reply or the error as text.
    public final String call(int index, String... args) {
        return isDown(index) ? "(down)" : group.call(portOf(index), args);
    }

    /// Returns the elements of an array reply, or an empty list if there is no such reply.
    protected final List<String> callForList(int index, String... args) {
        try (var connection = group.connect(portOf(index))) {
            return connection.callForList(args);
        } catch (IOException _) {
            return List.of();
        }
    }

    /// Returns the `name:value` lines of a reply, or an empty map if there is no reply.
    public final Map<String, String> callForFields(int index, String... args) {
        return group.fields(portOf(index), args);
    }

    /// Repeats a command until its reply is the expected one. A process that has just restarted may
    /// still be loading.
    public final void awaitReply(int index, Predicate<String> isExpected, String... args)
            throws InterruptedException {
        if (!Polling.await(Polling.TIMEOUT, () -> isExpected.test(call(index, args))))
            throw new CommandFailedException(
                    "%s on port %s keeps replying to %s with: %s"
                            .formatted(
                                    name(),
                                    portOf(index),
                                    String.join(" ", args),
                                    call(index, args)));
    }

    /// Replaces addresses and IDs, which differ between the two sides, with placeholders.
    public final String normalize(String text) {
        return replaceAddresses(text).replaceAll("\\b[0-9a-f]{40}\\b", "ID");
    }

    /// Returns true if the process is killed or paused.
    public final boolean isDown(int index) {
        return !group.isAlive(portOf(index)) || isPaused(index);
    }

    public final boolean isPaused(int index) {
        return group.isPaused(portOf(index));
    }

    public final boolean isCut(int index) {
        return cutProxies.get(index);
    }

    public final int portOf(int index) {
        return firstPort + index;
    }

    public final int proxyPort(int index) {
        return portOf(TargetProcess.COUNT + index);
    }

    @Override
    public final void close() {
        proxies.forEach(CuttableProxy::close);
        group.close();
    }
}
