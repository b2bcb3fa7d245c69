package hearsay.simulations.dev.experiment.histories;

import hearsay.simulations.dev.experiment.histories.runner.Side;
import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.Transcript;
import hearsay.simulations.dev.experiment.histories.servers.Servers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The cluster on one side of a comparison, together with its clients.
final class ClusterSide implements Side {

    private final Servers servers;
    private final Duration nodeTimeout;
    private final Duration launchTimeout;
    private String log = "";

    ClusterSide(Servers servers, Duration nodeTimeout, Duration launchTimeout) {
        this.servers = servers;
        this.nodeTimeout = nodeTimeout;
        this.launchTimeout = launchTimeout;
    }

    @Override
    public String name() {
        return servers.name();
    }

    @Override
    public Transcript run(List<Step> steps, int run) throws IOException, InterruptedException {
        servers.prepare(run);
        var cluster = new ComparedCluster(servers, Step.format(steps).hashCode(), launchTimeout);
        var poller = new ClusterViewPoller(cluster, nodeTimeout);
        var operator = new ClusterOperator(cluster);
        var clients = new Clients(cluster);
        List<List<String>> outputs = new ArrayList<>();
        try {
            new ClusterBuilder(cluster).build(run);
            for (Step step : steps) {
                clients.begin();
                servers.log(step.format());
                List<String> lines = new ArrayList<>(List.of(operator.perform(step)));
                lines.addAll(poller.awaitSettled());
                lines.addAll(clients.finishOperations());
                lines.addAll(clients.query());
                outputs.add(lines);
            }
            servers.log("end");
            operator.restoreAll();
        } finally {
            clients.close();
            cluster.disconnect();
            log = cluster.replaceIds(servers.finish());
        }
        return new Transcript(outputs);
    }

    @Override
    public String log() {
        return log;
    }

    @Override
    public void markSucceeded() {
        servers.markSucceeded();
    }

    @Override
    public void close() {
        servers.close();
    }
}
