package hearsay.simulations.run.realtime;

import hearsay.node.fault.ClientFaultRule;
import hearsay.simulations.faults.fault.Capability;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.ClientConnection;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Network;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.Processes;
import hearsay.simulations.faults.testbed.Roles;
import hearsay.simulations.faults.testbed.RuntimeKind;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Target;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// Adds to the testbed of a [ProcessGroup] what a scenario needs: a timer, the event log and the
/// plan's zones. Its tasks run on the thread that calls [#runUntil].
final class ScenarioProcesses implements ScenarioTestbed, AutoCloseable {

    private final ProcessGroup group;
    private final WorldPlan plan;
    private final EventLog eventLog;
    private final TaskQueue tasks;
    private final List<Effect> worldConditions = new ArrayList<>();
    private final RealClientFaults clientFaults;
    private final LoggedProcesses processes;
    private final RealOperator operator;
    private final ReportedRoles roles;
    private final List<Consumer<EventLogEntry>> listeners = new CopyOnWriteArrayList<>();
    private Optional<Integer> lastWinner = Optional.empty();
    private boolean hasStarted;

    /// @param plan the world, adjusted to the group's ports
    /// @param eventLog receives the faults, and provides the clock
    ScenarioProcesses(ProcessGroup group, WorldPlan plan, EventLog eventLog, RolePoller poller) {
        this.group = group;
        this.plan = plan;
        this.eventLog = eventLog;
        tasks = new TaskQueue(eventLog::now);
        applyWorldConditions();
        clientFaults = new RealClientFaults(group, eventLog, tasks);
        processes = new LoggedProcesses(group, eventLog, tasks, clientFaults);
        operator = new RealOperator(group, plan, tasks, poller::invalidate);
        roles = new ReportedRoles(group, plan, poller);
        eventLog.subscribe(this::onEvent);
    }

    /// On a private network, applies the latency and loss of the scenario's world.
    private void applyWorldConditions() {
        if (!runtime().has(Capability.LATENCY_AND_LOSS)) return;
        var everywhere = new Target(true, ports(), List.of());
        var network = network().orElseThrow();
        worldConditions.add(
                network.impair(everywhere, new LinkCondition.Delay(plan.hardware().latency())));
        worldConditions.add(
                network.impair(everywhere, new LinkCondition.Loss(plan.hardware().loss())));
    }

    /// Handles an entry of the event log or of a process's log, which may trigger faults.
    void onEvent(EventLogEntry entry) {
        if (entry.is(EventNames.ELECTED) || entry.is(WorldEvent.PROMOTED))
            lastWinner = ports().stream().filter(port -> entry.isFrom(port.toString())).findFirst();
        listeners.forEach(listener -> listener.accept(entry));
    }

    /// Runs tasks as they become due, until a time of the event log.
    void runUntil(long nanos) throws InterruptedException {
        hasStarted = true;
        tasks.runUntil(nanos);
    }

    /// Returns whether a command, a migration or the removal of a client fault is unfinished.
    boolean isBusy() {
        return operator.isBusy() || clientFaults.hasEndedRules();
    }

    @Override
    public RuntimeKind runtime() {
        return group.testbed().runtime();
    }

    @Override
    public Topology.Kind topology() {
        return plan.topology().kind();
    }

    @Override
    public List<Integer> ports() {
        return group.testbed().ports();
    }

    @Override
    public Roles roles() {
        return roles;
    }

    @Override
    public Processes processes() {
        return processes;
    }

    @Override
    public void connect(int port, ClientConnection.Listener listener) {
        operator.connect(port, listener);
    }

    @Override
    public Operator operator() {
        return operator;
    }

    @Override
    public Optional<Network> network() {
        return group.testbed().network();
    }

    @Override
    public Effect addClientFault(ClientFaultRule rule, Target target) {
        return clientFaults.add(rule, target);
    }

    @Override
    public void log(FaultEvent event) {
        switch (event.type()) {
            case CRASH, START, PAUSE, RESUME -> {
                // LoggedProcesses logs these with their signal, at the moment that it is sent.
            }
            default -> eventLog.note(event);
        }
    }

    /// Returns 0 until the first task can run, so that the times of faults count from the start of
    /// the event log, however long the setup takes.
    @Override
    public long nanos() {
        return hasStarted ? eventLog.now() : 0;
    }

    @Override
    public void at(long nanos, Runnable task) {
        tasks.at(nanos, task);
    }

    /// Real runs log the start of a process as `restart`, whereas the simulator logs `start`.
    @Override
    public Runnable subscribe(String eventType, Consumer<Trigger> listener) {
        String type = eventType.equals(WorldEvent.START) ? WorldEvent.RESTART : eventType;
        Consumer<EventLogEntry> filter =
                entry -> {
                    if (entry.is(type)) listener.accept(entry.asTrigger(eventLog.names()));
                };
        listeners.add(filter);
        return () -> listeners.remove(filter);
    }

    @Override
    public Optional<Integer> lastWinner() {
        return lastWinner;
    }

    @Override
    public void restore() {
        worldConditions.forEach(condition -> condition.undo().run());
        processes.awaitExits();
    }

    @Override
    public void close() {
        operator.close();
    }
}
