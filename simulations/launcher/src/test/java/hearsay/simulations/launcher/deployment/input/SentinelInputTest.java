package hearsay.simulations.launcher.deployment.input;

import static hearsay.simulations.launcher.deployment.input.InputFixtures.doubts;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.id;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.members;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.read;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SentinelInputTest {

    private static final String CONF =
            """
            # sentinel monitor example 127.0.0.1 6379 2
            port 26379
            sentinel monitor shop 10.0.0.1 6379 3
            sentinel down-after-milliseconds shop 5000
            sentinel auth-pass shop not-for-us
            sentinel known-replica shop 10.0.0.2 6379
            sentinel known-sentinel shop 10.0.0.2 26379 %s
            """
                    .formatted(id('1'));

    private static String entry(String name, String ip, String flags, String extraFields) {
        String port = flags.contains("sentinel") ? "26379" : "6379";
        return String.join(
                        "\n",
                        "name",
                        name,
                        "ip",
                        ip,
                        "port",
                        port,
                        "runid",
                        "",
                        "flags",
                        flags,
                        extraFields.replace(' ', '\n'))
                + "\n";
    }

    @Test
    void infers_own_sentinel_host_and_keeps_quorum() {
        Deployment group = read(CONF).deployments().getFirst();

        assertThat(group.members())
                .extracting(Member::name)
                .containsExactly(
                        "10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.2:26379", "10.0.0.1:26379");
        assertThat(group.monitor())
                .contains(
                        new MonitorSettings(
                                "shop", 3, Duration.ofSeconds(5), Duration.ofMinutes(3), 1));
        assertThat(read(CONF).ignoredLines()).isEmpty();
    }

    @Test
    void ignores_loopback_and_wildcard_bind_addresses() {
        assertThat(members("bind 127.0.0.1 -::1 10.0.0.7\n" + CONF).getLast().name())
                .isEqualTo("10.0.0.7:26379");
        assertThat(members("bind 0.0.0.0\n" + CONF).getLast().name()).isEqualTo("10.0.0.1:26379");
    }

    @Test
    void source_address_is_understood_in_any_order_only_if_it_is_the_bound_address() {
        String bind = "bind 10.0.0.1\n";
        String source = "bind-source-addr \"10.0.0.1\"\n";
        String other = "bind-source-addr 10.0.0.9\n";

        for (String text :
                List.of(bind + source + CONF, source + CONF + bind, CONF + source + bind))
            assertThat(read(text).notices().toString()).doesNotContain("bind-source-addr");
        for (String lines : List.of(source, bind + other, other + bind + source))
            assertThat(read(lines + CONF).notices().toString()).contains("bind-source-addr");
    }

    @Test
    void parses_flags_links_and_priorities_per_master() {
        String counts = "num-slaves 1 num-other-sentinels 1 quorum 2";
        Inventory inventory =
                read(
                        entry("shop", "10.0.0.1", "master", counts)
                                + entry("cart", "10.0.1.1", "master", counts)
                                + entry(
                                        "r1",
                                        "10.0.0.2",
                                        "slave",
                                        "master-link-status err master-host 10.0.0.1 master-port 6379 slave-priority 100")
                                + entry(
                                        "r2",
                                        "10.0.1.2",
                                        "slave",
                                        "master-link-status ok master-host 10.0.1.1 master-port 6379 slave-priority 0")
                                + entry("s", "10.0.0.2", "s_down,sentinel,disconnected", ""));

        List<Member> shop = inventory.deployments().getFirst().members();
        List<Member> cart = inventory.deployments().getLast().members();
        assertThat(shop.get(1))
                .matches(replica ->
                        replica.name().equals("10.0.0.2:6379") && !replica.isReplicating());
        assertThat(cart.get(1))
                .matches(replica ->
                        replica.name().equals("10.0.1.2:6379") && !replica.isPromotable());
        assertThat(shop)
                .filteredOn(Member::isSentinel)
                .extracting(Member::isUp)
                .containsExactly(false, true);
        assertThat(doubts(inventory)).isEmpty();
    }

    @Test
    void incomplete_input_suggests_missing_commands() {
        for (String text :
                List.of(
                        "sentinel monitor shop 10.0.0.1 6379 2",
                        entry(
                                "shop",
                                "10.0.0.1",
                                "master",
                                "num-slaves 1 num-other-sentinels 2 quorum 2"),
                        "# Sentinel\nsentinel_masters:1\nmaster0:name=shop,status=ok,address=10.0.0.1:6379,slaves=1,sentinels=3"))
            assertThat(doubts(read(text))).contains("SENTINEL REPLICAS");
    }
}
