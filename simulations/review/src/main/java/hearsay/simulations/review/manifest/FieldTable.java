package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Notices;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The part that each field of a StatefulSet and of its related objects plays in a review. A field
/// that is not in this table is unknown, and prevents the verdict "safe".
///
/// A path leaves out list indices. An entry covers everything below its field.
final class FieldTable {

    private sealed interface Role {
        record Modelled() implements Role {}

        record Irrelevant(String reason) implements Role {}

        /// The field matters but is not modelled.
        ///
        /// @param harmless a pattern for its default; an absent or empty field always has that
        record DefaultOnly(String harmless, String reason) implements Role {}
    }

    /// Objects that cannot affect how the servers run, stop or reach each other.
    private static final Map<String, String> IRRELEVANT_KINDS =
            Map.of(
                    "Service|Endpoints|EndpointSlice|Ingress|Route|Gateway|(HTTP|TCP|TLS|GRPC)Route",
                    "it routes clients; the names of pods are assumed to resolve",
                    "Secret|SealedSecret|ExternalSecret|Certificate|(Cluster)?Issuer",
                    "it provides passwords or keys, which the review compares only by their names",
                    "ServiceAccount|(Cluster)?Role(Binding)?|Namespace|CustomResourceDefinition",
                    "it concerns the Kubernetes API, which the servers do not use",
                    "ServiceMonitor|PodMonitor|PrometheusRule|Event|ControllerRevision|ReplicaSet",
                    "it only observes or records",
                    "PersistentVolume(Claim)?|StorageClass|PriorityClass|Node",
                    "scheduling and storage are assumed to work");

    private static final String POD = "StatefulSet.spec.template.spec";
    private static final String CONTAINER = POD + ".containers";
    private static final String CLAIM = "StatefulSet.spec.volumeClaimTemplates";

    private static final Map<String, Role> ROLES = new HashMap<>();

    /// The paths that have entries below them.
    private static final Set<String> BRANCHES = new HashSet<>();

