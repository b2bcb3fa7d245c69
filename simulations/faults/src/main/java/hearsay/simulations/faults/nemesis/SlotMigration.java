package hearsay.simulations.faults.nemesis;

import hearsay.client.connection.Reply;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.testbed.Effect;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.faults.testbed.FaultEvent;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.faults.testbed.Operator;
import hearsay.simulations.faults.testbed.Testbed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Moves a range of slots to one master, and tries again after a failure.
abstract class SlotMigration {

    private static final long RETRY_DELAY_NANOS = 500_000_000L;
    private static final int MAX_ATTEMPTS = 1_000;

    /// redis-cli waits for a reply without a limit. This time allows a MIGRATE to use its whole
    /// timeout for each of its keys.
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(610);

    /// A waiting caller allows for one such timeout.
    private static final Duration AWAITED_REPLY_TIMEOUT = Duration.ofSeconds(70);

    /// A command that fails after this time has run into a timeout, which ends the migration as it
    /// ends redis-cli. After a prompt error, the operator runs the tool again.
    private static final long TIMED_OUT_NANOS = 10_000_000_000L;

    /// Part of a full server's error, which MIGRATE passes on inside its own.
    private static final String OOM_REPLY = "OOM command not allowed";

    /// A waiting caller gets the error once gossip has had the time to resolve it.
    private static final int MAX_AWAITED_ATTEMPTS = 6;

    final Testbed testbed;
    final Fault.Reshard spec;
    final Steps steps;

    /// The destination master. After a failover, its successor receives the slots.
    final int destination;

    private final Operator.Session session;
    private final FaultEvent.Type logType;
    private Optional<OperationState> result = Optional.empty();
    private int attempts;
    private int movedCount;
    private String lastError = "";

    SlotMigration(
            Testbed testbed,
            Fault.Reshard spec,
            int destination,
            Steps steps,
            FaultEvent.Type logType) {
        this.testbed = testbed;
        this.spec = spec;
        this.destination = destination;
        this.steps = steps;
        this.logType = logType;
        session =
                testbed.operator().open(steps.isAwaited() ? AWAITED_REPLY_TIMEOUT : REPLY_TIMEOUT);
    }

    /// Looks up the owners, and moves what is left.
    abstract void migrateNext();

    /// Returns the log entry for a failure.
    abstract String describeRetry(String reason);

    /// Returns the log entry for giving up.
    abstract String describeFailure();

    final void send(int port, Consumer<Reply> onSuccess, String... command) {
        send(port, onSuccess, encode(List.of(command)));
    }

    final void send(int port, Consumer<Reply> onSuccess, List<byte[]> command) {
        long sentNanos = steps.nanos();
        Consumer<String> onFailure =
                reason -> {
                    if (steps.nanos() - sentNanos >= TIMED_OUT_NANOS) giveUp(port + ": " + reason);
                    else retry(port + ": " + reason);
                };
        session.send(
                port,
                command,
                reply ->
                        steps.resume(() -> {
                            if (reply instanceof Reply.Failure error)
                                onFailure.accept(error.text());
                            else onSuccess.accept(reply);
                        }),
                onFailure);
    }

    static List<byte[]> encode(List<String> words) {
        return words.stream().map(word -> word.getBytes(StandardCharsets.UTF_8)).toList();
    }

    final void retry(String reason) {
        if (!reason.equals(lastError))
            testbed.log(
                    FaultEvent.of(destination, logType, describeRetry(reason))
                            .with(Fact.Kind.MIGRATION_REPEATED));
        lastError = reason;
        if (++attempts < (steps.isAwaited() ? MAX_AWAITED_ATTEMPTS : MAX_ATTEMPTS))
            steps.after(RETRY_DELAY_NANOS, this::migrateNext);
        else giveUp(reason);
    }

    private void giveUp(String reason) {
        lastError = reason;
        log(describeFailure() + ": " + reason);
        result = Optional.of(OperationState.stopped(describeFailure() + ": " + reason));
        if (steps.isAwaited()) session.close();
        steps.require(false, describeFailure() + ": " + reason);
    }

    final void onMoved(int slotCount) {
        movedCount += slotCount;
    }

    /// Returns an effect that counts the slots that have arrived. The owners can change while the
    /// operator waits, so it may move slots although none was missing at the start.
    ///
    /// @param missingCount how many the destination lacked at the start
    /// @param whyNoneMissing explains a count of 0
    final Effect toEffect(int missingCount, String whyNoneMissing) {
        int total = missingCount > 0 ? missingCount : spec.last() - spec.first() + 1;
        return Effect.done(
                        // A slot also arrives if the reply to its last command is an error.
                        () ->
                                Math.max(
                                        isCompleted() ? missingCount : 0,
                                        Math.min(movedCount, total)),
                        () ->
                                missingCount == 0
                                        ? whyNoneMissing
                                        : "no slot was moved" + describeLastError())
                .asOperation(() ->
                        missingCount == 0 && movedCount == 0
                                ? OperationState.stopped(whyNoneMissing)
                                : result.orElseGet(() -> unfinished(total)));
    }

    private boolean isCompleted() {
        return result.filter(OperationState.COMPLETED::equals).isPresent();
    }

    private OperationState unfinished(int total) {
        return new OperationState(
                OperationState.Status.UNFINISHED,
                "%s of %s slots had moved%s".formatted(movedCount, total, describeLastError()),
                lastError.contains(OOM_REPLY));
    }

    private String describeLastError() {
        return lastError.isEmpty() ? "" : " (" + lastError + ")";
    }

    final void finish(int master) {
        result = Optional.of(OperationState.COMPLETED);
        testbed.log(
                FaultEvent.of(master, logType, "slots " + spec.slots() + " have been moved here")
                        .with(new Fact.SlotsMoved(spec.first(), spec.last())));
        session.close();
        steps.await(live -> {
            for (int slot = spec.first(); slot <= spec.last(); slot++)
                live.awaitOwner(slot, master);
        });
    }

    final void log(String text) {
        testbed.log(FaultEvent.of(destination, logType, text));
    }

    final void logStart(String text) {
        testbed.log(
                FaultEvent.of(destination, logType, text)
                        .with(new Fact.SlotsMoving(spec.first(), spec.last())));
    }
}
