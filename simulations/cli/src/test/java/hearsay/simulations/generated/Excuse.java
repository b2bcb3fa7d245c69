package hearsay.simulations.generated;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The reasons for which stock servers violate an invariant. `excuses.txt` has examples of each,
/// which [ExcusesIT] runs on the model and on real servers.
enum Excuse {
    /// The patterns exist to show how faults break their promises.
    BROKEN_PROMISE("kept-promises"),

    /// A subscriber gets both copies of a PUBLISH that the bus has duplicated.
    DUPLICATED_PUBLISH("stream-groups"),

    /// After a refused MULTI, a server runs the pipelined commands one by one.
    REFUSED_MULTI("sums-stay"),

    /// A client that resends applies writes twice, which these invariants exist to show.
    RESENT_WRITE("nothing-twice|stream-groups"),

    /// A replica cannot load a snapshot in a newer format.
    NEWER_SNAPSHOT("views-converge|one-master-in-the-end"),

    /// A cluster stays split if all pods have moved, and no node of one part has learned a new
    /// address of the other.
    LOST_ADDRESSES("views-converge|epochs-differ|greatest-epoch-wins"),

    /// A replica of Redis that learns its master's new address from gossip, and not from the
    /// master, keeps connecting to the old one. Valkey has fixed this:
    /// https://github.com/valkey-io/valkey/pull/965.
    FORMER_ADDRESS("views-converge"),

    /// A server does not start after a power cut has torn its nodes.conf or its AOF.
    TORN_FILE("whole-files|views-converge|one-master-in-the-end"),

    /// A node that has lost its nodes.conf stays outside the cluster. It claims the slots of its
    /// keys, and its peers never suspect its old ID.
    LOST_IDENTITY("views-converge|epochs-differ|minority-stops|greatest-epoch-wins"),

    /// A master measures its rejoin delay on the wall clock. If that was an hour ahead while the
    /// master was in a minority, it waits for an hour.
    REJOIN_DELAY("views-converge"),

    /// Sentinels lose a node that has a new address and announces no name.
    MOVED_FROM_SENTINELS("one-master-in-the-end"),

    /// Sentinels cannot demote a master that is full, because it refuses their transaction.
    FULL_MASTER("one-master-in-the-end"),

    /// WAIT counts a replica that still loads, if a master without an AOF took the write before its
    /// first replica connected.
    FIRST_SYNC("wait-is-true");

    private final String invariants;

    Excuse(String invariants) {
        this.invariants = invariants;
    }

    static boolean exists(String invariant, Run run) {
        return Stream.of(values()).anyMatch(excuse -> excuse.covers(invariant, run));
    }

    /// Returns whether a world's settings alone explain a violation.
    static boolean existsWithoutFaults(String invariant, Run run) {
        return DUPLICATED_PUBLISH.covers(invariant, run) || NEWER_SNAPSHOT.covers(invariant, run);
    }

    List<String> invariants() {
        return List.of(invariants.split("\\|"));
    }

    boolean covers(String invariant, Run run) {
        if (!invariants().contains(invariant)) return false;
        Draft draft = run.draft();
        return switch (this) {
            case BROKEN_PROMISE -> true;
            case DUPLICATED_PUBLISH -> draft.has("duplication") && draft.has("kind = pubsub");
            case REFUSED_MULTI ->
                    run.events("client-fault").stream()
                            .anyMatch(hit -> hit.text().startsWith("error-reply hits MULTI"));
            case RESENT_WRITE -> draft.has("resend = yes") && !draft.has("workload.retry");
            case NEWER_SNAPSHOT -> hasRefusedSnapshot(run);
            case LOST_ADDRESSES -> hasLostAddresses(run);
            case FORMER_ADDRESS -> followsFormerAddress(invariant, run);
            case TORN_FILE -> hasTornFile(run);
            case LOST_IDENTITY -> !run.events("born").isEmpty();
            case REJOIN_DELAY -> awaitsRejoinDelay(run);
            case MOVED_FROM_SENTINELS -> draft.has("sentinels.count") && hasMovedNode(run);
            case FULL_MASTER ->
                    draft.has("sentinels.count")
                            && draft.has("maxmemory (= |1)")
                            && !run.promotions().isEmpty();
            case FIRST_SYNC ->
                    !draft.has("appendonly")
                            && !run.events("becomes-master").equals(run.promotions());
        };
    }

    private static boolean hasMovedNode(Run run) {
        return run.draft().has("address = new")
                || (!run.events("pod-created").isEmpty()
                        && !run.draft().has("announce = hostname|kubernetes.address = kept"));
    }

    private static boolean awaitsRejoinDelay(Run run) {
        String violation = run.answer().describe("views-converge");
        return run.events("fault").stream()
                .filter(fault -> fault.text().equals("over: the clock is set by 3600s"))
                .anyMatch(
                        fault -> violation.contains(fault.node() + " reports cluster_state:fail"));
    }

    private static boolean followsFormerAddress(String invariant, Run run) {
        if (run.draft().has("world.version = valkey")) return false;
        String violation = run.answer().describe(invariant);
        Map<String, String> addresses = new TreeMap<>();
        String target = "";
        for (Event event : run.log()) {
            String lastWord = event.text().substring(event.text().lastIndexOf(' ') + 1);
            if (event.word().equals("pod-created")) addresses.put(event.node(), addressOf(event));
            if (!violation.contains("\"subject\":\"" + event.node() + "\"")) continue;
            if (event.text().startsWith("Connecting to MASTER")) target = lastWord;
            if (event.word().equals("address")) addresses.values().removeIf(event.text()::contains);
        }
        String master = target.substring(target.lastIndexOf(':') + 1);
        return !run.draft().has("sentinels|managed")
                && !addresses.getOrDefault(master, target).equals(target);
    }

    private static boolean hasLostAddresses(Run run) {
        if (run.draft().has("sentinels|address = kept|post-start")) return false;
        Map<String, String> addresses = new TreeMap<>();
        for (Event pod : run.events("pod-created")) addresses.put(pod.node(), addressOf(pod));
        if (addresses.isEmpty()
                || run.log().stream()
                        .anyMatch(event ->
                                event.word().equals("recalls")
                                        && !addresses.containsKey(event.node()))) return false;
        Set<String> part = new HashSet<>(Set.of("7000"));
        List<Event> discoveries = run.events("address");
        for (int round = 0; round < addresses.size(); round++)
            for (Event found : discoveries)
                addresses.forEach((node, address) -> {
                    if (found.text().contains(address)
                            && (part.contains(node) || part.contains(found.node())))
                        part.addAll(List.of(node, found.node()));
                });
        return part.size() < addresses.size();
    }

    private static String addressOf(Event createdPod) {
        return createdPod.text().replaceFirst(".* at ([0-9.]+).*", "$1:") + createdPod.node();
    }

    private static boolean hasRefusedSnapshot(Run run) {
        boolean hasOtherSignature = run.draft().has("version = valkey-9");
        return run.events("log").stream()
                .map(Event::text)
                .anyMatch(line ->
                        line.contains("Can't handle RDB format version")
                                || (hasOtherSignature && line.contains("Wrong signature")));
    }

    private static boolean hasTornFile(Run run) {
        String violation = run.answer().describe("whole-files");
        return (run.draft().has("file-system = (xfs|worst)") && violation.contains("nodes.conf"))
                || (run.draft().has("file-system = worst")
                        && violation.contains("Bad file format"));
    }
}
