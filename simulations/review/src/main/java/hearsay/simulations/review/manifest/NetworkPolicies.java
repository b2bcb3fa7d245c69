package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Notices;
import java.util.List;
import java.util.Map;

/// Checks that NetworkPolicies let the members reach each other. A policy that does not is a doubt,
/// not a finding: other policies may add to it, and not every network enforces them.
record NetworkPolicies(ResourceIndex index, Notices notices) {

    /// @param ports the ports on which its pods listen for other members
    record Workload(Resource resource, List<String> ports) {}

    void check(List<Workload> workloads) {
        if (index.ofKind("NetworkPolicy").isEmpty()) return;
        for (Workload own : workloads) {
            List<Resource> policies =
                    index.ofKind("NetworkPolicy").stream()
                            .filter(own.resource()::isInNamespaceOf)
                            .filter(policy ->
                                    selects(policy.root().get("spec", "podSelector"), own))
                            .toList();
            policies.forEach(policy -> FieldTable.check(policy, notices));
            for (Workload peer : workloads) {
                check(policies, "Ingress", "from", peer, own);
                check(policies, "Egress", "to", peer, peer);
            }
        }
    }

    private void check(
            List<Resource> policies, String type, String peerKey, Workload peer, Workload target) {
        String key = type.equals("Ingress") ? "ingress" : "egress";
        List<Resource> active = policies.stream().filter(policy -> has(policy, type, key)).toList();
        if (active.isEmpty()) return;
        List<Field> rules =
                active.stream()
                        .flatMap(policy -> policy.root().get("spec", key).items().stream())
                        .filter(rule -> admits(rule.get(peerKey).items(), peer))
                        .toList();
        for (String port : target.ports())
            if (rules.stream().noneMatch(rule -> opens(rule.get("ports").items(), port, target)))
                notices.doubt(
                        "The NetworkPolicy %s does not show that the members may reach each other on port %s (%s). Allow that port between their pods, or provide the policy that does.",
                        active.getFirst().name(), port, key);
    }

    private static boolean has(Resource policy, String type, String key) {
        List<String> types = policy.root().get("spec", "policyTypes").texts();
        if (!types.isEmpty()) return types.contains(type);
        return type.equals("Ingress") || !policy.root().get("spec", key).isEmpty();
    }

    /// Neither the pods' addresses nor the labels of their namespace are in the input, except for
    /// the label that holds its name.
    private boolean admits(List<Field> peers, Workload workload) {
        index.spend(1L + peers.size());
        Map<String, String> namespace =
                Map.of("kubernetes.io/metadata.name", workload.resource().namespace());
        return peers.isEmpty()
                || peers.stream()
                        .anyMatch(peer ->
                                !peer.get("ipBlock").isPresent()
                                        && LabelSelector.selects(
                                                peer.get("namespaceSelector"), namespace)
                                        && selects(peer.get("podSelector"), workload));
    }

    private boolean selects(Field selector, Workload workload) {
        index.spend(LabelSelector.size(selector));
        return LabelSelector.selects(selector, LabelSelector.podLabels(workload.resource()));
    }

    private boolean opens(List<Field> entries, String port, Workload target) {
        index.spend(1L + entries.size());
        if (entries.isEmpty()) return true;
        for (Field entry : entries) {
            if (!entry.get("protocol").text("TCP").equals("TCP")) continue;
            String first = entry.get("port").text(port);
            if (first.equals(port) || isNameOf(first, port, target)) return true;
            if (first.matches("\\d{1,5}")
                    && Integer.parseInt(first) <= Integer.parseInt(port)
                    && Integer.parseInt(port) <= entry.get("endPort").number(0)) return true;
        }
        return false;
    }

    private boolean isNameOf(String name, String port, Workload target) {
        List<Field> ports =
                target
                        .resource()
                        .root()
                        .get("spec", "template", "spec", "containers")
                        .items()
                        .stream()
                        .flatMap(container -> container.get("ports").items().stream())
                        .toList();
        index.spend(ports.size());
        return ports.stream()
                .anyMatch(declared ->
                        declared.get("name").text("").equals(name)
                                && declared.get("containerPort").text("").equals(port));
    }
}
