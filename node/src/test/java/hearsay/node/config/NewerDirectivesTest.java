package hearsay.node.config;

import static hearsay.node.DifferentialTranscript.twinConversation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.TestNode;
import hearsay.node.Transcripts;
import hearsay.node.version.ServerVersion;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("Directives and defaults match the emulated version")
@Transcripts
class NewerDirectivesTest {

    @ParameterizedTest
    @EnumSource(ServerVersion.class)
    void config_get_matches_real_server(ServerVersion version) throws IOException {
        var settings =
                new TestNode("--hearsay-version", version.id())
                        .server()
                        .settings()
                        .get(List.of("*"));
        var defaultSettings = new TestNode().server().settings().get(List.of("*"));
        var rows = loadRows();
        for (var line : rows) {
            var cells = line.split("\t", -1);
            var expected = cells[1 + ServerVersion.lines().indexOf(version.line())];
            assertThat(settings.getOrDefault(cells[0], "-")).as(cells[0]).isEqualTo(expected);
        }
        var names = rows.stream().map(line -> line.split("\t", -1)[0]).toList();
        assertThat(removeKeys(settings, names)).isEqualTo(removeKeys(defaultSettings, names));
    }

    private static Map<String, String> removeKeys(
            Map<String, String> settings, List<String> names) {
        settings.keySet().removeAll(names);
        return settings;
    }

    private static List<String> loadRows() throws IOException {
        try (var resource =
                Objects.requireNonNull(
                        NewerDirectivesTest.class.getResourceAsStream("newer-directives.tsv"))) {
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    @Test
    void rejects_directive_of_other_version_with_hint() {
        assertThatThrownBy(() -> new TestNode("--dual-channel-replication-enabled", "no"))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        error ->
                                assertThat(error.text())
                                        .contains(
                                                ">>> 'dual-channel-replication-enabled \"no\"'",
                                                "Bad directive or wrong number of arguments",
                                                "hearsay-version valkey-8.0, valkey-8.1, valkey-9.0, valkey-9.1 has it"));
        // The version may be set after the directive.
        var node =
                new TestNode(
                        "--dual-channel-replication-enabled",
                        "no",
                        "--hearsay-version",
                        "valkey-8.0");
        assertThat(node.server().settings().get(List.of("dual-channel*"))).hasSize(1);
    }

    @Test
    void accepts_removed_directive_at_startup() {
        var node = new TestNode("--dynamic-hz", "no", "--hearsay-version", "valkey-9.0");
        assertThat(node.server().settings().get(List.of("dynamic-hz"))).isEmpty();
    }

    @Test
    void explicit_value_overrides_version_default() {
        var node =
                new TestNode(
                        "--repl-backlog-size",
                        "1mb",
                        "--primaryauth",
                        "secret",
                        "--hearsay-version",
                        "valkey-9.0");
        assertThat(node.server().settings().get(List.of("repl-backlog-size", "masterauth")))
                .containsEntry("repl-backlog-size", "1048576")
                .containsEntry("masterauth", "secret");
        assertThat(ConfigLineRedactor.of("primaryauth \"secret\"")).doesNotContain("secret");
    }

    @Test
    void hello_and_info_report_availability_zone() {
        twinConversation(
                "valkey-9.0",
                """
                > CONFIG SET availability-zone here
                OK
                > CONFIG GET availability*
                1) "availability-zone"
                2) "here"
                > CONFIG SET commandlog-slow-execution-max-len 7
                OK
                > CONFIG GET slowlog-max-len
                1) "slowlog-max-len"
                2) "7"
                """);
        var client =
                new TestNode("--hearsay-version", "valkey-9.0", "--availability-zone", "here")
                        .connect();
        client.request("HELLO");
        client.request("INFO", "server");
        assertThat(new String(client.take(), StandardCharsets.UTF_8))
                .contains("availability_zone\r\n$4\r\nhere\r\n", "availability_zone:here\r\n");
    }

    @Test
    void config_set_rejects_unimplemented_directive() {
        var client = new TestNode("--hearsay-version", "valkey-9.0").connect();
        client.request("CONFIG", "SET", "import-mode", "yes");
        assertThat(new String(client.take(), StandardCharsets.UTF_8))
                .contains("'import-mode') - " + DirectiveFeature.PLANNED.limitation());
    }
}