    static {
        for (String kind :
                new String[] {
                    "StatefulSet", "PodDisruptionBudget", "NetworkPolicy", "ConfigMap", CLAIM
                }) {
            modelled(kind, "apiVersion kind status metadata.name metadata.namespace");
            modelled(kind, "metadata.labels metadata.ownerReferences");
            irrelevant(
                    kind + ".metadata",
                    "it is bookkeeping of Kubernetes or of a tool",
                    "annotations creationTimestamp generateName generation resourceVersion uid"
                            + " managedFields finalizers selfLink");
        }
        modelled("ConfigMap", "data");
        irrelevant("ConfigMap", "a script that reads it is not interpreted", "binaryData");
        irrelevant("ConfigMap", "it only forbids edits", "immutable");
        modelled("PodDisruptionBudget.spec", "minAvailable maxUnavailable");
        modelled("PodDisruptionBudget.spec.selector", "matchLabels matchExpressions");
        irrelevant(
                "PodDisruptionBudget.spec",
                "it concerns only pods that are not ready, which count as down already",
                "unhealthyPodEvictionPolicy");
        modelled("NetworkPolicy.spec", "podSelector policyTypes ingress.from ingress.ports");
        modelled("NetworkPolicy.spec", "egress.to egress.ports");

        modelled(
                "StatefulSet.spec",
                "replicas serviceName ordinals.start selector podManagementPolicy minReadySeconds"
                        + " updateStrategy.type updateStrategy.rollingUpdate.partition"
                        + " updateStrategy.rollingUpdate.maxUnavailable"
                        + " template.metadata.labels template.metadata.annotations");
        irrelevant(
                "StatefulSet.spec",
                "it acts only on a rollback, a scale-down or a deletion",
                "revisionHistoryLimit persistentVolumeClaimRetentionPolicy");
        irrelevant(
                "StatefulSet.spec.template.metadata",
                "the controller replaces it",
                "name namespace creationTimestamp");
        modelled(CLAIM + ".spec", "resources.requests.storage");
        irrelevant(
                CLAIM + ".spec",
                "it chooses the storage, which is assumed to work",
                "storageClassName selector volumeAttributesClassName resources.limits");
        defaultOnly(CLAIM + ".spec", "accessModes", "ReadWrite\\w+", "the server must write there");
        defaultOnly(CLAIM + ".spec", "volumeMode", "Filesystem", "the server needs files");

        modelled(
                POD,
                "terminationGracePeriodSeconds volumes.name volumes.emptyDir volumes.hostPath"
                        + " volumes.ephemeral volumes.persistentVolumeClaim volumes.projected"
                        + " volumes.downwardAPI volumes.csi volumes.secret volumes.configMap.name"
                        + " volumes.configMap.items volumes.configMap.defaultMode"
                        + " volumes.configMap.optional securityContext.fsGroup");
        irrelevant(
                POD,
                "it decides where pods run, which --places shows",
                "affinity nodeSelector tolerations topologySpreadConstraints schedulerName priority"
                        + " priorityClassName preemptionPolicy os overhead");
        irrelevant(
                POD,
                "it concerns the Kubernetes API or the registry, which the servers do not use",
                "serviceAccount serviceAccountName automountServiceAccountToken imagePullSecrets"
                        + " enableServiceLinks");
        irrelevant(
                POD,
                "the kubelet still signals the first process of each container",
                "shareProcessNamespace hostPID hostIPC hostUsers");
        irrelevant(POD, "the controller replaces it", "hostname subdomain");
        irrelevant(
                POD + ".securityContext",
                "it tunes the kernel or the access to volumes, which is assumed to work",
                "fsGroupChangePolicy supplementalGroups supplementalGroupsPolicy sysctls"
                        + " seLinuxChangePolicy");
        defaultOnly(POD, "restartPolicy", "Always", "a StatefulSet allows no other");
        defaultOnly(POD, "activeDeadlineSeconds", "", "a StatefulSet does not allow it");
        defaultOnly(POD, "hostNetwork", "false", "pods then share a machine's address and ports");
        defaultOnly(POD, "dnsPolicy", "ClusterFirst\\w*", "it changes how names resolve");
        defaultOnly(POD, "dnsConfig.nameservers", "", "it changes how names resolve");
        irrelevant(POD + ".dnsConfig", "it only adds to the resolver's list", "searches options");
        defaultOnly(POD, "hostAliases", "", "it changes how names resolve");
        defaultOnly(POD, "setHostnameAsFQDN", "false", "it changes the name that scripts see");
        defaultOnly(POD, "readinessGates", "", "another controller then decides on readiness");
        defaultOnly(POD, "schedulingGates", "", "another controller then decides on the start");
        defaultOnly(POD, "nodeName", "", "all pods then run on one machine");
        defaultOnly(POD, "runtimeClassName", "", "another runtime may stop containers otherwise");
        defaultOnly(POD, "resources", "", "a limit for the whole pod is not modelled");

        modelled(
                CONTAINER,
                "name image command args workingDir env.name env.value env.valueFrom envFrom"
                        + " ports.name ports.containerPort resources.limits.memory"
                        + " resources.requests.memory resources.limits.ephemeral-storage"
                        + " volumeMounts.name volumeMounts.mountPath"
                        + " volumeMounts.subPath volumeMounts.readOnly"
                        + " securityContext.readOnlyRootFilesystem");
        for (String probe : new String[] {"startupProbe", "livenessProbe", "readinessProbe"}) {
            modelled(
                    CONTAINER + "." + probe,
                    "exec.command tcpSocket.port httpGet grpc initialDelaySeconds periodSeconds"
                            + " timeoutSeconds failureThreshold successThreshold");
            defaultOnly(CONTAINER, probe + ".tcpSocket.host", "", "the probe then asks elsewhere");
            defaultOnly(
                    CONTAINER,
                    probe + ".terminationGracePeriodSeconds",
                    "",
                    "it shortens the hook when the probe kills the server");
        }
        for (String hook : new String[] {"lifecycle.preStop", "lifecycle.postStart"})
            modelled(CONTAINER + "." + hook, "exec.command httpGet tcpSocket sleep.seconds");
        irrelevant(
                CONTAINER,
                "it concerns the image's download, the terminal or the last message",
                "imagePullPolicy stdin stdinOnce tty terminationMessagePath"
                        + " terminationMessagePolicy resizePolicy");
        irrelevant(
                CONTAINER + ".resources",
                "it changes speed, for which --rates stands, or scheduling",
                "limits.cpu requests.cpu requests.ephemeral-storage");
        irrelevant(
                CONTAINER + ".securityContext",
                "a server needs no privilege",
                "allowPrivilegeEscalation capabilities privileged procMount");
        irrelevant(CONTAINER, "it only documents the port", "ports.protocol");
        for (String owner : new String[] {POD, CONTAINER}) {
            modelled(owner + ".securityContext", "runAsUser runAsGroup runAsNonRoot");
            irrelevant(
                    owner + ".securityContext",
                    "the profile is assumed to allow what a server does",
                    "seccompProfile appArmorProfile seLinuxOptions");
        }
        defaultOnly(CONTAINER, "restartPolicy", "Always", "the container may not be restarted");
        defaultOnly(CONTAINER, "lifecycle.stopSignal", "SIGTERM", "only SIGTERM is modelled");
        defaultOnly(CONTAINER, "ports.hostPort", "0", "pods then compete for a machine's port");
        defaultOnly(CONTAINER, "volumeMounts.subPathExpr", "", "pods may then get other files");
        defaultOnly(CONTAINER, "volumeMounts.mountPropagation", "None", "mounts may then change");
        defaultOnly(CONTAINER, "volumeMounts.recursiveReadOnly", "Disabled", "it forbids writes");
    }

