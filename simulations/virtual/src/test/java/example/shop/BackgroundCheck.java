package example.shop;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Worker;
import java.util.List;

/// Leaves a check, which fails, to another thread.
public class BackgroundCheck implements Demonstration {

    @Override
    public void work(Worker worker) {
        Runnable check =
                () -> {
                    throw new AssertionError("the stock is negative");
                };
        new Thread(check, "auditor").start();
    }

    @Override
    public List<Promise> promises() {
        return List.of();
    }
}
