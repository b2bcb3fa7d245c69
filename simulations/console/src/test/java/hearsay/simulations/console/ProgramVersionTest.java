package hearsay.simulations.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProgramVersionTest {

    @ParameterizedTest
    @ValueSource(strings = {"unknown", "1ec3aaf7-dirty"})
    void builds_without_an_exact_commit_differ_by_their_jars(String commit) {
        assertThat(ProgramVersion.fullVersion(commit, () -> "one"))
                .isNotEqualTo(ProgramVersion.fullVersion(commit, () -> "other"));
    }

    @Test
    void builds_of_one_commit_are_equal_on_every_machine() {
        assertThat(ProgramVersion.fullVersion("1ec3aaf7", () -> "one"))
                .isEqualTo(ProgramVersion.fullVersion("1ec3aaf7", () -> "other"));
    }

    @Test
    void build_without_a_commit_names_its_fingerprint() {
        assertThat(ProgramVersion.fullVersion()).matches(".*, commit unknown, build [0-9a-f]{8}");
    }
}
