package hearsay.simulations.clients;

import hearsay.simulations.clients.driver.Driver;
import hearsay.simulations.clients.driver.Installer;
import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.clients.run.Cell;
import hearsay.simulations.clients.run.Client;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.clients.situation.Situations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The cells of a run, with their installed drivers.
final class Plan implements AutoCloseable {

    /// A public bug, with the cells that should and should not show it.
    record BugPair(Manifest manifest, Manifest.KnownBug bug, Cell affected, Cell fixed) {}

    private final Installer installer;
    private final Map<String, Driver> drivers = new HashMap<>();
    private final Map<String, Client> clients = new HashMap<>();
    private final Map<String, String> skipped = new LinkedHashMap<>();
    private final Map<String, Cell> cells = new LinkedHashMap<>();
    private final List<BugPair> bugs = new ArrayList<>();

    Plan(Installer installer) {
        this.installer = installer;
    }

    void addTable(List<Manifest> manifests, List<Settings> settings, List<Situation> situations)
            throws InterruptedException {
        for (Situation situation : situations)
            for (Manifest manifest : manifests)
                for (Settings each : settings) add(manifest, each, situation);
    }

    void addKnownBugs(List<Manifest> manifests) throws InterruptedException {
        for (Manifest manifest : manifests) {
            for (var bug : manifest.bugs()) {
                Situation situation = Situations.select(List.of(bug.situation())).getFirst();
                Optional<Cell> affected =
                        add(manifest.withVersion(bug.affected()), bug.settings(), situation);
                Optional<Cell> fixed =
                        add(manifest.withVersion(bug.fixed()), bug.settings(), situation);
                if (affected.isPresent() && fixed.isPresent())
                    bugs.add(new BugPair(manifest, bug, affected.get(), fixed.get()));
            }
        }
    }

    /// Returns empty if the driver cannot run on this machine.
    private Optional<Cell> add(Manifest manifest, Settings settings, Situation situation)
            throws InterruptedException {
        String name = manifest.name();
        if (!drivers.containsKey(name) && !skipped.containsKey(name)) {
            try {
                drivers.put(name, installer.install(manifest));
            } catch (Installer.UnavailableException e) {
                skipped.put(name, String.valueOf(e.getMessage()));
            }
        }
        Driver driver = drivers.get(name);
        if (driver == null) return Optional.empty();
        var cell =
                new Cell(
                        clients.computeIfAbsent(
                                name + " " + settings, _ -> new Client(driver, settings)),
                        situation);
        cells.putIfAbsent(cell.id(), cell);
        return Optional.of(cell);
    }

    List<Cell> cells() {
        return List.copyOf(cells.values());
    }

    List<BugPair> bugs() {
        return bugs;
    }

    /// Returns the reason for each driver that cannot run.
    Map<String, String> skipped() {
        return skipped;
    }

    @Override
    public void close() {
        drivers.values().forEach(Driver::close);
    }
}
