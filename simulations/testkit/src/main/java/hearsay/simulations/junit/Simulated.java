package hearsay.simulations.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs tests in virtual time, once for each of many seeds. The nodes, the network, and the test's
/// own threads, clocks and random numbers are simulated, so a seed repeats a run exactly. It needs
/// the dependency `hearsay:virtual-time` and JDK 25.
///
/// ```
/// @HearsayCluster
/// @Simulated(seeds = 200, randomFaults = true)
/// class CheckoutTest {
///
///     @Test
///     void survives_a_failover(Cluster cluster) {
///         try (var jedis = RedisClusterClient.create(HostAndPort.from(cluster.address()))) {
///             …
/// ```
///
/// Without this annotation the same test runs in real time. On a method, it applies to that test
/// only, and the class must have no `@BeforeAll` or `@AfterAll` method. Argument factories run in
/// real time, as does the constructor of a `PER_CLASS` class that is not itself annotated.
///
/// Each seed gets new nodes, new static fields and a new test instance, and runs the `@BeforeAll`,
/// `@BeforeEach`, `@AfterEach` and `@AfterAll` methods. It also fails if another thread ends with
/// an exception that it has no handler for, if an assertion fails in any task, or if a method
/// exceeds its `@Timeout` in virtual time. The first seed that fails ends the test. It is run a
/// second time to check that it repeats, and reported with its event log. The system property
/// `hearsay.seed` selects a single seed.
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SimulatedExtension.class)
public @interface Simulated {

    /// The number of consecutive seeds to run.
    int seeds() default 100;

    long firstSeed() default 1;

    /// Whether to inject random crashes, pauses, partitions, delays, lost replies and failovers,
    /// one every 4 s on average, until the test ends or calls `heal()`.
    boolean randomFaults() default false;

    /// Faults in the syntax of a scenario, with times from the start of the test: `"between = [1s,
    /// 5s], crash = any master, for = 10s"`. `pause-worker = any` pauses all threads of the test.
    /// `heal()` ends and cancels them.
    String[] faults() default {};

    /// The virtual time after which a seed has failed.
    int timeLimitSeconds() default 600;

    /// The capacity of each node, as in a scenario: `"1000"` commands a second, or `"commands =
    /// 1000, connection = 1ms, durations { keys = 2s }"`. By default, commands take no time. It
    /// cannot be combined with a real server.
    String capacity() default "";

    /// A real `redis-server` or `valkey-server` to run in virtual time, in place of Hearsay's
    /// nodes: a path, or a name on the PATH. It needs Linux and a C compiler. The system property
    /// `hearsay.server` overrides it.
    String server() default "";
}
