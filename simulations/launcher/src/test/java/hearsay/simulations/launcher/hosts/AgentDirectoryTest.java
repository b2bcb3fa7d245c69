package hearsay.simulations.launcher.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("An agent's directory")
class AgentDirectoryTest {

    @TempDir private Path path = Path.of("");

    /// The sample's key belongs to a group that only ever ran on loopback addresses.
    @Test
    void opens_as_commit_6dde047e_wrote_it() throws IOException {
        var directory = new AgentDirectory(StoredData.copy("agents/6dde047e", path));

        var self = new KnownHost("b", new HostAddress("127.0.0.1", 13012));
        var other = new KnownHost("a", new HostAddress("127.0.0.1", 13010));
        assertThat(directory.hosts()).containsExactly(self, other);
        assertThat(directory.roster()).isEqualTo(Roster.of(List.of(other, self)));
        assertThat(
                        directory
                                .authority()
                                .identity()
                                .certificate()
                                .getSubjectX500Principal()
                                .getName())
                .contains("Hearsay hosts");
    }

    @Test
    void remembers_the_removed_host_that_commit_428715858_wrote() throws IOException {
        var directory = new AgentDirectory(StoredData.copy("agents/428715858", path));

        var self = new KnownHost("a", new HostAddress("127.0.0.2", 7900));
        var removed = new KnownHost("b", new HostAddress("127.0.0.3", 7900));
        assertThat(directory.roster()).isEqualTo(new Roster(List.of(self), List.of(removed)));
        assertThat(
                        directory
                                .authority()
                                .identity()
                                .certificate()
                                .getSubjectX500Principal()
                                .getName())
                .contains("Hearsay hosts");
    }

    @Test
    void damaged_list_of_hosts_is_named_with_the_remedy() throws IOException {
        for (String text : List.of("", "a\n", "a 10.0.0\n")) {
            Files.writeString(path.resolve("hosts"), text);
            assertThatThrownBy(() -> new AgentDirectory(path).roster())
                    .hasMessageContainingAll(path.resolve("hosts") + " is damaged", "join again");
        }
    }
}
