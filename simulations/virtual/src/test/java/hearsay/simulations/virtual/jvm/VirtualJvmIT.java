package hearsay.simulations.virtual.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Application code in a virtual JVM")
@EnabledIf("hearsay.simulations.virtual.jvm.VirtualJvm#isSupported")
@ComputeOnly
class VirtualJvmIT {

    /// Each program runs twice, because the second run finds its classes already loaded.
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Threads.subclassKeepsItsIdentity       | [NEW, TIMED_WAITING, TERMINATED, true]
                    Threads.monitorsExcludeSleepers        | count 6 after 6 s
                    Threads.exceptionLeavesMonitor         | false
                    Threads.waitReleasesReentrantMonitor   | [notified after 3 s, timed out after 5 s]
                    Threads.interruptEndsEveryWait         | [sleep, wait, latch, join]
                    Threads.mappingFunctionMayBlock        | computed 1 time in 4 s
                    Threads.executorsAndTimers             | [timer 1, scheduled 2, common 3, timeout 4, virtual 5]
                    Threads.busyWaitLetsTimePass           | [2, 2, 2]
                    Threads.allClocksAgree                 | [60, 60, 60, 60, 60, 60]
                    Threads.pausedAndKilledProcesses       | [3, 3, 6, 6]
                    Threads.eachProcessHasItsCommonPool    | 1
                    Threads.failedAssertionsAreNotLost     | [assert, handler, slow ==> execution exceeded timeout of 1000 ms by 1000 ms]
                    Statics.jvmDefaultsAreRestored         | [false, false]
                    Statics.startFromScratch               | [1, 1, 1, 1, 8, null]
                    Statics.initializeInTheUsualOrder      | [start, Base, Derived, Reflected, Named]
                    Statics.enumConstantsKeepTheirIdentity | [true, true, true]
                    Statics.initializerMayBlock            | [ready, ready] after 2 s
                    Statics.failureIsRemembered            | [ExceptionInInitializerError, NoClassDefFoundError]
                    Statics.weakReferencesAreNotCleared    | true
                    SpringContext.configurationIsProxied   | same bean true, value 1
                    Sockets.timeoutsAndErrors              | [+PONG, Read timed out 2, -1, Connection refused 0, Connect timed out 3]
                    Sockets.resetAndKeepAlive              | [Connection reset 0, Read timed out 60, Connection reset 9, Connection timed out 15]
                    Sockets.fullSendBufferBlocks           | blocked for 5 s, then +OK
                    Sockets.blockingChannel                | [+PONG, ClosedByInterruptException]
                    """)
    void behaves_as_on_a_real_jvm(String program, String expected) {
        assertThat(Sandbox.run(program)).hasToString(expected);
        assertThat(Sandbox.run(program)).hasToString(expected);
    }

    @Test
    void the_seed_alone_decides_every_source_of_randomness() {
        var first = randomValues(Sandbox.LOADER, 1);
        var other = randomValues(Sandbox.LOADER, 2);
        var newLoader = ApplicationLoader.of(getClass().getClassLoader(), List.of("unused."));

        assertThat(randomValues(Sandbox.LOADER, 1)).isEqualTo(first);
        assertThat(randomValues(newLoader, 2)).isEqualTo(other);
        first.forEach((source, value) -> {
            if (!source.startsWith("fixed"))
                assertThat(other.get(source)).as(source).isNotEqualTo(value);
        });
        // A real JVM iterates in a different order each time it starts.
        assertThat(first.get("fixed Set.of")).isEqualTo("[e, a, b, c, d]");
    }

    @Test
    void names_resolve_through_the_worlds_name_service() {
        var plan = ScenarioCatalogue.find("managed-dns", new TreeMap<>()).world();

        Object replies =
                Sandbox.run(Sandbox.LOADER, () -> new World(plan, 1), 1, "Sockets.byName", "");

        assertThat(replies).hasToString("[PONG, PONG, true]");
    }

    private static Map<String, String> randomValues(ApplicationLoader loader, long seed) {
        @SuppressWarnings("unchecked")
        var values =
                (Map<String, String>)
                        Sandbox.run(
                                loader, () -> Topology.SINGLE.start(1), seed, "Randomness.all", "");
        return values;
    }
}
