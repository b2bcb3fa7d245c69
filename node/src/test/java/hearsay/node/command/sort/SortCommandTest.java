package hearsay.node.command.sort;

import static hearsay.node.DifferentialTranscript.twinConversation;
import static hearsay.node.TranscriptRunner.assertTranscript;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import hearsay.node.TranscriptRunner;
import hearsay.node.Transcripts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// SORT and SORT_RO, on lists.
@Transcripts
class SortCommandTest {

    @Test
    void sorts_numerically_or_with_alpha() {
        twinConversation(
                """
                > RPUSH l 10 9 -1 2.5 1e2
                (integer) 5
                > SORT l
                1) "-1"
                2) "2.5"
                3) "9"
                4) "10"
                5) "1e2"
                > SORT l DESC
                1) "1e2"
                2) "10"
                3) "9"
                4) "2.5"
                5) "-1"
                > SORT l ALPHA
                1) "-1"
                2) "10"
                3) "1e2"
                4) "2.5"
                5) "9"
                > SORT l desc alpha asc
                1) "-1"
                2) "10"
                3) "1e2"
                4) "2.5"
                5) "9"
                > SORT none
                (empty array)
                """);
    }

    @Test
    void compares_integers_as_doubles_then_lexicographically() {
        twinConversation(
                """
                > RPUSH l 9007199254740993 -7 9007199254740992 300 -9223372036854775808 4
                (integer) 6
                > SORT l
                1) "-9223372036854775808"
                2) "-7"
                3) "4"
                4) "300"
                5) "9007199254740992"
                6) "9007199254740993"
                > LTRIM l 3 5
                OK
                > LSET l 1 -20000
                OK
                > SORT l DESC LIMIT 0 2 STORE stored
                (integer) 2
                > LRANGE stored 0 -1
                1) "300"
                2) "4"
                > SORT l LIMIT 5 1 STORE stored
                (integer) 0
                > EXISTS stored
                (integer) 0
                """);
    }

    @Test
    void limit_selects_a_range() {
        twinConversation(
                """
                > RPUSH l 5 3 1 4 2
                (integer) 5
                > SORT l LIMIT 1 2
                1) "2"
                2) "3"
                > SORT l LIMIT 3 100
                1) "4"
                2) "5"
                > SORT l LIMIT 0 0
                (empty array)
                > SORT l LIMIT 5 1
                (empty array)
                > SORT l LIMIT -1 2
                1) "1"
                2) "2"
                > SORT l LIMIT 3 -5
                1) "4"
                2) "5"
                > SORT l LIMIT 9223372036854775807 9223372036854775807
                (empty array)
                > SORT l LIMIT x 1
                (error) ERR value is not an integer or out of range
                > SORT l LIMIT 1
                (error) ERR syntax error
                """);
    }

    @Test
    void by_and_get_dereference_key_patterns() {
        twinConversation(
                """
                > RPUSH l a b c
                (integer) 3
                > MSET w_a 3 w_b 1 w_c 2 n_a first n_c third
                OK
                > SORT l BY w_*
                1) "b"
                2) "c"
                3) "a"
                > SORT l BY w_* GET n_* GET #
                1) (nil)
                2) "b"
                3) "third"
                4) "c"
                5) "first"
                6) "a"
                """);
    }

    @Test
    void by_and_get_dereference_hash_fields() {
        twinConversation(
                """
                > RPUSH l a b c
                (integer) 3
                > HSET h_a w 2 name x
                (integer) 2
                > HSET h_b w 1
                (integer) 1
                > SORT l BY h_*->w GET h_*->name
                1) (nil)
                2) (nil)
                3) "x"
                > SORT l BY h_*->w
                1) "c"
                2) "b"
                3) "a"
                > SORT l BY nosort GET h_*->
                1) (nil)
                2) (nil)
                3) (nil)
                > SORT l BY nosort GET fixed GET *
                1) (nil)
                2) (nil)
                3) (nil)
                4) (nil)
                5) (nil)
                6) (nil)
                """);
    }

    @Test
    void by_pattern_without_wildcard_skips_sorting() {
        twinConversation(
                """
                > RPUSH l 3 1 2
                (integer) 3
                > SORT l BY nosort
                1) "3"
                2) "1"
                3) "2"
                > SORT l BY nosort DESC
                1) "2"
                2) "1"
                3) "3"
                > SORT l BY nosort LIMIT 1 1
                1) "1"
                > SORT l BY nosort DESC LIMIT 0 2
                1) "2"
                2) "1"
                """);
    }

    @Test
    void store_writes_result_as_list() {
        twinConversation(
                """
                > RPUSH l 3 1 2
                (integer) 3
                > SET t text EX 100
                OK
                > SORT l STORE t
                (integer) 3
                > LRANGE t 0 -1
                1) "1"
                2) "2"
                3) "3"
                > TTL t
                (integer) -1
                > SORT l GET n_* GET # STORE t
                (integer) 6
                > LRANGE t 0 1
                1) ""
                2) "1"
                > SORT none STORE t
                (integer) 0
                > EXISTS t
                (integer) 0
                > SORT l STORE l
                (integer) 3
                > LRANGE l 0 -1
                1) "1"
                2) "2"
                3) "3"
                > SORT_RO l STORE t
                (error) ERR syntax error
                """);
    }

