package hearsay.simulations.dev.experiment.load;

import hearsay.simulations.console.CommandFailedException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Creates all keys of a data set, with many requests in flight.
public final class DataSetLoader {

    private static final int MAX_IN_FLIGHT = 4_000;

    private DataSetLoader() {}

    public static void load(HearsayClient client, MixedTypeDataSet dataSet)
            throws InterruptedException {
        var permits = new Semaphore(MAX_IN_FLIGHT);
        var firstFailure = new AtomicReference<@Nullable Throwable>();
        for (int index = 0; index < dataSet.keyCount(); index++) {
            for (String[] command : dataSet.createCommands(index)) {
                permits.acquire();
                client.call(command)
                        .whenComplete((_, failure) -> {
                            if (failure != null) firstFailure.compareAndSet(null, failure);
                            permits.release();
                        });
            }
            if (firstFailure.get() != null) break;
        }
        permits.acquire(MAX_IN_FLIGHT);
        Throwable failure = firstFailure.get();
        if (failure != null) throw new CommandFailedException("Cannot create the keys: " + failure);
    }
}
