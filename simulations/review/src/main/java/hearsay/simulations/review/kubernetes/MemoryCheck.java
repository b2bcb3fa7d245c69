package hearsay.simulations.review.kubernetes;

import hearsay.node.config.ConfigNumbers;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.memory.MemoryModel;
import hearsay.simulations.simulator.world.memory.MemoryModel.Fit;
import hearsay.simulations.simulator.world.memory.MemoryUse;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/// Compares the memory of a full sync, as the simulator's model estimates it, with a container's
/// limit.
///
/// Copy-on-write depends on the numbers of keys and writes. Unless INFO shows both, a limit passes
/// only if it holds a copy of every page.
record MemoryCheck(
        String setName,
        ServerSpec server,
        RecoveryCosts costs,
        DataProfile data,
        Findings findings,
        Notices notices) {

    void run() {
        if (data.size().isEmpty() || server.memoryLimit().isEmpty()) return;
        if (data.writes().isEmpty() || backlog() < 0)
            findings.add(
                    Topic.MEMORY,
                    Outcome.UNKNOWN,
                    "the memory of %s must also hold its replication buffers. Provide %s."
                            .formatted(
                                    setName,
                                    data.writes().isEmpty()
                                            ? "--writes"
                                            : "--assume repl-backlog-size=SIZE"));
        notices.assumption(
                "Memory is estimated %s, %s. Swap, huge pages and the page cache are left out.",
                data.shape().fragmentation().isPresent()
                        ? "with the fragmentation in INFO"
                        : "without fragmentation",
                knowsCopies()
                        ? "for writes that are spread evenly over all keys"
                        : "for a fork that may copy every page, because no INFO ALL shows the keys and writes");
        compare(server.memoryLimit().getAsLong());
        checkGrowth(server.memoryLimit().getAsLong());
    }

    /// Today's data may fit although a server that has grown to its `maxmemory` would not.
    private void checkGrowth(long limit) {
        long maxMemory =
                server.config().configuration().getLong("maxmemory", data.maxMemory().orElse(0));
        if (maxMemory <= size()) return;
        double resident = maxMemory * data.shape().fragmentation().orElse(1);
        if (MemoryModel.fit(resident / limit) != Fit.FITS)
            add(
                    Outcome.UNKNOWN,
                    "the maxmemory of %s is %s, and its memory limit is %s. If the data grows, the container may be killed before it reaches maxmemory. Lower maxmemory, or raise resources.limits.memory."
                            .formatted(
                                    setName, ByteSizes.format(maxMemory), ByteSizes.format(limit)));
        else
            notices.assumption(
                    "Memory is checked for %s of data. To check a full instance of %s, give its maxmemory of %s as --data.",
                    data.describeSize(), setName, ByteSizes.format(maxMemory));
    }

    private void compare(long limit) {
        MemoryUse least = use(0, buffers(costs.buffering(), 1), 0);
        MemoryUse swapping = use(size(), buffers(Cost.NONE, 1), 0);
        if (!knowsCopies()
                && server.config().is("repl-diskless-load", "swapdb")
                && swapping.total() > least.total()) least = swapping;
        long resident = use(0, 0, 0).total();
        long enough = use(0, buffers(costs.buffering(), data.margin()), resident).total();
        MemoryUse expected = least;
        if (knowsCopies()) {
            expected = peak(1);
            enough =
                    Math.max(
                            MemoryModel.safeLimit(expected.total()),
                            Math.min(enough, MemoryModel.safeLimit(peak(data.margin()).total())));
        }
        long files = server.copiesInMemoryFiles() * size();
        enough += files;
        double copyShare = knowsCopies() ? plan().certainCopyShare() : 1;
        Fit fit = MemoryModel.fit(expected.totalWith(copyShare), limit);
        String facts =
                "the memory limit of %s is %s, and ".formatted(setName, ByteSizes.format(limit));
        String need =
                facts
                        + "a full sync needs %s%s (%s)"
                                .formatted(
                                        knowsCopies() ? "" : "at least ",
                                        ByteSizes.format(expected.total()),
                                        expected.describe());
        String remedy =
                " Raise resources.limits.memory to %sMi.".formatted(Math.ceilDiv(enough, 1 << 20));
        if (least.total() > limit || fit == Fit.EXCEEDS)
            add(Outcome.UNSUITABLE, need + ", which do not fit." + remedy);
        else if (enough <= limit) {
            if (knowsCopies()) add(Outcome.OK, need + ".");
        } else if (files > 0)
            add(
                    Outcome.UNKNOWN,
                    need
                            + ". Its files add up to %s, because they are in an emptyDir with medium: Memory."
                                    .formatted(ByteSizes.format(files))
                            + remedy);
        else if (copyShare < 1 && expected.total() > limit)
            add(
                    Outcome.UNKNOWN,
                    need
                            + ", which fit only if the writes go to few elements of each collection."
                            + remedy);
        else if (knowsCopies() || fit == Fit.TOO_CLOSE)
            add(Outcome.UNKNOWN, need + ". That is too close to tell." + remedy);
        else
            add(
                    Outcome.UNKNOWN,
                    need
                            + ", which fit only if a fork copies few pages. A master's INFO ALL, as FILE or at its end, gives an estimate."
                            + remedy);
    }

    private void add(Outcome outcome, String text) {
        findings.add(Topic.MEMORY, outcome, text);
    }

    private boolean knowsCopies() {
        return data.shape().keys().isPresent() && data.shape().writeRate().isPresent();
    }

    /// Returns the highest use: when the master's child exits, or when the replica has loaded.
    ///
    /// @param slowdown the factor by which the sync takes longer than predicted
    private MemoryUse peak(double slowdown) {
        DataPlan plan = plan();
        double seconds = costs.transfer().seconds(size()) * slowdown;
        MemoryUse withChild =
                plan.memoryAfter(
                        Duration.ofMillis(Math.round(seconds * 1000)),
                        buffers(costs.transfer(), slowdown));
        // A measured value is that of a save. A child that lives longer copies more.
        double stretch = Math.max(1, seconds * data.rates().snapshot() / size());
        long stretched =
                Math.min(plan.residentSize(), Math.round(withChild.copyOnWrite() * stretch));
        if (data.shape().copyOnWrite().isPresent())
            withChild = use(0, withChild.buffers(), stretched);
        boolean mayKeepOldData =
                server.config()
                        .get("repl-diskless-load", "disabled")
                        .orElse("swapdb")
                        .equalsIgnoreCase("swapdb");
        return Stream.of(
                        withChild,
                        use(0, buffers(costs.buffering(), slowdown), 0),
                        use(
                                mayKeepOldData ? size() : 0,
                                buffers(
                                        server.buffersOnReplica() ? costs.buffering() : Cost.NONE,
                                        slowdown),
                                0))
                .max(Comparator.comparingLong(MemoryUse::total))
                .orElseThrow();
    }

    private DataPlan plan() {
        return new DataPlan(size(), data.writes().orElseThrow(), data.rates(), data.shape());
    }

    private MemoryUse use(long secondDataSet, long buffers, long copies) {
        return MemoryModel.use(
                size(), secondDataSet, data.shape().fragmentation().orElse(1), buffers, copies);
    }

    /// Before Redis 7 the backlog and the output buffers share no memory, so both count. [#run] has
    /// reported a value that is missing.
    private long buffers(Cost time, double slowdown) {
        double bytes =
                data.writes().orElse(0) * time.seconds(size()) * slowdown + Math.max(0, backlog());
        // The bound keeps sums from overflowing.
        return Math.min(Math.round(bytes), Long.MAX_VALUE / 4);
    }

    /// Returns -1 if the manifests do not show the size.
    private long backlog() {
        return ConfigNumbers.parseMemory(
                        server.config()
                                .get(
                                        "repl-backlog-size",
                                        Long.toString(data.backlog().orElse(1 << 20)))
                                .orElse("?"))
                .orElse(-1);
    }

    private long size() {
        return data.size().orElseThrow();
    }
}
