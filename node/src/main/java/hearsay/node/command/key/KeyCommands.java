package hearsay.node.command.key;

import static hearsay.node.dispatch.Command.command;
import static hearsay.node.dispatch.Command.container;

import hearsay.gossip.version.Difference;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.Glob;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.KeyspaceObserver.EventClass;
import hearsay.node.keyspace.Value;
import java.util.List;

/// Commands on keys of any type. The TTL commands are in [ExpiryCommands].
///
/// Source: Redis documentation, "Generic commands".
public final class KeyCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("COPY",        -3, "WRITE DENYOOM",         "1 RO ACCESS; 2 OW UPDATE",        KeyCommands::copy),
            command("DEL",         -2, "WRITE",                 "1..-1 RM DELETE",                 KeyCommands::del),
            command("DUMP",         2, "READONLY",              "1 RO ACCESS",                     DumpCommands::dump),
            command("EXISTS",      -2, "READONLY FAST",         "1..-1 RO",                        KeyCommands::exists),
            command("EXPIRE",      -3, "WRITE FAST",            "1 RW UPDATE",                     ExpiryCommands::expire),
            command("EXPIREAT",    -3, "WRITE FAST",            "1 RW UPDATE",                     ExpiryCommands::expireAt),
            command("EXPIRETIME",   2, "READONLY FAST",         "1 RO ACCESS",                     ExpiryCommands::expireTime),
            command("KEYS",         2, "READONLY",              "",                                KeyCommands::keys).acl("DANGEROUS"),
            command("MOVE",         3, "WRITE FAST",            "1 RW ACCESS UPDATE",              KeyCommands::move),
            container("OBJECT",    -2, "",
                command("ENCODING", 3, "READONLY",              "2 RO",                            ObjectCommands::encoding),
                command("FREQ",     3, "READONLY",              "2 RO",                            ObjectCommands::freq),
                command("HELP",     2, "LOADING STALE",         "",                                ObjectCommands::help),
                command("IDLETIME", 3, "READONLY",              "2 RO",                            ObjectCommands::idleTime),
                command("REFCOUNT", 3, "READONLY",              "2 RO",                            ObjectCommands::refCount)),
            command("PERSIST",      2, "WRITE FAST",            "1 RW UPDATE",                     ExpiryCommands::persist),
            command("PEXPIRE",     -3, "WRITE FAST",            "1 RW UPDATE",                     ExpiryCommands::pExpire),
            command("PEXPIREAT",   -3, "WRITE FAST",            "1 RW UPDATE",                     ExpiryCommands::pExpireAt),
            command("PEXPIRETIME",  2, "READONLY FAST",         "1 RO ACCESS",                     ExpiryCommands::pExpireTime),
            command("PTTL",         2, "READONLY FAST",         "1 RO ACCESS",                     ExpiryCommands::pTtl),
            command("RANDOMKEY",    1, "READONLY TOUCHES_ARBITRARY_KEYS", "",                      KeyCommands::randomKey),
            command("RENAME",       3, "WRITE",                 "1 RW ACCESS DELETE; 2 OW UPDATE", KeyCommands::rename),
            command("RENAMENX",     3, "WRITE FAST",            "1 RW ACCESS DELETE; 2 OW INSERT", KeyCommands::renameNx),
            command("RESTORE",     -4, "WRITE DENYOOM",         "1 OW UPDATE",                     DumpCommands::restore).acl("DANGEROUS"),
            command("SCAN",        -2, "READONLY TOUCHES_ARBITRARY_KEYS", "",                      ScanCommand::scan),
            command("TOUCH",       -2, "READONLY FAST ALWAYS_TOUCHES", "1..-1 RO",                 KeyCommands::touch),
            command("TTL",          2, "READONLY FAST",         "1 RO ACCESS",                     ExpiryCommands::ttl),
            command("TYPE",         2, "READONLY FAST",         "1 RO",                            KeyCommands::type),
            command("UNLINK",      -2, "WRITE FAST",            "1..-1 RM DELETE",                 KeyCommands::unlink));
    // spotless:on

    private KeyCommands() {}

    private static void del(Call call) {
        deleteKeys(call, call.server().settings().memory().lazyUserDel());
    }

    private static void unlink(Call call) {
        deleteKeys(call, true);
    }

    private static void deleteKeys(Call call, boolean lazy) {
        int deleted = 0;
        for (int i = 1; i < call.argCount(); i++) {
            var entry = call.lookupForRemoval(i);
            if (entry == null) continue;
            call.delete(entry);
            if (lazy) call.server().lazyFreeing().markLastLazy();
            deleted++;
        }
        call.reply().integer(deleted);
    }

    private static void exists(Call call) {
        int count = 0;
        for (int i = 1; i < call.argCount(); i++) {
            if (call.readNoTouch(i) != null) count++;
        }
        call.reply().integer(count);
    }

    /// Executes TOUCH, which updates access times even under CLIENT NO-TOUCH, since the request is
    /// explicit.
    private static void touch(Call call) {
        int touched = 0;
        for (int i = 1; i < call.argCount(); i++) {
            var entry = call.readNoTouch(i);
            if (entry == null) continue;
            call.db().touch(entry);
            touched++;
        }
        call.reply().integer(touched);
    }

    private static void type(Call call) {
        var entry = call.readNoTouch(1);
        call.reply().status(entry == null ? "none" : entry.value().type());
    }

    private static void rename(Call call) {
        if (tryRename(call, true)) call.reply().ok();
    }

    private static void renameNx(Call call) {
        call.reply().integer(tryRename(call, false) ? 1 : 0);
    }

    /// @param replace true to overwrite an existing key with the new name
    /// @return true if the old key's value is now under the new name
    private static boolean tryRename(Call call, boolean replace) {
        var db = call.db();
        var source = call.lookupWrite(1);
        if (source == null) throw CommandError.noSuchKey();
        if (call.argsEqual(1, 2)) {
            // Nothing to do. For RENAMENX, the new name counts as taken.
            return replace;
        }
        var target = call.lookupWrite(2);
        if (target != null) {
            if (!replace) return false;
            db.remove(target);
        }
        long expireAtMillis = source.expireAt();
        db.remove(source);
        target = addWithExpiry(call, db, 2, source.value(), expireAtMillis);
        call.signalModified(source, EventClass.GENERIC, "rename_from");
        call.signalModified(target, EventClass.GENERIC, "rename_to");
        call.setChangeCount(1);
        return true;
    }

    private static void move(Call call) {
        if (call.server().isClusterEnabled() && !call.version().has(Difference.CLUSTER_DATABASES)) {
            throw new CommandError("ERR MOVE is not allowed in cluster mode");
        }
        var db = call.db();
        var targetDb = call.database(2);
        if (db == targetDb) throw CommandError.sameObject();
        var source = call.lookupWrite(1);
        if (source == null || call.lookupForWrite(targetDb, 1) != null) {
            call.reply().integer(0);
            return;
        }
        long expireAtMillis = source.expireAt();
        db.remove(source);
        var target = addWithExpiry(call, targetDb, 1, source.value(), expireAtMillis);
        db.signalModified(source, EventClass.GENERIC, "move_from");
        targetDb.signalModified(target, EventClass.GENERIC, "move_to");
        call.setChangeCount(1);
        call.reply().integer(1);
    }

    private static void copy(Call call) {
        var db = call.db();
        var targetDb = db;
        boolean replace = false;
        for (int i = 3; i < call.argCount(); i++) {
            if (call.is(i, "REPLACE")) {
                replace = true;
            } else if (call.is(i, "DB") && i + 1 < call.argCount()) {
                targetDb = call.database(++i);
            } else {
                throw CommandError.syntax();
            }
        }
        if (db == targetDb && call.argsEqual(1, 2)) throw CommandError.sameObject();
        var source = call.lookupRead(1);
        var target = source == null ? null : call.lookupForWrite(targetDb, 2);
        if (source == null || (target != null && !replace)) {
            call.reply().integer(0);
            return;
        }
        call.reserveHeap(source.value().memory());
        var copy = source.value().copy();
        if (target != null) targetDb.remove(target);
        target = addWithExpiry(call, targetDb, 2, copy, source.expireAt());
        targetDb.signalModified(target, EventClass.GENERIC, "copy_to");
        call.reply().integer(1);
    }

    private static Entry addWithExpiry(
            Call call, Keyspace db, int keyIndex, Value value, long expireAtMillis) {
        var entry = call.addTo(db, keyIndex, value);
        if (expireAtMillis != Entry.NEVER) db.expireAt(entry, expireAtMillis);
        return entry;
    }

    private static void randomKey(Call call) {
        var entry = call.db().random();
        if (entry == null) {
            call.reply().nil();
        } else {
            call.reply().bulk(entry.key());
        }
    }

    private static void keys(Call call) {
        var db = call.db();
        var reply = call.reply();
        var pattern = call.bytes(1);
        // Special case: `*` includes the empty key, which the glob itself does not match.
        boolean matchesAll = pattern.length == 1 && pattern[0] == '*';
        int mark = reply.mark();
        var count = new int[1];
        db.forEach(entry -> {
            if (!matchesAll && !Glob.matches(pattern, entry.key())) return;
            if (db.isExpired(entry) || db.isHidden(entry)) return;
            reply.bulk(entry.key());
            count[0]++;
        });
        reply.finishArray(mark, count[0]);
    }
}
