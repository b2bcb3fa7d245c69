package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LaunchDefaultsTest {
    @Test
    void names_what_neither_the_user_nor_the_copy_has_chosen() {
        SortedMap<String, String> copied =
                new TreeMap<>(Map.of("save", "900 1", "appendonly", "yes", "repl-timeout", "60"));

        assertThat(
                        LaunchDefaults.describe(
                                LaunchDefaults.ofNodes(),
                                List.of(List.of("save", "900", "1")),
                                List.of(copied)))
                .contains(
                        "Unlike your deployment: appendonly. Unlike stock Redis: repl-diskless-sync-delay 0.");
    }
}
