package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;

/** A row of a database, which sellers read and then write back while they hold a lock. */
final class Stock {

    private static final int INITIAL = 1000;

    interface Sale {
        void attempt() throws InterruptedException;
    }

    private int left = INITIAL;
    private int sold;
    private long highestToken;

    /** Sells one item, trusting that the caller still holds the lock. */
    void sell() throws InterruptedException {
        int before = read();
        work();
        write(before - 1);
    }

    /** Sells one item, unless another seller has come with the same or a higher fencing token. */
    void sell(long token) throws InterruptedException {
        int before;
        synchronized (this) {
            if (token <= highestToken) return;
            highestToken = token;
            before = read();
        }
        work();
        synchronized (this) {
            if (token == highestToken) write(before - 1);
        }
    }

    /** Takes 2 s in ten steps. Like real work, and unlike one sleep, it stops during a pause. */
    private static void work() throws InterruptedException {
        for (int step = 0; step < 10; step++) Thread.sleep(200);
    }

    private synchronized int read() {
        return left;
    }

    private synchronized void write(int newLeft) {
        left = newLeft;
        sold++;
    }

    /** Lets three sellers compete for 15 s, and checks that no item was sold twice. */
    void check(Class<? extends RuntimeException> redisError, Sale sale) throws Exception {
        Instant end = Instant.now().plus(Duration.ofSeconds(15));
        Callable<Void> seller =
                () -> {
                    while (Instant.now().isBefore(end)) {
                        try {
                            sale.attempt();
                        } catch (RuntimeException e) {
                            if (!redisError.isInstance(e)) throw e;
                        }
                        Thread.sleep(500);
                    }
                    return null;
                };
        try (var threads = Executors.newFixedThreadPool(3)) {
            for (var result : threads.invokeAll(Collections.nCopies(3, seller))) result.get();
        }
        assertTrue(sold > 0, "nothing was sold");
        assertEquals(INITIAL - left, sold, "items sold");
    }
}
