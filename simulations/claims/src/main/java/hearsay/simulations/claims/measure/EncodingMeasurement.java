package hearsay.simulations.claims.measure;

import java.util.List;

/// Measures bytes per element for a hash, a set of integers and a sorted set, both at the size
/// limit of the compact encoding and one element above it.
final class EncodingMeasurement implements Measurement {

    /// @param maxCompactSize maximum number of elements in the compact encoding, with the default
    ///   configuration
    private record CollectionType(String name, int maxCompactSize) {}

    private static final List<CollectionType> TYPES =
            List.of(
                    new CollectionType("hash", 512),
                    new CollectionType("set", 512),
                    new CollectionType("sorted set", 128));

    @Override
    public String title() {
        return "bytes for each element, by MEMORY USAGE";
    }

    @Override
    public void run(MeasuredNode node, Readings readings) {
        for (CollectionType type : TYPES) {
            for (int i = 0; i < type.maxCompactSize(); i++) add(node, type.name(), i);
            double compactBytes = node.memoryUsage(type.name()) / type.maxCompactSize();
            add(node, type.name(), type.maxCompactSize());
            double expandedBytes = node.memoryUsage(type.name()) / (type.maxCompactSize() + 1);
            readings.add("small " + type.name(), compactBytes);
            readings.add("large " + type.name(), expandedBytes);
            readings.add(type.name() + ", times as much", expandedBytes / compactBytes);
        }
    }

    private static void add(MeasuredNode node, String type, int i) {
        String element = "element:" + i;
        switch (type) {
            case "hash" -> node.call("HSET", type, element, Integer.toString(i));
            case "set" -> node.call("SADD", type, Integer.toString(i));
            default -> node.call("ZADD", type, Integer.toString(i), element);
        }
    }
}
