package hearsay.simulations.simulator.world.binary;

import java.util.ServiceLoader;

/// Finds the real servers that a scenario names. It is a service, because the code that reads
/// scenarios must not depend on the code that starts processes.
public interface ServerFinder {

    /// Locates a program without executing it.
    ///
    /// @throws ServerException if there is no such program
    ServerProgram find(String name);

    static ServerFinder load() {
        return ServiceLoader.load(ServerFinder.class, ServerFinder.class.getClassLoader())
                .findFirst()
                .orElseThrow(() ->
                        new ServerException(
                                "a scenario cannot name a server here; run it with hearsay sim"));
    }
}
