package hearsay.simulations.testkit.embedded;

import hearsay.gossip.member.Member;
import hearsay.node.actor.NodeActor;
import hearsay.node.command.Commands;
import hearsay.node.config.CommandLine;
import hearsay.node.config.RedisConf;
import hearsay.node.server.Server;
import java.util.List;
import java.util.Optional;

/// Preloads node classes on a background thread while the first group's actor system starts, which
/// dominates the time of the first start. Later starts find the classes loaded.
final class ClassPreloader {

    private static final Thread LOADER_THREAD =
            new Thread(ClassPreloader::load, "hearsay-head-start");

    static {
        LOADER_THREAD.setDaemon(true);
        LOADER_THREAD.start();
    }

    private ClassPreloader() {}

    /// Starts preloading by initializing this class.
    static void begin() {}

    /// Waits for preloading to finish, so that two threads do not initialize the same classes in
    /// different orders.
    static void await() {
        try {
            LOADER_THREAD.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static void load() {
        var home = new NodeHome(1);
        home.write(NodeHome.REDIS_CONF, "port 1\n" + NodeHome.DIRECTIVES + "cluster-enabled yes\n");
        RedisConf.read(
                new CommandLine(Optional.of(NodeHome.REDIS_CONF), false, ""),
                new MemoryFiles(home.disk()),
                Commands::isKnown);
        for (var type : List.of(NodeActor.class, Server.class, Member.class)) initialize(type);
    }

    private static void initialize(Class<?> type) {
        try {
            Class.forName(type.getName(), true, type.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
