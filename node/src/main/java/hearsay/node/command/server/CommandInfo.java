package hearsay.node.command.server;

import hearsay.node.acl.AclCategories;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.Flag;
import hearsay.node.dispatch.KeySpec;
import hearsay.node.resp.Replies;
import java.util.List;
import java.util.Locale;

/// Writes a command in COMMAND INFO format: name, arity, flags, first key, last key, step, ACL
/// categories, tips, key specifications and subcommands.
///
/// Source: Redis documentation of COMMAND.
final class CommandInfo {

    private static final List<String> KEY_FLAGS =
            List.of(
                    "RO",
                    "RW",
                    "OW",
                    "RM",
                    "ACCESS",
                    "UPDATE",
                    "INSERT",
                    "DELETE",
                    "NOT_KEY",
                    "INCOMPLETE",
                    "VARIABLE_FLAGS");

    private CommandInfo() {}

    static void write(Replies reply, Command command) {
        var keyRange = LegacyKeyRange.of(command);
        reply.array(10);
        reply.bulk(command.fullName());
        reply.integer(command.arity());
        writeFlags(reply, command, keyRange);
        reply.integer(keyRange.first());
        reply.integer(keyRange.last());
        reply.integer(keyRange.step());
        writeCategories(reply, command);
        writeTips(reply, command);
        writeKeySpecs(reply, command);
        var subcommands = command.subcommands();
        if (subcommands.isEmpty()) {
            reply.set(0);
            return;
        }
        reply.array(subcommands.size());
        for (var sub : subcommands) write(reply, sub);
    }

    private static void writeFlags(Replies reply, Command command, LegacyKeyRange keyRange) {
        int mark = reply.mark();
        int flagCount = 0;
        for (var flag : Flag.values()) {
            boolean isSet = command.is(flag) || (flag == Flag.MOVABLEKEYS && keyRange.movable());
            if (!isSet || flag.publicName().isEmpty()) continue;
            reply.status(flag.publicName());
            flagCount++;
        }
        reply.finishSet(mark, flagCount);
    }

    private static void writeCategories(Replies reply, Command command) {
        reply.set(command.categories().size());
        for (var category : AclCategories.ALL) {
            if (command.categories().contains(category)) reply.status("@" + category);
        }
    }

    private static void writeTips(Replies reply, Command command) {
        var tips = CommandDocs.of(command).tips();
        reply.set(tips.size());
        tips.forEach(tip -> reply.bulk(tip.toLowerCase(Locale.ROOT)));
    }

    private static void writeKeySpecs(Replies reply, Command command) {
        reply.set(command.keySpecs().size());
        for (var spec : command.keySpecs()) {
            reply.map(3);
            reply.bulk("flags");
            writeKeyFlags(reply, spec.flags());
            reply.bulk("begin_search");
            begin(reply, spec.begin());
            reply.bulk("find_keys");
            find(reply, spec.find());
        }
    }

    static void writeKeyFlags(Replies reply, List<String> flags) {
        reply.set(flags.size());
        for (var flag : KEY_FLAGS) {
            if (!flags.contains(flag)) continue;
            // The four two-letter access flags stay in upper case; all others are in lower case.
            reply.status(flag.length() == 2 ? flag : flag.toLowerCase(Locale.ROOT));
        }
    }

    private static void begin(Replies reply, KeySpec.Begin begin) {
        switch (begin) {
            case KeySpec.Begin.Index(int position) -> {
                writeSpecHeader(reply, "index", 1);
                writePair(reply, "index", position);
            }
            case KeySpec.Begin.Keyword(String keyword, int startFrom) -> {
                writeSpecHeader(reply, "keyword", 2);
                reply.bulk("keyword");
                reply.bulk(keyword);
                writePair(reply, "startfrom", startFrom);
            }
            case KeySpec.Begin.Unknown _ -> writeSpecHeader(reply, "unknown", 0);
        }
    }

    private static void find(Replies reply, KeySpec.Find find) {
        switch (find) {
            case KeySpec.Find.Range(int last, int step, int limit) -> {
                writeSpecHeader(reply, "range", 3);
                writePair(reply, "lastkey", last);
                writePair(reply, "keystep", step);
                writePair(reply, "limit", limit);
            }
            case KeySpec.Find.KeyCount(int numberIndex, int firstKey, int step) -> {
                writeSpecHeader(reply, "keynum", 3);
                writePair(reply, "keynumidx", numberIndex);
                writePair(reply, "firstkey", firstKey);
                writePair(reply, "keystep", step);
            }
            case KeySpec.Find.Unknown _ -> writeSpecHeader(reply, "unknown", 0);
            case KeySpec.Find.SortStore _ -> writeSpecHeader(reply, "unknown", 0);
        }
    }

    private static void writeSpecHeader(Replies reply, String type, int pairCount) {
        reply.map(2);
        reply.bulk("type");
        reply.bulk(type);
        reply.bulk("spec");
        reply.map(pairCount);
    }

    private static void writePair(Replies reply, String name, int value) {
        reply.bulk(name);
        reply.integer(value);
    }
}
