package hearsay.simulations.preload;

import hearsay.simulations.binary.ServerFinder;
import hearsay.simulations.binary.ServerProgram;

/// Finds servers on this machine, as a shell would.
public final class LocalServerFinder implements ServerFinder {

    @Override
    public ServerProgram find(String name) {
        return PreloadedProgram.find(name);
    }
}
