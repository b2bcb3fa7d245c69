package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.review.shell.UnknownText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// Reads manifests in YAML or JSON. Manifests that cannot be reviewed give a notice, not an
/// exception, so that the verdict is "cannot tell".
public final class ManifestReader {

    /// Deployments are included because their pods may count toward a disruption budget.
    static final String KUBECTL_COMMAND =
            "kubectl get statefulset,deployment,pdb,configmap -o yaml";

    private static final int MAX_RESOURCES = 5000;

    /// The work that each pod causes later, in the units of [ResourceIndex#spend].
    private static final long POD_WORK = 500;

    private static final Pattern API_VERSION =
            Pattern.compile("(?m)^[- ]*+apiVersion: |\"apiVersion\"\\s*+:");

    private ManifestReader() {}

    public static boolean looksLikeManifest(String text) {
        return API_VERSION.matcher(text).find();
    }

    /// @param textsBySource the content of each file, by its name in messages
    public static Manifests read(Map<String, String> textsBySource, Assumptions assumptions) {
        return read(textsBySource, assumptions, Observations.NONE);
    }

    public static Manifests read(
            Map<String, String> textsBySource, Assumptions assumptions, Observations observations) {
        var notices = new Notices();
        try {
            List<Resource> resources = new ArrayList<>();
            textsBySource.forEach(
                    (source, text) -> resources.addAll(Resource.parseAll(text, source)));
            if (resources.size() > MAX_RESOURCES)
                throw new ManifestException(
                        "The manifests have more than %s objects. Provide those of one installation."
                                .formatted(MAX_RESOURCES));
            return read(resources, assumptions, observations, notices);
        } catch (ManifestException e) {
            var problem = new Notices();
            problem.doubt("%s", String.valueOf(e.getMessage()));
            return new Manifests(List.of(), List.of(), List.of(), false, problem.toList());
        }
    }

    private static Manifests read(
            List<Resource> resources,
            Assumptions assumptions,
            Observations observations,
            Notices notices) {
        notices.addAll(observations.notices());
        var index = new ResourceIndex(resources);
        List<StatefulSet> sets = new ArrayList<>();
        List<NetworkPolicies.Workload> workloads = new ArrayList<>();
        List<String> unmodelled = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Resource resource : index.ofKind("StatefulSet")) {
            if (!StatefulSetReader.runsRedis(resource)) continue;
            if (!names.add(resource.name()))
                throw resource.root()
                        .get("metadata", "name")
                        .invalid("repeats a StatefulSet. Provide one installation, once");
            var reader = new StatefulSetReader(resource, index, assumptions, observations, notices);
            StatefulSet set = reader.read();
            index.spend(POD_WORK * set.pods().size());
            sets.add(set);
            workloads.add(new NetworkPolicies.Workload(resource, set.memberPorts()));
            unmodelled.addAll(reader.unmodelled());
        }
        new NetworkPolicies(index, notices).check(workloads);
        List<DisruptionBudget> budgets = new ArrayList<>();
        for (Resource budget : index.ofKind("PodDisruptionBudget"))
            budgets.add(DisruptionBudget.read(budget, index, names, notices));
        for (Resource resource : resources) checkOther(resource, names, unmodelled, notices);
        if (sets.stream().noneMatch(set -> set.server().isPresent())) throw noServer(resources);
        assumptions
                .directives()
                .keySet()
                .forEach(name -> notices.assumption("--assume gives the value of %s.", name));
        return new Manifests(
                sets, budgets, unmodelled, assumptions.trustsScripts(), notices.toList());
    }

    private static void checkOther(
            Resource resource, Set<String> redisSets, List<String> unmodelled, Notices notices) {
        String kind = resource.kind();
        Field spec = resource.root().get("spec");
        switch (kind) {
            case "StatefulSet", "PodDisruptionBudget", "NetworkPolicy", "ConfigMap" -> {}
            case "Deployment", "DaemonSet" -> {
                if (StatefulSetReader.runsRedis(resource))
                    notices.doubt(
                            "The %s %s seems to run Redis or a Sentinel, and only StatefulSets are reviewed. If it is not part of this installation, remove it from the input.",
                            kind, resource.name());
            }
            case "Job", "CronJob", "Pod" -> {
                Field pod =
                        kind.equals("Pod")
                                ? spec
                                : (kind.equals("Job") ? spec : spec.get("jobTemplate", "spec"))
                                        .get("template", "spec");
                boolean isOfSet = !resource.root().get("metadata", "ownerReferences").isEmpty();
                if (StatefulSetReader.runsRedis(pod) && !(kind.equals("Pod") && isOfSet))
                    unmodelled.add(
                            "the %s %s may change the servers".formatted(kind, resource.name()));
            }
            case "HorizontalPodAutoscaler", "VerticalPodAutoscaler", "ScaledObject" -> {
                Field target =
                        spec.get(kind.startsWith("Vertical") ? "targetRef" : "scaleTargetRef");
                if (redisSets.contains(target.get("name").text("")))
                    notices.unknown(
                            "the %s %s, which stops pods by its own rules", kind, resource.name());
            }
            default -> {
                if (kind.matches("(Redis|Valkey).*"))
                    unmodelled.add("the operator of the %s %s".formatted(kind, resource.name()));
                else if (!FieldTable.isIrrelevantKind(kind))
                    notices.unknown(
                            "the %s %s",
                            UnknownText.excerpt(kind), UnknownText.excerpt(resource.name()));
            }
        }
    }

    private static ManifestException noServer(List<Resource> resources) {
        String advice = "Provide the output of: " + KUBECTL_COMMAND;
        for (Resource resource : resources) {
            if (resource.kind().matches("(Redis|Valkey).*"))
                return resource.root()
                        .get("kind")
                        .invalid(
                                "is %s, from which an operator creates the StatefulSets. %s"
                                        .formatted(resource.kind(), advice));
            if (resource.kind().matches("Deployment|DaemonSet")
                    && StatefulSetReader.runsRedis(resource))
                return resource.root()
                        .get("kind")
                        .invalid(
                                "is %s, and only StatefulSets are reviewed"
                                        .formatted(resource.kind()));
        }
        for (Resource resource : resources)
            if (resource.kind().equals("StatefulSet"))
                return resource.root()
                        .get("spec", "template", "spec", "containers")
                        .invalid(
                                "has no Redis or Valkey server: no image has that name, and no command is redis-server. Provide the StatefulSet that runs the servers");
        List<String> kinds = resources.stream().map(Resource::kind).distinct().limit(5).toList();
        return new ManifestException(
                "The manifests have no object with kind: StatefulSet%s. %s"
                        .formatted(
                                kinds.isEmpty() ? "" : ", only " + String.join(", ", kinds),
                                advice));
    }
}
