package hearsay.simulations.simulator.command.sim;

/// A request to run the seeds on other machines.
///
/// @param resume true to resume an earlier campaign, false to start from scratch
public record RemoteCampaignOptions(Machines machines, boolean resume) {}
