package hearsay.simulations.faults.testbed;

import java.util.List;

/// The processes of a testbed, and their files. The nemesis calls a method only for a process in a
/// state that it applies to.
public interface Processes {

    /// Returns whether the process exists, even if it is paused.
    boolean isUp(int port);

    boolean isPaused(int port);

    /// Returns a number that changes whenever the node is started.
    long startCount(int port);

    void kill(int port);

    /// Sends SIGTERM, and returns without waiting for the exit.
    void terminate(int port);

    /// @throws IllegalStateException if the runtime sees at once that the node does not start
    void start(int port);

    /// Lets a supervisor such as the kubelet start a node, and returns whether the node has one.
    default boolean startBySupervisor(int port) {
        return false;
    }

    void pause(int port);

    void resume(int port);

    /// Changes lines of a node's redis.conf for its next start and all later ones. Only a runtime
    /// with that capability can.
    default void reconfigure(int port, List<String> directives) {
        throw new IllegalStateException("this runtime cannot change a node's configuration");
    }

    /// Deletes all files of a node that is down, except its initial configuration.
    void replaceDisk(int port);

    Effect loseFile(int port, String name);

    /// Stops several nodes in an orderly way. Launched processes have exited when this returns.
    default void shutDown(List<Integer> ports) {
        ports.stream().filter(this::isUp).forEach(this::terminate);
    }
}
