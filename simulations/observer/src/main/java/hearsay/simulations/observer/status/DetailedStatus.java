package hearsay.simulations.observer.status;

import java.util.List;

/// The status of a real server, with what the test kit's waits need.
public interface DetailedStatus extends ServerStatus {
    /// The instances that a Sentinel knows for one master.
    enum Instances {
        MASTER,
        REPLICAS,
        SENTINELS;

        public String query(String masterName) {
            return "SENTINEL " + name() + " " + masterName;
        }
    }

    int blockedClients();

    /// Returns the flags that a Sentinel gives to each of these instances.
    List<String> flagsOf(Instances instances, String masterName);
}
