package hearsay.simulations.sim;

import hearsay.simulations.runner.SeedRunner;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.scenario.ScenarioRun;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The subject of `sim --sweep`.
record SimulatedSweep(
        ScenarioOptions options,
        String scenarioName,
        int threadCount,
        Optional<RemoteCampaignOptions> remote)
        implements Sweep.Subject {

    @Override
    public String runtime() {
        return options.commandLineBuilder(scenarioName).servers().toString();
    }

    @Override
    public boolean hasRealServers() {
        return options.hasServers();
    }

    @Override
    public Set<String> fixedNames() {
        return options.settings().keySet();
    }

    @Override
    public Scenario load(Map<String, String> settings) {
        return with(settings).loadScenario(scenarioName);
    }

    @Override
    public SeedRunner runnerFor(Scenario scenario, SeedProgressBar bar) throws IOException {
        return MultiSeedRun.createRunner(scenario, threadCount, remote, bar);
    }

    @Override
    public String commandOf(Map<String, String> settings, long seed) {
        return with(settings).commandLineBuilder(scenarioName).watchCommandPrefix() + seed;
    }

    @Override
    public Optional<RunResult> replay(Map<String, String> settings, long seed) {
        return Optional.of(ScenarioRun.runRecorded(load(settings), seed));
    }

    private ScenarioOptions with(Map<String, String> settings) {
        ScenarioOptions changed = options;
        for (var setting : settings.entrySet())
            changed = changed.withSetting(setting.getKey(), setting.getValue());
        return changed;
    }
}
