package hearsay.simulations.review.kubernetes;

import hearsay.simulations.review.manifest.ServerConfig;
import hearsay.simulations.review.manifest.ServerSpec;
import hearsay.simulations.review.manifest.ServerState.Phase;
import hearsay.simulations.simulator.world.DataRates;
import java.util.List;
import java.util.function.Predicate;

/// The durations of the phases in which a restarted replica regains its data. A full sync is
/// assumed, because a partial one depends on the traffic during the restart.
///
/// ```
/// | load | delay | fork | transfer | free | load |
///  LOADING \------ SYNCING -------/ \ RELOADING /
/// ```
record RecoveryCosts(Cost load, Cost delay, Cost fork, Cost transfer, Cost free, Cost reload) {

    static final List<Phase> PHASES = List.of(Phase.LOADING, Phase.SYNCING, Phase.RELOADING);

    /// A replica connects at its next cron tick, and the master starts the fork at its own.
    private static final int HANDSHAKE_SECONDS = 2;

    /// Where a directive is not known, the slower alternative is taken.
    static RecoveryCosts of(ServerSpec server, DataRates rates) {
        ServerConfig config = server.config();
        String diskless = config.get("repl-diskless-sync", "yes").orElse("");
        int delaySeconds =
                config.get("repl-diskless-sync-delay", "5")
                        .filter(value -> value.matches("\\d{1,6}"))
                        .map(Integer::parseInt)
                        .orElse(5);
        Cost transfer =
                diskless.equalsIgnoreCase("yes")
                        ? Cost.ofRate(Math.min(rates.snapshot(), rates.transfer()))
                        : Cost.ofRate(rates.snapshot()).plus(Cost.ofRate(rates.transfer()));
        Cost load = Cost.ofRate(rates.load());
        boolean loadsFromSocket =
                !config.get("repl-diskless-load", "disabled")
                        .orElse("")
                        .equalsIgnoreCase("disabled");
        return new RecoveryCosts(
                server.mayPersist() ? load : Cost.NONE,
                new Cost(
                        HANDSHAKE_SECONDS + (diskless.equalsIgnoreCase("no") ? 0 : delaySeconds),
                        0),
                Cost.ofRate(rates.fork()),
                transfer,
                config.is("replica-lazy-flush", "yes") ? Cost.NONE : Cost.ofRate(rates.free()),
                loadsFromSocket && transfer.secondsPerByte() > load.secondsPerByte()
                        ? transfer
                        : load);
    }

    Cost of(Phase phase) {
        return switch (phase) {
            case LOADING -> load;
            case SYNCING -> delay.plus(fork).plus(transfer);
            case RELOADING -> free.plus(reload);
            case SERVING, CLUSTER_DOWN -> Cost.NONE;
        };
    }

    Cost sum(Predicate<Phase> isIncluded) {
        return PHASES.stream().filter(isIncluded).map(this::of).reduce(Cost.NONE, Cost::plus);
    }

    /// Returns the time for which a master buffers writes for a replica.
    Cost buffering() {
        return transfer.plus(of(Phase.RELOADING));
    }
}
