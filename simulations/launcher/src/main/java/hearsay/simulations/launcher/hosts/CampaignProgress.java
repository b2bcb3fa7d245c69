package hearsay.simulations.launcher.hosts;

import akka.Done;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramVersion;
import hearsay.simulations.launcher.workers.Coordinator;
import hearsay.simulations.simulator.command.sim.SeedProgressBar;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Follows a campaign on several machines: counts its results, chooses the hosts that run seeds,
/// and tells the user about those that cannot. Thread-safe.
final class CampaignProgress implements Coordinator.Listener {

    /// A host is excluded when its simulator has failed this often without a result in between.
    private static final int MAX_FAILURES = 3;

    private final Consumer<SeedResult> onComplete;
    private final SeedProgressBar bar;
    private final String howToResume;
    private final CompletableFuture<Done> completion = new CompletableFuture<>();
    private final Map<String, Integer> failures = new HashMap<>();

    /// The reason for each exclusion, by host name.
    private final Map<String, String> excluded = new TreeMap<>();

    /// The hosts that run seeds, by name.
    private final Map<String, Rate> working = new TreeMap<>();

    private long remaining;
    private volatile boolean hasSeedsOutsideRange;

    private record Rate(long startNanos, AtomicInteger seeds) {}

    CampaignProgress(SeedRange seeds, Consumer<SeedResult> onComplete, SeedProgressBar bar) {
        this(seeds.count(), "the same command and --resume", onComplete, bar);
    }

    /// @param howToResume completes "continue with"
    CampaignProgress(
            long resultCount,
            String howToResume,
            Consumer<SeedResult> onComplete,
            SeedProgressBar bar) {
        this.remaining = resultCount;
        this.howToResume = howToResume;
        this.onComplete = onComplete;
        this.bar = bar;
    }

    /// Completes when every seed has a result, and fails when the journal does.
    CompletableFuture<Done> completion() {
        return completion;
    }

    /// Returns true if the journal has results that this campaign does not report.
    boolean hasSeedsOutsideRange() {
        return hasSeedsOutsideRange;
    }

    /// Chooses one host for each set of cores: a second simulator would only compete for CPU time
    /// and need its own JIT warm-up. A host that is working keeps its place.
    ///
    /// @throws CommandFailedException if all hosts are excluded
    synchronized List<HostInfo> choose(List<HostInfo> hosts) {
        Map<String, HostInfo> byCores = new LinkedHashMap<>();
        for (HostInfo info : hosts) {
            String name = info.host().name();
            if (!info.version().equals(ProgramVersion.fullVersion()))
                exclude(
                        name,
                        "it runs Hearsay %s, and this command %s. Install the same on both, and start its agent again."
                                .formatted(info.version(), ProgramVersion.fullVersion()));
            String cores = info.cpuId().isEmpty() ? name : info.cpuId();
            if (!excluded.containsKey(name)
                    && (working.containsKey(name) || !byCores.containsKey(cores)))
                byCores.put(cores, info);
        }
        if (byCores.isEmpty() && !hosts.isEmpty())
            throw new CommandFailedException("No host can run it: " + excluded);
        List<String> names = byCores.values().stream().map(info -> info.host().name()).toList();
        for (String name : working.keySet())
            if (!names.contains(name) && !excluded.containsKey(name))
                bar.printMessage("Host %s was lost; the others run its seeds.".formatted(name));
        if (names.isEmpty() && !working.isEmpty())
            bar.printMessage(
                    "No host is reachable; waiting for one. After Ctrl-C, continue with %s."
                            .formatted(howToResume));
        working.keySet().retainAll(names);
        for (String name : names)
            working.putIfAbsent(name, new Rate(System.nanoTime(), new AtomicInteger()));
        showRates();
        return List.copyOf(byCores.values());
    }

    private void showRates() {
        List<String> rates = new ArrayList<>();
        working.forEach((name, rate) -> {
            double seconds = Math.max(1, (System.nanoTime() - rate.startNanos) / 1e9);
            rates.add(String.format(Locale.ROOT, "%s %.0f/s", name, rate.seeds.get() / seconds));
        });
        bar.setRates(String.join(", ", rates));
    }

    private void exclude(String host, String reason) {
        if (excluded.putIfAbsent(host, reason) == null)
            bar.printMessage("Host %s is excluded: %s".formatted(host, reason));
    }

    @Override
    public void onSeedsOutsideRange() {
        hasSeedsOutsideRange = true;
    }

    @Override
    public synchronized void onRecovered(List<SeedResult> results) {
        if (completion.isDone()) return;
        results.forEach(onComplete);
        remaining -= results.size();
        if (remaining == 0) completion.complete(Done.done());
    }

    @Override
    public synchronized void onResults(String host, List<SeedResult> results) {
        failures.remove(host);
        Rate rate = working.get(host);
        if (rate != null) rate.seeds.addAndGet(results.size());
        onRecovered(results);
    }

    @Override
    public synchronized void onHostFailure(String host, String reason) {
        if (failures.merge(host, 1, Integer::sum) >= MAX_FAILURES) exclude(host, reason);
    }

    @Override
    public void onJournalFailure(Throwable cause) {
        completion.completeExceptionally(cause);
    }
}
