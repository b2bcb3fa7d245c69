package hearsay.simulations.simulator.run.scenario;

import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.load.workload.Program;
import hearsay.simulations.simulator.load.workload.Sandbox;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A scenario: a world, its client workloads, its faults, and the invariants that must hold.
/// Together with a seed, it determines one history byte for byte.
///
/// @param name the name of the file, such as `kill-master`
/// @param description a one-sentence description
/// @param parameters the externally settable parameters, with their effective values
/// @param programs code that workers run alongside the workload clients
/// @param invariants the names of the invariants, in reporting order
/// @param duration the duration of the workloads and faults
/// @param settleTime the time allowed afterwards, with all faults healed, for the views to converge
/// @param seed the default seed; 1 if empty
/// @param commandLog whether the nodes log the commands of clients
/// @param requiredInvariants those that the user has switched on by name; a run that does not check
///   one is undecided
/// @param fix the scenario's proposal, unless it is in effect already. A modified copy has none
public record Scenario(
        String name,
        String description,
        SortedMap<String, String> parameters,
        WorldPlan world,
        List<Workload> workloads,
        List<Program> programs,
        List<ScheduledFault> faults,
        List<String> invariants,
        Duration duration,
        Duration settleTime,
        OptionalLong seed,
        CommandLogPlan commandLog,
        List<String> requiredInvariants,
        Expectations expectations,
        Schedule schedule,
        Optional<Fix> fix) {

    public Scenario {
        if (name.isBlank()) throw new IllegalArgumentException("a scenario must have a name");
        Objects.requireNonNull(description);
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
        Objects.requireNonNull(world);
        workloads = List.copyOf(workloads);
        programs = List.copyOf(programs);
        faults = List.copyOf(faults);
        invariants = List.copyOf(invariants);
        requiredInvariants = List.copyOf(requiredInvariants);
        ArgumentChecks.requirePositive("lasts", duration);
        ArgumentChecks.requireNonNegative("settles", settleTime);
        Objects.requireNonNull(seed);
        // An availability depends on the length of the window, so its limit needs all of it.
        if (expectations.criteria().limits().stream()
                .anyMatch(limit -> limit.metric().equals(MetricId.AVAILABILITY)))
            schedule = schedule.withoutEarlyEnd();
        // Fast heartbeats would not wait for a node that saves its nodes.conf.
        if (world.heartbeatMode() == HeartbeatMode.FAST
                && Stream.concat(faults.stream(), expectations.faults())
                        .anyMatch(each -> slowsDisk(each.fault())))
            world = world.withHeartbeats(HeartbeatMode.EXACT);
        RunLengthLimits.check(
                duration,
                faults,
                !expectations.steps().isEmpty() || schedule.healthyTime().isPresent());
    }

    private static boolean slowsDisk(Fault fault) {
        return fault instanceof Fault.Random(var choices)
                ? choices.stream().anyMatch(choice -> slowsDisk(choice.fault()))
                : fault instanceof Fault.SlowDisk;
    }

    /// Creates a scenario without a fix.
    public Scenario(
            String name,
            String description,
            SortedMap<String, String> parameters,
            WorldPlan world,
            List<Workload> workloads,
            List<Program> programs,
            List<ScheduledFault> faults,
            List<String> invariants,
            Duration duration,
            Duration settleTime,
            OptionalLong seed,
            CommandLogPlan commandLog,
            List<String> requiredInvariants,
            Expectations expectations,
            Schedule schedule) {
        this(
                name,
                description,
                parameters,
                world,
                workloads,
                programs,
                faults,
                invariants,
                duration,
                settleTime,
                seed,
                commandLog,
                requiredInvariants,
                expectations,
                schedule,
                Optional.empty());
    }

    public Scenario withFix(Fix newFix) {
        return new Scenario(
                name,
                description,
                parameters,
                world,
                workloads,
                programs,
                faults,
                invariants,
                duration,
                settleTime,
                seed,
                commandLog,
                requiredInvariants,
                expectations,
                schedule,
                Optional.of(newFix));
    }

    public Scenario with(List<Workload> newWorkloads, List<ScheduledFault> newFaults) {
        return new Scenario(
                name,
                description,
                parameters,
                world,
                newWorkloads,
                programs,
                newFaults,
                invariants,
                duration,
                settleTime,
                seed,
                commandLog,
                requiredInvariants,
                expectations,
                schedule);
    }

    public Scenario with(List<String> newInvariants) {
        return withInvariants(
                newInvariants,
                requiredInvariants.stream().filter(newInvariants::contains).toList());
    }

    public Scenario withInvariants(List<String> newInvariants, List<String> required) {
        return new Scenario(
                name,
                description,
                parameters,
                world,
                workloads,
                programs,
                faults,
                newInvariants,
                duration,
                settleTime,
                seed,
                commandLog,
                required,
                expectations,
                schedule);
    }

    public Scenario withDuration(Duration newDuration) {
        return new Scenario(
                name,
                description,
                parameters,
                world,
                workloads,
                programs,
                faults,
                invariants,
                newDuration,
                settleTime,
                seed,
                commandLog,
                requiredInvariants,
                expectations,
                schedule);
    }

    /// Returns a copy whose runs take its whole duration.
    public Scenario withoutEarlyEnd() {
        return new Scenario(
                name,
                description,
                parameters,
                world,
                workloads,
                programs,
                faults,
                invariants,
                duration,
                settleTime,
                seed,
                commandLog,
                requiredInvariants,
                expectations,
                schedule.withoutEarlyEnd());
    }

    /// Returns a copy with additional faults. Existing faults keep their timing and targets.
    public Scenario withExtraFaults(List<ScheduledFault> extraFaults) {
        List<ScheduledFault> combined = new ArrayList<>(faults);
        combined.addAll(extraFaults);
        return with(workloads, combined);
    }

    /// Returns a copy that starts at another port, with fault targets shifted to match.
    public Scenario withFirstPort(int port) {
        int portOffset = port - world.firstPort();
        return new Scenario(
                name,
                description,
                parameters,
                world.withFirstPort(port),
                workloads,
                programs,
                faults.stream().map(scheduled -> scheduled.shiftPorts(portOffset)).toList(),
                invariants,
                duration,
                settleTime,
                seed,
                commandLog,
                requiredInvariants,
                expectations.shiftPorts(portOffset, world),
                schedule);
    }

    /// Returns a copy with another world.
    public Scenario withWorld(WorldPlan newWorld) {
        return new Scenario(
                name,
                description,
                parameters,
                newWorld,
                workloads,
                programs,
                faults,
                invariants,
                duration,
                settleTime,
                seed,
                commandLog,
                requiredInvariants,
                expectations,
                schedule);
    }

    public Scenario withSeed(long newSeed) {
        return new Scenario(
                name,
                description,
                parameters,
                world,
                workloads,
                programs,
                faults,
                invariants,
                duration,
                settleTime,
                OptionalLong.of(newSeed),
                commandLog,
                requiredInvariants,
                expectations,
                schedule);
    }

    /// Returns a copy whose runs record the command log. This does not change their history.
    public Scenario withCommandLog() {
        return new Scenario(
                name,
                description,
                parameters,
                world,
                workloads,
                programs,
                faults,
                invariants,
                duration,
                settleTime,
                seed,
                commandLog.switchedOn(),
                requiredInvariants,
                expectations,
                schedule);
    }

    public Criteria criteria() {
        return expectations.criteria();
    }

    /// Returns a copy that has the same fix, and is judged in another way. Its runs are the same,
    /// unless a limit decides when they end.
    public Scenario withCriteria(Criteria criteria) {
        return withExpectations(new Expectations(expectations.steps(), criteria));
    }

    public Scenario withSteps(List<Step> steps) {
        return withExpectations(new Expectations(steps, criteria()));
    }

    /// Adds sentences about how the file was read, which each answer repeats.
    public Scenario withNotes(List<Doubt> notes) {
        return notes.isEmpty() ? this : withWorld(world.withNotes(notes));
    }

    private Scenario withExpectations(Expectations newExpectations) {
        return new Scenario(
                name,
                description,
                parameters,
                world,
                workloads,
                programs,
                faults,
                invariants,
                duration,
                settleTime,
                seed,
                commandLog,
                requiredInvariants,
                newExpectations,
                schedule,
                fix);
    }

    /// Returns the scenario of one run among several. Limits apply only to them all.
    public Scenario withoutCriteria() {
        return withCriteria(Criteria.NONE);
    }

    public boolean hasSteps() {
        return !expectations.steps().isEmpty();
    }

    /// Returns the scheduled faults, and those of the steps.
    public Stream<ScheduledFault> allFaults() {
        return Stream.concat(faults.stream(), expectations.faults());
    }

    /// Returns whether the faults are healed at the end, and the nodes get time to agree. Steps
    /// alone do not need that.
    public boolean settles() {
        return !hasSteps()
                || !workloads.isEmpty()
                || !programs.isEmpty()
                || requiredInvariants.stream()
                        .filter(invariants::contains)
                        .anyMatch(Invariants::needsSettling);
    }

    /// Returns whether `replicas-equal-master` is checked by reading the data after the run. Only a
    /// cluster that has been given time to settle is judged by its digests.
    public boolean readsReplicas() {
        return invariants.contains(Invariants.EQUAL_REPLICAS.name())
                && (!world.isCluster() || (hasSteps() && !requiresEqualReplicas()));
    }

    public boolean requiresEqualReplicas() {
        return requiredInvariants.contains(Invariants.EQUAL_REPLICAS.name());
    }

    /// Returns the invariants that a monitor checks during the run.
    public List<String> monitoredInvariants() {
        return invariants.stream()
                .filter(name -> !(name.equals(Invariants.EQUAL_REPLICAS.name()) && readsReplicas()))
                .toList();
    }

    /// Returns whether a `never` looks for an event that a command may keep out of a real server's
    /// log.
    public boolean silencesEvents() {
        return expectations.excludesEvents()
                && allFaults()
                        .anyMatch(each ->
                                each.fault() instanceof Fault.Order order
                                        && order.command()
                                                .matches(
                                                        "(?i).*config\\s+set\\s.*loglevel\\W+(warning|nothing).*"));
    }

    /// Returns whether a message triggers one of the faults.
    public boolean waitsForMessages() {
        return faults.stream()
                .anyMatch(each -> each.when() instanceof When.On on && on.isMessage());
    }

    /// @throws InvalidScenarioException if the scenario reads or holds messages that fast
    ///   heartbeats do not send
    public void requireObservableMessages() {
        if (world.heartbeatMode() == HeartbeatMode.FAST
                && (!expectations.findUnobservable(world, Observer.MODEL).isEmpty()
                        || waitsForMessages()
                        || allFaults()
                                .anyMatch(each -> each.fault() instanceof Fault.HoldMessages)))
            throw new InvalidScenarioException(
                    List.of(
                            new InvalidScenarioException.Problem(
                                    name,
                                    0,
                                    "single messages cannot be read or held with fast heartbeats; expected heartbeats = exact")));
    }

    /// Returns the source of a sandbox, if a program needs one. All such programs share it.
    public Optional<Sandbox.Factory> sandboxes() {
        for (var program : programs)
            if (program.code() instanceof Program.Sandboxed code)
                return Optional.of(code.sandboxes());
        return Optional.empty();
    }

    /// Returns the enabled invariants that a run checks.
    public List<String> checkedInvariants() {
        return invariants.stream().filter(name -> Invariants.isObservable(name, world)).toList();
    }

    /// Returns the enabled invariants that cannot be checked, because they need the internals of
    /// real servers.
    public List<String> uncheckedInvariants() {
        return invariants.stream().filter(name -> !Invariants.isObservable(name, world)).toList();
    }

    /// Returns the names of all invariants, including disabled ones.
    public static List<String> allInvariants() {
        return Invariants.names();
    }

    /// Returns an error message if no invariant has the given name.
    public static Optional<String> validateInvariantName(String name) {
        return Invariants.names().contains(name)
                ? Optional.empty()
                : Optional.of(
                        "unknown invariant '"
                                + name
                                + "'; expected "
                                + SpellingSuggester.formatChoices(name, Invariants.names()));
    }
}
