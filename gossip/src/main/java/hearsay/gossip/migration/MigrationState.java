package hearsay.gossip.migration;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state of one side of an atomic slot migration, named as in CLUSTER GETSLOTMIGRATIONS.
public enum MigrationState {
    // The source, in order.
    CONNECTING("connecting"),
    SENDING_AUTH("sending-auth-command"),
    READING_AUTH_RESPONSE("reading-auth-response"),
    SENDING_ESTABLISH("sending-establish-command"),
    READING_ESTABLISH_RESPONSE("reading-establish-response"),
    WAITING_TO_SNAPSHOT("waiting-to-snapshot"),
    SNAPSHOTTING("snapshotting"),
    STREAMING("replicating"),
    WAITING_TO_PAUSE("waiting-to-pause"),
    PAUSED("failover-paused"),
    /// The source has allowed the takeover and waits for the target's claim.
    AWAITING_TAKEOVER("failover-granted"),

    // The target, in order.
    WAITING_FOR_ACK("waiting-for-ack"),
    RECEIVING_SNAPSHOT("receiving-snapshot"),
    WAITING_FOR_PAUSED("waiting-for-paused"),
    FAILOVER_REQUESTED("failover-requested"),
    /// The target may take the slots and has not done so yet.
    FAILOVER_GRANTED("failover-granted"),
    /// The import has failed, and its keys are still to be deleted.
    CLEANING_UP("cleaning-up"),
    /// A replica mirrors its master's import, so that it hides the keys too.
    OCCURRING_ON_PRIMARY("occurring-on-primary"),

    SUCCESS("success"),
    FAILED("failed"),
    CANCELLED("cancelled");

    private final String id;

    MigrationState(String id) {
        this.id = id;
    }

    /// Returns the states in which a job can be held: those that it leaves by its own decision.
    public static List<MigrationState> holdable() {
        return Stream.of(values())
                .filter(state -> !state.isFinal())
                .filter(state -> state != AWAITING_TAKEOVER && state != OCCURRING_ON_PRIMARY)
                .toList();
    }

    /// Returns the [holdable][#holdable] state with this name.
    ///
    /// @throws IllegalArgumentException if there is none
    public static MigrationState parseHoldable(String name) {
        for (var state : holdable()) if (state.id.equalsIgnoreCase(name)) return state;
        throw new IllegalArgumentException(
                "a migration cannot be held in the state '%s'; use one of %s"
                        .formatted(
                                name,
                                holdable().stream()
                                        .map(MigrationState::id)
                                        .collect(Collectors.joining(", "))));
    }

    /// Returns whether this is a state of the source only.
    public boolean isOfSource() {
        return compareTo(AWAITING_TAKEOVER) <= 0;
    }

    public boolean isFinal() {
        return compareTo(SUCCESS) >= 0;
    }

    public String id() {
        return id;
    }
}
