package hearsay.simulations.virtual.jvm.thread;

import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;

/// The [ForkJoinPool#commonPool] of a simulated process. Like that pool, it cannot be shut down.
final class CommonPool extends ForkJoinPool {

    CommonPool() {
        super(JdkState.PROCESSORS - 1, CommonPool::newWorker, null, false);
    }

    private static ForkJoinWorkerThread newWorker(ForkJoinPool pool) {
        var worker = new ForkJoinWorkerThread(pool) {};
        int number = JdkState.current().nameCounter().getAndIncrement();
        worker.setName("ForkJoinPool.commonPool-worker-" + number);
        return worker;
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public void close() {}
}
