package hearsay.simulations.launcher.deployment;

import hearsay.gossip.model.SlotSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A cluster, or one master with its replicas and Sentinels. Immutable.
public final class Deployment {

    private final List<Member> members;
    private final Optional<MonitorSettings> monitor;
    private final List<OpenSlot> openSlots;
    private final Settings settings;
    private final Optional<ReportedVersion> version;

    private final Map<String, Member> byId = new HashMap<>();
    private final Map<String, List<Member>> replicasByMasterId = new HashMap<>();
    private final Set<String> openSlotNodeIds = new HashSet<>();
    private final List<Member> masters;
    private final List<Member> sentinels;

    /// @param monitor empty for a cluster
    /// @param settings the values that most members have
    public Deployment(
            List<Member> members,
            Optional<MonitorSettings> monitor,
            List<OpenSlot> openSlots,
            Settings settings,
            Optional<ReportedVersion> version) {
        this.members = List.copyOf(members);
        this.monitor = monitor;
        this.openSlots = List.copyOf(openSlots);
        this.settings = settings;
        this.version = version;
        for (Member member : members) {
            byId.put(member.id(), member);
            if (member.isReplica())
                replicasByMasterId
                        .computeIfAbsent(member.masterId(), _ -> new ArrayList<>())
                        .add(member);
        }
        for (OpenSlot open : openSlots)
            Collections.addAll(openSlotNodeIds, open.sourceId(), open.targetId());
        masters = members.stream().filter(Member::hasSlots).toList();
        sentinels = members.stream().filter(Member::isSentinel).toList();
    }

    public static Deployment cluster(List<Member> members, List<OpenSlot> openSlots) {
        return new Deployment(
                members, Optional.empty(), openSlots, Settings.DEFAULTS, Optional.empty());
    }

    public static Deployment monitored(List<Member> members, MonitorSettings monitor) {
        return new Deployment(
                members, Optional.of(monitor), List.of(), Settings.DEFAULTS, Optional.empty());
    }

    public List<Member> members() {
        return members;
    }

    public List<Member> members(Predicate<Member> condition) {
        return members.stream().filter(condition).toList();
    }

    public Optional<Member> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    public Member member(String id) {
        return find(id).orElseThrow();
    }

    /// The masters that have slots, failed ones included.
    public List<Member> masters() {
        return masters;
    }

    public List<Member> sentinels() {
        return sentinels;
    }

    public List<Member> replicasOf(Member master) {
        return Collections.unmodifiableList(
                replicasByMasterId.getOrDefault(master.id(), List.of()));
    }

    /// Returns the master with slots whose shard the member belongs to.
    public Optional<Member> masterOf(Member member) {
        return (member.isReplica() ? find(member.masterId()) : Optional.of(member))
                .filter(Member::hasSlots);
    }

    /// Returns the members with the masters first, which is the order in which `up --like` and
    /// scenarios assign ports.
    public List<Member> mastersFirst() {
        return members.stream().sorted(Comparator.comparing(Member::role)).toList();
    }

    public boolean isCluster() {
        return monitor.isEmpty();
    }

    public Optional<MonitorSettings> monitor() {
        return monitor;
    }

    public List<OpenSlot> openSlots() {
        return openSlots;
    }

    public boolean hasOpenSlot(Member master) {
        return openSlotNodeIds.contains(master.id());
    }

    public Settings settings() {
        return settings;
    }

    public Optional<ReportedVersion> version() {
        return version;
    }

    /// The time after which a silent master counts as failed.
    public Duration detectionTimeout() {
        return monitor.map(MonitorSettings::downAfter)
                .orElseGet(() -> Duration.ofMillis(settings.getInt(Setting.NODE_TIMEOUT)));
    }

    public SlotSet unassignedSlots() {
        SlotSet unassigned = SlotSet.ALL;
        for (Member master : masters) unassigned = unassigned.minus(master.slots());
        return unassigned;
    }

    public SortedMap<String, List<Member>> machines() {
        return groupBy(place -> Optional.of(place.machine()).filter(name -> !name.isEmpty()));
    }

    public SortedMap<String, List<Member>> zones() {
        return groupBy(Place::zone);
    }

    private SortedMap<String, List<Member>> groupBy(Function<Place, Optional<String>> key) {
        SortedMap<String, List<Member>> groups = new TreeMap<>();
        for (Member member : members)
            key.apply(member.place())
                    .ifPresent(name ->
                            groups.computeIfAbsent(name, _ -> new ArrayList<>()).add(member));
        return groups;
    }

    /// Orders the members by shard and address, so that no result depends on the order of the
    /// input.
    public Deployment sorted() {
        Comparator<Member> order =
                Comparator.comparing(Member::role)
                        .thenComparingInt(member ->
                                masterOf(member)
                                        .map(master -> master.slots().next(0))
                                        .orElse(Integer.MAX_VALUE))
                        .thenComparing(Member::name)
                        .thenComparing(Member::id);
        return with(members.stream().sorted(order).toList());
    }

    public Deployment with(List<Member> newMembers) {
        return new Deployment(newMembers, monitor, openSlots, settings, version);
    }

    public Deployment with(MonitorSettings other) {
        return new Deployment(members, Optional.of(other), openSlots, settings, version);
    }

    /// Returns a copy in which all members have this value for the setting.
    public Deployment with(Setting setting, String value) {
        return new Deployment(
                members.stream().map(member -> member.with(setting, value)).toList(),
                monitor,
                openSlots,
                settings.with(setting, value),
                version);
    }

    public Deployment withoutOpenSlots() {
        return new Deployment(members, monitor, List.of(), settings, version);
    }

    public Deployment mapMembers(UnaryOperator<Member> change) {
        return with(members.stream().map(change).toList());
    }

    /// Returns a copy in which the member with the same ID is replaced.
    public Deployment replace(Member changed) {
        return mapMembers(member -> member.id().equals(changed.id()) ? changed : member);
    }

    /// Returns the deployment after this replica and its master have swapped roles.
    public Deployment afterFailover(Member replica) {
        Member master = member(replica.masterId());
        return mapMembers(member -> {
            if (member.id().equals(replica.id())) return member.asMaster(master.slots());
            boolean isInShard =
                    member.id().equals(master.id()) || member.masterId().equals(master.id());
            return isInShard ? member.asReplicaOf(replica.id()) : member;
        });
    }
}
