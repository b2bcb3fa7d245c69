package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.config.Flaw;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// Finds the fields for which the kubelet does not start a pod's containers, or evicts the pod.
final class PodCheck {

    /// Container runtimes need about this much before they start a process.
    private static final long MIN_MEMORY_BYTES = 6 << 20;

    /// A container's log counts toward its ephemeral storage, and exceeds less than this at once.
    private static final long MIN_EPHEMERAL_BYTES = 1 << 20;

    private final Resource set;
    private final List<Flaw> flaws = new ArrayList<>();

    private PodCheck(Resource set) {
        this.set = set;
    }

    /// @param containers all containers of the pod, including its init containers
    static List<Flaw> run(Resource set, List<Container> containers) {
        var check = new PodCheck(set);
        containers.forEach(check::checkContainer);
        return check.flaws;
    }

    private void checkContainer(Container container) {
        Field spec = container.spec();
        Field limit = spec.get("resources", "limits", "memory");
        OptionalLong bytes = Quantity.bytes(limit);
        if (bytes.orElse(MIN_MEMORY_BYTES) < MIN_MEMORY_BYTES)
            cannotStart(container, "its memory limit of %s is too small".formatted(limit.text()));
        Field storage = spec.get("resources", "limits", "ephemeral-storage");
        if (Quantity.bytes(storage).orElse(MIN_EPHEMERAL_BYTES) < MIN_EPHEMERAL_BYTES)
            flaws.add(
                    Flaw.possible(
                            "the kubelet evicts a pod of %s once its log exceeds the ephemeral-storage limit of %s. Raise that limit."
                                    .formatted(set.name(), storage.text())));
        if (container.security("runAsNonRoot").text("").equals("true")
                && container
                        .security("runAsUser")
                        .text(container.image().isOfficial() ? "0" : "")
                        .equals("0"))
            cannotStart(container, "it has runAsNonRoot, but would run as root");
        if (spec.get("command").isPresent())
            container
                    .whyCannotRun(container.commandLine())
                    .ifPresent(reason -> cannotStart(container, reason));
        for (Field key : container.missingKeys())
            cannotStart(container, "%s names a key that its ConfigMap lacks".formatted(key));
        for (String name : container.missingConfigMaps())
            flaws.add(
                    Flaw.possible(
                            "a pod of %s does not start without the ConfigMap %s, which is not in the input. Provide it."
                                    .formatted(set.name(), name)));
    }

    private void cannotStart(Container container, String reason) {
        flaws.add(
                Flaw.certain(
                        "the container %s of %s does not start, because %s."
                                .formatted(container.name(), set.name(), reason)));
    }
}
