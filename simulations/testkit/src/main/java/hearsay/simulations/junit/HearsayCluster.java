package hearsay.simulations.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Provides tests with a Redis Cluster inside their own JVM: nodes on real ports of 127.0.0.1,
/// started in a fraction of a second, and a [Cluster] for injecting faults.
///
/// ```
/// @HearsayCluster(masters = 3, replicas = 1)
/// class CheckoutTest {
///
///     @Test
///     void survives_a_failover(Cluster cluster) {
///         try (var jedis = RedisClusterClient.create(HostAndPort.from(cluster.address()))) {
///             cluster.killMaster(Cluster.slot("basket"));
///             …
/// ```
///
/// The [Cluster] is injected into parameters of tests, `@BeforeEach` and `@BeforeAll` methods and
/// constructors, and into fields of that type.
///
/// On a class, all its tests share one cluster and take turns if they run in parallel. Each test
/// finds the cluster healthy and with the keys that existed before the first test (those written in
/// `@BeforeAll`). After a test that killed, paused, partitioned or migrated anything, the cluster
/// is recreated on the same ports. Classes with an equal annotation also share a cluster when they
/// run sequentially; in parallel, each has its own. On a method, the test gets its own cluster.
///
/// When a test fails, the nodes' event log is included in the stack trace. After the last test, no
/// threads, ports or files are left behind.
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(HearsayExtension.class)
public @interface HearsayCluster {

    int masters() default 3;

    /// The number of replicas per master.
    int replicas() default 1;

    /// `cluster-node-timeout` in milliseconds: the time without a reply after which a node is
    /// suspected. A lower value speeds up failovers, but a garbage collection pause may then
    /// trigger one.
    int nodeTimeoutMillis() default 1000;

    /// Additional redis.conf lines for every node: `"cluster-require-full-coverage no"`.
    String[] redisConf() default {};

    /// The server version to emulate: `redis-7.2`, `redis-7.4`, `valkey-8.0` or `valkey-9.0`. The
    /// default is Redis 7.2. Commands that the version lacks are rejected as unknown.
    String version() default "";

    /// Whether the nodes accept only TLS connections. [Cluster#tls] provides the client
    /// configuration.
    boolean tls() default false;

    /// The TLS certificate that nodes present to clients. Use an invalid one to test that a client
    /// rejects it.
    ServerCertificate certificate() default ServerCertificate.VALID;

    /// ACL users for every node, in `ACL SETUSER` syntax: `"app on >secret ~app:* +@all"`.
    /// `"default off"` rejects clients that do not authenticate as a named user.
    String[] users() default {};

    /// The first port, `"7000"`, or a range with enough consecutive free ports, `"7000-7099"`. The
    /// default is any free ports.
    String ports() default "";

    /// The number of separate JVMs for the masters and replicas, or 0 to run all nodes in the
    /// test's own. See [Processes#jvms(int)].
    int jvms() default 0;

    /// The transport between the [#jvms].
    ClusterBus bus() default ClusterBus.REDIS;

    /// A real `redis-server` or `valkey-server` to run in place of Hearsay's nodes: a path, or a
    /// name on the PATH. See [Processes#server(String)].
    String server() default "";
}
