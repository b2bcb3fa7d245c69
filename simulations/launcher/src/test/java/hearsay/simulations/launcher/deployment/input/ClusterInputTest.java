package hearsay.simulations.launcher.deployment.input;

import static hearsay.simulations.launcher.deployment.input.InputFixtures.NODES;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.doubts;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.id;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.members;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.IgnoredLine;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.OpenSlot;
import hearsay.simulations.launcher.deployment.Setting;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterInputTest {

    static Stream<String> untidyButComplete() {
        return Stream.of(
                NODES.replace("\n", "\r\n"),
                "\uFEFFMy cluster:\n\n" + NODES.replace(" ", "\t"),
                "10.0.0.1:6379> cluster nodes\n" + NODES + "10.0.0.1:6379> ",
                "[root@db1 ~]# redis-cli -a secret cluster nodes\n```\n" + NODES + "```\n",
                "1) \"" + NODES.replace("\n", "\\n") + "\"",
                NODES.replace(" ", "\u00A0"),
                NODES.replace("\n", " "),
                NODES.replace("\n", ""),
                NODES.replaceAll("(?m)^", "> "),
                NODES.replaceAll("(?m)^", "2026-01-02T03:04:05Z "),
                NODES.replaceAll("(.{80})", "$1\n"),
                NODES.replaceAll("(.{93})", "$1\n"),
                NODES.replace(" slave ", "\nslave ").replace(" 5461", "\n5461"),
                NODES.replace("10923-16383", "10923-16383 <- this one")
                        + "and then a failover came\n",
                NODES.replaceAll("(?m)^d.*", "**$0**"),
                NODES.toUpperCase(Locale.ROOT),
                NODES + NODES);
    }

    @ParameterizedTest
    @MethodSource("untidyButComplete")
    void parses_untidy_input_to_same_model(String text) {
        assertThat(members(text)).isEqualTo(members(NODES));
        assertThat(doubts(read(text))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-16", "UTF-32LE"})
    void another_encoding_is_refused_with_its_cause(String encoding) {
        byte[] bytes = NODES.getBytes(Charset.forName(encoding));

        assertThatThrownBy(() -> TextFileReader.decodePasted(bytes, "nodes.txt"))
                .hasMessageEndingWith("save the file as UTF-8");
    }

    @Test
    void a_changed_hyphen_is_reported_and_not_taken_for_a_missing_slot_or_setting() {
        for (String text :
                List.of(
                        NODES.replace("0-5460", "0\u20135460"),
                        NODES + "cluster\u2013replica\u2013no\u2013failover yes\n"))
            assertThat(read(text).notices().toString()).contains("was not understood");
    }

    @Test
    void resolves_shortened_ids() {
        String text =
                NODES.replaceAll("(?m)^(\\w{8})\\w+", "$1...")
                        .replaceAll("slave (\\w{6})\\w+", "slave $1...");

        assertThat(read(text).deployments().getFirst().masterOf(members(text).get(4)))
                .contains(members(text).get(1));
        assertThat(doubts(read(text))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "...",
                "19f21c27",
                "10.0.0.9:6379 is new",
                "0123456789abcdef0123 10.0.0.7:6379@16379 mas",
                "[ERR] something else",
                "# x y:1 slave z 0 0 1 connected"
            })
    void ignored_node_like_line_raises_doubt(String line) {
        Inventory inventory = read(NODES + line);

        assertThat(inventory.ignoredLines()).extracting(IgnoredLine::lineNumber).containsExactly(7);
        assertThat(doubts(inventory)).contains("Line 7");
    }

    @Test
    void detects_truncated_input() {
        assertThat(doubts(read(NODES.substring(NODES.indexOf('\n'))))).contains("does not list");
        assertThat(doubts(read(NODES + "cluster_known_nodes:7"))).contains("counts 7 nodes");
    }

    @Test
    void uses_tls_port_of_tls_only_node() {
        Member first =
                members(NODES.replace(":6379@16379", ":0@16379,,tls-port=6380,shard-id=" + id('1')))
                        .getFirst();

        assertThat(first.address().redisCliPrefix())
                .isEqualTo("redis-cli -h 10.0.0.1 -p 6380 --tls");
    }

    @Test
    void detects_broken_link_from_master_or_replica_info() {
        for (String info :
                List.of(
                        "10.0.0.5:6379> info replication\nrole:slave\nmaster_link_status:down",
                        "# Replication\nrole:slave\nmaster_host:10.0.0.2\nmaster_port:6379\nmaster_link_status:down",
                        "$ redis-cli -h 10.0.0.2 info\nrole:master\nconnected_slaves:0"))
            assertThat(members(NODES + info))
                    .filteredOn(member -> member.health().link() == Health.Link.DOWN)
                    .extracting(Member::name)
                    .containsExactly("10.0.0.5:6379");
        assertThat(doubts(read(NODES + "role:slave\nmaster_link_status:down")))
                .contains("not which server");
    }

    @Test
    void contradicting_views_raise_doubt() {
        String second =
                "10.0.0.2:6379> cluster nodes\n"
                        + NODES.replace("myself,", "")
                                .replace("2:6379@16379 ", "2:6379@16379 myself,");

        assertThat(doubts(read(NODES + second))).isEmpty();
        assertThat(
                        doubts(
                                read(
                                        NODES
                                                + second.replace("0-5460", "0-5459")
                                                        .replace("5461-", "5460-"))))
                .contains("both claim slot 5460");
        assertThat(doubts(read(NODES + second.replaceAll("(?m)^f.*\n", ""))))
                .contains("10.0.0.6:6379 is not known to all nodes");
        assertThat(
                        doubts(
                                read(
                                        NODES
                                                + "Could not connect to Redis at 10.0.0.3:6379: Connection refused")))
                .contains("No answer from 10.0.0.3:6379");
    }

    @Test
    void keeps_per_node_setting_on_that_node() {
        var text = new StringBuilder(NODES);
        for (int node = 1; node <= 3; node++)
            text.append(
                    "10.0.0.%s:6379> CONFIG GET cluster-node-timeout\n1) \"cluster-node-timeout\"\n2) \"%s\"\n"
                            .formatted(node, node == 2 ? 3000 : 5000));

        assertThat(members(text.toString()))
                .extracting(member -> member.settings().getInt(Setting.NODE_TIMEOUT))
                .containsExactly(5000, 3000, 5000, 5000, 5000, 5000);
    }

    @Test
    void parses_open_slots_and_errors_from_cluster_check() {
        Inventory inventory =
                read(
                        """
                        >>> Performing Cluster Check (using node 10.0.0.1:7000)
                        M: %1$s 10.0.0.1:7000
                           slots:[0-99],[200-16383] (16284 slots) master
                        M: %2$s 10.0.0.2:7000
                           slots:100-199 (100 slots) master
                        [ERR] Nodes don't agree about configuration!
                        [WARNING] Node 10.0.0.2:7000 has slots in importing state 42,43.
                        [OK] All 16384 slots covered.
                        """
                                .formatted(id('a'), id('b')));

        assertThat(inventory.deployments().getFirst().openSlots())
                .containsExactly(
                        new OpenSlot(42, id('a'), id('b')), new OpenSlot(43, id('a'), id('b')));
        assertThat(doubts(inventory)).contains("do not agree");
        assertThat(inventory.ignoredLines()).isEmpty();
    }

    @Test
    void flags_managed_services_proxies_and_masked_addresses() {
        assertThat(doubts(read(NODES.replace("@16379", "@1122")))).contains("ElastiCache");
        assertThat(
                        doubts(
                                read(
                                        NODES.replaceAll("10.0.0.(\\d):6379", "20.1.1.1:1300$1")
                                                .replace("13006", "13000"))))
                .contains("Azure");
        assertThat(
                        doubts(
                                read(
                                        NODES.replaceAll(
                                                "10.0.0.(\\d):6379@16379",
                                                "10.0.0.9:700$1@1700$1,db$1.example.com"))))
                .contains("behind a proxy");
        assertThat(doubts(read(NODES.replaceAll("10.0.0.\\d", "x.x.x.x")))).contains("masked");
    }

    @Test
    void rejects_unrecognized_input_and_redacts_secrets() {
        assertThatThrownBy(() -> read("hello\n"))
                .hasMessageContainingAll("It begins with: hello", "cluster nodes");
        assertThat(
                        read(NODES + "1) \"requirepass\"\n2) \"hunter2\"\nredis://:hunter2@host\n")
                                .ignoredLines()
                                .toString())
                .doesNotContain("hunter2");
    }
}
