package hearsay.simulations.simulator.world;

import hearsay.gossip.rules.Rules;
import hearsay.node.disk.Disk;
import java.util.function.UnaryOperator;

/// The behavior of a world's processes: the protocol rules they follow and their disk I/O. Tests
/// break parts of it to check that the invariants detect the bug.
///
/// @param rules the rules of cluster members
/// @param sentinelRules the rules of Sentinels
/// @param disk wraps the disk that holds a node's data
/// @param bypassesMailbox false to send all of a node's messages through Akka, not the
///   [MailboxBypass]
public record ProcessBehavior(
        Rules rules,
        hearsay.sentinel.rules.SentinelRules sentinelRules,
        UnaryOperator<Disk> disk,
        boolean bypassesMailbox) {

    public static final ProcessBehavior DEFAULT =
            new ProcessBehavior(
                    Rules.REDIS,
                    hearsay.sentinel.rules.SentinelRules.REDIS,
                    UnaryOperator.identity(),
                    true);

    public ProcessBehavior with(Rules newRules) {
        return new ProcessBehavior(newRules, sentinelRules, disk, bypassesMailbox);
    }

    public ProcessBehavior with(hearsay.sentinel.rules.SentinelRules newRules) {
        return new ProcessBehavior(rules, newRules, disk, bypassesMailbox);
    }

    public ProcessBehavior with(UnaryOperator<Disk> newDisk) {
        return new ProcessBehavior(rules, sentinelRules, newDisk, bypassesMailbox);
    }

    public ProcessBehavior withAkkaMailbox() {
        return new ProcessBehavior(rules, sentinelRules, disk, false);
    }
}
