package hearsay.simulations.helpers.contract;

import hearsay.simulations.faults.nemesis.Injection;
import hearsay.simulations.faults.nemesis.Nemesis;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.faults.testbed.Testbed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// Injects faults as tests and commands do.
public class LiveCluster implements ContractCluster {

    private final LiveTestbed testbed;
    private final Nemesis nemesis;
    private final List<Injection> injections = new ArrayList<>();

    public LiveCluster(LiveTestbed testbed) {
        this.testbed = testbed;
        nemesis = new Nemesis(testbed);
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    @Override
    public void inject(FaultRequest request) throws InterruptedException {
        var rng = new SplittableRandom(1);
        var fault = request.fault();
        var target = nemesis.resolve(fault, request.selector(testbed.ports().size()), rng);
        injections.add(nemesis.inject(fault, target, rng));
    }

    @Override
    public void revert() {
        injections.forEach(nemesis::end);
        injections.clear();
    }

    @Override
    public void pass(Duration time) throws InterruptedException {
        testbed.sleep(time.toNanos());
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public Wire connect(int port) {
        return new SocketWire(testbed.operator().hostOf(port), clientPort(port));
    }
}
