package hearsay.simulations.dev.experiment.histories.sentinels;

import hearsay.simulations.dev.experiment.histories.runner.Side;
import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.Transcript;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The nodes and Sentinels on one side of a comparison, and their replies.
public final class SentinelSide implements Side {

    private final MonitoredNodes nodes;
    private final Subscribers subscribers;
    private final SentinelViewPoller poller;
    private final int launchTimeoutSeconds;
    private boolean isLaunched;

    /// @param downAfter the Sentinels' `down-after-milliseconds`
    public SentinelSide(
            WorldKind world,
            PortRangeAllocator ports,
            Duration downAfter,
            int launchTimeoutSeconds,
            PrintWriter out)
            throws IOException {
        int firstPort = ports.allocateWithoutBuses(ComparedNodes.PORT_COUNT);
        nodes = new MonitoredNodes(world, firstPort, downAfter, out);
        subscribers = new Subscribers(nodes);
        poller = new SentinelViewPoller(nodes);
        this.launchTimeoutSeconds = launchTimeoutSeconds;
    }

    @Override
    public String name() {
        return nodes.name();
    }

    @Override
    public Transcript run(List<Step> steps, int run) throws IOException, InterruptedException {
        if (!isLaunched) nodes.launch(launchTimeoutSeconds);
        isLaunched = true;
        new SentinelGroupResetter(nodes).reset();
        poller.awaitInitialState();
        subscribers.begin();
        List<List<String>> outputs = new ArrayList<>();
        for (Step step : steps) {
            List<String> lines = new ArrayList<>(List.of(nodes.perform(step)));
            poller.awaitSettled();
            lines.add(subscribers.drainEvents());
            lines.addAll(poller.now());
            outputs.add(lines);
        }
        return new Transcript(outputs);
    }

    @Override
    public void markSucceeded() {
        nodes.group.markSucceeded();
    }

    @Override
    public void close() {
        subscribers.close();
        nodes.close();
    }
}
