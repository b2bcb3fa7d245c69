package hearsay.simulations.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// CI runs the starter project, and so the guide's example.
class ActorGuideTest {

    @Test
    void guide_shows_the_test_of_the_starter_project() throws IOException {
        String test = Files.readString(Path.of("../starter/src/test/java/starter/ActorsTest.java"));
        String guide = Files.readString(Path.of("../../docs/guides/test-with-actors.md"));
        assertThat(guide).contains(test.substring(test.indexOf("class ActorsTest")));
    }
}
