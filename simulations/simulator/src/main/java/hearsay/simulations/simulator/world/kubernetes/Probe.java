package hearsay.simulations.simulator.world.kubernetes;

import hearsay.simulations.faults.fault.ArgumentChecks;
import hearsay.simulations.faults.fault.Quantities;
import java.time.Duration;
import java.util.Locale;

/// A liveness, readiness or startup probe.
///
/// @param failures `failureThreshold`
/// @param successes `successThreshold`
public record Probe(
        Check check,
        Duration initialDelay,
        Duration period,
        Duration timeout,
        int failures,
        int successes) {

    /// Kubernetes' defaults, with a check for PONG.
    public static final Probe DEFAULT =
            new Probe(
                    Check.PING, Duration.ZERO, Duration.ofSeconds(10), Duration.ofSeconds(1), 3, 1);

    public enum Kind {
        STARTUP,
        LIVENESS,
        READINESS;

        public String keyword() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// The test that a probe applies to the node.
    public enum Check {
        /// The port accepts a connection.
        TCP(""),
        /// PING gets any reply, even an error.
        RESPONDS("PING"),
        PING("PING"),
        PING_OR_LOADING("PING"),
        CLUSTER_OK("CLUSTER INFO"),
        /// The node has loaded its data, and is a master or is linked to one.
        SYNCED("INFO");

        private final String command;

        Check(String command) {
            this.command = command;
        }

        /// Returns the command to send; "" if connecting is enough.
        public String command() {
            return command;
        }

        /// @param reply the reply in RESP
        public boolean accepts(String reply) {
            return switch (this) {
                case TCP, RESPONDS -> true;
                case PING -> reply.startsWith("+PONG");
                case PING_OR_LOADING ->
                        reply.startsWith("+PONG")
                                || reply.startsWith("-LOADING")
                                || reply.startsWith("-MASTERDOWN");
                case CLUSTER_OK -> reply.contains("cluster_state:ok");
                case SYNCED ->
                        reply.contains("\nloading:0")
                                && (reply.contains("\nrole:master")
                                        || reply.contains("\nmaster_link_status:up"));
            };
        }
    }

    public Probe {
        ArgumentChecks.requireNonNegative("initial-delay", initialDelay);
        requireSecond("period", period);
        requireSecond("timeout", timeout);
        if (failures < 1 || successes < 1)
            throw new IllegalArgumentException(
                    "failures and successes must be at least 1, but were %s and %s"
                            .formatted(failures, successes));
    }

    private static void requireSecond(String name, Duration value) {
        if (value.toSeconds() < 1)
            throw new IllegalArgumentException(
                    "%s must be at least 1s, as in Kubernetes, but was %s"
                            .formatted(name, Quantities.of(value)));
    }
}
