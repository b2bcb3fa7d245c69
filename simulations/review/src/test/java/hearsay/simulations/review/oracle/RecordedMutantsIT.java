package hearsay.simulations.review.oracle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares verdicts with the outcomes that [RealMutantsIT] recorded, without servers.
@ComputeOnly
class RecordedMutantsIT {

    private final Map<String, MutantRecording> recordings =
            MutantRecording.parseAll(Mutant.resource("/mutation/outcomes.tsv"));

    private final List<Mutant> recorded =
            Mutant.all().stream()
                    .filter(mutant -> recordings.containsKey(mutant.toString()))
                    .toList();

    @Test
    void outcomes_were_recorded_with_the_current_manifests() {
        assertThat(recorded).hasSameSizeAs(recordings.values()).isNotEmpty();
        for (Mutant mutant : recorded)
            assertThat(recordings.get(mutant.toString()).manifestsHash())
                    .as("%s", mutant)
                    .isEqualTo(MutantRecording.hashOf(mutant));
    }

    @Test
    void unchanged_deployments_are_safe_and_were_harmless() throws Exception {
        for (Mutant mutant : Mutant.all()) {
            if (!mutant.isControl()) continue;
            Review review = mutant.review();
            assertThat(review.verdict()).as("%s", review.sentences()).isEqualTo(ReviewVerdict.SAFE);
            assertThat(recordings.get(mutant.toString()).isHarmful()).isFalse();
        }
    }

    /// Each of these did harm on real servers, and was once "safe".
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    cluster: redis.conf maxmemory 1mb | no room for its backlog
                    valkey: redis.conf cluster-node-timeout 10 | make healthy nodes fail
                    sentinel: redis.conf replicaof 127.0.0.1 6380 | replicaof line with a loopback address
                    sentinel: sentinel.conf sentinel resolve-hostnames no | accepts none
                    sentinel: redis.conf tls-replication yes | needs a tls-port
                    sentinel: set.serviceName other | only below the serviceName
                    sentinel: server.securityContext.readOnlyRootFilesystem true | /tmp/redis.conf, which is read-only
                    sentinel: sentinel.conf sentinel down-after-milliseconds shop 2000 | promote another replica
                    """)
    void former_false_safe_verdicts_name_their_cause(String name, String cause) throws Exception {
        Review review =
                Mutant.all().stream()
                        .filter(each -> each.toString().equals(name))
                        .findFirst()
                        .orElseThrow()
                        .review();

        assertThat(review.verdict()).isNotEqualTo(ReviewVerdict.SAFE);
        assertThat(review.sentences()).anyMatch(sentence -> sentence.contains(cause));
    }

    @Test
    void a_harmful_setting_is_safe_in_a_plain_file_only_if_its_harm_needs_the_pod()
            throws Exception {
        List<String> safe = new ArrayList<>();
        for (Mutant mutant : recorded)
            if ((mutant.isControl()
                            || (mutant.target().endsWith(".conf")
                                    && recordings.get(mutant.toString()).isHarmful()))
                    && mutant.reviewAsFiles().verdict() == ReviewVerdict.SAFE)
                safe.add(mutant.toString());

        assertThat(safe)
                .containsExactlyInAnyOrder(
                        "cluster: nothing",
                        "sentinel: nothing",
                        "valkey: nothing",
                        // The kubelet restarts the master before its failover.
                        "cluster: redis.conf appendonly no",
                        "sentinel: redis.conf appendonly no",
                        "valkey: redis.conf appendonly no",
                        // The container lacks the directory, cannot write there, or stops with its
                        // first process.
                        "cluster: redis.conf dir /var/missing",
                        "cluster: redis.conf cluster-config-file /etc/redis/nodes.conf",
                        "cluster: redis.conf daemonize yes",
                        // The pod's scripts expect the original value.
                        "sentinel: sentinel.conf sentinel announce-hostnames no",
                        "sentinel: sentinel.conf requirepass other",
                        "sentinel: sentinel.conf port 26380");
    }

    @Test
    void each_mutant_has_manifests_of_its_own() {
        assertThat(Mutant.all())
                .hasSizeGreaterThan(200)
                .extracting(Mutant::manifests)
                .doesNotHaveDuplicates();
    }

    @Test
    @Soak
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void harmful_mutants_are_never_safe_and_harmless_ones_are_rarely_unsafe() throws Exception {
        assumeFalse(recorded.stream().allMatch(Mutant::isControl), "no mutant has been recorded");
        compareAll(recorded, recordings);
    }

    /// Prints each verdict and the totals, and checks the targets.
    static void compareAll(List<Mutant> mutants, Map<String, MutantRecording> recordings)
            throws InterruptedException {
        Map<ReviewVerdict, List<Mutant>> harmful = new EnumMap<>(ReviewVerdict.class);
        Map<ReviewVerdict, List<Mutant>> harmless = new EnumMap<>(ReviewVerdict.class);
        for (ReviewVerdict verdict : ReviewVerdict.values()) {
            harmful.put(verdict, new ArrayList<>());
            harmless.put(verdict, new ArrayList<>());
        }
        for (Mutant mutant : mutants) {
            MutantRecording recording = recordings.get(mutant.toString());
            if (mutant.isControl()) {
                assertThat(recording.isHarmful()).as("%s", recording).isFalse();
                continue;
            }
            Review review = mutant.review();
            (recording.isHarmful() ? harmful : harmless).get(review.verdict()).add(mutant);
            System.out.printf(
                    "%s\t%s\t%s\t%s%n",
                    mutant,
                    recording.runs().getLast().result(),
                    review.verdict().text(),
                    review.sentences().getFirst());
        }
        for (ReviewVerdict verdict : ReviewVerdict.values())
            System.out.printf(
                    "%s: %s harmful, %s harmless%n",
                    verdict.text(), harmful.get(verdict).size(), harmless.get(verdict).size());
        assertThat(harmful.get(ReviewVerdict.SAFE)).isEmpty();
        assertThat(harmless.get(ReviewVerdict.UNSAFE))
                .hasSizeLessThanOrEqualTo(
                        harmless.values().stream().mapToInt(List::size).sum() / 10);
    }
}
