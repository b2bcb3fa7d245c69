package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.Place;
import hearsay.simulations.launcher.deployment.Setting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the smallest change that removes the most fatal failures, and adds none.
///
/// In order of preference: repairing existing problems, one command, two commands, and moving or
/// adding a member. Only healthy members are considered.
public final class RemedySearch {

    /// Upper bound on candidates times members, because evaluating a candidate takes time
    /// proportional to the number of members.
    private static final int WORK_LIMIT = 300_000;

    /// Number of best single-command candidates that are tried in combination with a second
    /// command.
    private static final int MAX_FIRST_COMMANDS = 20;

    private static final String NEW_PLACE = "(new)";

    private record Candidate(Remedy remedy, Set<String> fatalFailures) {}

    private final Deployment deployment;
    private final Set<String> currentFatalFailures;
    private final int candidatesPerStage;

    private RemedySearch(Deployment deployment) {
        this.deployment = deployment;
        currentFatalFailures = Remedy.fatalFailures(deployment);
        candidatesPerStage = Math.max(1, WORK_LIMIT / 3 / deployment.members().size());
    }

    public static Optional<Remedy> search(Deployment deployment) {
        return new RemedySearch(deployment).search();
    }

    private Optional<Remedy> search() {
        if (currentFatalFailures.isEmpty()) return Optional.empty();
        List<Candidate> candidates =
                new ArrayList<>(evaluate(Stream.of(repairRemedy(), settingsRemedy())));
        // Roles should not change while a slot is open.
        if (!isSolved(candidates) && deployment.isCluster() && deployment.openSlots().isEmpty()) {
            List<Candidate> singleCommandCandidates = evaluate(commands(deployment));
            candidates.addAll(singleCommandCandidates);
            if (!isSolved(candidates))
                candidates.addAll(evaluate(twoCommandRemedies(singleCommandCandidates)));
        }
        if (!isSolved(candidates))
            candidates.addAll(evaluate(Stream.concat(moveRemedies(), extraSentinelRemedies())));
        return candidates.stream()
                .filter(this::isImprovement)
                .min(Comparator.comparingInt(candidate -> candidate.fatalFailures().size()))
                .map(Candidate::remedy);
    }

    private List<Candidate> evaluate(Stream<Remedy> remedies) {
        List<Candidate> evaluated = new ArrayList<>();
        // anyMatch stops at the first candidate that leaves no fatal failure.
        boolean _ =
                remedies.limit(candidatesPerStage)
                        .anyMatch(remedy -> {
                            evaluated.add(
                                    new Candidate(remedy, Remedy.fatalFailures(remedy.after())));
                            return evaluated.getLast().fatalFailures().isEmpty();
                        });
        return evaluated;
    }

    private static boolean isSolved(List<Candidate> candidates) {
        return candidates.stream().anyMatch(candidate -> candidate.fatalFailures().isEmpty());
    }

    private boolean isImprovement(Candidate candidate) {
        return candidate.fatalFailures().size() < currentFatalFailures.size()
                && currentFatalFailures.containsAll(candidate.fatalFailures());
    }

    private Remedy repairRemedy() {
        Deployment repaired =
                deployment
                        .withoutOpenSlots()
                        .mapMembers(member ->
                                member.address().port() == 0 ? member : member.with(Health.UP));
        return new Remedy(List.of(), "Repairing the damage named above", List.of(), repaired);
    }

    /// Returns the remedy that makes all replicas promotable, and lowers the quorum to a majority
    /// if it is higher.
    private Remedy settingsRemedy() {
        Setting setting = deployment.isCluster() ? Setting.NO_FAILOVER : Setting.PRIORITY;
        List<OperatorCommand> commands = new ArrayList<>();
        Deployment after = deployment;
        for (Member replica :
                deployment.members(member -> member.isReplicating() && !member.isPromotable())) {
            commands.add(
                    OperatorCommand.of(
                            replica, "CONFIG", "SET", setting.directive(), setting.defaultValue()));
            after = after.replace(replica.with(setting, setting.defaultValue()));
        }
        int majority = deployment.sentinels().size() / 2 + 1;
        Optional<MonitorSettings> monitor =
                deployment.monitor().filter(current -> current.quorum() > majority);
        if (monitor.isPresent()) {
            for (Member sentinel :
                    deployment.members(member -> member.isSentinel() && member.isUp()))
                commands.add(
                        OperatorCommand.of(
                                sentinel,
                                "SENTINEL",
                                "SET",
                                monitor.get().name(),
                                "quorum",
                                "" + majority));
            after = after.with(monitor.get().withQuorum(majority));
        }
        return Remedy.of(commands, List.of(), after);
    }