    @Test
    void rejects_non_numeric_elements_without_alpha() {
        twinConversation(
                """
                > RPUSH l a 1
                (integer) 2
                > SORT l
                (error) ERR One or more scores can't be converted into double
                > SORT l STORE t
                (error) ERR One or more scores can't be converted into double
                > EXISTS t
                (integer) 0
                > RPUSH m "" " 2" 0x1 inf
                (integer) 4
                > SORT m
                1) ""
                2) "0x1"
                3) " 2"
                4) "inf"
                > RPUSH n nan
                (integer) 1
                > SORT n
                (error) ERR One or more scores can't be converted into double
                > SET s text
                OK
                > SORT s
                (error) WRONGTYPE Operation against a key holding the wrong kind of value
                > SORT s UPWARDS
                (error) ERR syntax error
                > SORT l BY
                (error) ERR syntax error
                > SORT l GET
                (error) ERR syntax error
                > SORT l STORE
                (error) ERR syntax error
                """);
    }

    @Test
    void getkeys_returns_source_and_store_destination() {
        twinConversation(
                """
                > COMMAND GETKEYS SORT a BY w_* LIMIT 0 5 STORE b
                1) "a"
                2) "b"
                > COMMAND GETKEYS SORT a STORE b STORE c
                1) "a"
                2) "c"
                > COMMAND GETKEYS SORT a BY STORE GET STORE
                1) "a"
                > COMMAND GETKEYS SORT_RO a BY x
                1) "a"
                """);
    }

    @Test
    void rejects_by_and_get_patterns_in_cluster_mode() {
        var node = new TestNode("--cluster-enabled", "yes");
        node.dispatcher().setRouting((_, _, _) -> null);
        new TranscriptRunner(node)
                .run(
                        """
                        > RPUSH l 2 1
                        (integer) 2
                        > SORT l BY w_*
                        (error) ERR BY option of SORT denied in Cluster mode.
                        > SORT l GET n_*
                        (error) ERR GET option of SORT denied in Cluster mode.
                        > SORT l BY nosort
                        1) "2"
                        2) "1"
                        """);
    }

    @Test
    void newer_versions_allow_same_slot_patterns_in_cluster_mode() {
        for (var version : java.util.List.of("redis-7.4", "valkey-9.0")) {
            var node = new TestNode("--cluster-enabled", "yes", "--hearsay-version", version);
            node.dispatcher().setRouting((_, _, _) -> null);
            new TranscriptRunner(node)
                    .run(
                            """
                            > RPUSH {a}l x y
                            (integer) 2
                            > MSET {a}w_x 2 {a}w_y 1
                            OK
                            > SORT {a}l BY {a}w_* GET # GET n{a}_*
                            1) "y"
                            2) (nil)
                            3) "x"
                            4) (nil)
                            > SORT {a}l BY {b}w_*
                            (error) ERR BY option of SORT denied in Cluster mode when keys formed by the pattern may be in different slots.
                            > SORT {a}l BY *w{a}
                            (error) ERR BY option of SORT denied in Cluster mode when keys formed by the pattern may be in different slots.
                            > SORT {a}l BY {a*}w
                            (error) ERR BY option of SORT denied in Cluster mode when keys formed by the pattern may be in different slots.
                            > SORT {a}l ALPHA GET w_*
                            (error) ERR GET option of SORT denied in Cluster mode when keys formed by the pattern may be in different slots.
                            > SORT {a}l BY nosort GET {a}x
                            1) (nil)
                            2) (nil)
                            """);
        }
    }

    @Test
    void store_unblocks_blpop_on_destination() {
        assertTranscript(
                """
                A> BLPOP t 0
                B> RPUSH l 2 1
                (integer) 2
                B> SORT l STORE t
                (integer) 2
                A< 1) "t"
                A< 2) "1"
                """);
    }

    @Test
    void partial_sort_matches_range_of_full_sort() {
        var random = new SplittableRandom(7);
        for (int round = 0; round < 300; round++) {
            int size = 1 + random.nextInt(200);
            var items = new ArrayList<Integer>();
            for (int i = 0; i < size; i++) items.add(random.nextInt(1 + random.nextInt(100)));
            int from = random.nextInt(size);
            int to = from + random.nextInt(size - from + 1);
            var sorted = new ArrayList<>(items);
            sorted.sort(Comparator.naturalOrder());
            PartialSort.sort(items, Comparator.naturalOrder(), from, to);
            assertThat(items.subList(from, to)).isEqualTo(sorted.subList(from, to));
        }
    }
}
