package example.shop;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Worker;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Leaves a check, which fails, to a future that nobody reads.
public class UnreadCheck implements Demonstration {

    @Override
    public void work(Worker worker) {
        Runnable check =
                () -> {
                    throw new AssertionError("the stock is negative");
                };
        var _ = CompletableFuture.runAsync(check);
    }

    @Override
    public List<Promise> promises() {
        return List.of();
    }
}
