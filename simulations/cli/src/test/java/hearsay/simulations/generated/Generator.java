package hearsay.simulations.generated;

import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Draws scenarios. Each has only a few features, because many at once mask each other (Groce et
/// al., "Swarm Testing", 2012).
final class Generator {

    private static final List<Table.Row> WORLDS = Table.read("worlds.txt");

    private static final List<Feature> TRIGGERED =
            Trigger.ALL.stream().flatMap(trigger -> trigger.features().stream()).toList();

    /// A cluster has the most features of its own, so it is drawn most often.
    private static final List<String> TOPOLOGIES =
            List.of("cluster", "cluster", "sentinel", "managed", "standalone");

    private final long seed;
    private final RandomGenerator random;

    Generator(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
    }

    /// Returns the next scenario. Its features may contradict each other, so that it is refused.
    Draft next() {
        Draft draft = combineFeatures();
        if (!draft.has("requirepass")) return draft;
        // Without their logins, replicas would never sync, and Sentinels would see no master.
        Draft withLogin = draft.with("world.redis-conf.masterauth = secret");
        return draft.has("^world.sentinels.count") && !draft.has("sentinel-conf")
                ? withLogin.with("world.sentinels.sentinel-conf = [\"auth-pass secret\"]")
                : withLogin;
    }

    private Draft combineFeatures() {
        String topology = Table.pick(TOPOLOGIES, random);
        Draft draft = plain(List.of(topology));
        draft = add(draft, topology, Feature.Group.WORLD, random.nextInt(4));
        draft = add(draft, topology, Feature.Group.WORKLOAD, random.nextInt(4));
        draft = add(draft, topology, Feature.Group.PATTERN, random.nextInt(8) == 0 ? 1 : 0);
        // The features have brought their own faults. Half of the scenarios meet only others.
        if (random.nextBoolean()) draft = draft.without("^(fault|each) ");
        if (random.nextInt(6) == 0) return add(draft, topology, TRIGGERED, 1);
        return add(
                draft,
                topology,
                Feature.Group.FAULT,
                random.nextInt(2) + (draft.has("^fault") ? 0 : 1));
    }

    /// Returns a scenario without features in one of the topologies.
    Draft plain(List<String> topologies) {
        String topology = Table.pick(topologies, random);
        var world =
                WORLDS.stream()
                        .filter(row -> row.topologies().contains(topology))
                        .findFirst()
                        .orElseThrow();
        return add(add(new Draft(seed, List.of()), world.section()), world.entries());
    }

    Draft add(Draft draft, List<String> templates) {
        return draft.with(templates, random);
    }

    private Draft add(Draft draft, String topology, Feature.Group group, int count) {
        var features = Feature.ALL.stream().filter(each -> each.group() == group).toList();
        return add(draft, topology, features, count);
    }

    private Draft add(Draft draft, String topology, List<Feature> features, int count) {
        var candidates =
                features.stream().filter(each -> each.topologies().contains(topology)).toList();
        Draft result = draft;
        for (int i = 0; i < count; i++) {
            Feature feature = Table.pick(candidates, random);
            result = add(add(result, feature.context()), List.of(feature.template()));
        }
        return result;
    }
}
