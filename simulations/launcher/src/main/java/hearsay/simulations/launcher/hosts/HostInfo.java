package hearsay.simulations.launcher.hosts;

/// A running agent, as it describes itself.
///
/// @param cpuId equal for agents that share their cores, see [CpuSetId]; empty if unknown
record HostInfo(KnownHost host, String version, String cpuId) {}
