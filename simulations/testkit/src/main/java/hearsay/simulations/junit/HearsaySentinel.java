package hearsay.simulations.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Provides tests with a Redis, its replicas and the Sentinels that monitor them inside their own
/// JVM, and a [Sentinels] for injecting faults.
///
/// ```
/// @HearsaySentinel
/// class CartTest {
///
///     @Test
///     void survives_a_failover(Sentinels sentinels) {
///         var addresses = sentinels.addresses().stream().map(HostAndPort::from).collect(toSet());
///         try (var jedis = RedisSentinelClient.builder()
///                 .masterName(sentinels.masterName()).sentinels(addresses).build()) {
///             sentinels.killMaster();
///             sentinels.awaitFailover();
///             …
/// ```
///
/// Injection and sharing work as described for [HearsayCluster].
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(HearsayExtension.class)
public @interface HearsaySentinel {

    /// The number of replicas of the master.
    int replicas() default 2;

    /// The number of Sentinels. A majority of them must agree on a failover.
    int sentinels() default 3;

    /// The name by which clients look up the master.
    String masterName() default "mymaster";

    /// `down-after-milliseconds`: the time without a reply after which the master is suspected.
    int downAfterMillis() default 1000;

    /// Additional redis.conf lines for the master and its replicas.
    String[] redisConf() default {};

    /// The server version to emulate: `redis-7.2`, `redis-7.4`, `redis-8.4`, `valkey-8.0` or
    /// `valkey-9.0`. The default is Redis 7.2. Commands that the version lacks are rejected as
    /// unknown.
    String version() default "";

    /// Whether the nodes accept only TLS connections. [Sentinels#tls] provides the client
    /// configuration.
    boolean tls() default false;

    /// The TLS certificate that nodes present to clients. Use an invalid one to test that a client
    /// rejects it.
    ServerCertificate certificate() default ServerCertificate.VALID;

    /// ACL users for the master and its replicas, in `ACL SETUSER` syntax: `"app on >secret ~app:*
    /// +@all"`. `"default off"` rejects clients that do not authenticate as a named user.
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
