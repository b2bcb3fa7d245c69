package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Notices;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A PodDisruptionBudget.
///
/// @param pods the names of the pods that it selects
/// @param allowedDisruptions the number of them that may be evicted while all are ready
public record DisruptionBudget(String name, Set<String> pods, int allowedDisruptions) {

    /// Pods of other workloads count toward the budget if its selector matches them.
    static DisruptionBudget read(
            Resource budget, ResourceIndex index, Set<String> redisSets, Notices notices) {
        Set<String> pods = new LinkedHashSet<>();
        boolean selectsRedis = false;
        int selectorSize = LabelSelector.size(budget.root().get("spec", "selector"));
        List<Resource> workloads = new ArrayList<>(index.ofKind("StatefulSet"));
        workloads.addAll(index.ofKind("Deployment"));
        for (Resource workload : workloads) {
            if (!workload.isInNamespaceOf(budget)) continue;
            Map<String, String> labels = new HashMap<>(LabelSelector.podLabels(workload));
            List<String> names = StatefulSetReader.podNames(workload);
            index.spend(labels.size() + (long) names.size() * selectorSize);
            for (String pod : names) {
                labels.put("statefulset.kubernetes.io/pod-name", pod);
                labels.put("apps.kubernetes.io/pod-index", pod.substring(pod.lastIndexOf('-') + 1));
                if (!selects(budget, labels)) continue;
                selectsRedis |=
                        workload.kind().equals("StatefulSet")
                                && redisSets.contains(workload.name());
                pods.add(workload.kind().equals("Deployment") ? "deployment/" + pod : pod);
                if (!workload.namespace().equals(budget.namespace()))
                    notices.doubt(
                            "Only one of the PodDisruptionBudget %s and the %s %s has metadata.namespace, so the budget may not apply. Give both a namespace, or provide the output of kubectl get.",
                            budget.name(), workload.kind(), workload.name());
            }
        }
        Field spec = budget.root().get("spec");
        if (spec.get("minAvailable").isPresent() && spec.get("maxUnavailable").isPresent())
            throw spec.invalid("has both minAvailable and maxUnavailable. Remove one of them");
        int total = pods.size();
        if (selectsRedis) {
            checkPodCount(budget, total, notices);
            FieldTable.check(budget, notices);
        }
        int allowed =
                spec.get("maxUnavailable")
                        .podCount(total)
                        .orElseGet(
                                () -> total - spec.get("minAvailable").podCount(total).orElse(0));
        return new DisruptionBudget(budget.name(), pods, Math.clamp(allowed, 0, total));
    }

    /// Each pod that the input lacks may allow one more eviction. Only the status, which Kubernetes
    /// fills in, shows such pods; a manifest that was never applied has none, or one of zeros.
    private static void checkPodCount(Resource budget, int total, Notices notices) {
        Field status = budget.root().get("status");
        Field expected = status.get("expectedPods");
        if (expected.number(0) > 0 || status.get("observedGeneration").isPresent()) {
            if (expected.number(0) != total)
                notices.doubt(
                        "%s is %s, but the PodDisruptionBudget %s selects %s pods of the input. Provide all workloads with its labels: %s",
                        expected,
                        expected.number(0),
                        budget.name(),
                        total,
                        ManifestReader.KUBECTL_COMMAND);
        } else if (!budget.root().get("spec", "maxUnavailable").text("").matches("\\d+"))
            notices.assumption(
                    "The PodDisruptionBudget %s is assumed to select only the %s pods of the input. Other pods with its labels would allow more evictions.",
                    budget.name(), total);
    }

    /// An empty selector selects all pods in `policy/v1`, and none in `policy/v1beta1`.
    private static boolean selects(Resource budget, Map<String, String> labels) {
        Field selector = budget.root().get("spec", "selector");
        if (selector.get("matchLabels").isEmpty() && selector.get("matchExpressions").isEmpty())
            return selector.isPresent()
                    && budget.root().get("apiVersion").text("").equals("policy/v1");
        return LabelSelector.selects(selector, labels);
    }
}
