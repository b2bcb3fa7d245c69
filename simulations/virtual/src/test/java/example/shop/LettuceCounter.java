package example.shop;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.OnlyOnce;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Worker;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.List;

/// Takes order numbers from a managed primary.
public class LettuceCounter implements Demonstration {

    private final RedisCommands<String, String> redis =
            RedisClient.create("redis://localhost:6379").connect().sync();

    @Override
    public void work(Worker worker) {
        worker.notes("takes the number", "orders", redis.incr("orders"));
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                new OnlyOnce(
                        "takes the number",
                        "No number was taken twice.",
                        "A number was taken twice"));
    }
}
