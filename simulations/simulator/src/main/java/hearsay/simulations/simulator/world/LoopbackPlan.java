package hearsay.simulations.simulator.world;

/// Sets a world up like a group of the test kit. Every process still has a machine of its own, but
/// is reached and announced at its port of 127.0.0.1.
///
/// @param masterName the name under which any Sentinels monitor the master
/// @param redisConf the last lines of each node's configuration
/// @param sentinelConf the last lines of each Sentinel's configuration
/// @param user the user as which a managed service authenticates; empty for the default user
/// @param password its password; empty for none
public record LoopbackPlan(
        String masterName, String redisConf, String sentinelConf, String user, String password) {

    public static final String IP = "127.0.0.1";
}
