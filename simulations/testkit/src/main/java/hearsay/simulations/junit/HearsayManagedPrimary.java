package hearsay.simulations.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/// Provides tests with a master and its replicas behind one fixed address, as managed services
/// offer them, and a [ManagedPrimary] for injecting faults.
///
/// ```
/// @HearsayManagedPrimary(oldConnections = OldConnections.READONLY)
/// class CartTest {
///
///     @Test
///     void survives_a_failover(ManagedPrimary primary) {
///         try (var jedis = RedisClient.create(primary.host(), primary.port())) {
///             primary.failover();
///             …
/// ```
///
/// Injection and sharing work as described for [HearsayCluster].
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(HearsayExtension.class)
public @interface HearsayManagedPrimary {

    /// The number of replicas of the master.
    int replicas() default 1;

    /// The time without a reply after which the master is replaced.
    int downAfterMillis() default 1000;

    /// The fate of open connections in a failover.
    OldConnections oldConnections() default OldConnections.CLOSE;

    /// Additional redis.conf lines for the master and its replicas.
    String[] redisConf() default {};

    /// The server version to emulate, as for [HearsayCluster#version].
    String version() default "";

    /// Whether the nodes accept only TLS connections. [ManagedPrimary#tls] provides the client
    /// configuration.
    boolean tls() default false;

    /// The TLS certificate that nodes present to clients. Use an invalid one to test that a client
    /// rejects it.
    ServerCertificate certificate() default ServerCertificate.VALID;

    /// ACL users, in `ACL SETUSER` syntax: `"app on >secret ~app:* +@all"`.
    String[] users() default {};

    /// The primary port, `"7000"`, or a range with enough consecutive free ports, `"7000-7099"`.
    /// The reader port and the nodes' ports follow it. The default is any free ports.
    String ports() default "";

    /// A real `redis-server` or `valkey-server` to run in place of Hearsay's nodes: a path, or a
    /// name on the PATH. See [Processes#server(String)].
    String server() default "";
}
