package hearsay.simulations.review.watched;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.structure.StructureFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What people ask of their Sentinels again and again.
class WatchedAnswerIT {

    @TempDir private Path folder = Path.of("");

    @Test
    void two_boxes_with_a_Sentinel_each_never_fail_over_and_a_third_Sentinel_helps()
            throws Exception {
        WatchedAnswer answer =
                answer(
                        """
                        port 26379
                        sentinel monitor mymaster 10.0.0.1 6379 1
                        sentinel down-after-milliseconds mymaster 5000
                        sentinel known-replica mymaster 10.0.0.2 6379
                        sentinel known-sentinel mymaster 10.0.0.2 26379 0123456789012345678901234567890123456780
                        """);

        assertThat(answer.stops()).isTrue();
        assertThat(answer.sentences().getFirst())
                .isEqualTo(
                        "If machine 10.0.0.1 ends, no replica takes the place of the master mymaster: 1 of 2"
                                + " Sentinels is left, and a failover takes 2.");
        assertThat(answer.sentences())
                .anyMatch(
                        each -> each.startsWith("One more Sentinel on a machine of its own helps"));
    }

    @Test
    void three_boxes_survive_any_one_of_them() throws Exception {
        WatchedAnswer answer =
                answer(
                        """
                        port 26379
                        sentinel monitor mymaster 10.0.0.1 6379 2
                        sentinel down-after-milliseconds mymaster 5000
                        sentinel known-replica mymaster 10.0.0.2 6379
                        sentinel known-replica mymaster 10.0.0.3 6379
                        sentinel known-sentinel mymaster 10.0.0.2 26379 0123456789012345678901234567890123456780
                        sentinel known-sentinel mymaster 10.0.0.3 26379 0123456789012345678901234567890123456781
                        """);

        assertThat(answer.stops()).isFalse();
        assertThat(answer.sentences().getFirst())
                .isEqualTo("No single process, no machine leaves mymaster without a master.");
    }

    @Test
    void the_copy_speaks_as_the_version_that_the_text_tells() throws Exception {
        WatchedAnswer answer =
                answer(
                        """
                        port 26379
                        sentinel monitor mymaster 10.0.0.1 6379 1
                        sentinel down-after-milliseconds mymaster 5000
                        sentinel known-replica mymaster 10.0.0.2 6379
                        sentinel known-sentinel mymaster 10.0.0.2 26379 0123456789012345678901234567890123456780
                        redis_version:7.2.4
                        valkey_version:9.0.1
                        """);

        assertThat(answer.sentences())
                .anyMatch(each -> each.matches("Tried on a copy \\d+ times as valkey-9.0; .*"));
    }

    private WatchedAnswer answer(String conf) throws Exception {
        Path file = Files.writeString(folder.resolve("sentinel.conf"), conf);
        var structure = StructureFile.read(file.toString(), Optional.empty());
        return WatchedAnswer.of(structure.watched().getFirst(), structure.version());
    }
}
