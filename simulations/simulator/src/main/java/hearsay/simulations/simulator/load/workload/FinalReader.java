package hearsay.simulations.simulator.load.workload;

import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.random.RandomGenerator;

/// Reads every key in the history, in batches, once the cluster is quiescent. The result is the
/// masters' final state, against which acknowledged writes are checked.
final class FinalReader extends AbstractClient {

    private static final int BATCH_SIZE = 32;

    private final Queue<PendingOperation> pendingReads = new ArrayDeque<>();
    private final List<OperationGenerator> generators;
    private final Iterator<String> unreadKeys;
    private final Runnable onDone;

    FinalReader(
            List<OperationGenerator> generators,
            ClientEnvironment environment,
            History history,
            RandomGenerator rng,
            RandomGenerator clientRng,
            Runnable onDone) {
        super(Operation.READ_BACK, environment, history, rng, clientRng);
        this.onDone = onDone;
        this.generators = generators;
        unreadKeys = history.keys().iterator();
    }

    @Override
    void onConnected() {
        onIdle();
    }

    @Override
    void onIdle() {
        while (pendingReads.size() < BATCH_SIZE && unreadKeys.hasNext())
            addReadsOf(unreadKeys.next());
        var batch = new ArrayList<PendingOperation>();
        while (batch.size() < BATCH_SIZE && !pendingReads.isEmpty())
            batch.add(pendingReads.remove());
        if (batch.isEmpty()) {
            close();
            onDone.run();
        } else {
            run(batch);
        }
    }

    private void addReadsOf(String key) {
        for (var generator : generators) {
            var operation = generator.readBackOperation(this, key);
            if (operation != null) pendingReads.add(operation);
        }
    }
}
