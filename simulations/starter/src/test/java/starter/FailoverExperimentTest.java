package starter;

import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.junit.Experiment;
import hearsay.simulations.junit.Metric;
import org.junit.jupiter.api.Test;

class FailoverExperimentTest {
    @Test
    void only_the_short_node_timeout_keeps_outages_below_ten_seconds() {
        var results = Experiment.of("choose-node-timeout").sweep("timeout", "1s", "15s")
                .seeds(3).limit("worst outage < 10s").run();
        results.at("timeout", "1s").assertPassed();
        assertTrue(results.at("timeout", "15s").metric(Metric.OUTAGE).worst().toSeconds() >= 10);
    }
}
