package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the member that wrote a reply to INFO or CONFIG GET, which do not name their server.
final class ReplySourceResolver {

    private final Deployment deployment;
    private final ParsedInput input;
    private final Map<String, Member> serversByAddress = new HashMap<>();

    ReplySourceResolver(Deployment deployment, ParsedInput input) {
        this.deployment = deployment;
        this.input = input;
        for (Member member : deployment.members(candidate -> !candidate.isSentinel()))
            for (String host : List.of(member.address().host(), member.address().hostname()))
                if (!host.isEmpty())
                    // A replacement node may have reused a failed node's address, so prefer the
                    // node that is up.
                    serversByAddress.merge(
                            host + ":" + member.address().port(),
                            member,
                            (a, b) -> a.isUp() ? a : b);
    }

    Optional<Member> findByAddress(Address address) {
        return Optional.ofNullable(serversByAddress.get(address.toString()));
    }

    /// Finds the server by its address, or by `myself` in an output with the same prompt.
    Optional<Member> of(Prompt prompt) {
        return prompt.server()
                .flatMap(server ->
                        findByAddress(server)
                                .or(() -> findByMyselfFlag(prompt))
                                .or(() -> findByPort(server)));
    }

    /// Finds the server by the prompt, and failing that by the contents of the reply.
    Optional<Member> of(ParsedInput.Info info) {
        Optional<Member> exact = info.prompt().server().flatMap(this::findByAddress);
        if (exact.isPresent()) return exact;
        return of(info.prompt())
                .filter(member -> isConsistent(member, info))
                .or(() -> findByContents(info))
                .or(() ->
                        isOnlyReply(info)
                                ? findByMyselfFlag(info.prompt())
                                        .filter(member -> isConsistent(member, info))
                                : Optional.empty());
    }

    static Optional<Address> parseMaster(ParsedInput.Info info) {
        return Address.of(info.get("master_host"), info.get("master_port"));
    }

    /// Parses the lines `slave0:ip=10.0.0.2,port=6379,state=online,offset=14,lag=0`.
    static List<Map<String, String>> parseReplicas(ParsedInput.Info info) {
        List<Map<String, String>> replicas = new ArrayList<>();
        info.fields()
                .forEach((name, value) -> {
                    if (!name.matches("slave\\d++")) return;
                    Map<String, String> fields = new HashMap<>();
                    for (String pair : value.split(",", -1)) {
                        String[] parts = pair.split("=", 2);
                        if (parts.length == 2) fields.put(parts[0], parts[1]);
                    }
                    replicas.add(fields);
                });
        return replicas;
    }

    Optional<Member> findReplica(Map<String, String> replica) {
        return Address.of(replica.getOrDefault("ip", ""), replica.getOrDefault("port", ""))
                .flatMap(this::findByAddress);
    }

    private Optional<Member> findByMyselfFlag(Prompt prompt) {
        Optional<Member> result = Optional.empty();
        for (ClusterView view : input.clusterViews) {
            if (!view.prompt().server().equals(prompt.server())) continue;
            if (result.isPresent() && view.prompt().line() > prompt.line()) break;
            result = view.myself().flatMap(node -> deployment.find(node.member().id()));
        }
        return result;
    }

    private Optional<Member> findByPort(Address server) {
        if (!server.isLocalhost()) return Optional.empty();
        return single(
                deployment.members(member ->
                        !member.isSentinel() && member.address().port() == server.port()));
    }

    private Optional<Member> findByContents(ParsedInput.Info info) {
        if (isReplica(info))
            return parseMaster(info)
                    .flatMap(this::findByAddress)
                    .flatMap(master ->
                            single(
                                    deployment.replicasOf(master).stream()
                                            .filter(Member::isUp)
                                            .toList()));
        if (!info.get("role").equals("master")) return Optional.empty();
        return parseReplicas(info).stream()
                .flatMap(replica -> findReplica(replica).flatMap(deployment::masterOf).stream())
                .findFirst()
                .or(() ->
                        input.isSingleDeployment()
                                ? single(deployment.masters())
                                : Optional.empty());
    }

    private boolean isOnlyReply(ParsedInput.Info info) {
        String field = info.get("role").isEmpty() ? "availability_zone" : "role";
        return input.infos.stream().filter(other -> !other.get(field).isEmpty()).limit(2).count()
                == 1;
    }

    private boolean isConsistent(Member member, ParsedInput.Info info) {
        if (info.get("role").isEmpty()) return true;
        return member.isReplica() == isReplica(info)
                && parseMaster(info)
                        .flatMap(this::findByAddress)
                        .map(master -> master.id().equals(member.masterId()))
                        .orElse(true);
    }

    static boolean isReplica(ParsedInput.Info info) {
        return info.get("role").matches("slave|replica")
                || !info.get("master_link_status").isEmpty();
    }

    private static Optional<Member> single(List<Member> members) {
        return members.size() == 1 ? Optional.of(members.getFirst()) : Optional.empty();
    }
}
