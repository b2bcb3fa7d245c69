package hearsay.simulations.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Manifests;
import hearsay.simulations.clients.input.Keywords;
import hearsay.simulations.clients.load.Namespace;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.SituationReader;
import hearsay.simulations.clients.situation.Situations;
import hearsay.simulations.faults.text.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Situations and manifests")
class InputTest {

    private static final String VALID = "about = x\nworkloads = [{ kind = incr }]\n";

    @Test
    void the_table_has_situations_for_each_topology() {
        assertThat(Situations.table()).hasSizeGreaterThanOrEqualTo(30);
        assertThat(Situations.all())
                .extracting(each -> each.topology().kind())
                .containsAll(Situation.KINDS);
        assertThat(Situations.all())
                .allSatisfy(each ->
                        assertThat(each.name()).startsWith(Keywords.of(each.topology().kind())));
    }

    @Test
    void the_keys_of_workloads_are_in_slot_0() {
        assertThat(HashSlot.of(new Namespace(1).name("key"))).isZero();
    }

    @Test
    void manifests_name_only_situations_that_exist() {
        List<String> names = Situations.all().stream().map(Situation::name).toList();
        for (String driver : Manifests.builtInNames(true)) {
            Manifest manifest = Manifests.builtIn(driver);
            var patterns =
                    Stream.concat(manifest.causes().stream(), manifest.tradeOffs().stream())
                            .flatMap(note -> note.situations().stream());
            patterns =
                    Stream.concat(
                            patterns,
                            manifest.fixes().stream().flatMap(fix -> fix.situations().stream()));
            assertThat(
                            Stream.concat(
                                    patterns,
                                    manifest.bugs().stream().map(Manifest.KnownBug::situation)))
                    .as(driver)
                    .allMatch(pattern ->
                            names.stream()
                                    .anyMatch(name -> Keywords.matchesAny(List.of(pattern), name)));
        }
    }

    @Test
    void an_invalid_situation_gets_the_line_and_the_cause() {
        assertRejected("faults = [{ crash = 7000, fr = 5s }]", "line 3: fr: unknown word 'fr'");
        assertRejected("faults = [{ explode = 7000 }]", "exactly one of the keywords crash, ");
        assertRejected("faults = [{ delay-reply = all }]", "by");
        assertRejected("faults = [{ failover = 7003, for = 1s }]", "cannot be reverted");
        assertRejected("faults = [{ crash = 7000 }], world { masters = 9 }", "at most 12 nodes");
        assertRejected("faults = [{ crash = 7000 }], last = 5s", "unknown word 'last'");
        assertRejected("faults = []", "needs a fault");
        assertRejected("faults = [", "my.conf, line 3");
    }

    @Test
    void a_fault_that_cannot_be_staged_is_refused_with_the_reason() {
        assertRejected("faults = [{ drain = all }]", "because it needs Kubernetes; it works with");
        assertRejected("faults = [{ lose-writes = 7000 }]", "lose-writes does not work with");
        assertRejected("faults = [{ crash = 7006 }]", "no node 7006; expected 7000 to 7005");
        assertRejected("faults = [{ isolate = 7000 }]", "add 'for', or a later heal");
        assertRejected(
                "world { managed {} }, faults = [{ reshard = 7001, slots = 0 }]",
                "needs a cluster");
        assertRejected(
                "world { managed { endpoint = dns } }, faults = [{ failover = 7000, old-connections = silent }]",
                "needs endpoint = relay");
    }

    @Test
    void a_version_that_looks_like_a_number_keeps_its_zeros(@TempDir Path directory)
            throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("my.conf"),
                        "run = x, version = 5.10, packages { a = 2.0 }");

        assertThat(Manifests.ofFile(file).version()).isEqualTo("5.10");
        assertThat(Manifests.ofFile(file).packages()).containsEntry("a", "2.0");
    }

    private static void assertRejected(String text, String message) {
        assertThatThrownBy(() -> SituationReader.read("my", "my.conf", VALID + text))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(message);
    }

    @Test
    void a_manifest_cannot_excuse_what_is_wrong_by_any_standard(@TempDir Path directory)
            throws IOException {
        Path file =
                Files.writeString(
                        directory.resolve("my.conf"),
                        "run = x, trade-offs = [{ finding = wrong-reply, price = a, source = b }]");

        assertThatThrownBy(() -> Manifests.ofFile(file))
                .hasMessageContaining("wrong by any standard");
    }

    @Test
    void a_version_cannot_carry_a_path_or_a_shell_command() {
        Manifest manifest = Manifest.ofCommand("my", "true");

        assertThatThrownBy(() -> manifest.withVersion("1;true"))
                .hasMessageContaining("expected a version");
        assertThatThrownBy(() -> manifest.withVersion("../1"))
                .hasMessageContaining("expected a version");
    }
}
