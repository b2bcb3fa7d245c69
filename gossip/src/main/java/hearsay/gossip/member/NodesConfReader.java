package hearsay.gossip.member;

import hearsay.gossip.member.NodesConf.CorruptFileException;
import hearsay.gossip.member.NodesConf.Entry;
import hearsay.gossip.member.NodesConf.OpenSlot;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/// Parses nodes.conf of Redis 7.2 or older, in which newer fields may be missing. Errors state the
/// line and what was expected.
final class NodesConfReader {

    private static final int MIN_FIELDS = 8;
    private static final int MAX_PORT = 65535;

    /// Characters that are not allowed in the name or value of an auxiliary field.
    private static final String FORBIDDEN_AUX_CHARS = "!#$%&()*+:;<>?@[]^{|}~";

    private final Map<String, Entry> cache;
    private final Map<NodeId, Entry> entries = new LinkedHashMap<>();
    private final Map<NodeId, Integer> lineNumbers = new LinkedHashMap<>();
    private @Nullable NodeId myself;
    private long currentEpoch;
    private long lastVoteEpoch;
    private int lineNumber;

    /// @param cache the lines already parsed, from this file or others
    NodesConfReader(Map<String, Entry> cache) {
        this.cache = cache;
    }

    NodesConf read(String text) throws CorruptFileException {
        for (String content : text.split("\n", -1)) {
            lineNumber++;
            var cached = cache.get(content);
            if (cached != null) {
                addEntry(cached);
                continue;
            }
            var fields = words(content);
            if (fields.length == 0) continue;
            if (fields[0].equalsIgnoreCase("vars")) {
                readVars(fields);
            } else {
                var entry = node(fields);
                addEntry(entry);
                cache.put(content, entry);
            }
        }
        if (myself == null) throw corruptFileError("one node must be flagged as \"myself\"");
        checkShards();
        return new NodesConf(List.copyOf(entries.values()), currentEpoch, lastVoteEpoch);
    }

    /// Splits a line without a regular expression, which took half the time of reading it.
    private static String[] words(String line) {
        var tokenizer = new StringTokenizer(line.strip());
        var words = new String[tokenizer.countTokens()];
        Arrays.setAll(words, _ -> tokenizer.nextToken());
        return words;
    }

    private void readVars(String[] fields) throws CorruptFileException {
        if (fields.length % 2 == 0)
            throw corruptFileError("expected names and values behind \"vars\"");
        for (int i = 1; i < fields.length; i += 2) {
            switch (fields[i].toLowerCase(Locale.ROOT)) {
                case "currentepoch" -> currentEpoch = parseLong(fields[i + 1], "currentEpoch");
                case "lastvoteepoch" -> lastVoteEpoch = parseLong(fields[i + 1], "lastVoteEpoch");
                default -> {} // Written by a newer version.
            }
        }
    }

    private void addEntry(Entry entry) throws CorruptFileException {
        if (entry.isMyself()) {
            if (myself != null) throw corruptFileError("two nodes are flagged as \"myself\"");
            myself = entry.id();
        }
        if (entries.putIfAbsent(entry.id(), entry) != null)
            throw corruptFileError("node " + entry.id() + " appears twice");
        lineNumbers.put(entry.id(), lineNumber);
    }

    private Entry node(String[] fields) throws CorruptFileException {
        if (fields.length < MIN_FIELDS) {
            throw corruptFileError("expected at least 8 fields, found " + fields.length);
        }
        // All files share one ID object per node, which is looked up instead of parsed.
        var cached = cache.get(idCacheKey(fields[0]));
        var id = cached == null ? parseNodeId(fields[0], "a node id") : cached.id();
        var aux = fields[1].split(",", -1);
        var auxFields = new AuxFields();
        readAux(aux, auxFields);
        var address = parseAddress(aux, auxFields);
        int flags = parseFlags(fields[2]);
        var master =
                fields[3].startsWith("-") ? null : parseNodeId(fields[3], "a master's id or \"-\"");
        long epoch = parseLong(fields[6], "a config epoch");
        var slots = new SlotSet.Builder();
        var open = new ArrayList<OpenSlot>();
        for (int i = MIN_FIELDS; i < fields.length; i++) readSlots(fields[i], slots, open);
        var entry =
                new Entry(
                        id,
                        address,
                        auxFields.nodename,
                        auxFields.shardId,
                        flags,
                        master,
                        parseLong(fields[4], "the time of a ping"),
                        parseLong(fields[5], "the time of a pong"),
                        epoch,
                        fields[7].equals("connected"),
                        slots.build(),
                        open);
        cache.putIfAbsent(idCacheKey(id.hex()), entry);
        return entry;
    }

    /// Returns the cache key for a node ID, which cannot collide with any line.
    private static String idCacheKey(String id) {
        return "\n" + id;
    }

    /// The auxiliary fields after the address.
    private static final class AuxFields {
        String nodename = "";
        @Nullable NodeId shardId;
        int tcpPort = -1;
        int tlsPort = -1;
    }

