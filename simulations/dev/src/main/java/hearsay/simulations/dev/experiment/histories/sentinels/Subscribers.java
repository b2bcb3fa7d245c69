package hearsay.simulations.dev.experiment.histories.sentinels;

import hearsay.simulations.dev.experiment.histories.runner.HistoryClient;
import hearsay.simulations.dev.experiment.histories.runner.ReplyFormatter;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

/// One client per Sentinel that subscribes to `+switch-master`, as Sentinel-aware clients do.
final class Subscribers implements AutoCloseable {

    private static final String CHANNEL = "+switch-master";
    private static final int REPLY_TIMEOUT_MILLIS = 2_000;
    private static final int DRAIN_TIMEOUT_MILLIS = 20;

    private final MonitoredNodes nodes;
    private final Map<TargetProcess, HistoryClient> clients = new LinkedHashMap<>();

    Subscribers(MonitoredNodes nodes) {
        this.nodes = nodes;
    }

    void begin() {
        close();
        subscribe();
    }

    /// Subscribes to each running Sentinel that has no subscriber yet.
    private void subscribe() {
        for (TargetProcess sentinel : TargetProcess.SENTINELS) {
            if (!nodes.isRunning(sentinel) || clients.containsKey(sentinel)) continue;
            try {
                var client = new HistoryClient(nodes.portOf(sentinel.index()));
                client.send("SUBSCRIBE " + CHANNEL);
                client.receive(REPLY_TIMEOUT_MILLIS);
                clients.put(sentinel, client);
            } catch (IOException _) {
                // The Sentinel is not accepting connections, so this step runs without its
                // subscriber.
            }
        }
    }

    /// Returns the events received since the last call.
    ///
    /// The subscriber of a Sentinel that has just started may have missed events, so it is included
    /// only from the next call.
    String drainEvents() {
        var received = new LinkedHashMap<Integer, String>();
        for (TargetProcess sentinel : TargetProcess.SENTINELS) {
            HistoryClient client = clients.get(sentinel);
            if (client == null || !nodes.isRunning(sentinel)) continue;
            var events = new StringBuilder();
            String event = client.receive(DRAIN_TIMEOUT_MILLIS);
            while (event.startsWith("[")) {
                events.append(nodes.normalize(event));
                event = client.receive(DRAIN_TIMEOUT_MILLIS);
            }
            if (event.equals(HistoryClient.NO_REPLY)) {
                received.put(sentinel.number(), events.toString());
            } else {
                client.close();
                clients.remove(sentinel);
            }
        }
        subscribe();
        return ReplyFormatter.formatLine("Subscribers", received);
    }

    @Override
    public void close() {
        clients.values().forEach(HistoryClient::close);
        clients.clear();
    }
}
