package example.runtime;

import hearsay.simulations.virtual.jvm.Sandbox;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

public final class Randomness {

    private Randomness() {}

    /// Returns a sample of each source. Those called "fixed" need not differ between seeds.
    public static Map<String, String> all(Sandbox sandbox) throws Exception {
        var values = new TreeMap<String, Object>();
        values.put("Random", new Random().nextLong());
        values.put("Math.random", Math.random());
        values.put("ThreadLocalRandom", ThreadLocalRandom.current().nextLong());
        values.put("SplittableRandom", new SplittableRandom().nextLong());
        values.put("RandomGenerator", RandomGenerator.getDefault().nextLong());
        values.put("SecureRandom", new SecureRandom().nextLong());
        values.put("UUID", UUID.randomUUID());
        var shuffled = new ArrayList<>(IntStream.range(0, 20).boxed().toList());
        Collections.shuffle(shuffled);
        values.put("shuffle", shuffled);
        values.put("own objects", hashOrder(Randomness::new));
        values.put("thread order", threadOrder());
        values.put("fixed JDK objects", hashOrder(Object::new));
        values.put("fixed Set.of", Set.of("a", "b", "c", "d", "e"));
        values.put("fixed thread", Executors.defaultThreadFactory().newThread(() -> {}));
        var visited = new ArrayList<Integer>();
        IntStream.range(0, 50).parallel().forEach(visited::add);
        values.put("fixed parallel stream", visited);
        var texts = new TreeMap<String, String>();
        values.forEach((source, value) -> texts.put(source, value.toString()));
        return texts;
    }

    private static List<Integer> hashOrder(Supplier<Object> factory) {
        var objects = Stream.generate(factory).limit(20).toList();
        return new HashSet<>(objects).stream().map(objects::indexOf).toList();
    }

    private static List<Integer> threadOrder() {
        var order = new ArrayList<Integer>();
        IntStream.range(0, 20).forEach(i -> Threads.start(() -> order.add(i)));
        Threads.pause(1);
        return order;
    }
}
