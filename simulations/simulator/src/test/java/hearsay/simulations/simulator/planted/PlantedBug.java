package hearsay.simulations.simulator.planted;

import hearsay.gossip.rules.Rules;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.List;
import java.util.TreeMap;

/// A bug planted in the protocol, the invariant that it violates, and the scenario that exposes it.
record PlantedBug(String description, Rules rules, String invariant, String scenario) {

    /// The twelve bugs that the simulator must find.
    static final List<PlantedBug> ALL =
            List.of(
                    new PlantedBug(
                            "forget the last vote at a crash",
                            new BrokenRules.ForgetLastVoteOnCrash(),
                            "epochs-never-go-back",
                            """
                            about = "A master that has just voted is killed, and comes back."
                            faults = [
                              { at = 10s, crash = any master, for = 20s }
                              { on = votes, crash = it, for = 300ms }
                            ]
                            """),
                    new PlantedBug(
                            "vote twice",
                            new BrokenRules.VoteTwice(),
                            "one-vote-per-epoch",
                            """
                            about = "Two masters die, and one candidate does not hear the other ask."
                            world { masters = 5 }
                            faults = [
                              { at = 10s, crash = any 2 masters, for = 20s }
                              { on = plans-election, nth = 2, pause = it, for = 2s }
                            ]
                            """),
                    new PlantedBug(
                            "count failure reports from replicas",
                            new BrokenRules.CountReplicaReports(),
                            "reports-suffice",
                            """
                            about = "One master of three is left, and three replicas complain with it."
                            faults = [
                              { at = 10s, crash = majority of the masters, for = 20s }
                            ]
                            """),
                    new PlantedBug(
                            "count the dead out of the quorum",
                            new BrokenRules.ExcludeFailedFromQuorum(),
                            "votes-suffice",
                            """
                            about = "One shard after the other dies, until two masters of five are left."
                            world { masters = 5 }
                            faults = [
                              { at = 10s, crash = master of slot 0 and its replicas, for = 20s }
                              { at = 16s, crash = master of slot 4000 and its replicas, for = 14s }
                              { at = 22s, crash = master of slot 8000, for = 8s }
                            ]
                            """),
                    new PlantedBug(
                            "let a minority elect",
                            new BrokenRules.LetMinorityElect(),
                            "votes-suffice",
                            """
                            about = "One master of three is left, and the replicas of the others."
                            faults = [
                              { at = 10s, crash = majority of the masters, for = 20s }
                            ]
                            """),
                    new PlantedBug(
                            "skip the epoch bump",
                            new BrokenRules.SkipEpochBump(),
                            "elections-raise-the-epoch",
                            """
                            about = "A master dies."
                            faults = [{ at = 10s, crash = any master, for = 20s }]
                            """),
                    new PlantedBug(
                            "skip collision resolution",
                            new BrokenRules.SkipCollisionResolution(),
                            "epochs-differ",
                            """
                            about = "Two operators who do not know of each other let replicas take over."
                            faults = [
                              { at = 10s, failover = best replica of slot 0, kind = takeover }
                              { at = 10s, failover = best replica of slot 16383, kind = takeover }
                            ]
                            """),
                    new PlantedBug(
                            "accept an older claim to a slot",
                            new BrokenRules.AcceptOlderClaim(),
                            "views-converge",
                            """
                            about = "A paused master resumes, and knows nothing of its heir."
                            faults = [{ at = 10s, pause = any master, for = 8s }]
                            """),
                    new PlantedBug(
                            "promote without enough votes",
                            new BrokenRules.PromoteWithoutEnoughVotes(),
                            "votes-suffice",
                            """
                            about = "Enough masters call one failed, and then too few are left to elect."
                            world { masters = 5 }
                            faults = [
                              { at = 10s, crash = any master, for = 20s }
                              { on = plans-election, crash = any 2 masters, for = 20s }
                            ]
                            """),
                    new PlantedBug(
                            "ignore the data-age limit",
                            new BrokenRules.IgnoreDataAge(),
                            "old-data-stands-back",
                            """
                            about = "A replica comes back when its master is dead, with nothing."
                            faults = [
                              { at = 10s, crash = replicas of slot 0, for = 4s }
                              { at = 12s, crash = master of slot 0, for = 20s }
                            ]
                            """),
                    new PlantedBug(
                            "forget to write before voting",
                            new BrokenRules.SendVoteBeforeSaving(),
                            "epochs-never-go-back",
                            """
                            about = "A master that has just voted is killed, and comes back."
                            faults = [
                              { at = 10s, crash = any master, for = 20s }
                              { on = votes, crash = it, for = 300ms }
                            ]
                            """),
                    new PlantedBug(
                            "serve in a minority",
                            new BrokenRules.ServeInMinority(),
                            "minority-stops",
                            """
                            about = "A minority of the masters is cut off, with half of the clients."
                            world { replicas = 0 }
                            faults = [
                              { at = 10s, isolate = minority of the masters, clients = both-sides, for = 20s }
                            ]
                            """));

    /// Parses the scenario with a short node timeout, so that failovers happen quickly.
    Scenario parseScenario() throws InvalidScenarioException {
        var defaults = "world { node-timeout = 1s }\nlasts = 35s\nsettles = 15s\n";
        return QuickScenario.read(
                defaults + scenario, description.replace(" ", "-"), new TreeMap<>());
    }

    @Override
    public String toString() {
        return description;
    }
}
