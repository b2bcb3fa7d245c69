package hearsay.simulations.simulator.planted;

import hearsay.sentinel.rules.SentinelRules;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.TreeMap;

/// A bug planted in the Sentinel protocol, the invariant that it violates, and the scenario that
/// exposes it.
record PlantedSentinelBug(
        String description, SentinelRules rules, String invariant, String scenario) {

    /// A scenario whose slow links make several Sentinels become candidates at once.
    private static final String SLOW_LINKS =
            """
            about = "A master dies, and it takes long until one Sentinel hears another."
            world {
              replicas = 2
              network { latency = 20ms..200ms }
              sentinels { count = 5, quorum = 2, failover-timeout = 4s }
            }
            faults = [{ at = 5s, crash = master of slot 0, for = 20s }]
            """;

    private static final String SLOW_LINKS_WITH_CRASHES =
            SLOW_LINKS
                    .replace(
                            "for = 20s }",
                            "for = 20s }, { on = sentinel-votes, nth = 2, times = 20, crash = it, for = 20ms }")
                    .replace("count = 5", "count = 7");

    static final List<PlantedSentinelBug> ALL =
            List.of(
                    new PlantedSentinelBug(
                            "vote twice",
                            new BrokenSentinelRules.VoteTwice(),
                            "one-sentinel-vote-per-epoch",
                            SLOW_LINKS),
                    new PlantedSentinelBug(
                            "forget the vote at a crash",
                            new BrokenSentinelRules.ForgetLastVoteOnCrash(),
                            "one-sentinel-vote-per-epoch",
                            SLOW_LINKS_WITH_CRASHES),
                    new PlantedSentinelBug(
                            "send the vote before it is saved",
                            new BrokenSentinelRules.SendVoteBeforeSaving(),
                            "one-sentinel-vote-per-epoch",
                            SLOW_LINKS_WITH_CRASHES),
                    new PlantedSentinelBug(
                            "elect without a majority",
                            new BrokenSentinelRules.ElectWithoutMajority(),
                            "one-leader-per-epoch",
                            SLOW_LINKS),
                    new PlantedSentinelBug(
                            "elect without the quorum",
                            new BrokenSentinelRules.ElectWithoutQuorum(),
                            "one-leader-per-epoch",
                            SLOW_LINKS.replace("quorum = 2", "quorum = 4")),
                    new PlantedSentinelBug(
                            "promote without being elected",
                            new BrokenSentinelRules.PromoteUnelected(),
                            "one-leader-per-epoch",
                            SLOW_LINKS),
                    new PlantedSentinelBug(
                            "promote whoever there is",
                            new BrokenSentinelRules.IgnoreReplicaPriority(),
                            "priority-0-never-promoted",
                            SLOW_LINKS.replace("quorum = 2", "priorities = \"0 0\", quorum = 2")),
                    new PlantedSentinelBug(
                            "promote despite the priority in redis.conf",
                            new BrokenSentinelRules.IgnoreReplicaPriority(),
                            "priority-0-never-promoted",
                            SLOW_LINKS + "\nworld.redis-conf.replica-priority = 0"),
                    new PlantedSentinelBug(
                            "believe older configurations",
                            new BrokenSentinelRules.AcceptOlderConfigurations(),
                            "configurations-only-advance",
                            SLOW_LINKS.replace(
                                    "faults = [",
                                    "faults = [{ at = 4s, pause = 26379, for = 15s }, ")));

    Scenario parseScenario() throws InvalidScenarioException {
        var defaults =
                """
                world { masters = 1, node-timeout = 1s, sentinels { down-after = 2s } }
                lasts = 30s
                settles = 60s
                """;
        return QuickScenario.read(defaults + scenario, "planted.conf", new TreeMap<>());
    }

    @Override
    public String toString() {
        return description;
    }
}
