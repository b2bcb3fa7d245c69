package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Setting;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Adds what INFO, CLUSTER SHARDS and failed connections show about the members' health.
final class ReplicationHealth {

    /// A replica acknowledges once a second. Redis' own default for a good replica is ten seconds.
    private static final long MAX_LAG_SECONDS = 10;

    private final Deployment deployment;
    private final ParsedInput input;
    private final ReplySourceResolver sourceResolver;
    private final Map<String, Member> members = new LinkedHashMap<>();

    private ReplicationHealth(Deployment deployment, ParsedInput input) {
        this.deployment = deployment;
        this.input = input;
        sourceResolver = new ReplySourceResolver(deployment, input);
        for (Member member : deployment.members()) members.put(member.id(), member);
    }

    /// @param attributed receives the replies whose server was found
    static Deployment apply(
            Deployment deployment, ParsedInput input, Set<ParsedInput.Info> attributed) {
        var health = new ReplicationHealth(deployment, input);
        for (ParsedInput.Info info : input.infos) {
            if (info.get("role").isEmpty()
                    && !ReplySourceResolver.isReplica(info)
                    && info.get("availability_zone").isEmpty()) continue;
            Optional<Member> source = health.sourceResolver.of(info);
            if (source.isEmpty()) continue;
            attributed.add(info);
            health.apply(info, source.get());
        }
        health.applyLoading();
        health.applyUnreachable();
        return deployment.with(List.copyOf(health.members.values()));
    }

    /// Reports problems shown in replies that belong to no deployment, or to no particular member.
    static void checkUnattributed(ParsedInput input, Set<ParsedInput.Info> attributed) {
        for (ParsedInput.Info info : input.infos) {
            if (info.get("cluster_state").equals("fail"))
                input.notices.outage(
                        "CLUSTER INFO reports cluster_state:fail, so the cluster refuses requests.");
            if (info.get("sentinel_tilt").equals("1"))
                input.notices.doubt(
                        "A Sentinel is in TILT mode, and takes no part in a failover. Check its clock and load.");
            boolean isUnhealthy =
                    ReplySourceResolver.isReplica(info)
                            ? info.get("master_link_status").equals("down")
                                    || info.get("slave_priority").equals("0")
                            : info.get("connected_slaves").equals("0");
            if (isUnhealthy && !attributed.contains(info))
                input.notices.doubt(
                        "The INFO at line %s shows a replica that cannot take over, or a master without"
                                + " replicas, but not which server it is. Put a prompt above it, such as"
                                + " 10.0.0.1:6379> INFO replication",
                        info.line());
        }
    }

    private void apply(ParsedInput.Info info, Member source) {
        String zone = info.get("availability_zone");
        if (!zone.isEmpty()) update(source, member -> member.with(member.place().inZone(zone)));
        boolean isReplica = ReplySourceResolver.isReplica(info);
        if (!isReplica && info.get("role").isEmpty()) return;
        if (isReplica != source.isReplica()) {
            input.notices.doubt(
                    "%s reports another role in INFO than the rest of the input. Check again when the"
                            + " failover has finished.",
                    source.name());
            return;
        }
        String offset = info.get(isReplica ? "slave_repl_offset" : "master_repl_offset");
        if (offset.matches("\\d{1,18}"))
            update(
                    source,
                    member ->
                            member.with(
                                    member.health()
                                            .withOffset(OptionalLong.of(Long.parseLong(offset)))));
        if (isReplica) applyReplica(info, source);
        else if (!info.get("connected_slaves").isEmpty()) applyMaster(info, source);
    }

    private void applyReplica(ParsedInput.Info info, Member replica) {
        boolean followsOther =
                ReplySourceResolver.parseMaster(info)
                        .flatMap(sourceResolver::findByAddress)
                        .filter(master -> !master.id().equals(replica.masterId()))
                        .isPresent();
        String link = info.get("master_link_status");
        if (!link.isEmpty()) reportLink(replica, link.equals("up") && !followsOther);
        String priority = info.get("slave_priority");
        if (!deployment.isCluster() && Setting.PRIORITY.accepts(priority))
            update(replica, member -> member.with(Setting.PRIORITY, priority));
    }

