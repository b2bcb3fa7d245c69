package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/// A wait that times out begins with its reason, for each kind of group.
final class TimeoutReasonsIT {
    @Test
    @HearsayCluster(nodeTimeoutMillis = 60_000)
    void cluster(NodeSet<?> group) {
        assertReasons(group, "master of slot 16383", "masters");
    }

    @Test
    @HearsaySentinel(replicas = 1, downAfterMillis = 60_000)
    void sentinels(NodeSet<?> group) {
        assertReasons(group, "any 2 sentinels", "Sentinels");
    }

    @Test
    @HearsayManagedPrimary(downAfterMillis = 60_000)
    void managed_primary(NodeSet<?> group) {
        group.pause(group.replicaOf(0));
        group.masterOf(0).call("SET", "a", "1");
        assertThatThrownBy(() -> group.awaitReplicationOf(0, Duration.ZERO))
                .hasMessageMatching("the replica \\d+ is paused; .*");
        group.kill(group.masterOf(0));
        assertReason(group, "has no running replica");
    }

    private static void assertReasons(NodeSet<?> group, String voters, String kind) {
        assertReason(group, "is running");
        group.kill(group.masterOf(0));
        assertReason(group, "has not been detected yet");
        group.kill(voters);
        assertReason(group, "2 of the 3 " + kind + ", but only 1 can vote");
        assertThatThrownBy(() -> group.awaitHealthyWithin(Duration.ZERO))
                .hasMessageContaining("the majority is missing");
        group.kill(group.replicaOf(0));
        assertReason(group, "has no running replica");
    }

    private static void assertReason(NodeSet<?> group, String reason) {
        assertThatThrownBy(() -> group.awaitFailoverOf(0, Duration.ofMillis(1)))
                .isInstanceOf(ClusterTimeout.class)
                .message()
                .containsSubsequence(reason, "timed out after 1 ms");
    }
}
