package released;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Expects the results that [LibrariesOf6dde047e] had on its release.
class ReleasedLibrariesIT {

    @Test
    void client_keeps_its_replies_and_fencing_tokens() {
        assertThat(LibrariesOf6dde047e.useClient())
                .containsExactly("OK", "\"hello\"", "(nil)", "greater token: true");
    }

    @Test
    void lua_returns_the_result_of_a_program() {
        assertThat(
                        LibrariesOf6dde047e.runLua(
                                "local n = 0 for i = 1, 10 do n = n + i end return n"))
                .isEqualTo("55");
    }

    @Test
    void virtual_time_throws_only_for_a_violation() {
        assertThat(LibrariesOf6dde047e.passes("failover-time")).isTrue();
        assertThat(LibrariesOf6dde047e.passes("naive-stock")).isFalse();
    }
}
