package hearsay.simulations.junit;

import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/// The fields of a message, an event or a view, with the names that the steps of a scenario use.
/// Nodes are given by their ports.
///
/// Each method throws an [IllegalArgumentException] if there is no such field.
public class ProtocolFields {

    private final String heading;
    private final Map<String, String> fields;

    ProtocolFields(String heading, Map<String, String> fields) {
        this.heading = heading;
        this.fields = fields;
    }

    public String text(String field) {
        String value = fields.get(field);
        if (value == null)
            throw new IllegalArgumentException(
                    "%s has no field '%s'; expected one of %s"
                            .formatted(heading, field, fields.keySet()));
        return value;
    }

    public long number(String field) {
        return Long.parseLong(text(field));
    }

    /// Returns a field that is yes or no, such as `forced`, `held` or `known`.
    public boolean is(String field) {
        if (!text(field).matches("yes|no"))
            throw new IllegalArgumentException(
                    "'%s' is neither yes nor no, but %s".formatted(field, text(field)));
        return text(field).equals("yes");
    }

    /// Returns a field that names nodes, such as `about`, `candidate` or `gossip`.
    public List<Integer> ports(String field) {
        return elements(field).stream().map(Integer::valueOf).toList();
    }

    /// Returns the current epoch, or the epoch of an election.
    public long epoch() {
        return number("epoch");
    }

    public long configEpoch() {
        return number("config-epoch");
    }

    public long offset() {
        return number("offset");
    }

    public boolean isMaster() {
        return text("role").equals("master");
    }

    /// Returns the port of the master that is replicated, monitored or named.
    public OptionalInt master() {
        return ports("master").stream().mapToInt(Integer::intValue).findFirst();
    }

    public Set<NodeFlag> flags() {
        var flags = EnumSet.noneOf(NodeFlag.class);
        for (String word : elements("flags"))
            flags.add(NodeFlag.valueOf(word.toUpperCase(Locale.ROOT)));
        return flags;
    }

    public BitSet slots() {
        var slots = new BitSet();
        for (String range : elements("slots")) {
            String[] bounds = range.split("-", -1);
            slots.set(Integer.parseInt(bounds[0]), Integer.parseInt(bounds[bounds.length - 1]) + 1);
        }
        return slots;
    }

    private List<String> elements(String field) {
        return text(field).equals("none") ? List.of() : List.of(text(field).split(" "));
    }

    @Override
    public String toString() {
        return heading + " " + fields;
    }
}
