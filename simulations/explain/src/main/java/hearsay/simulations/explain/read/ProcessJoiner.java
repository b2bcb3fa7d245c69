package hearsay.simulations.explain.read;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides which processes are the same node, before and after a restart or a rotation of its log.
final class ProcessJoiner {

    /// The first process of a container has a low ID in every container.
    private static final long MIN_DISTINCTIVE_PID = 100;

    /// Rotation with `copytruncate`, and timestamps in whole seconds, make files overlap a little.
    private static final long MAX_OVERLAP_MILLIS = 1000;

    private ProcessJoiner() {}

    static List<NodeLog> join(List<ProcessLog> processes) {
        var logs = new ArrayList<NodeLog>();
        var byStart = Comparator.comparingLong((ProcessLog log) -> log.firstLine().loggedMillis());
        List<ProcessLog> sorted = processes.stream().sorted(byStart).toList();
        for (ProcessLog process : sorted) {
            if (process.isFailedStart()) continue;
            Optional<NodeLog> owner = findOwner(process, logs);
            if (owner.isPresent()) owner.get().add(process);
            else logs.add(new NodeLog(process));
        }
        for (ProcessLog process : sorted)
            if (process.isFailedStart()) addFailedStart(process, logs);
        logs.sort(Comparator.comparing(NodeLog::isSentinel).thenComparing(NodeLog::name));
        makeNamesUnique(logs);
        return logs;
    }

    /// A failed start belongs to the only node in its file that may have its port, or else to a log
    /// of such starts.
    private static void addFailedStart(ProcessLog process, List<NodeLog> logs) {
        List<NodeLog> candidates =
                logs.stream()
                        .filter(log -> mayShareItsPort(process, log))
                        .filter(log ->
                                log.processes().stream()
                                        .anyMatch(each ->
                                                each.origin.key().equals(process.origin.key())))
                        .toList();
        Optional<NodeLog> owner =
                candidates.stream()
                        .filter(log -> candidates.size() == 1 || last(log).isFailedStart())
                        .findFirst();
        if (owner.isEmpty()) logs.add(new NodeLog(process));
        owner.orElseGet(logs::getLast).addFailedStart(process);
    }

    private static boolean mayShareItsPort(ProcessLog process, NodeLog log) {
        return process.port().isEmpty()
                || log.port().isEmpty()
                || log.port().equals(process.port());
    }

    /// A node that has lost its configuration creates a new ID on its old port. It never loads
    /// another ID.
    private static boolean mayShareItsId(ProcessLog process, NodeLog log) {
        Event id = process.first(Signal.OWN_ID).orElse(null);
        if (id == null || log.ids().isEmpty() || log.ids().contains(id.value(0))) return true;
        return !id.line().text().startsWith("Node configuration loaded")
                && process.port().isPresent()
                && log.port().equals(process.port());
    }

    private static Optional<NodeLog> findOwner(ProcessLog process, List<NodeLog> logs) {
        Optional<String> id = process.first(Signal.OWN_ID).map(event -> event.value(0));
        Optional<String> port = process.port();
        boolean hasStart = process.first(Signal.STARTED).isPresent();
        List<NodeLog> ended =
                logs.stream()
                        .filter(log -> log.isSentinel() == process.isSentinel())
                        .filter(log -> mayShareItsPort(process, log) && mayShareItsId(process, log))
                        .filter(log ->
                                last(log).lastLine().loggedMillis()
                                        <= process.firstLine().loggedMillis() + MAX_OVERLAP_MILLIS)
                        .toList();
        Predicate<NodeLog> hasSameOrigin =
                log -> last(log).origin.key().equals(process.origin.key());
        Predicate<NodeLog> hasSameFile =
                log -> last(log).lastLine().file().equals(process.firstLine().file());
        Predicate<NodeLog> hasSamePid = log -> last(log).pid == process.pid;
        List<Predicate<NodeLog>> criteria =
                List.of(
                        log -> id.isPresent() && log.ids().contains(id.get()),
                        hasSameOrigin.and(hasSamePid),
                        hasSameOrigin.and(log -> port.isPresent() && log.port().equals(port)),
                        hasSameOrigin.and(log -> hasStart || !hasSameFile.test(log)),
                        hasSameFile
                                .and(hasSamePid)
                                .and(_ -> !hasStart && process.pid >= MIN_DISTINCTIVE_PID)
                                .and(_ -> !isLabelled(process)));
        for (var criterion : criteria) {
            List<NodeLog> matches = ended.stream().filter(criterion).toList();
            if (matches.size() == 1) return Optional.of(matches.getFirst());
        }
        return Optional.empty();
    }

    private static boolean isLabelled(ProcessLog process) {
        return process.origin.key().startsWith(LogNames.LABEL_KEY);
    }

    private static ProcessLog last(NodeLog log) {
        return log.processes().getLast();
    }

    private static void makeNamesUnique(List<NodeLog> logs) {
        Map<String, List<NodeLog>> byName = new LinkedHashMap<>();
        for (NodeLog log : logs)
            byName.computeIfAbsent(log.name(), _ -> new ArrayList<>()).add(log);
        byName.forEach((name, namesakes) -> {
            if (namesakes.size() == 1) return;
            boolean portsDiffer =
                    namesakes.stream().flatMap(log -> log.port().stream()).distinct().count()
                            == namesakes.size();
            for (int i = 0; i < namesakes.size(); i++) {
                NodeLog log = namesakes.get(i);
                log.rename(name + (portsDiffer ? ":" + log.port().orElseThrow() : "#" + (i + 1)));
            }
        });
    }
}
