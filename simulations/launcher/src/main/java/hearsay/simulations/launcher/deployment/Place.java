package hearsay.simulations.launcher.deployment;

import java.util.Optional;

/// The failure domains of a member.
///
/// @param isExplicit true if a places file names the machine, false if it is inferred from the
///   address
/// @param pod the name of the member's pod, if the places file shows it
public record Place(
        String machine, Optional<String> zone, boolean isExplicit, Optional<String> pod) {

    public static final Place UNKNOWN = new Place("", Optional.empty(), false);

    public Place(String machine, Optional<String> zone, boolean isExplicit) {
        this(machine, zone, isExplicit, Optional.empty());
    }

    public Place inZone(String name) {
        return new Place(machine, Optional.of(name), isExplicit, pod);
    }

    public Place inPod(Optional<String> name) {
        return new Place(machine, zone, isExplicit, name);
    }
}
