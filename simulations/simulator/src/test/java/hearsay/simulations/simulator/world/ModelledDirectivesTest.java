package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.Directives;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ModelledDirectivesTest {

    /// The packages of the node that only a real process runs, and the table of directives.
    private static final Pattern NOT_SIMULATED =
            Pattern.compile(
                    ".*/hearsay/node/(net|host|remote|tls|certificate|log|machine)/.*|.*/Directives\\.java");

    @Test
    void every_directive_acts_or_cannot_matter_or_is_named() throws IOException {
        var simulatedCode = new StringBuilder();
        try (Stream<Path> files = Files.walk(Path.of("../../node/src/main/java"))) {
            for (Path file :
                    files.filter(Files::isRegularFile)
                            .filter(each -> !NOT_SIMULATED.matcher(each.toString()).matches())
                            .toList()) simulatedCode.append(Files.readString(file));
        }
        List<String> unread = new ArrayList<>();
        for (var directive : Directives.ALL) {
            var role = ModelledDirectives.roleOf(directive);
            var caveats =
                    ModelledDirectives.doubts(
                            WorldPlan.DEFAULT.withDirective(directive.name(), "1"));

            assertThat(caveats.toString().contains(directive.name()))
                    .as(directive.name())
                    .isEqualTo(role == ModelledDirectives.Role.IGNORED);
            if (role == ModelledDirectives.Role.ACTS
                    && simulatedCode.indexOf('"' + directive.name() + '"') < 0)
                unread.add(directive.name());
        }
        assertThat(unread).as("directives that no simulated code reads").isEmpty();
    }

    /// With `tls-replication`, a replica would announce a port on which nothing listens.
    @Test
    void ignored_tls_directives_do_not_reach_the_nodes() {
        assertThat(hashWith("tls-replication = yes, tls-port = 6380")).isEqualTo(hashWith(""));
    }

    private static long hashWith(String directives) {
        String text =
                "about = test, lasts = 1s, settles = 1s, world { masters = 1, sentinels.count = 1, redis-conf { %s } }"
                        .formatted(directives);
        return SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1).hash();
    }
}
