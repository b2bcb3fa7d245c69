package hearsay.simulations.helpers.contract;

import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.syntax.FaultRequest;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.faults.testbed.Testbed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// A cluster of three masters and three replicas, on which the [FaultContract] runs.
public interface ContractCluster {

    /// The timeout is so long that no fault of the contract causes a failover.
    Topology TOPOLOGY = Topology.cluster(3, 1, Duration.ofMinutes(2));

    Testbed testbed();

    void inject(FaultRequest request) throws InterruptedException;

    /// Ends the injected faults, as their durations would.
    void revert();

    /// Lets real or virtual time pass.
    void pass(Duration time) throws InterruptedException;

    long nanos();

    Wire connect(int port);

    /// Returns the port by which clients know a node, which differs behind a proxy.
    default int clientPort(int port) {
        return port;
    }

    /// Injects faults as scenarios do.
    abstract class Scheduled implements ContractCluster {

        private final ScenarioTestbed testbed;
        private @Nullable FaultScheduler scheduler;
        private long startNanos;

        protected Scheduled(ScenarioTestbed testbed) {
            this.testbed = testbed;
        }

        protected Optional<Duration> durationOf(FaultRequest request) {
            return Optional.empty();
        }

        @Override
        public Testbed testbed() {
            return testbed;
        }

        @Override
        public void inject(FaultRequest request) throws InterruptedException {
            if (scheduler == null) {
                scheduler = new FaultScheduler(testbed, new SplittableRandom(1));
                startNanos = nanos();
            }
            var now = new When.At(Duration.ofNanos(nanos() - startNanos));
            var target = request.selector(testbed.ports().size());
            int count = scheduler.injected().size();
            scheduler.begin(
                    List.of(new ScheduledFault(now, request.fault(), target, durationOf(request))));
            pass(Duration.ofMillis(1));
            if (scheduler.injected().size() == count) throw new AssertionError("not injected");
        }

        @Override
        public void revert() {
            if (scheduler != null) scheduler.stop();
            scheduler = null;
        }

        @Override
        public long nanos() {
            return testbed.nanos();
        }
    }
}
