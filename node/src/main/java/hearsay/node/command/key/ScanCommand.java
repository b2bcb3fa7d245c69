package hearsay.node.command.key;

import hearsay.node.dispatch.Call;
import hearsay.node.keyspace.Entry;
import java.util.ArrayList;

/// SCAN, which iterates over all keys incrementally, even while the keyspace changes.
///
/// The keyspace's dictionary documents the guarantees and why they hold.
///
/// Source: Redis documentation of SCAN.
final class ScanCommand {

    private ScanCommand() {}

    static void scan(Call call) {
        long cursor = ScanOptions.parseCursor(call, 1);
        var options = ScanOptions.parseForKeyspace(call, 2);
        var db = call.db();
        var matches = new ArrayList<Entry>();
        var expired = new ArrayList<Entry>();
        cursor =
                options.scan(
                        cursor,
                        db::scan,
                        (Entry entry) -> {
                            if (!options.matches(entry.key()) || db.isHidden(entry)) return;
                            (db.isExpired(entry) ? expired : matches).add(entry);
                        });
        for (var entry : expired) db.removeExpired(entry);
        var reply = call.reply();
        reply.array(2);
        reply.bulk(cursor);
        int mark = reply.mark();
        int replyCount = 0;
        for (var entry : matches) {
            if (!options.isOfType(entry.value().type())) continue;
            reply.bulk(entry.key());
            replyCount++;
        }
        reply.finishArray(mark, replyCount);
    }
}
