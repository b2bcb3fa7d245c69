package hearsay.simulations.launcher.deployment;

import hearsay.gossip.model.SlotSet;
import java.util.Collection;
import java.util.List;

/// A server or a Sentinel of a deployment.
///
/// @param id unique in the deployment: the node id if the input has one, otherwise the address
/// @param masterId the id of a replica's master; empty for other roles, or if it has none
/// @param slots the slots of a master; a master that Sentinels monitor has all of them
public record Member(
        String id,
        Address address,
        Role role,
        String masterId,
        SlotSet slots,
        Health health,
        Settings settings,
        Place place) {

    private static final int MAX_NAMES = 4;
    private static final int DEFAULT_PORT = 6379;

    public enum Role {
        MASTER,
        REPLICA,
        SENTINEL
    }

    public static Member master(String id, Address address, SlotSet slots) {
        return of(id, address, Role.MASTER, "", slots);
    }

    public static Member replica(String id, Address address, String masterId) {
        return of(id, address, Role.REPLICA, masterId, SlotSet.EMPTY);
    }

    public static Member sentinel(String id, Address address) {
        return of(id, address, Role.SENTINEL, "", SlotSet.EMPTY);
    }

    private static Member of(String id, Address address, Role role, String master, SlotSet slots) {
        return new Member(
                id, address, role, master, slots, Health.UP, Settings.DEFAULTS, Place.UNKNOWN);
    }

    /// Lists the first few members by name, and counts the rest.
    public static String names(Collection<Member> members) {
        return abbreviate(members.stream().map(Member::name).toList());
    }

    public static String abbreviate(List<String> names) {
        String shown = String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())));
        return names.size() <= MAX_NAMES
                ? shown
                : "%s and %s more".formatted(shown, names.size() - MAX_NAMES);
    }

    /// Returns the pod's name if it is known, with the port unless that is the default. Otherwise
    /// returns [#addressName].
    public String name() {
        return place.pod()
                .map(pod -> address.port() == DEFAULT_PORT ? pod : pod + ":" + address.port())
                .orElseGet(this::addressName);
    }

    /// Returns the pod in the places file, or else the first label of a host name such as
    /// `redis-0.redis.shop.svc`. Empty if there is neither.
    public String podName() {
        String host = address.isIp() ? address.hostname() : address.host();
        return place.pod().orElse(host.split("\\.", 2)[0]);
    }

    public String addressName() {
        if (!address.host().isEmpty()) return address.toString();
        if (isSentinel()) return "the queried Sentinel";
        return address.port() > 0
                ? address.toString()
                : "node " + id.substring(0, Math.min(8, id.length()));
    }

    public boolean isMaster() {
        return role == Role.MASTER;
    }

    public boolean isReplica() {
        return role == Role.REPLICA;
    }

    public boolean isSentinel() {
        return role == Role.SENTINEL;
    }

    /// Returns true for a master with slots. In a cluster, only these masters vote.
    public boolean hasSlots() {
        return isMaster() && !slots.isEmpty();
    }

    public boolean isUp() {
        return health.state() == Health.State.UP;
    }

    /// Whether this is a running replica whose link is not known to be down.
    public boolean isReplicating() {
        return isReplica() && isUp() && health.link() != Health.Link.DOWN;
    }

    /// Returns whether the member's settings allow an automatic promotion.
    public boolean isPromotable() {
        return !settings.isEnabled(Setting.NO_FAILOVER) && priority() != 0;
    }

    public int priority() {
        return settings.getInt(Setting.PRIORITY);
    }

    /// Returns the number of replicas that the member needs to accept writes as a master.
    public int minReplicas() {
        return settings.getInt(Setting.MIN_REPLICAS_MAX_LAG) == 0
                ? 0
                : settings.getInt(Setting.MIN_REPLICAS);
    }

    public Member asMaster(SlotSet ownedSlots) {
        return new Member(id, address, Role.MASTER, "", ownedSlots, health, settings, place);
    }

    public Member asReplicaOf(String master) {
        return new Member(
                id, address, Role.REPLICA, master, SlotSet.EMPTY, health, settings, place);
    }

    public Member with(Address other) {
        return new Member(id, other, role, masterId, slots, health, settings, place);
    }

    public Member with(Health other) {
        return new Member(id, address, role, masterId, slots, other, settings, place);
    }

    public Member with(Health.State state) {
        return with(health.with(state));
    }

    public Member with(Health.Link link) {
        return with(health.with(link));
    }

    public Member with(Settings other) {
        return new Member(id, address, role, masterId, slots, health, other, place);
    }

    public Member with(Setting setting, String value) {
        return with(settings.with(setting, value));
    }

    public Member with(Place other) {
        return new Member(id, address, role, masterId, slots, health, settings, other);
    }
}
