package example.table;

import hearsay.simulations.clients.driver.Driver;
import hearsay.simulations.clients.driver.Manifests;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.run.Cell;
import hearsay.simulations.clients.run.CellResult;
import hearsay.simulations.clients.run.Client;
import hearsay.simulations.clients.run.Limits;
import hearsay.simulations.clients.run.TableRun;
import hearsay.simulations.clients.servers.SituationGroup;
import hearsay.simulations.clients.situation.Situations;
import hearsay.simulations.testkit.hosting.Hosting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Runs one cell of the client table on simulated threads, with the harness, the driver and the
/// judges of `hearsay check clients`.
public final class SimulatedCell {

    /// The defaults of `hearsay check clients`.
    private static final Limits LIMITS =
            new Limits(Duration.ofSeconds(90), Duration.ofSeconds(75), 1, 100);

    private SimulatedCell() {}

    /// @return the name of the verdict, the cell's label, and the reason if it has no verdict
    public static List<String> run(Hosting hosting, String library, String situation)
            throws InterruptedException {
        var manifest = Manifests.builtIn(library);
        var driver = new Driver(manifest, () -> new InProcessDriver(manifest.title() + "Driver"));
        var cell =
                new Cell(
                        new Client(driver, Settings.DEFAULTS),
                        Situations.select(List.of(situation)).getFirst());
        var results = new ArrayList<CellResult>();
        new TableRun(SituationGroup.inProcess(hosting, 0), false, LIMITS, _ -> {}, results::add)
                .run(List.of(cell));
        var judgement = results.getFirst().judgement();
        return List.of(judgement.verdict().name(), judgement.label(), judgement.reason());
    }
}
