package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.List;

/// Collects the doubts that a simulated world has before it runs.
final class PlanDoubts {
    private PlanDoubts() {}

    static List<Doubt> of(WorldPlan plan) {
        List<Doubt> doubts = new ArrayList<>(plan.platform().original().notes());
        if (plan.servers().hasRealServers())
            doubts.add(
                    Kind.REAL_SERVERS.of(
                            "The servers were %s%s, in virtual time."
                                    .formatted(
                                            String.join(" and ", plan.servers().describe()),
                                            plan.describeOwnServers())));
        if (plan.rules().isPresent())
            doubts.add(
                    Kind.CUSTOM_RULES.of(
                            "Results with the rules %s do not describe a real server."
                                    .formatted(plan.rules().get())));
        if (plan.heartbeatMode() == HeartbeatMode.FAST)
            doubts.add(Kind.SIMPLIFICATION.about("heartbeats", HeartbeatMode.FAST_NOTICE));
        if (!plan.hasCapacity())
            doubts.add(
                    Kind.SIMPLIFICATION.about(
                            "capacity",
                            "Without world.capacity, the clients' commands take no time, so there is no overload."));
        doubts.addAll(SettingDoubts.of(plan));
        doubts.addAll(Login.doubts(plan));
        doubts.addAll(ModelledDirectives.doubts(plan));
        return doubts;
    }
}
