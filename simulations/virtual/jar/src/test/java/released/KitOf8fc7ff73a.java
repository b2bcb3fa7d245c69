package released;

import hearsay.rules.ProtocolRules;
import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.ClusterOptions;
import hearsay.simulations.junit.Experiment;
import hearsay.simulations.junit.MessageType;
import hearsay.simulations.junit.Metric;
import hearsay.simulations.junit.Processes;
import java.time.Duration;
import java.util.List;

/// A program for the test kit of 8fc7ff73a. Never change it to make a test pass.
public final class KitOf8fc7ff73a {

    private KitOf8fc7ff73a() {}

    public static final class SlowElection implements ProtocolRules {
        @Override
        public long fixedElectionDelayMillis(long nodeTimeoutMillis, long standard) {
            return standard + 5000;
        }
    }

    public static void main(String[] arguments) {
        compareRules();
        System.out.println(
                "protocol: " + Experiment.ofProtocol("epoch/bump").seeds(1).run().verdict());
        orderMessages();
        launchJvm();
    }

    private static void compareRules() {
        String slow = SlowElection.class.getName();
        var results =
                Experiment.of("failover-time")
                        .set("timeout", "1s")
                        .sweep("rules", "redis", slow)
                        .seeds(1, 2)
                        .parallel(1)
                        .limit("worst failover < 5s")
                        .run();
        results.assertPassed();
        System.out.println("passing: " + results.passingSettings());

        var point = results.at("rules", slow);
        var failover = point.metric(Metric.FAILOVER);
        System.out.println("slow: " + point.verdict());
        System.out.println("delayed: " + (failover.median().compareTo(Duration.ofSeconds(5)) > 0));
        System.out.println("failovers: " + point.metric(Metric.named("failovers")).values());
        System.out.println("has a log: " + failover.worstRun().eventLog().contains("7003"));
    }

    private static void orderMessages() {
        try (var cluster = Cluster.start(new ClusterOptions(3, 0, 60_000, List.of()))) {
            var sender = cluster.master(0);
            var published =
                    cluster.protocol()
                            .messages(MessageType.PUBLISH)
                            .from(sender)
                            .to(cluster.master(16383));
            sender.call("PUBLISH", "news", "first");
            sender.call("PUBLISH", "news", "second");
            System.out.println(
                    "after: " + published.after(published.next()).next().text("message"));
        }
    }

    private static void launchJvm() {
        try (var cluster =
                Cluster.start(new ClusterOptions(1, 0, 60_000, List.of()), Processes.jvms(1))) {
            System.out.println(
                    "own process: " + (cluster.master(0).pid() != ProcessHandle.current().pid()));
        }
    }
}
