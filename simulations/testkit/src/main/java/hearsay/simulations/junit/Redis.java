package hearsay.simulations.junit;

import hearsay.client.connection.Reply;
import hearsay.simulations.testkit.hosting.NodeGroup;
import hearsay.simulations.testkit.hosting.ServerGroup;
import java.time.Duration;
import java.util.List;

/// A single non-cluster Redis inside this JVM, on a real port of 127.0.0.1, with the operations
/// that a test can perform on it.
public final class Redis extends Nodes {

    private final ServerGroup group;
    private final RedisNode node;

    private Redis(ServerGroup group, ApplicationLogin login) {
        super(login);
        this.group = group;
        node = new RedisNode(this, group.ports()[0]);
    }

    /// Starts a Redis for use without the JUnit extension. Call [#close] to stop it.
    ///
    /// @param redisConf additional redis.conf lines: `"maxmemory 10mb"`
    public static Redis start(String... redisConf) {
        return start(Ports.ANY, redisConf);
    }

    /// Starts a Redis on the given port.
    public static Redis start(Ports ports, String... redisConf) {
        return start(Protection.NONE, ports, redisConf);
    }

    /// Starts a Redis with TLS or ACL users.
    public static Redis start(Protection protection, String... redisConf) {
        return start(protection, Ports.ANY, redisConf);
    }

    /// Starts a Redis with TLS or ACL users, on the given port.
    public static Redis start(Protection protection, Ports ports, String... redisConf) {
        return start(Processes.NONE, protection, ports, redisConf);
    }

    private static Redis start(
            Processes processes, Protection protection, Ports ports, String... redisConf) {
        var common =
                protection.toCommon(
                        HostingLoader.readFiles(List.of(redisConf), processes), ports, 1);
        var login = ApplicationLogin.of(protection.users(), common.redisConf());
        return translateTimeout(() ->
                new Redis(
                        processes.hostingFor(1, common).startServers(0, 0, "none", 1, common),
                        login));
    }

    static Redis start(HearsayRedis annotation) {
        var protection =
                new Protection(
                        List.of(annotation.users()), annotation.tls(), annotation.certificate());
        return start(
                Processes.of(annotation.server()),
                protection,
                Ports.of(annotation.ports()),
                RedisConfLines.of(annotation.version(), annotation.redisConf())
                        .toArray(new String[0]));
    }

    public String host() {
        return node.host();
    }

    public int port() {
        onAddressGiven();
        return node.port();
    }

    /// Returns `127.0.0.1:port`.
    public String address() {
        onAddressGiven();
        return node.address();
    }

    /// Returns `redis://127.0.0.1:port`, or `rediss://127.0.0.1:port` with TLS.
    public String uri() {
        return (hasTls() ? "rediss://" : "redis://") + address();
    }

    /// Sends a command and waits for the reply, which may be an error.
    ///
    /// @throws IllegalStateException if the server does not reply
    public Reply call(String... args) {
        return node.call(args);
    }

    /// Kills the process, as with kill -9. Connections break and the port refuses new ones.
    public void kill() {
        node.kill();
    }

    /// Restarts the process if it is down. Since nothing was saved, it has no keys.
    public void restart() {
        node.restart();
    }

    /// Pauses the process, as with SIGSTOP or a long garbage collection. Its connections stay open.
    public void pause() {
        node.pause();
    }

    /// Resumes the process, which first handles everything that arrived during the pause.
    public void resume() {
        node.resume();
    }

    /// Waits until at least the given number of clients are blocked, for example in BLPOP.
    public void awaitBlocked(int clients) {
        awaitBlocked(clients, NodeGroup.TIMEOUT);
    }

    /// Like [#awaitBlocked(int)], with another timeout than 30 seconds.
    public void awaitBlocked(int clients, Duration timeout) {
        translateTimeout(() -> group.awaitBlocked(node.port(), clients, checkTimeout(timeout)));
    }

    @Override
    ServerGroup group() {
        return group;
    }

    @Override
    public String toString() {
        return node.address();
    }
}
