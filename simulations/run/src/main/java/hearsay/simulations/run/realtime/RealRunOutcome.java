package hearsay.simulations.run.realtime;

import hearsay.simulations.simulator.run.RunResult;
import java.util.Optional;

/// The result of one run on real processes. Unlike a simulated run, it cannot be reproduced.
///
/// @param recovery the recovery from the first crash of a master; empty if none crashed
public record RealRunOutcome(RunResult result, Optional<Recovery> recovery) {}
