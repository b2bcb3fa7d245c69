package example.runtime;

import hearsay.simulations.virtual.jvm.Sandbox;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;

public final class DeadMaster {

    private DeadMaster() {}

    public static String lettuce(Sandbox sandbox) throws Exception {
        var client = RedisClient.create("redis://" + sandbox.ip() + ":" + sandbox.port());
        var redis = client.connect().sync();
        redis.set("key", "value");
        sandbox.inject(() -> sandbox.world().hosts().getFirst().crash());
        var outcome = new StringBuilder();
        long seconds =
                sandbox.secondsOf(() -> {
                    try {
                        outcome.append(redis.get("key"));
                    } catch (RedisException e) {
                        outcome.append(e.getClass().getSimpleName());
                    }
                });
        return outcome + " after " + seconds + " s";
    }
}