    private FieldTable() {}

    static boolean isIrrelevantKind(String kind) {
        return IRRELEVANT_KINDS.keySet().stream().anyMatch(kind::matches);
    }

    /// Names the fields of an object whose effect is not known.
    static void check(Resource resource, Notices notices) {
        check(resource.root(), resource.kind(), notices);
    }

    private static void check(Field field, String path, Notices notices) {
        if (field.isEmpty()) return;
        if (field.isList()) {
            field.items().forEach(item -> check(item, path, notices));
            return;
        }
        switch (ROLES.get(path)) {
            case Role.Modelled() -> {}
            case Role.Irrelevant _ -> {}
            case Role.DefaultOnly(String harmless, String reason) -> {
                if (field.isMapping() || !field.text().matches(harmless))
                    notices.unknown("the field %s, which is not at its default: %s", field, reason);
            }
            case null -> {
                if (!BRANCHES.contains(path) || !field.isMapping())
                    notices.unknown("the field %s", field);
                else
                    for (String key : field.keys())
                        check(
                                field.get(key),
                                path.equals(POD) && key.equals("initContainers")
                                        ? CONTAINER
                                        : path + "." + key,
                                notices);
            }
        }
    }

    private static void modelled(String parent, String fields) {
        add(parent, fields, new Role.Modelled());
    }

    private static void irrelevant(String parent, String reason, String fields) {
        add(parent, fields, new Role.Irrelevant(reason));
    }

    private static void defaultOnly(String parent, String field, String harmless, String reason) {
        add(parent, field, new Role.DefaultOnly(harmless, reason));
    }

    private static void add(String parent, String fields, Role role) {
        for (String field : fields.split(" ", -1)) {
            String path = parent + "." + field;
            ROLES.put(path, role);
            for (int dot = path.indexOf('.'); dot > 0; dot = path.indexOf('.', dot + 1))
                BRANCHES.add(path.substring(0, dot));
        }
    }
}
