package hearsay.simulations.simulator.run.step;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.nemesis.Injection;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.protocol.ProtocolEvents;
import hearsay.simulations.observer.protocol.ViewQuery;
import hearsay.simulations.simulator.run.step.StepReport.Result;
import hearsay.simulations.simulator.run.step.StepReport.Status;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Runs the steps of a scenario in order, until one fails. It never blocks, so it works in virtual
/// and in real time.
public final class StepRunner {

    /// Longer than any timeout of a connection.
    private static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

    private record Injected(Step step, Injection injection) {
        /// Returns whether later steps assume an effect that the fault has not had. Other faults
        /// differ: one may find no message to drop because the server failed to send it.
        boolean isUnmetPremise() {
            Fault fault = injection.fault();
            return injection.hits() == 0
                    && (fault instanceof Fault.Client
                            || fault instanceof Fault.Release
                            || fault instanceof Fault.ReleaseMessages);
        }

        String describeMiss() {
            return "The fault in line %s had no effect, because %s."
                    .formatted(step.line(), injection.whyNoHits());
        }
    }

    private final List<Step> steps;
    private final ScenarioTestbed testbed;
    private final FaultScheduler scheduler;
    private final StepContext context;

    private final CommandSteps commands;
    private final FixtureSteps fixture;
    private final Predicate<Step.Requires> isMet;

    private final Map<Step, Result> results = new IdentityHashMap<>(); // order never used
    private final List<Injected> injected = new ArrayList<>();
    private List<Watch> watches = List.of();
    private int current = -1;
    private int pendingCount;
    private boolean isScanScheduled;
    private boolean isOver;

    /// @param names learns the IDs of the nodes
    public StepRunner(
            List<Step> steps,
            ScenarioTestbed testbed,
            FaultScheduler scheduler,
            NodeNames names,
            Predicate<Step.Requires> isMet) {
        this.isMet = isMet;
        this.steps = steps;
        this.testbed = testbed;
        this.scheduler = scheduler;
        context = new StepContext(testbed, names, new ScenarioClock(scheduler.startNanos()));
        commands = new CommandSteps(context, scheduler, this::end);
        fixture = new FixtureSteps(context, this::end);
    }

    public void begin() {
        pendingCount = testbed.ports().size();
        long startNanos = testbed.nanos();
        for (int port : testbed.ports()) {
            Operator.Session session = testbed.operator().open();
            ViewQuery.learnId(
                    session,
                    port,
                    context.isSentinel(port),
                    context.names,
                    () -> {
                        session.close();
                        long takenNanos = testbed.nanos() - startNanos;
                        if (takenNanos < CommandSteps.REPLY_TIMEOUT_NANOS)
                            context.exchangeNanos = takenNanos;
                        onPartDone();
                    });
        }
    }

    public boolean isOver() {
        return isOver;
    }

    public void onLogEntry(EventLogEntry entry) {
        if (!isOver) ProtocolEvents.allOf(entry).forEach(this::onOccurrence);
    }

    /// Is called in the middle of a node's turn, so the steps go on only after it.
    public void onOccurrence(Occurrence occurrence) {
        if (isOver) return;
        context.log.add(occurrence);
        if (isScanScheduled || watches.isEmpty()) return;
        isScanScheduled = true;
        context.after(
                0,
                () -> {
                    isScanScheduled = false;
                    watches.forEach(Watch::scan);
                });
    }

    private void beginNext() {
        watches.forEach(watch -> context.log.hideBefore(watch.metNanos()));
        watches = List.of();
        if (++current == steps.size()) {
            finish();
            return;
        }
        Step step = steps.get(current);
        pendingCount = 1;
        int index = current;
        context.after(
                step.timeLimit().plus(GRACE_PERIOD).toNanos(),
                () -> {
                    if (current == index) giveUp("A node did not answer.");
                });
        switch (step.action()) {
            case Step.Inject inject -> inject(step, inject);
            case Step.Requires requires -> {
                if (isMet.test(requires)) end(step, Status.PASSED, "");
                else end(step, Status.UNDECIDED, requires.describe());
            }
            case Step.Send send -> send(step, send);
            case Step.WriteFixture write -> writeFixture(step, write);
            case Step.ExpectFixture expect -> expectFixture(step, expect);
            case Step.ExpectReply expect -> commands.expectReply(step, expect);
            case Step.NeverReply never -> commands.neverReply(step, never);
            case Step.Wait(var duration) ->
                    context.after(
                            duration.toNanos(),
                            () -> {
                                context.log.hideAll(testbed.nanos());
                                end(step, Status.PASSED, "");
                            });
            default -> {
                watches =
                        step.flatten()
                                .map(each -> Watch.of(context, each, this::end))
                                .sorted(Watch.PRIORITY)
                                .toList();
                pendingCount = watches.size();
                watches.forEach(Watch::begin);
            }
        }
    }

