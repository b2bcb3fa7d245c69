package hearsay.simulations.launcher.deployment.input;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.deployment.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlotsParserTest {

    /// A master with two ranges and its replica, which has a host name.
    private static final String TERMINAL_OUTPUT =
            """
            1) 1) (integer) 0
               2) (integer) 99
               3) 1) "10.0.0.1"
                  2) (integer) 7000
                  3) "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
                  4) (empty array)
               4) 1) "10.0.0.2"
                  2) (integer) 7001
                  3) "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
                  4) 1) "hostname"
                     2) "b.example.com"
            2) 1) (integer) 200
               2) (integer) 16383
               3) 1) "10.0.0.1"
                  2) (integer) 7000
                  3) "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
                  4) (empty array)
               4) 1) "10.0.0.2"
                  2) (integer) 7001
                  3) "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
                  4) 1) "hostname"
                     2) "b.example.com"
            """;

    @Test
    void parses_masters_with_all_ranges_and_replicas() throws Exception {
        List<Member> members = InputFixtures.members(TERMINAL_OUTPUT);
        assertThat(members)
                .extracting(Member::name)
                .containsExactly("10.0.0.1:7000", "10.0.0.2:7001");
        assertThat(members.getFirst().slots().size()).isEqualTo(100 + 16384 - 200);
        assertThat(members.getLast().masterId()).isEqualTo(members.getFirst().id());
    }

    @Test
    void skips_trailing_comments() {
        assertThat(InputFixtures.members(TERMINAL_OUTPUT.replace("\n", " # a remark\n")))
                .isEqualTo(InputFixtures.members(TERMINAL_OUTPUT));
    }

    @Test
    void handles_empty_hostname_from_redis_7_0_0() {
        assertThat(
                        InputFixtures.members(
                                TERMINAL_OUTPUT
                                        .replace("b.example.com", "")
                                        .replace(
                                                "4) (empty array)", "4) 1) \"hostname\"\n2) \"\"")))
                .extracting(Member::name)
                .containsExactly("10.0.0.1:7000", "10.0.0.2:7001");
    }
}
