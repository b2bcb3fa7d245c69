package hearsay.simulations.simulator.load.workload;

import java.util.Map;

/// Creates the operation generator and the key names for each kind of workload.
final class OperationGenerators {

    private OperationGenerators() {}

    /// @param suffix distinguishes this workload's keys from those of other workloads of the same
    ///   kind
    static OperationGenerator of(Workload workload, UniqueValues values, String suffix) {
        var keys = names(workload, suffix);
        return switch (workload.kind()) {
            case COUNTERS -> new CounterGenerator(keys);
            case REGISTERS -> new RegisterGenerator(keys, values);
            case LISTS -> new CollectionGenerator(keys, values, CollectionGenerator.Kind.LIST);
            case SETS -> new CollectionGenerator(keys, values, CollectionGenerator.Kind.SET);
            case TRANSFERS -> new TransferGenerator(keys, false);
            case SCRIPTS -> new TransferGenerator(keys, true);
            case PUBSUB -> new PublishGenerator(keys, values);
            case STREAMS -> new StreamGenerator(keys, values);
        };
    }

    /// Returns a suffix that distinguishes a workload's keys from those of earlier workloads of the
    /// same kind.
    ///
    /// @param countByKind the number of workloads of each kind so far; updated by this call
    static String nextSuffix(Workload workload, Map<Workload.Kind, Integer> countByKind) {
        int number = countByKind.merge(workload.kind(), 1, Integer::sum);
        return number == 1 ? "" : "-" + number;
    }

    static KeyNames names(Workload workload, String suffix) {
        return new KeyNames(keyPrefix(workload.kind()) + suffix, workload);
    }

    private static String keyPrefix(Workload.Kind kind) {
        return switch (kind) {
            case COUNTERS -> "counter";
            case REGISTERS -> "register";
            case LISTS -> "list";
            case SETS -> "set";
            case TRANSFERS -> "accounts";
            case SCRIPTS -> "scripted";
            case PUBSUB -> "channel";
            case STREAMS -> "stream";
        };
    }
}
