package hearsay.simulations.simulator.world.preload;

import hearsay.simulations.simulator.world.binary.ServerFinder;
import hearsay.simulations.simulator.world.binary.ServerProgram;

/// Finds servers on this machine, as a shell would.
public final class LocalServerFinder implements ServerFinder {

    @Override
    public ServerProgram find(String name) {
        return PreloadedProgram.find(name);
    }
}