    /// A replica that its master does not list has no link.
    private void applyMaster(ParsedInput.Info info, Member master) {
        List<Map<String, String>> entries = ReplySourceResolver.parseReplicas(info);
        // Skip a reply whose replica lines were truncated.
        if (!info.get("connected_slaves").equals(Integer.toString(entries.size()))) return;
        List<Member> unlisted = new ArrayList<>(deployment.replicasOf(master));
        unlisted.removeIf(replica -> !replica.isUp());
        int unknownReplicaCount = 0;
        for (Map<String, String> entry : entries) {
            String lag = entry.getOrDefault("lag", "0");
            boolean isUp =
                    "online".equals(entry.get("state"))
                            && lag.matches("\\d{1,9}")
                            && Long.parseLong(lag) <= MAX_LAG_SECONDS;
            Optional<Member> replica = sourceResolver.findReplica(entry).filter(unlisted::contains);
            replica.ifPresent(listed -> reportLink(listed, isUp));
            replica.ifPresent(unlisted::remove);
            if (replica.isEmpty() && isUp) unknownReplicaCount++;
        }
        // Behind NAT, or with host names, the master sees other addresses than the members
        // announce.
        if (unknownReplicaCount == 0) unlisted.forEach(replica -> reportLink(replica, false));
        else if (unknownReplicaCount < unlisted.size() && !hasOwnReplies(unlisted))
            input.notices.doubt(
                    "%s has fewer connected replicas than it should, and lists them under other addresses."
                            + " Add INFO replication of %s.",
                    master.name(), Member.names(unlisted));
    }

    private boolean hasOwnReplies(List<Member> replicas) {
        Set<Member> sources = new HashSet<>();
        for (ParsedInput.Info info : input.infos)
            if (ReplySourceResolver.isReplica(info))
                sourceResolver.of(info).ifPresent(sources::add);
        return sources.containsAll(replicas);
    }

    /// Marks the links of loading replicas as down. CLUSTER SHARDS reports a replica at offset 0 as
    /// "loading", which is inconclusive while its master is at offset 0 too.
    private void applyLoading() {
        for (ClusterView view : input.clusterViews)
            for (ClusterView.Node node : view.nodes()) {
                Member replica = members.get(node.member().id());
                if (!node.has(ClusterView.Flag.LOADING) || replica == null || !replica.isReplica())
                    continue;
                if (replica.health().link() != Health.Link.UNKNOWN) continue;
                long masterOffset =
                        deployment
                                .masterOf(replica)
                                .map(master -> master.health().offset().orElse(0))
                                .orElse(0L);
                if (masterOffset > 0) reportLink(replica, false);
                else
                    input.notices.doubt(
                            "%s and its master are both at replication offset 0, so it may never have"
                                    + " connected. Add its INFO replication, or review the running cluster (--port).",
                            replica.name());
            }
    }

    private void applyUnreachable() {
        Set<String> addresses =
                input.unreachable.stream().map(Address::toString).collect(Collectors.toSet());
        List<Member> unreachable =
                deployment.members(
                        member -> member.isUp() && addresses.contains(member.address().toString()));
        if (!unreachable.isEmpty())
            input.notices.doubt(
                    "No answer from %s, although no failure is reported yet. Check again after %s ms, and run"
                            + " the review where all members can be reached.",
                    Member.names(unreachable), deployment.detectionTimeout().toMillis());
        deployment.members().forEach(member -> addresses.remove(member.address().toString()));
        if (deployment.isCluster() && !addresses.isEmpty())
            input.notices.warning(
                    "Left out because they did not answer: %s.",
                    Member.abbreviate(addresses.stream().sorted().toList()));
    }

    private void reportLink(Member replica, boolean isUp) {
        Health reported = Health.UP.with(isUp ? Health.Link.UP : Health.Link.DOWN);
        update(replica, member -> member.with(member.health().merge(reported)));
    }

    private void update(Member member, UnaryOperator<Member> change) {
        members.computeIfPresent(member.id(), (_, current) -> change.apply(current));
    }
}
