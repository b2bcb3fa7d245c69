package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.StockConfig;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.OwnDefaults;
import hearsay.simulations.junit.ClusterOptions;
import hearsay.simulations.junit.SentinelOptions;
import hearsay.simulations.launcher.command.LaunchDefaults;
import hearsay.simulations.testkit.group.KitDefaults;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Generates the manual's table of defaults, and the lines that restore the stock settings.
class DefaultsReferenceTest {
    private static final StockConfig STOCK = new StockConfig(ServerVersion.DEFAULT);
    private static final List<String> TIMEOUTS =
            List.of(OwnDefaults.NODE_TIMEOUT, OwnDefaults.DOWN_AFTER, OwnDefaults.FAILOVER_TIMEOUT);

    private final OwnDefaults up = LaunchDefaults.withSentinels();
    private final OwnDefaults kit =
            union(
                    ofKit(
                            Topology.cluster(
                                    3,
                                    1,
                                    Duration.ofMillis(ClusterOptions.DEFAULT.nodeTimeoutMillis()))),
                    ofKit(
                            Topology.sentinel(
                                    1,
                                    3,
                                    Duration.ofMillis(SentinelOptions.DEFAULT.downAfterMillis()))));

    @Test
    void the_table_of_defaults_is_current() throws IOException {
        String text =
                """
                | setting | stock Redis | `up` | test kit |
                |---|---|---|---|
                %s

                ## Get stock settings

                For `up`, with the second line for Sentinels:

                ```text
                %s
                --down-after %sms --failover-timeout %sms
                ```

                In the kit, set `nodeTimeoutMillis = %s` or `downAfterMillis = %s`, and pass these lines as `redisConf`:

                ```text
                %s
                ```
                """
                        .formatted(
                                rows(),
                                restore(up, "--%s %s", " "),
                                stock(OwnDefaults.DOWN_AFTER),
                                stock(OwnDefaults.FAILOVER_TIMEOUT),
                                stock(OwnDefaults.NODE_TIMEOUT),
                                stock(OwnDefaults.DOWN_AFTER),
                                restore(kit, "%s %s", "\n"));
        var section = GeneratedSection.of("docs/reference/defaults.md");
        section.rewriteIfRequested(text);

        assertThat(section.read())
                .as("regenerate it with the command in CONTRIBUTING.md, under Documentation")
                .isEqualTo(text.strip());
    }

    private String rows() {
        return union(up, kit).values().keySet().stream()
                .map(name ->
                        "| `%s` | `%s` | %s | %s |"
                                .formatted(name, stock(name), cell(up, name), cell(kit, name)))
                .collect(Collectors.joining("\n"));
    }

    private static String restore(OwnDefaults defaults, String format, String separator) {
        return defaults.without(TIMEOUTS).values().keySet().stream()
                .map(name -> format.formatted(name, stock(name)))
                .collect(Collectors.joining(separator));
    }

    private static String cell(OwnDefaults defaults, String name) {
        return defaults.values().containsKey(name) ? "`" + defaults.values().get(name) + "`" : "";
    }

    private static String stock(String name) {
        return OwnDefaults.stockValueOf(name, STOCK).orElseThrow();
    }

    private static OwnDefaults ofKit(Topology topology) {
        return KitDefaults.of(topology, List.of()).settings();
    }

    private static OwnDefaults union(OwnDefaults first, OwnDefaults second) {
        return first.withLines(String.join("\n", second.lines()));
    }
}
