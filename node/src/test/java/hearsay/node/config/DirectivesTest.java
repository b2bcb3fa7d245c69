package hearsay.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DirectivesTest {

    @Test
    void names_and_aliases_are_unique() {
        List<String> names = new ArrayList<>();
        for (Directive<?> directive : Directives.ALL) {
            names.add(directive.name());
            if (!directive.alias().isEmpty()) names.add(directive.alias());
        }
        assertThat(names).doesNotHaveDuplicates();
        assertThat(names)
                .hasSizeGreaterThan(200)
                .allMatch(name -> name.equals(ConfigTokenizer.toLowerCase(name)));
    }

    @Test
    void every_default_round_trips_through_parser() {
        for (Directive<?> directive : Directives.ALL) {
            if (directive.name().equals("replicaof")) continue;
            String formatted = directive.formatDefault();
            List<String> args =
                    directive.type().isMultiArg()
                            ? ConfigTokenizer.splitOn(formatted, ' ')
                            : List.of(formatted);

            assertThat((Object) directive.parse(args, directive.defaultValue()))
                    .as("%s %s", directive.name(), formatted)
                    .isEqualTo(directive.defaultValue());
        }
    }

    @Test
    void find_ignores_case_and_resolves_aliases() {
        assertThat(Directives.find("SLAVE-priority"))
                .isSameAs(Directives.find("replica-priority"))
                .isNotNull();
        assertThat(Directives.find("nosuch")).isNull();
    }

    @Test
    void every_unsupported_feature_describes_its_limitation() {
        for (DirectiveFeature feature : DirectiveFeature.values())
            assertThat(feature.limitation().isEmpty()).isEqualTo(feature.isSupported());
    }

    /// This default deliberately differs from Redis'.
    @Test
    void binds_to_loopback_by_default() {
        assertThat(new Settings(InMemoryConfigFiles.empty()).get(List.of("bind")).values())
                .containsExactly("127.0.0.1");
    }

    @Test
    void hearsay_directives_have_hearsay_prefix() {
        TreeSet<String> hearsayNames = new TreeSet<>();
        for (Directive<?> directive : Directives.ALL) {
            if (directive.name().startsWith("hearsay-")) hearsayNames.add(directive.name());
        }
        assertThat(hearsayNames)
                .containsExactly(
                        "hearsay-authority",
                        "hearsay-cluster-bus",
                        "hearsay-cut-off",
                        "hearsay-log-format",
                        "hearsay-log-timestamp-format",
                        "hearsay-rules",
                        "hearsay-seed-nodes",
                        "hearsay-tls-library",
                        "hearsay-version");
    }
}