    private static Stream<Remedy> commands(Deployment cluster) {
        List<Member> mastersAtRisk = findMastersAtRisk(cluster);
        Stream<Remedy> failovers =
                mastersAtRisk.stream()
                        .flatMap(master -> Impact.successors(cluster, master, Set.of()).stream())
                        .map(replica ->
                                Remedy.of(
                                        List.of(
                                                OperatorCommand.failover(
                                                        cluster, replica, Set.of())),
                                        List.of(),
                                        cluster.afterFailover(replica)));
        List<Member> movable =
                cluster.members(member ->
                        member.isReplicating()
                                || (member.isMaster()
                                        && member.isUp()
                                        && !member.hasSlots()
                                        && cluster.replicasOf(member).isEmpty()));
        Stream<Remedy> reassignments =
                mastersAtRisk.stream()
                        .flatMap(master ->
                                movable.stream()
                                        .filter(member -> !member.masterId().equals(master.id()))
                                        .map(member ->
                                                Remedy.of(
                                                        List.of(
                                                                OperatorCommand.replicate(
                                                                        member, master)),
                                                        List.of(fullSyncCost(master)),
                                                        cluster.replace(
                                                                member.asReplicaOf(master.id())))));
        return Stream.concat(failovers, reassignments);
    }

    private static Stream<Remedy> twoCommandRemedies(List<Candidate> firstCandidates) {
        return firstCandidates.stream()
                .sorted(Comparator.comparingInt(candidate -> candidate.fatalFailures().size()))
                .limit(MAX_FIRST_COMMANDS)
                .map(Candidate::remedy)
                .flatMap(remedy -> commands(remedy.after()).map(remedy::andThen));
    }

    private static List<Member> findMastersAtRisk(Deployment deployment) {
        Set<Member> masters = new LinkedHashSet<>();
        for (Failure failure : Failure.all(deployment)) {
            Impact impact = Impact.of(deployment, failure.memberIds());
            if (impact.isFatal()) masters.addAll(impact.failedMasters());
        }
        return List.copyOf(masters);
    }

    /// Returns the remedies that move one member. Existing machines are tried before new ones, and
    /// replicas and Sentinels before masters.
    private Stream<Remedy> moveRemedies() {
        List<Member> movable =
                deployment
                        .members(member -> member.isUp() && isInFatalPlace(member.place()))
                        .stream()
                        .sorted(Comparator.comparing(Member::isMaster))
                        .toList();
        List<Place> existing =
                deployment
                        .members(member -> member.isUp() && !member.address().host().isEmpty())
                        .stream()
                        .map(Member::place)
                        .distinct()
                        .toList();
        return Stream.of(existing, newPlaces())
                .flatMap(places ->
                        movable.stream()
                                .flatMap(member ->
                                        places.stream().map(place -> moveRemedy(member, place))));
    }

    private boolean isInFatalPlace(Place place) {
        return currentFatalFailures.contains("machine " + place.machine())
                || place.zone()
                        .filter(zone -> currentFatalFailures.contains("zone " + zone))
                        .isPresent();
    }

    private List<Place> newPlaces() {
        var machine = new Place(NEW_PLACE, Optional.empty(), true);
        if (deployment.zones().isEmpty()) return List.of(machine);
        return Stream.concat(deployment.zones().keySet().stream(), Stream.of(NEW_PLACE))
                .map(machine::inZone)
                .toList();
    }

    private Remedy moveRemedy(Member member, Place place) {
        List<String> costs = new ArrayList<>();
        if (place.machine().equals(NEW_PLACE)) costs.add("one more machine");
        deployment.masterOf(member).ifPresent(master -> costs.add(fullSyncCost(master)));
        if (member.hasSlots()) costs.add("a failover before and after the move");
        return new Remedy(
                List.of(),
                "Moving %s to %s".formatted(member.name(), describe(place)),
                costs,
                deployment.replace(member.with(place)));
    }

    private Stream<Remedy> extraSentinelRemedies() {
        if (deployment.isCluster()) return Stream.empty();
        return newPlaces().stream()
                .map(place -> {
                    List<Member> members = new ArrayList<>(deployment.members());
                    members.add(Member.sentinel(NEW_PLACE, new Address(NEW_PLACE, 0)).with(place));
                    return new Remedy(
                            List.of(),
                            "One more Sentinel on " + describe(place),
                            List.of(),
                            deployment.with(members));
                });
    }

    private static String describe(Place place) {
        String machine =
                place.machine().equals(NEW_PLACE)
                        ? "a machine of its own"
                        : "machine " + place.machine();
        return machine
                + place.zone()
                        .map(zone -> zone.equals(NEW_PLACE) ? " in a new zone" : " in zone " + zone)
                        .orElse("");
    }

    private static String fullSyncCost(Member master) {
        return "a full sync of " + master.name();
    }
}
