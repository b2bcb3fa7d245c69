package hearsay.simulations.dev.experiment.pods;

/// The state of a pod's server at one moment.
///
/// @param startCount the number of times that the pod's container has started
/// @param isServing whether the server answers and is not loading; if not, the other fields are
///   false or 0
/// @param isLinked whether it is a replica whose link is up
/// @param knownNodes the number of nodes in its cluster, including itself
/// @param fullSyncs the number of full syncs that it has begun as a master
record PodView(
        int startCount,
        boolean isServing,
        boolean isMaster,
        boolean isLinked,
        boolean isClusterOk,
        boolean hasKeys,
        int knownNodes,
        long fullSyncs) {

    static PodView notServing(int startCount) {
        return new PodView(startCount, false, false, false, false, false, 0, 0);
    }

    boolean acceptsWrites() {
        return isMaster && isClusterOk;
    }

    boolean isHealthy() {
        return isClusterOk && (isMaster || isLinked);
    }
}
