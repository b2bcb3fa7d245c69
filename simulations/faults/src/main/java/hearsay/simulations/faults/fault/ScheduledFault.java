package hearsay.simulations.faults.fault;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// A fault with its schedule, its targets and its duration.
///
/// @param duration time until the fault is reverted as described in [Fault]; empty if it is
///   permanent
/// @param isOptional whether a run counts although the fault has no effect
public record ScheduledFault(
        When when,
        Fault fault,
        TargetSelector target,
        Optional<Duration> duration,
        boolean isOptional) {

    public ScheduledFault {
        Objects.requireNonNull(when);
        checkTarget(fault, target);
        if (duration.isPresent()) {
            ArgumentChecks.requirePositive("the duration of a fault", duration.get());
            if (!fault.isRevertible())
                throw new IllegalArgumentException(
                        "this fault cannot be reverted, so it has no duration; remove 'for'");
        }
    }

    public ScheduledFault(
            When when, Fault fault, TargetSelector target, Optional<Duration> duration) {
        this(when, fault, target, duration, /* isOptional= */ false);
    }

    /// Returns a copy with all ports shifted by the given offset.
    public ScheduledFault shiftPorts(int offset) {
        Fault shifted = fault.shiftPorts(offset);
        return new ScheduledFault(when, shifted, target.shiftPorts(offset), duration, isOptional);
    }

    /// @throws IllegalArgumentException if the fault cannot be applied to that target
    public static void checkTarget(Fault fault, TargetSelector target) {
        Objects.requireNonNull(fault);
        Objects.requireNonNull(target);
        if (fault instanceof Fault.Partition partition
                && partition.shape() == Fault.Partition.Shape.ISOLATE
                && target.equals(TargetSelector.EVERYONE))
            throw new IllegalArgumentException(
                    "cannot isolate all nodes; leave at least one on the other side");
        if (target instanceof TargetSelector.Link && !appliesToLinks(fault))
            throw new IllegalArgumentException(
                    "only network faults apply to links; remove 'to' or 'from' from the target");
        if (fault instanceof Fault.Reshard && target.equals(TargetSelector.EVERYONE))
            throw new IllegalArgumentException("reshard must target one master, not all nodes");
    }

    /// Returns whether the fault can be limited to the links between two sets of nodes.
    private static boolean appliesToLinks(Fault fault) {
        return switch (fault) {
            case Fault.Partition(var shape, _) ->
                    shape == Fault.Partition.Shape.ISOLATE
                            || shape == Fault.Partition.Shape.MUTE
                            || shape == Fault.Partition.Shape.DEAF;
            case Fault.Delay _ -> true;
            case Fault.Loss _ -> true;
            case Fault.Duplication _ -> true;
            case Fault.Reordering _ -> true;
            case Fault.Bandwidth _ -> true;
            case Fault.DropMessages _ -> true;
            case Fault.ResetLinks _ -> true;
            case Fault.Hold _ -> true;
            case Fault.HoldMessages _ -> true;
            case Fault.Release _ -> true;
            case Fault.ReleaseMessages _ -> true;
            default -> false;
        };
    }
}
