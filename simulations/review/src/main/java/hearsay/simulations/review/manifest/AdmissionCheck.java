package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.config.Flaw;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the fields for which Kubernetes' API server rejects a StatefulSet.
final class AdmissionCheck {

    /// 0777.
    private static final int MAX_MODE = 511;

    /// Equal quantities in different units, such as 0.7 and 700m, may differ by this share.
    private static final double ROUNDING = 1e-12;

    private static final Pattern VARIABLE_SOURCE =
            Pattern.compile(
                    "metadata\\.(name|namespace|uid|(labels|annotations)\\['.+'])"
                            + "|spec\\.(nodeName|host|serviceAccountName)|status\\.(pod|host)IPs?");

    private final Resource set;
    private final List<Flaw> flaws = new ArrayList<>();

    private AdmissionCheck(Resource set) {
        this.set = set;
    }

    /// @param containers all containers of the pod, including its init containers
    static List<Flaw> run(Resource set, List<Container> containers) {
        var check = new AdmissionCheck(set);
        check.checkSet();
        check.requireDistinct(containers.stream().map(Container::spec).toList(), "name");
        containers.forEach(container -> check.checkContainer(container.spec()));
        return check.flaws;
    }

    private void checkSet() {
        Field version = set.root().get("apiVersion");
        if (version.text("").matches("apps/v1beta\\d")) reject(version, "must be apps/v1");
        Field spec = set.root().get("spec");
        if (!LabelSelector.selects(spec.get("selector"), LabelSelector.podLabels(set)))
            reject(spec.get("selector"), "does not match the labels of the pods");
        if (!spec.get("podManagementPolicy").text("Parallel").matches("Parallel|OrderedReady"))
            reject(spec.get("podManagementPolicy"), "must be Parallel or OrderedReady");
        List<Field> volumes = spec.get("template", "spec", "volumes").items();
        requireDistinct(volumes, "name");
        volumes.forEach(this::checkVolume);
    }

    private void checkVolume(Field volume) {
        for (String kind : List.of("configMap", "secret", "projected", "downwardAPI")) {
            checkMode(volume.get(kind, "defaultMode"));
            for (Field item : volume.get(kind, "items").items()) checkMode(item.get("mode"));
        }
    }

    private void checkMode(Field mode) {
        if (mode.mode(0) > MAX_MODE)
            reject(mode, "is above 0777. Write an octal mode with a leading zero, as in 0755");
    }

    private void checkContainer(Field spec) {
        for (String probe : List.of("startupProbe", "livenessProbe"))
            if (spec.get(probe, "successThreshold").number(1) > 1)
                reject(spec.get(probe, "successThreshold"), "must be 1");
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe"))
            checkAction(spec.get(probe));
        for (String hook : List.of("postStart", "preStop"))
            checkAction(spec.get("lifecycle", hook));
        for (String resource : List.of("memory", "cpu", "ephemeral-storage")) {
            Field limit = spec.get("resources", "limits", resource);
            double request = Quantity.value(spec.get("resources", "requests", resource));
            if (Quantity.value(limit) > 0 && request > Quantity.value(limit) * (1 + ROUNDING))
                reject(limit, "is below the request");
        }
        requireDistinct(spec.get("volumeMounts").items(), "mountPath");
        spec.get("command").items().forEach(this::requireString);
        spec.get("args").items().forEach(this::requireString);
        for (Field variable : spec.get("env").items()) {
            requireString(variable.get("value"));
            Field source = variable.get("valueFrom", "fieldRef", "fieldPath");
            if (source.isPresent() && !VARIABLE_SOURCE.matcher(source.text()).matches())
                reject(source, "is no field that a variable can have");
        }
    }

    private void checkAction(Field action) {
        if (Stream.of("exec", "httpGet", "tcpSocket", "grpc", "sleep")
                        .filter(kind -> action.get(kind).isPresent())
                        .count()
                > 1) reject(action, "has more than one action");
        action.get("exec", "command").items().forEach(this::requireString);
    }

    private void requireString(Field field) {
        if (field.isNumberOrBoolean()) reject(field, "is not a string. Put it in quotes");
    }

    private void requireDistinct(List<Field> items, String key) {
        Set<String> seen = new HashSet<>();
        for (Field item : items)
            if (!seen.add(item.get(key).text(""))) reject(item.get(key), "repeats an earlier one");
    }

    private void reject(Field field, String problem) {
        flaws.add(
                Flaw.certain(
                        "the API server rejects %s, because %s %s."
                                .formatted(set.name(), field, problem)));
    }
}
