package hearsay.simulations.launcher.deployment.input;

import hearsay.simulations.launcher.deployment.Address;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Recognizes managed services. Their control planes replace masters, so Redis' own election rules
/// do not apply.
final class ManagedServiceDetector {

    private static final int AWS_BUS_PORT = 1122;

    /// Azure maps all nodes to consecutive ports of one load balancer: without TLS, and with it.
    private static final List<Integer> AZURE_FIRST_PORTS = List.of(13_000, 15_000);

    private static final Map<String, String> BY_DOMAIN =
            Map.of(
                    ".cache.amazonaws.com", "Amazon ElastiCache",
                    ".memorydb.", "Amazon MemoryDB",
                    ".redis.cache.windows.net", "Azure Cache for Redis",
                    ".redis.azure.net", "Azure Managed Redis");

    private ManagedServiceDetector() {}

    static void check(Deployment cluster, ParsedInput input) {
        recognize(cluster, input)
                .ifPresent(service ->
                        input.notices.opaque(
                                "This looks like %s. A managed service replaces masters by its own rules, and its"
                                        + " addresses do not show the machines. Use the provider's failover test.",
                                service));
    }

    private static Optional<String> recognize(Deployment cluster, ParsedInput input) {
        List<Address> addresses = cluster.members().stream().map(Member::address).toList();
        for (Address address : addresses)
            for (var domain : BY_DOMAIN.entrySet())
                if ((address.host() + " " + address.hostname()).contains(domain.getKey()))
                    return Optional.of(domain.getValue());
        if (input.clusterViews.stream()
                .flatMap(view -> view.nodes().stream())
                .anyMatch(node -> node.busPort() == AWS_BUS_PORT))
            return Optional.of("Amazon ElastiCache");
        var ports = addresses.stream().mapToInt(Address::port).summaryStatistics();
        boolean isAzure =
                addresses.size() > 1
                        && addresses.stream().map(Address::host).distinct().count() == 1
                        && !addresses.getFirst().host().startsWith("127.")
                        && AZURE_FIRST_PORTS.contains(ports.getMin())
                        && ports.getMax() < ports.getMin() + 1000;
        return isAzure ? Optional.of("Azure Cache for Redis") : Optional.empty();
    }
}
