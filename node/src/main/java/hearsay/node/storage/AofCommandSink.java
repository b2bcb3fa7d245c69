package hearsay.node.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.HashValue;
import hearsay.node.keyspace.ListValue;
import hearsay.node.keyspace.SetValue;
import hearsay.node.keyspace.Snapshot;
import hearsay.node.keyspace.SortedSetValue;
import hearsay.node.keyspace.StreamValue;
import hearsay.node.keyspace.StringValue;
import hearsay.node.persistence.CommandWriter;
import hearsay.node.persistence.DumpPayload;
import hearsay.node.persistence.RdbWriter;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.Decimal;
import hearsay.node.resp.Doubles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// Writes snapshot entries as the commands that recreate them: the AOF base for
/// `aof-use-rdb-preamble no`, and the keys of an atomic slot migration.
///
/// Streams are written as RESTORE with a payload, because their consumer groups and deleted entries
/// would each need many commands.
public final class AofCommandSink implements Snapshot.Sink {

    /// Maximum number of elements per command, as in Redis.
    private static final int MAX_ELEMENTS_PER_COMMAND = 64;

    private final CommandWriter out;
    private final DumpPayload payload;
    private final List<byte[]> args = new ArrayList<>();
    private long entryCount;

    AofCommandSink(CommandWriter out) {
        this(out, RdbWriter.Options.DEFAULT);
    }

    /// @param options the format of the payloads of streams
    public AofCommandSink(CommandWriter out, RdbWriter.Options options) {
        this.out = out;
        payload = new DumpPayload(options);
    }

    /// Returns the number of entries written so far.
    long entryCount() {
        return entryCount;
    }

    @Override
    public void accept(int database, Entry entry) {
        entryCount++;
        switch (entry.value()) {
            case StringValue text -> {
                var bytes = new byte[text.length()];
                text.copyTo(bytes, 0);
                out.write(database, command("SET", entry.key(), bytes));
            }
            case ListValue list -> {
                for (var at = list.cursorFromEnd(true); at.isOnElement(); at.advance()) {
                    add(database, "RPUSH", entry, at.pack().text(at.position()));
                }
                flushCommand(database);
            }
            case SetValue set -> {
                set.forEach((bytes, from, length) -> {
                    add(database, "SADD", entry, Arrays.copyOfRange(bytes, from, from + length));
                    return true;
                });
                flushCommand(database);
            }
            case SortedSetValue set -> {
                for (var at = set.cursorAt(0); at.isValid(); at.next()) {
                    add(database, "ZADD", entry, ascii(Doubles.text(at.score())), at.member());
                }
                flushCommand(database);
            }
            case HashValue hash -> {
                hash.forEach((field, value) -> add(database, "HMSET", entry, field, value));
                flushCommand(database);
                if (hash.hasExpiringFields()) writeFieldExpiries(database, entry, hash);
            }
            case StreamValue stream ->
                    out.write(
                            database,
                            command("RESTORE", entry.key(), ascii("0"), payload.of(stream)));
        }
        if (entry.expires()) {
            out.write(database, command("PEXPIREAT", entry.key(), Decimal.bytes(entry.expireAt())));
        }
    }

    private void writeFieldExpiries(int database, Entry entry, HashValue hash) {
        var fields = Objects.requireNonNull(hash.fields());
        fields.forEach(field -> {
            if (field.expireAt() == Entry.NEVER) return;
            var at = Decimal.bytes(field.expireAt());
            out.write(
                    database,
                    command(
                            "HPEXPIREAT",
                            entry.key(),
                            at,
                            ascii("FIELDS"),
                            ascii("1"),
                            field.key()));
        });
    }

    private void add(int database, String name, Entry entry, byte[]... element) {
        if (args.size() >= 2 + MAX_ELEMENTS_PER_COMMAND * element.length) flushCommand(database);
        if (args.isEmpty()) {
            args.add(ascii(name));
            args.add(entry.key());
        }
        args.addAll(List.of(element));
    }

    private void flushCommand(int database) {
        if (!args.isEmpty()) out.write(database, Arguments.of(args.toArray(byte[][]::new)));
        args.clear();
    }

    static Arguments command(String name, byte[]... args) {
        var allArgs = new byte[args.length + 1][];
        allArgs[0] = ascii(name);
        System.arraycopy(args, 0, allArgs, 1, args.length);
        return Arguments.of(allArgs);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }
}
