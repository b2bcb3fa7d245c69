package hearsay.simulations.dev.experiment.compare;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A replica partitioned from its master, in virtual time")
@ComputeOnly
class ResyncKindIT {

    /// The write rate is 130 kB per second, and the replica times out after 3 s.
    @ParameterizedTest(name = "for {0} with a backlog of {1}: {2}")
    @CsvSource({"1s, 1mb, NONE", "5s, 1mb, PARTIAL", "12s, 1mb, FULL", "12s, 2mb, PARTIAL"})
    void resync_kind_depends_on_cut_length_and_backlog(
            String cut, String backlog, ResyncKind expected) {
        var settings = new TreeMap<>(Map.of("cut", cut, "backlog", backlog));
        var scenario = ScenarioCatalogue.scenario("resync-after-cut", settings);
        for (int seed = 1; seed <= 2; seed++) {
            List<EventLogEntry> entries = SeedRuns.of(scenario, seed).eventLog().entries();
            long partitionNanos =
                    entries.stream()
                            .filter(entry -> entry.is(WorldEvent.PARTITION))
                            .mapToLong(EventLogEntry::nanos)
                            .findFirst()
                            .orElseThrow();
            assertThat(ResyncKind.of(entries, partitionNanos))
                    .as("seed %d", seed)
                    .isEqualTo(expected);
        }
    }
}
