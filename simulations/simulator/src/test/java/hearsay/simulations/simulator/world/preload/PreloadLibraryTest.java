package hearsay.simulations.simulator.world.preload;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreloadLibraryTest {

    @ParameterizedTest
    @ValueSource(strings = {"amd64", "aarch64"})
    void linux_is_supported(String architecture) {
        assertThatCode(() -> PreloadLibrary.requireSupported("Linux", architecture))
                .doesNotThrowAnyException();
    }

    @Test
    void refusal_on_a_mac_says_what_to_do() {
        assertThatThrownBy(() -> PreloadLibrary.requireSupported("Mac OS X", "aarch64"))
                .hasMessageContainingAll("Mac OS X on aarch64", "Linux container", "On a Mac");
    }

    @Test
    void other_processors_are_refused() {
        assertThatThrownBy(() -> PreloadLibrary.requireSupported("Linux", "riscv64"))
                .hasMessageContainingAll("Linux on riscv64", "model")
                .hasMessageNotContaining("container");
    }
}
