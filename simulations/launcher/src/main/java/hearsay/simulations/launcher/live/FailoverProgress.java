package hearsay.simulations.launcher.live;

import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.SentinelStatus;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.serverlog.ClusterLogParser;
import hearsay.simulations.observer.serverlog.LoggedLine;
import hearsay.simulations.observer.serverlog.SentinelLine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Says what the nodes of a launched cluster are waiting for before a master can be replaced.
///
/// @param directory the directory with the nodes' logs; a log that is not there is left out
public record FailoverProgress(ClusterOverview overview, Path directory) {
    private static final Set<String> SENTINEL_STEPS =
            Set.of(
                    "+tilt",
                    "-tilt",
                    "+try-failover",
                    "+vote-for-leader",
                    "+elected-leader",
                    "+selected-slave",
                    "+promoted-slave");
    private static final Set<String> ELECTION_STEPS =
            Set.of(
                    "plans-election",
                    EventNames.ASKS_FOR_VOTES,
                    "waits",
                    "lacks-votes",
                    EventNames.REFUSES_VOTE);

    /// Returns sentences; none if every master is healthy.
    public List<String> describe() {
        if (!overview.sentinels().isEmpty()) return describeSentinels();
        var voters =
                overview.rows().stream()
                        .filter(row -> row.isMaster() && !row.slots().isEmpty())
                        .toList();
        return voters.stream()
                .filter(row -> row.report().isEmpty() || !row.suspectedBy().isEmpty())
                .flatMap(master -> describeMaster(master, voters).stream())
                .distinct()
                .toList();
    }

    private List<String> describeMaster(Row master, List<Row> voters) {
        int port = master.member().port();
        int majority = voters.size() / 2 + 1;
        var replicas = answering(overview.replicasOf(master));
        if (replicas.isEmpty())
            return List.of(
                    "%s has no replica that answers, so nothing can replace it.".formatted(port));
        var others = answering(voters).stream().filter(row -> !row.equals(master)).toList();
        if (others.size() < majority)
            return List.of(
                    "Replacing %s needs the votes of %s of the %s masters, but only %s can vote."
                            .formatted(port, majority, voters.size(), others.size()));
        var opinions =
                others.stream()
                        .flatMap(row -> row.report().orElseThrow().nodes().stream())
                        .filter(line -> line.id().equals(master.id()))
                        .toList();
        if (opinions.stream().noneMatch(ClusterNodesLine::isFailing))
            return List.of(
                    "%s is not marked as failed yet. That needs %s masters that have not reached it for cluster-node-timeout, and so far there are %s."
                            .formatted(
                                    port,
                                    majority,
                                    opinions.stream()
                                            .filter(ClusterNodesLine::isSuspected)
                                            .count()));
        List<String> sentences =
                new ArrayList<>(
                        List.of(
                                "%s is marked as failed, and its replicas need %s votes."
                                        .formatted(port, majority)));
        for (Row row : replicas)
            sentences.add(
                    quoteLast(row, FailoverProgress::isElectionStep)
                            .orElse(
                                    "No recent log line of %s shows an election; check its cluster-replica-no-failover."
                                            .formatted(row.member().port())));
        for (Row row : others)
            quoteLast(row, FailoverProgress::isElectionStep).ifPresent(sentences::add);
        return sentences;
    }

    private List<String> describeSentinels() {
        var running = answering(overview.sentinels());
        int majority = overview.sentinels().size() / 2 + 1;
        if (running.size() < majority)
            return List.of(
                    "A leader needs the votes of %s of the %s Sentinels, but only %s can vote."
                            .formatted(majority, overview.sentinels().size(), running.size()));
        if (overview.rows().stream().allMatch(row -> row.isReplica() || row.isHealthy()))
            return List.of();
        List<String> sentences = new ArrayList<>();
        for (Row row : running) {
            String status =
                    row.report()
                            .orElseThrow()
                            .sentinelStatus()
                            .map(SentinelStatus::status)
                            .orElse("");
            sentences.add(
                    row.member().port()
                            + switch (status) {
                                case "ok" ->
                                        " has not missed the master for down-after-milliseconds yet.";
                                case "sdown" ->
                                        " considers the master down, and waits for a quorum of Sentinels to agree.";
                                case "odown" ->
                                        " has a quorum, and waits for a leader to promote a replica. A failed attempt is repeated after twice the failover-timeout.";
                                default -> " monitors no master.";
                            });
            quoteLast(row, FailoverProgress::isSentinelStep).ifPresent(sentences::add);
        }
        return sentences;
    }

    private static boolean isElectionStep(String message) {
        return ClusterLogParser.parse(message)
                .map(EventNames::of)
                .filter(ELECTION_STEPS::contains)
                .isPresent();
    }

    private static boolean isSentinelStep(String message) {
        return SentinelLine.read(
                        message, line -> line.isAbort() || SENTINEL_STEPS.contains(line.type()))
                .orElse(false);
    }

    private Optional<String> quoteLast(Row row, Predicate<String> isRelevant) {
        return new ProcessDirectory(row.member().directory(directory))
                .recentLog().stream()
                        .filter(line ->
                                LoggedLine.parse(line)
                                        .map(LoggedLine::text)
                                        .filter(isRelevant)
                                        .isPresent())
                        .reduce((_, later) -> later)
                        .map(line -> "The log of %s has: %s".formatted(row.member().port(), line));
    }

    private static List<Row> answering(List<Row> rows) {
        return rows.stream().filter(row -> row.report().isPresent()).toList();
    }
}
