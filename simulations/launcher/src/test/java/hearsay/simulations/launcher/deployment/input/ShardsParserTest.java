package hearsay.simulations.launcher.deployment.input;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.launcher.deployment.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Parses CLUSTER SHARDS output with two shards: one with a failed replica, and one whose master
/// has no slots.
class ShardsParserTest {

    private static final String TERMINAL_OUTPUT =
            """
            1) 1) "slots"
               2) 1) (integer) 0
                  2) (integer) 99
                  3) (integer) 200
                  4) (integer) 16383
               3) "nodes"
               4) 1)  1) "id"
                      2) "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
                      3) "port"
                      4) (integer) 7000
                      5) "ip"
                      6) "10.0.0.1"
                      7) "endpoint"
                      8) "10.0.0.1"
                      9) "role"
                     10) "master"
                     11) "replication-offset"
                     12) (integer) 42
                     13) "health"
                     14) "online"
                  2)  1) "id"
                      2) "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
                      3) "port"
                      4) (integer) 7001
                      5) "ip"
                      6) "10.0.0.2"
                      7) "role"
                      8) "replica"
                      9) "health"
                     10) "fail"
            2) 1) "slots"
               2) (empty array)
               3) "nodes"
               4) 1)  1) "id"
                      2) "cccccccccccccccccccccccccccccccccccccccc"
                      3) "port"
                      4) (integer) 7002
                      5) "ip"
                      6) "10.0.0.3"
                      7) "role"
                      8) "master"
                      9) "health"
                     10) "online"
            """;

    /// The reply as redis-cli prints it to a pipe.
    private static final String PIPED_OUTPUT =
            """
            slots
            0
            99
            200
            16383
            nodes
            id
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
            port
            7000
            ip
            10.0.0.1
            endpoint
            10.0.0.1
            role
            master
            replication-offset
            42
            health
            online
            id
            bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb
            port
            7001
            ip
            10.0.0.2
            role
            replica
            health
            fail
            slots

            nodes
            id
            cccccccccccccccccccccccccccccccccccccccc
            port
            7002
            ip
            10.0.0.3
            role
            master
            health
            online
            """;

    private static final String JSON_OUTPUT =
            """
            [{"slots":[0,99,200,16383],"nodes":[\
            {"id":"aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa","port":7000,"ip":"10.0.0.1","endpoint":"10.0.0.1","role":"master","replication-offset":42,"health":"online"},\
            {"id":"bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb","port":7001,"ip":"10.0.0.2","role":"replica","health":"fail"}]},\
            {"slots":[],"nodes":[{"id":"cccccccccccccccccccccccccccccccccccccccc","port":7002,"ip":"10.0.0.3","role":"master","health":"online"}]}]
            """;

    @Test
    void parses_terminal_pipe_and_json_output_identically() throws Exception {
        List<Member> members = InputFixtures.members(TERMINAL_OUTPUT);

        assertThat(members)
                .extracting(Member::name)
                .containsExactly("10.0.0.1:7000", "10.0.0.2:7001", "10.0.0.3:7002");
        assertThat(members.get(0).slots()).isEqualTo(SlotSet.ALL.minus(SlotSet.range(100, 199)));
        assertThat(members.get(1).masterId()).isEqualTo("a".repeat(40));
        assertThat(members.get(1).isUp()).isFalse();
        assertThat(members.get(2).slots().isEmpty()).isTrue();
        assertThat(InputFixtures.members(PIPED_OUTPUT)).isEqualTo(members);
        assertThat(InputFixtures.members(JSON_OUTPUT)).isEqualTo(members);
    }
}
