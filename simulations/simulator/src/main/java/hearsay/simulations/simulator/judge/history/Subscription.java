package hearsay.simulations.simulator.judge.history;

import java.util.List;

/// The subscribers of a workload, which have consecutive numbers and listen to the same channels.
public record Subscription(
        int clientCount, List<String> channels, long fromNanos, long untilNanos) {}
