package hearsay.simulations.launcher.process;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.faults.text.SlotText;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.reshard.ClusterNodesLine;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/// The faults that commands have injected into a launched cluster, and its roles at the launch and
/// before each fault. The nodes' logs have neither, and `watch` needs both to show what happened
/// before it started.
///
/// ```
/// 1767130000000 role 7000 master 0 1 0-5460
/// 1767130000000 role 7003 replica 7000 1
/// 1767130009000 process 7000 DOWN
/// 1767130020000 cuts 7001>7002 7002>7001
/// ```
///
/// A failure to write never fails a command, and a damaged line is skipped.
public record ClusterJournal(Path directory) {
    private static final String FILE_NAME = "hearsay.journal";

    public sealed interface Entry {
        /// Returns the time since the Unix epoch.
        long millis();
    }

    /// @param masterPort 0 for none
    public record Role(
            long millis, int port, boolean isMaster, int masterPort, long epoch, SlotSet slots)
            implements Entry {}

    public record ProcessChange(long millis, int port, ProcessCondition condition)
            implements Entry {}

    public record Cuts(long millis, SortedSet<DirectedLink> links) implements Entry {}

    public void recordRoles(ClusterOverview overview) {
        append(
                overview.rows().stream()
                        .filter(row -> row.report().isPresent())
                        .map(ClusterJournal::formatRole)
                        .toList());
    }

    private static String formatRole(Row row) {
        return String.join(
                " ",
                "role",
                "" + row.member().port(),
                row.isMaster() ? "master" : row.isReplica() ? "replica" : "sentinel",
                "" + (row.isReplica() ? row.masterPort() : 0),
                "" + row.line().map(ClusterNodesLine::configEpoch).orElse(0L),
                SlotText.of(row.slots()));
    }

    public void recordProcess(List<LaunchedMember> nodes, ProcessCondition condition) {
        append(
                nodes.stream()
                        .map(node -> "process " + node.port() + " " + condition.name())
                        .toList());
    }

    public void recordCuts(SortedSet<DirectedLink> cuts) {
        append(
                List.of(
                        "cuts "
                                + String.join(
                                        " ",
                                        cuts.stream()
                                                .map(cut -> cut.from() + ">" + cut.to())
                                                .toList())));
    }

    private void append(List<String> lines) {
        long now = System.currentTimeMillis();
        try {
            Files.write(
                    directory.resolve(FILE_NAME),
                    lines.stream().map(line -> now + " " + line.strip()).toList(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException _) {
            // The page then shows only what the logs have.
        }
    }

    public List<Entry> read() {
        try {
            return Files.readAllLines(directory.resolve(FILE_NAME), StandardCharsets.ISO_8859_1)
                    .stream()
                    .flatMap(line -> parse(List.of(line.strip().split(" ", -1))).stream())
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }

    private static Optional<Entry> parse(List<String> words) {
        try {
            long millis = Long.parseLong(words.getFirst());
            return switch (words.get(1)) {
                case "role" -> Optional.of(parseRole(millis, words));
                case "process" ->
                        Optional.of(
                                new ProcessChange(
                                        millis,
                                        Integer.parseInt(words.get(2)),
                                        ProcessCondition.valueOf(words.get(3))));
                case "cuts" ->
                        Optional.of(
                                new Cuts(
                                        millis,
                                        new TreeSet<>(
                                                words.stream()
                                                        .skip(2)
                                                        .map(word -> word.split(">", -1))
                                                        .map(ends ->
                                                                new DirectedLink(
                                                                        Integer.parseInt(ends[0]),
                                                                        Integer.parseInt(ends[1])))
                                                        .toList())));
                default -> Optional.empty();
            };
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return Optional.empty();
        }
    }

    private static Role parseRole(long millis, List<String> words) {
        var slots = new SlotSet.Builder();
        for (String range : words.subList(6, words.size()))
            ClusterNodesLine.parseRange(range, slots);
        return new Role(
                millis,
                Integer.parseInt(words.get(2)),
                words.get(3).equals("master"),
                Integer.parseInt(words.get(4)),
                Long.parseLong(words.get(5)),
                slots.build());
    }

    public void delete() throws IOException {
        Files.deleteIfExists(directory.resolve(FILE_NAME));
    }
}
