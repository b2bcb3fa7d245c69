package hearsay.simulations.observer.status;

import java.util.EnumSet;
import java.util.Set;

/// Declares what can be seen in each runtime of a scenario.
public enum Observer {
    MODEL,
    /// Real servers in virtual time, alone or among modelled nodes.
    SIMULATED_SERVERS,
    JVMS,
    /// Real servers in real time, alone or among JVMs.
    REAL_SERVERS;

    /// @param masterCount the number of masters in the world
    public Set<Observation> observations(int masterCount) {
        var visible = EnumSet.allOf(Observation.class);
        visible.removeIf(observation -> !sees(observation, masterCount));
        return visible;
    }

    private boolean sees(Observation observation, int masterCount) {
        boolean isVirtual = this == MODEL || this == SIMULATED_SERVERS;
        return switch (observation) {
            case BUS_MESSAGES, COMMAND_LOG, WORKER_RECORDS -> isVirtual;
            case KEYS, SENTINEL_CONFIG_EPOCHS -> this == MODEL;
            case SENTINEL_VOTES -> this == MODEL || masterCount == 1;
            case SENTINEL_MASTERS -> isVirtual || masterCount == 1;
            case SERVER_CRASHES -> this == SIMULATED_SERVERS || this == REAL_SERVERS;
        };
    }
}
