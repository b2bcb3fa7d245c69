package hearsay.simulations.testkit.hosting;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Starts nodes in processes of their own.
public interface Launching {
    /// Name of the implementing class, which has a no-argument constructor.
    String IMPLEMENTATION = "hearsay.simulations.serve.real.KitLaunching";

    /// Every group implements this.
    interface Source {
        /// Returns the group's processes; empty if its nodes run in this JVM.
        Optional<Launched> launched();

        /// Records that the current test asserts through the kit, so that it may need no
        /// application.
        void markAsTestOfNodes();
    }

    /// The processes of a group.
    interface Launched {
        /// Returns the ID of a node's process, or of its last one.
        long pid(int port);

        /// Returns the Akka cluster as the JVM of a node sees it.
        List<Member> akkaMembers(int port);

        void awaitAkkaMembers(int count, Duration timeout);

        void saveLogs(Path directory) throws IOException;
    }

    /// A JVM in an Akka cluster, with the fields of the public `AkkaMember`.
    record Member(
            String address,
            String status,
            boolean isReachable,
            boolean isLeader,
            List<Integer> ports) {}

    /// Names the directory into which the kit has unpacked the jars of the nodes.
    void useJarsIn(Path directory);

    Hosting onJvms(int count, boolean overAkka);

    /// @throws IllegalArgumentException if the program is missing, or not a server
    Hosting onServer(String program);
}