    private void readAux(String[] fields, AuxFields auxFields) throws CorruptFileException {
        for (int i = 2; i < fields.length; i++) {
            var pair = fields[i].split("=", -1);
            if (pair.length != 2 || !isAuxText(pair[0]) || !isAuxText(pair[1])) {
                throw corruptFileError("expected name=value, found \"" + fields[i] + "\"");
            }
            switch (pair[0]) {
                case "shard-id" -> auxFields.shardId = parseNodeId(pair[1], "a shard id");
                case "nodename" -> auxFields.nodename = pair[1];
                case "tcp-port" -> auxFields.tcpPort = parsePort(pair[1]);
                case "tls-port" -> auxFields.tlsPort = parsePort(pair[1]);
                default -> throw corruptFileError("unknown field \"" + pair[0] + "\"");
            }
        }
    }

    private static boolean isAuxText(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (FORBIDDEN_AUX_CHARS.indexOf(text.charAt(i)) >= 0) return false;
        }
        return true;
    }

    private Address parseAddress(String[] fields, AuxFields auxFields) throws CorruptFileException {
        int colon = fields[0].lastIndexOf(':');
        if (colon < 0)
            throw corruptFileError("expected ip:port@busport, found \"" + fields[0] + "\"");
        var ip = fields[0].substring(0, colon);
        var ports = fields[0].substring(colon + 1).split("@", 2);
        int main = parsePort(ports[0]);
        // With tls-cluster, the main port is the TLS port and the TCP port is an auxiliary field.
        int tcp = auxFields.tcpPort >= 0 ? auxFields.tcpPort : main;
        int tls = auxFields.tlsPort >= 0 ? auxFields.tlsPort : auxFields.tcpPort >= 0 ? main : 0;
        int bus = ports.length == 2 ? parsePort(ports[1]) : main + Address.BUS_PORT_OFFSET;
        return new Address(ip, tcp, tls, bus, fields.length > 1 ? fields[1] : "");
    }

    private int parseFlags(String text) throws CorruptFileException {
        int flags = 0;
        for (String name : text.split(",", -1)) {
            int flag = NodeFlags.parse(name);
            if (flag < 0) throw corruptFileError("unknown flag \"" + name + "\"");
            flags |= flag;
        }
        return flags;
    }

    private void readSlots(String text, SlotSet.Builder slots, List<OpenSlot> open)
            throws CorruptFileException {
        if (text.startsWith("[")) {
            open.add(parseOpenSlot(text));
            return;
        }
        int dash = text.indexOf('-');
        int first = parseSlot(dash < 0 ? text : text.substring(0, dash));
        int last = dash < 0 ? first : parseSlot(text.substring(dash + 1));
        slots.addAll(SlotSet.range(first, last));
    }

    /// Parses `[93->-id]` or `[93-<-id]`.
    private OpenSlot parseOpenSlot(String text) throws CorruptFileException {
        int arrowIndex = text.indexOf('-');
        boolean wellFormed = arrowIndex > 0 && text.endsWith("]") && text.length() > arrowIndex + 4;
        if (!wellFormed)
            throw corruptFileError("expected [slot->-id] or [slot-<-id], found \"" + text + "\"");
        boolean importing = text.charAt(arrowIndex + 1) == '<';
        int slot = parseSlot(text.substring(1, arrowIndex));
        return new OpenSlot(
                slot,
                importing,
                parseNodeId(text.substring(arrowIndex + 3, text.length() - 1), "a node id"));
    }

    /// Checks that each replica has the same shard ID as its master.
    private void checkShards() throws CorruptFileException {
        for (Entry replica : entries.values()) {
            var master = replica.master() == null ? null : entries.get(replica.master());
            if (master == null || master.shardId() == null || replica.shardId() == null) continue;
            if (master.shardId().equals(replica.shardId())) continue;
            lineNumber = lineNumbers.getOrDefault(replica.id(), lineNumber);
            throw corruptFileError("expected the shard id of its master, " + master.shardId());
        }
    }

    private NodeId parseNodeId(String text, String expected) throws CorruptFileException {
        if (!NodeId.isValid(text))
            throw corruptFileError("expected " + expected + ", found \"" + text + "\"");
        return new NodeId(text);
    }

    private int parseSlot(String text) throws CorruptFileException {
        long slot = parseLong(text, "a slot");
        if (!Slot.isValid(slot)) throw corruptFileError("expected a slot, found \"" + text + "\"");
        return (int) slot;
    }

    private int parsePort(String text) throws CorruptFileException {
        long port = parseLong(text, "a port");
        if (port < 0 || port > MAX_PORT)
            throw corruptFileError("expected a port, found \"" + text + "\"");
        return (int) port;
    }

    private long parseLong(String text, String expected) throws CorruptFileException {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw corruptFileError("expected " + expected + ", found \"" + text + "\"");
        }
    }

    private CorruptFileException corruptFileError(String expected) {
        return new CorruptFileException(lineNumber, expected);
    }
}
