package hearsay.simulations.simulator.load.workload;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Entry;
import hearsay.client.demonstration.Worker;
import hearsay.client.routing.RequestFailed;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.history.WorkerRecords;
import hearsay.simulations.simulator.world.ClientProcess;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;

/// The part of a [Worker] that records what its code does, in the event log and the history.
abstract class WorkerRecorder implements Worker {

    private final ClientProcess process;
    private final int indexInProgram;
    private final WorkerRecords records;
    private final Set<OpenSpan> openSpans = new LinkedHashSet<>();

    /// @param indexInProgram the worker's index among those of its program
    WorkerRecorder(ClientProcess process, int indexInProgram, WorkerRecords records) {
        this.process = process;
        this.indexInProgram = indexInProgram;
        this.records = records;
    }

    /// Runs one round of the code, and records its failure, if any.
    final void runRound(Demonstration code) {
        try {
            code.work(this);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RequestFailed | CancellationException error) {
            process.logEvent(WorldEvent.WORKER_FAILS, "fails: " + error.getMessage());
        } catch (Exception error) {
            recordFailure(error);
        } catch (AssertionError | LinkageError error) {
            // An error in the simulator itself ends the simulation.
            if (isSimulatorError(error)) throw error;
            recordFailure(error);
        }
    }

    private void recordFailure(Throwable error) {
        String message = error.getMessage();
        process.logEvent(WorldEvent.WORKER_FAILS, "fails: " + (message == null ? error : message));
        StackTraceElement[] stack = error.getStackTrace();
        records.recordFailure(error + (stack.length == 0 ? "" : ", at " + stack[0]));
    }

    private static boolean isSimulatorError(Throwable error) {
        StackTraceElement[] stack = error.getStackTrace();
        return stack.length == 0 || stack[0].getClassName().startsWith("hearsay.");
    }

    /// Records the spans that are still open as never ending.
    final void abandonSpans() {
        for (var span : List.copyOf(openSpans)) span.write(Entry.NEVER);
    }

    @Override
    public final int number() {
        return process.number();
    }

    @Override
    public final int place() {
        return indexInProgram;
    }

    @Override
    public final Span begins(String action, String subject, long number) {
        process.logEvent(WorldEvent.WORKER_BEGINS, action + " " + subject);
        var span = new OpenSpan(action, subject, number);
        openSpans.add(span);
        return span;
    }

    @Override
    public final void notes(String action, String subject, long number, long sinceNanos) {
        records.addEntry(
                new Entry(number(), action, subject, number, sinceNanos, process.nanoTime()));
    }

    /// A span that stays open until it is ended.
    private final class OpenSpan implements Span {

        private final String action;
        private final String subject;
        private final long fromNanos = process.nanoTime();
        private long number;

        OpenSpan(String action, String subject, long number) {
            this.action = action;
            this.subject = subject;
            this.number = number;
        }

        @Override
        public void end() {
            if (!openSpans.contains(this)) return;
            process.logEvent(WorldEvent.WORKER_ENDS, "no longer " + action + " " + subject);
            write(process.nanoTime());
        }

        @Override
        public void end(long result) {
            number = result;
            end();
        }

        void write(long untilNanos) {
            if (openSpans.remove(this))
                records.addEntry(
                        new Entry(
                                process.number(), action, subject, number, fromNanos, untilNanos));
        }
    }
}