    private void inject(Step step, Step.Inject inject) {
        context.log.hideAll(testbed.nanos());
        long startNanos = testbed.nanos();
        var cause =
                Optional.of(context.it())
                        .filter(ports -> ports.size() == 1)
                        .map(ports ->
                                new ScenarioTestbed.Trigger(
                                        startNanos, ports.getFirst().toString(), Optional.empty()));
        Optional<Injection> injection = scheduler.injectNow(inject.fault(), cause);
        injection.ifPresent(each -> {
            context.setIt(each.target().ports());
            if (!inject.fault().isOptional()) injected.add(new Injected(step, each));
        });
        if (injection.isEmpty() && !inject.fault().isOptional())
            end(step, Status.UNDECIDED, "It selects no node.");
        else end(new Result(step, Status.PASSED, startNanos, ""));
    }

    private void send(Step step, Step.Send send) {
        List<Integer> ports = commands.receiversOf(step, send);
        pendingCount = ports.size();
        if (ports.isEmpty()) end(step, Status.UNDECIDED, "It selects no node.");
        else if (ports.size() > 1 && !send.client().isEmpty())
            end(
                    step,
                    Status.UNDECIDED,
                    "A named client connects to one node, but the step selects %s."
                            .formatted(ports.size()));
        else for (int port : ports) commands.send(step, send, port);
    }

    private void writeFixture(Step step, Step.WriteFixture write) {
        List<Integer> ports = write.node().resolve(context);
        if (ports.size() == 1) fixture.write(step, write, ports.getFirst());
        else
            end(
                    step,
                    Status.UNDECIDED,
                    "The fixture is written to one master, but the step selects %s nodes."
                            .formatted(ports.size()));
    }

    private void expectFixture(Step step, Step.ExpectFixture expect) {
        List<Integer> ports = expect.nodes().resolve(context);
        pendingCount = ports.size();
        if (ports.isEmpty()) end(step, Status.UNDECIDED, "It selects no node.");
        for (int port : ports) fixture.expect(step, expect, port);
    }

    private void end(Step step, Status status, String detail) {
        end(new Result(step, status, testbed.nanos(), detail));
    }

    private void end(Result result) {
        if (isOver) return;
        results.put(result.step(), result);
        if (result.status() == Status.PASSED) onPartDone();
        else finish();
    }

    private void onPartDone() {
        if (--pendingCount == 0) context.after(0, this::beginNext);
    }

    private void finish() {
        isOver = true;
        watches.forEach(Watch::cancel);
        commands.close();
    }

    private void giveUp(String reason) {
        if (!isOver)
            end(
                    steps.get(Math.max(0, current)).flatten().findFirst().orElseThrow(),
                    Status.UNDECIDED,
                    reason);
    }

    /// @throws InvalidScenarioException if the steps have passed, but one of them has checked less
    ///   than it seems to
    public StepReport report() {
        giveUp("The run ended during this step.");
        if (current == steps.size() && !context.refusals.isEmpty())
            throw new InvalidScenarioException(List.copyOf(context.refusals));
        injected.stream()
                .filter(Injected::isUnmetPremise)
                .findFirst()
                .ifPresent(this::withdrawFailure);
        List<String> missedFaults =
                injected.stream()
                        .filter(each -> current == steps.size() && each.injection.hits() == 0)
                        .map(each ->
                                each.describeMiss() + " If that is expected, add optional = yes.")
                        .toList();
        List<Doubt> doubts = new ArrayList<>(Kind.MISSING_FAULT.ofEach(missedFaults));
        if (current == steps.size())
            doubts.addAll(Kind.REJECTED_COMMAND.ofEach(commands.unnoticedRejections()));
        return new StepReport(
                steps.stream()
                        .flatMap(Step::flatten)
                        .map(step ->
                                results.getOrDefault(
                                        step, new Result(step, Status.NOT_REACHED, 0, "")))
                        .toList(),
                context.log.trace(this::isWatched).stream().map(context::withPorts).toList(),
                doubts);
    }

    /// A step that fails without the fault that it assumes shows nothing about the server.
    private void withdrawFailure(Injected missed) {
        String reason =
                missed.injection.fault() instanceof Fault.Client
                        ? "\nThe fault in line %s had no effect. Client faults hit workloads and programs, but not the connections of steps."
                                .formatted(missed.step.line())
                        : "\n" + missed.describeMiss();
        results.replaceAll((step, result) ->
                result.status() == Status.FAILED
                        ? new Result(
                                step, Status.UNDECIDED, result.nanos(), result.detail() + reason)
                        : result);
    }

    private boolean isWatched(Occurrence occurrence) {
        return watches.stream().anyMatch(watch -> watch.isAbout(occurrence));
    }
}
