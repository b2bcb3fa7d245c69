package hearsay.simulations.clients.load;

import hearsay.simulations.clients.driver.Session;
import hearsay.simulations.clients.servers.Operator;
import hearsay.simulations.clients.servers.Servers;
import hearsay.simulations.clients.situation.Workload;

/// Creates the load for a workload.
public final class Loads {

    private Loads() {}

    public static Load create(
            Workload workload,
            Session session,
            Namespace names,
            Servers servers,
            Operator operator) {
        return switch (workload.kind()) {
            case INCR, PIPELINE, TRANSACTION, WATCH, SLOW_WATCH, SCRIPT, SCRIPT_PIPELINE, CANCEL ->
                    new WriteLoad(workload, session, names);
            case SUBSCRIBE, SHARDED_SUBSCRIBE ->
                    new SubscriberLoad(workload, session, names, operator);
            case POP -> new PopLoad(session, names, servers, operator);
            case JOBS -> new JobLoad(session);
            case APPLICATION ->
                    throw new IllegalArgumentException("an application makes its own load");
        };
    }
}
