package hearsay.node.command.string;

import static hearsay.node.dispatch.Command.command;

import hearsay.gossip.version.Difference;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.PropagationKeywords;
import hearsay.node.dispatch.SetOptions;
import hearsay.node.dispatch.SetOptions.TtlOption;
import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.KeyspaceObserver.EventClass;
import hearsay.node.keyspace.StringValue;
import hearsay.node.resp.Decimal;
import hearsay.node.resp.EmptyArrays;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// String commands. INCR and its variants are in [CounterCommands], and LCS is in
/// [LongestCommonSubsequence].
///
/// Source: Redis documentation, "String commands".
public final class StringCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("APPEND",       3, "WRITE DENYOOM FAST", "1 RW INSERT",                       StringCommands::append),
            command("DECR",         2, "WRITE DENYOOM FAST", "1 RW ACCESS UPDATE",                CounterCommands::decr),
            command("DECRBY",       3, "WRITE DENYOOM FAST", "1 RW ACCESS UPDATE",                CounterCommands::decrBy),
            command("GET",          2, "READONLY FAST",      "1 RO ACCESS",                       StringCommands::get),
            command("GETDEL",       2, "WRITE FAST",         "1 RW ACCESS DELETE",                StringCommands::getDel),
            command("GETEX",       -2, "WRITE FAST",         "1 RW ACCESS UPDATE",                StringCommands::getEx),
            command("GETRANGE",     4, "READONLY",           "1 RO ACCESS",                       StringCommands::getRange),
            command("GETSET",       3, "WRITE DENYOOM FAST", "1 RW ACCESS UPDATE",                StringCommands::getSet),
            command("INCR",         2, "WRITE DENYOOM FAST", "1 RW ACCESS UPDATE",                CounterCommands::incr),
            command("INCRBY",       3, "WRITE DENYOOM FAST", "1 RW ACCESS UPDATE",                CounterCommands::incrBy),
            command("INCRBYFLOAT",  3, "WRITE DENYOOM FAST", "1 RW ACCESS UPDATE",                CounterCommands::incrByFloat),
            command("LCS",         -3, "READONLY",           "1..1 RO ACCESS",                    LongestCommonSubsequence::lcs),
            command("MGET",        -2, "READONLY FAST",      "1..-1 RO ACCESS",                   StringCommands::mGet),
            command("MSET",        -3, "WRITE DENYOOM",      "1..-1/2 OW UPDATE",                 StringCommands::mSet),
            command("MSETEX",      -4, "WRITE DENYOOM",      "1#0,1,2 OW UPDATE",                 StringCommands::mSetEx)
                    .since("8.4", "9.1"),
            command("MSETNX",      -3, "WRITE DENYOOM",      "1..-1/2 OW INSERT",                 StringCommands::mSetNx),
            command("PSETEX",       4, "WRITE DENYOOM",      "1 OW UPDATE",                       StringCommands::pSetEx),
            command("SET",         -3, "WRITE DENYOOM",      "1 RW ACCESS UPDATE VARIABLE_FLAGS", StringCommands::set)
                    .keywordsSince("IFEQ", "8.4", "8.1").keywordsSince("IFNE", "8.4", "9.2").keywordsSince("IFDEQ", "8.4", "-").keywordsSince("IFDNE", "8.4", "-"),
            command("SETEX",        4, "WRITE DENYOOM",      "1 OW UPDATE",                       StringCommands::setEx),
            command("SETNX",        3, "WRITE DENYOOM FAST", "1 OW INSERT",                       StringCommands::setNx),
            command("SETRANGE",     4, "WRITE DENYOOM",      "1 RW UPDATE",                       StringCommands::setRange),
            command("STRLEN",       2, "READONLY FAST",      "1 RO",                              StringCommands::strLen),
            command("SUBSTR",       4, "READONLY",           "1 RO ACCESS",                       StringCommands::getRange));
    // spotless:on

    private StringCommands() {}

    private static void get(Call call) {
        replyValue(call, call.lookupRead(1));
    }

    private static void set(Call call) {
        if (call.argCount() == 3) {
            store(call, call.lookupWrite(1), 1, 2, false);
            call.reply().ok();
        } else {
            boolean isExclusive = call.version().has(Difference.SET_CONDITIONS_ARE_EXCLUSIVE);
            set(call, 2, call.setOptions().parseSet(call.args(), isExclusive));
        }
    }

    private static void setEx(Call call) {
        set(call, 3, call.setOptions().resetToTtl(TtlOption.EX, 2));
    }

    private static void pSetEx(Call call) {
        set(call, 3, call.setOptions().resetToTtl(TtlOption.PX, 2));
    }

    private static long expireAt(Call call, SetOptions options) {
        return options.expireAt(call.args(), call.command().fullName(), call.nowMillis());
    }

    private static void set(Call call, int value, SetOptions options) {
        long expireAtMillis = expireAt(call, options);
        if (options.get) replyValue(call, call.lookupRead(1));
        var entry = call.lookupWrite(1);
        if (entry == null ? options.onlyIfPresent : options.onlyIfAbsent) {
            if (!options.get) call.reply().nil();
            return;
        }
        if (!ConditionalStringCommands.isSatisfied(
                call, options.comparison, entry, options.comparedIndex)) {
            if (!options.get) call.reply().nil();
            return;
        }
        boolean keepsTtl = options.ttlOption != TtlOption.UNSPECIFIED;
        entry = store(call, entry, 1, value, keepsTtl);
        if (expireAtMillis != Entry.NEVER) {
            call.db().expireAt(entry, expireAtMillis);
            call.notifyEvent(entry, EventClass.GENERIC, "expire");
        }
        if (!options.get) call.reply().ok();
        if (call.propagation().isActive()) propagateSet(call, value, options, expireAtMillis);
    }

    /// Propagates SET with an absolute expiry time instead of a relative one, and without GET.
    private static void propagateSet(
            Call call, int value, SetOptions options, long expireAtMillis) {
        if (expireAtMillis != Entry.NEVER) {
            if (options.ttlOption == TtlOption.PXAT) return;
            call.propagation()
                    .rewriteAs(
                            PropagationKeywords.SET,
                            call.bytes(1),
                            call.bytes(value),
                            PropagationKeywords.PXAT,
                            Decimal.bytes(expireAtMillis));
        } else if (options.get) {
            call.propagation().removeKeyword("GET", 3, options.comparedIndex);
        }
    }

    private static void setNx(Call call) {
        var entry = call.lookupWrite(1);
        if (entry == null) store(call, null, 1, 2, false);
        call.reply().integer(entry == null ? 1 : 0);
    }

    private static void getSet(Call call) {
        replyValue(call, call.lookupRead(1));
        store(call, call.lookupWrite(1), 1, 2, false);
        if (call.propagation().isActive()) {
            call.propagation().rewriteAs(PropagationKeywords.SET, call.bytes(1), call.bytes(2));
        }
    }

    private static void getDel(Call call) {
        var value = Call.asString(call.lookupRead(1));
        replyValue(call, value);
        if (value == null) return;
        delete(call, false);
    }

    private static void getEx(Call call) {
        var options = call.setOptions().parseGetEx(call.args());
        if (call.version().has(Difference.GETEX_CHECKS_TIME_FIRST)) expireAt(call, options);
        var value = Call.asString(call.lookupRead(1));
        long expireAtMillis = value == null ? Entry.NEVER : expireAt(call, options);
        replyValue(call, value);
        if (value == null) return;
        if (options.ttlOption.isAbsolute() && call.db().expiresImmediately(expireAtMillis)) {
            delete(call, call.server().settings().memory().lazyExpire());
        } else if (expireAtMillis != Entry.NEVER) {
            var entry = Objects.requireNonNull(call.lookupWrite(1));
            call.db().expireAt(entry, expireAtMillis);
            call.signalModified(entry, EventClass.GENERIC, "expire");
            if (call.propagation().isActive()) {
                call.propagation()
                        .rewriteAs(
                                PropagationKeywords.PEXPIREAT,
                                call.bytes(1),
                                Decimal.bytes(expireAtMillis));
            }
        } else if (options.ttlOption == TtlOption.PERSIST) {
            var entry = Objects.requireNonNull(call.lookupWrite(1));
            if (!call.db().persist(entry)) return;
            call.signalModified(entry, EventClass.GENERIC, "persist");
            if (call.propagation().isActive()) {
                call.propagation().rewriteAs(PropagationKeywords.PERSIST, call.bytes(1));
            }
        }
    }

    /// Deletes the key in argument 1, which must exist.
    private static void delete(Call call, boolean lazy) {
        var entry = Objects.requireNonNull(call.lookupWrite(1));
        call.delete(entry);
        call.propagation().rewriteAsDeletion(lazy);
    }

    private static void mGet(Call call) {
        int count = call.argCount();
        call.reply().array(count - 1);
        for (int i = 1; i < count; i++) {
            var entry = call.lookupRead(i);
            replyValue(call, entry != null && entry.isString() ? entry : null);
        }
    }

    private static void mSet(Call call) {
        setAll(call);
        call.reply().ok();
    }

    private static void mSetNx(Call call) {
        requirePairs(call);
        for (int i = 1; i < call.argCount(); i += 2) {
            if (call.lookupWrite(i) == null) continue;
            call.reply().integer(0);
            return;
        }
        setAll(call);
        call.reply().integer(1);
    }

    private static void setAll(Call call) {
        requirePairs(call);
        int count = call.argCount();
        for (int i = 1; i < count; i += 2) store(call, call.lookupWrite(i), i, i + 1, false);
    }

    /// MSETEX takes the number of keys, the key-value pairs, and then options like those of SET.
    private static void mSetEx(Call call) {
        boolean isValkeyForm = call.version().has(Difference.VALKEY_MSETEX);
        var countError = "ERR invalid numkeys value" + (isValkeyForm ? " or out of range" : "");
        long numKeys = call.integer(1, 1, Integer.MAX_VALUE, countError);
        if (numKeys > (call.argCount() - 2) / 2) {
            if (isValkeyForm) throw CommandError.syntax();
            throw new CommandError("ERR wrong number of key-value pairs");
        }
        int end = 2 + 2 * (int) numKeys;
        var options = call.setOptions().parseMSetEx(call.args(), end);
        long expireAtMillis = expireAt(call, options);
        for (int i = 2; i < end; i += 2) {
            boolean exists = call.lookupWrite(i) != null;
            if (exists ? !options.onlyIfAbsent : !options.onlyIfPresent) continue;
            call.reply().integer(0);
            return;
        }
        for (int i = 2; i < end; i += 2) {
            setKeyForMSetEx(call, i, options.ttlOption != TtlOption.UNSPECIFIED, expireAtMillis);
        }
        call.reply().integer(1);
        boolean isRelative = options.ttlOption.takesTime() && !options.ttlOption.isAbsolute();
        if (isRelative && call.propagation().isActive()) {
            call.propagation().rewriteAs(withAbsoluteExpiry(call, end, options, expireAtMillis));
        }
    }

    /// Sets one key of MSETEX. Redis emits the `expire` event before the `set` event, unlike SET.
    private static void setKeyForMSetEx(
            Call call, int keyIndex, boolean keepsTtl, long expireAtMillis) {
        var entry = put(call, call.lookupWrite(keyIndex), keyIndex, keyIndex + 1, keepsTtl);
        boolean expires = expireAtMillis != Entry.NEVER;
        boolean isSetFirst = call.version().has(Difference.VALKEY_MSETEX);
        if (expires) call.db().expireAt(entry, expireAtMillis);
        if (expires && !isSetFirst) call.notifyEvent(entry, EventClass.GENERIC, "expire");
        call.signalModified(entry, EventClass.STRING, "set");
        if (expires && isSetFirst) call.notifyEvent(entry, EventClass.GENERIC, "expire");
    }

    private static byte[][] withAbsoluteExpiry(
            Call call, int end, SetOptions options, long expireAtMillis) {
        var args = new ArrayList<byte[]>();
        for (int i = 0; i < end; i++) args.add(call.bytes(i));
        if (options.onlyIfAbsent) args.add(PropagationKeywords.NX);
        if (options.onlyIfPresent) args.add(PropagationKeywords.XX);
        args.add(PropagationKeywords.PXAT);
        args.add(Decimal.bytes(expireAtMillis));
        return args.toArray(new byte[0][]);
    }

    private static void requirePairs(Call call) {
        if (call.argCount() % 2 == 0) throw CommandError.wrongArity(call.command().fullName());
    }

    private static void append(Call call) {
        var entry = call.lookupWrite(1);
        var value = Call.asString(entry);
        if (entry == null || value == null) {
            entry = call.add(1, valueOf(call, 2));
            call.reply().integer(call.length(2));
        } else {
            int length = value.length();
            checkLength(call, length, call.length(2));
            var raw = toMutable(call, entry, value, length + call.length(2));
            raw.write(length, call.args().buffer(), call.args().offset(2), call.length(2));
            call.reply().integer(raw.length());
        }
        call.signalModified(entry, EventClass.STRING, "append");
    }

    private static void setRange(Call call) {
        long offset = call.integer(2);
        if (offset < 0) throw new CommandError("ERR offset is out of range");
        var entry = call.lookupWrite(1);
        var value = Call.asString(entry);
        int size = call.length(3);
        if (size == 0) {
            call.reply().integer(value == null ? 0 : value.length());
            return;
        }
        checkLength(call, offset, size);
        int end = (int) offset + size;
        if (entry == null || value == null) {
            call.reserveHeap(end);
            value = StringValue.raw(new byte[end]);
            entry = call.add(1, value);
        }
        var raw = toMutable(call, entry, value, end);
        raw.write((int) offset, call.args().buffer(), call.args().offset(3), size);
        call.signalModified(entry, EventClass.STRING, "setrange");
        call.reply().integer(raw.length());
    }

    private static void getRange(Call call) {
        long start = call.integer(2);
        long end = call.integer(3);
        var value = Call.asString(call.lookupRead(1));
        int length = value == null ? 0 : value.length();
        if (start < 0 && end < 0 && start > end) length = 0;
        int from = (int) Math.max(0, Math.min(length, start < 0 ? length + start : start));
        int to = (int) Math.max(0, Math.min(length - 1L, end < 0 ? length + end : end));
        if (value == null || length == 0 || from > to) {
            call.reply().bulk(EmptyArrays.BYTES);
            return;
        }
        switch (value) {
            case StringValue.Int number -> call.reply().bulk(number.bytes(), from, to - from + 1);
            case StringValue.Embedded text -> call.reply().bulk(text.array(), from, to - from + 1);
            case StringValue.Raw raw -> call.reply().bulk(raw.array(), from, to - from + 1);
        }
    }

    private static void strLen(Call call) {
        var value = Call.asString(call.lookupRead(1));
        call.reply().integer(value == null ? 0 : value.length());
    }

    /// Sets the key in argument `keyIndex` to the value in argument `value`.
    ///
    /// @param entry the key's entry, from [hearsay.node.dispatch.Call#lookupWrite], or null if
    ///   there is none
    private static Entry store(
            Call call, @Nullable Entry entry, int keyIndex, int value, boolean keepsTtl) {
        var stored = put(call, entry, keyIndex, value, keepsTtl);
        call.signalModified(stored, EventClass.STRING, "set");
        return stored;
    }

    /// Stores the value without signalling the change.
    private static Entry put(
            Call call, @Nullable Entry entry, int keyIndex, int value, boolean keepsTtl) {
        Entry stored;
        if (entry == null) {
            stored = call.add(keyIndex, valueOf(call, value));
        } else {
            stored = entry;
            if (!keepsTtl) call.db().persist(entry);
            if (!tryOverwriteInPlace(call, entry, value))
                call.db().replace(entry, valueOf(call, value));
        }
        return stored;
    }

    private static StringValue valueOf(Call call, int index) {
        var args = call.args();
        int length = args.length(index);
        if (length >= StringValue.LARGE_STRING_BYTES
                && call.session().requests().transferBuffer(args, length))
            return StringValue.wrapRange(args.buffer(), args.offset(index), length);
        return StringValue.of(args.buffer(), args.offset(index), length);
    }

    /// Overwrites the value in place if the new one has the same length and is too long to be a
    /// number. This saves two allocations.
    private static boolean tryOverwriteInPlace(Call call, Entry entry, int index) {
        int length = call.length(index);
        if (length <= StringValue.MAX_NUMBER_LENGTH) return false;
        var args = call.args();
        var text = entry.embeddedBytes();
        if (text != null) {
            if (text.length != length) return false;
            System.arraycopy(args.buffer(), args.offset(index), text, 0, length);
            return true;
        }
        if (!(entry.value() instanceof StringValue.Raw raw)
                || raw.length() != length
                || length <= StringValue.MAX_EMBEDDED_LENGTH
                || raw.isShared()) return false;
        raw.overwrite(args.buffer(), args.offset(index));
        return true;
    }

    /// Returns the entry's string in mutable form, accounting for its growth to `length` bytes.
    private static StringValue.Raw toMutable(
            Call call, Entry entry, StringValue value, int length) {
        var raw = value.raw();
        if (length > raw.array().length || raw.isShared()) call.reserveHeap(length);
        if (raw != value) call.db().replace(entry, raw);
        return raw;
    }

    /// @throws CommandError if a string of `size + extra` bytes would exceed the maximum length
    private static void checkLength(Call call, long size, long extra) {
        // Commands from the master bypass proto-max-bulk-len; only the JVM's array limit applies.
        long maxLength = StringValue.MAX_LENGTH;
        if (!call.session().isReplicated())
            maxLength = Math.min(maxLength, call.server().settings().network().protoMaxBulkLen());
        if (size > maxLength || size + extra > maxLength) {
            throw new CommandError("ERR string exceeds maximum allowed size (proto-max-bulk-len)");
        }
    }

    private static void replyValue(Call call, @Nullable Entry entry) {
        var text = entry == null ? null : entry.embeddedBytes();
        if (text != null) call.reply().bulk(text);
        else replyValue(call, Call.asString(entry));
    }

    private static void replyValue(Call call, @Nullable StringValue value) {
        switch (value) {
            case null -> call.reply().nil();
            case StringValue.Int number -> call.reply().bulk(number.number());
            case StringValue.Embedded embedded -> call.reply().bulk(embedded.array());
            case StringValue.Raw raw -> raw.reply(call.reply());
        }
    }
}
