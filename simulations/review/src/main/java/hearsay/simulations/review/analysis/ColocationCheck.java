package hearsay.simulations.review.analysis;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks whether a verdict depends on machines that the input does not identify.
///
/// `localhost`, a missing address, or a host name among IP addresses may be the same machine as
/// another address, unless both use the same port. Likewise, a member without a zone may be in any.
public final class ColocationCheck {

    private enum AddressKind {
        UNKNOWN,
        NAME,
        IP
    }

    /// The running members that share the same host in their address.
    private record Host(AddressKind addressKind, String shortName, List<Member> members) {

        Member firstMember() {
            return members.getFirst();
        }

        Set<String> ids() {
            return members.stream()
                    .map(Member::id)
                    .collect(Collectors.toCollection(LinkedHashSet::new));
        }

        boolean mayBeSameMachine(Host other) {
            boolean mayBeAlias =
                    addressKind != other.addressKind
                            || addressKind == AddressKind.UNKNOWN
                            || (addressKind == AddressKind.NAME
                                    && shortName.equals(other.shortName));
            return mayBeAlias
                    && !(firstMember().place().isExplicit()
                            && other.firstMember().place().isExplicit())
                    && members.stream()
                            .noneMatch(a ->
                                    other.members.stream()
                                            .anyMatch(
                                                    b -> a.address().port() == b.address().port()));
        }
    }

    private ColocationCheck() {}

    /// Adds a notice that the verdict is in doubt if a harmless failure would become harmful by
    /// including a member that may be on the same machine.
    public static void check(
            Deployment deployment,
            List<Failure> failures,
            Predicate<Set<String>> isHarmful,
            Notices notices) {
        Map<String, Host> hosts = groupByHost(deployment);
        for (Host host : hosts.values())
            if (host.addressKind() == AddressKind.UNKNOWN
                    && !host.firstMember().place().isExplicit())
                notices.assumption(
                        "The input does not show on which machine %s runs, so every possible one was checked.",
                        host.firstMember().name());
        for (Failure failure : failures) {
            if (failure.kind() == Failure.Kind.PROCESS || isHarmful.test(failure.memberIds()))
                continue;
            List<Host> failedHosts =
                    failure.memberIds().stream()
                            .map(id ->
                                    Objects.requireNonNull(
                                            hosts.get(deployment.member(id).address().host())))
                            .distinct()
                            .toList();
            for (Host host : hosts.values()) {
                if (failure.memberIds().contains(host.firstMember().id())) continue;
                boolean mayBeAffected =
                        (failure.kind() == Failure.Kind.ZONE
                                        && host.firstMember().place().zone().isEmpty())
                                || failedHosts.stream().anyMatch(host::mayBeSameMachine);
                if (!mayBeAffected || !isHarmful.test(failure.unionWith(host.ids()))) continue;
                notices.doubt(
                        "The input does not show whether %s is part of %s, and the answer depends on it. %s",
                        host.firstMember().name(), failure, advice(host, failedHosts));
                return;
            }
        }
    }

    private static String advice(Host host, List<Host> failedHosts) {
        boolean isOwnSentinel =
                Stream.concat(Stream.of(host), failedHosts.stream())
                        .anyMatch(candidate ->
                                candidate.firstMember().isSentinel()
                                        && candidate.firstMember().address().host().isEmpty());
        return isOwnSentinel
                ? "Add the line 'sentinel announce-ip ADDRESS' for that Sentinel, or review it while it runs (--port)."
                : "Name the places with --places FILE.";
    }

    private static Map<String, Host> groupByHost(Deployment deployment) {
        List<Member> running = deployment.members(Member::isUp);
        // 127.0.0.1 is an ordinary address if all the others are on the loopback network too.
        boolean isAllLoopback =
                running.stream()
                                .map(member -> member.address().host())
                                .allMatch(host -> host.startsWith("127.") || host.isEmpty())
                        || running.stream()
                                        .map(member -> member.address().host())
                                        .distinct()
                                        .count()
                                == 1;
        Map<String, Host> hosts = new TreeMap<>();
        for (Member member : running) {
            Address address = member.address();
            boolean isUnknown =
                    address.host().isEmpty() || (address.isLocalhost() && !isAllLoopback);
            AddressKind addressKind =
                    isUnknown
                            ? AddressKind.UNKNOWN
                            : address.isIp() ? AddressKind.IP : AddressKind.NAME;
            hosts.computeIfAbsent(
                            address.host(),
                            host ->
                                    new Host(
                                            addressKind,
                                            host.split("\\.", 2)[0],
                                            new ArrayList<>()))
                    .members()
                    .add(member);
        }
        return hosts;
    }
}
