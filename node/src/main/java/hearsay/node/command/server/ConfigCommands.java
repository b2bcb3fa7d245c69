package hearsay.node.command.server;

import static hearsay.node.dispatch.Command.command;
import static hearsay.node.dispatch.Command.container;

import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFileDecoder;
import hearsay.node.config.ConfigRewriter;
import hearsay.node.config.Settings;
import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.Disk;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandError;
import hearsay.node.dispatch.HelpReply;
import hearsay.node.resp.Replies;
import hearsay.node.server.Conditions.Condition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// CONFIG, with which clients read and change settings. Names and values are byte strings.
public final class ConfigCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            container("CONFIG", -2, "",
                    command("GET",      -3, "ADMIN NOSCRIPT LOADING STALE", "", ConfigCommands::get),
                    command("HELP",      2, "LOADING STALE",                "", ConfigCommands::help),
                    command("RESETSTAT", 2, "ADMIN NOSCRIPT LOADING STALE", "", ConfigCommands::resetStatistics),
                    command("REWRITE",   2, "ADMIN NOSCRIPT LOADING STALE", "", ConfigCommands::rewrite),
                    command("SET",      -4, "ADMIN NOSCRIPT LOADING STALE", "", ConfigCommands::set)));
    // spotless:on

    private ConfigCommands() {}

    private static void get(Call call) {
        var settings = call.server().settings();
        var patterns = subcommandArgs(call);
        if (patterns.size() == 1 && patterns.getFirst().equals("*")) {
            settings.replyCache()
                    .write("*", call.reply(), out -> write(out, settings.get(patterns)));
        } else {
            write(call.reply(), settings.get(patterns));
        }
    }

    private static void write(Replies reply, Map<String, String> matches) {
        reply.map(matches.size());
        matches.forEach((name, value) -> {
            reply.bulk(toLatin1Bytes(name));
            reply.bulk(toLatin1Bytes(value));
        });
    }

    private static void set(Call call) {
        var server = call.server();
        boolean isLocal = call.session().link().isLocal();
        for (int i = 2; i + 1 < call.argCount(); i += 2) {
            if (server.settings().isSecret(call.text(i))) call.redact(i + 1);
        }
        try {
            var warnings =
                    server.settings()
                            .set(
                                    subcommandArgs(call),
                                    new Settings.SetContext(
                                            isLocal, server.conditions().isSet(Condition.LOADING)));
            warnings.forEach(server.log()::warning);
        } catch (ConfigException error) {
            throw new CommandError(error.code() + " " + error.text());
        }
        call.reply().ok();
    }

    private static void resetStatistics(Call call) {
        var server = call.server();
        server.statistics().reset();
        server.commandStatistics().reset();
        server.keyspaces().resetStatistics();
        server.activeExpiry().resetStatistics();
        server.eviction().resetStatistics();
        server.clientEviction().resetStatistics();
        server.lazyFreeing().resetStatistics();
        server.authenticator().accessLog().resetCounts();
        call.components().storage().resetStatistics();
        call.reply().ok();
    }

    private static void rewrite(Call call) {
        var server = call.server();
        var file = server.configFile();
        if (file.isEmpty()) {
            throw new CommandError("ERR The server is running without a config file");
        }
        try {
            rewrite(server.environment().disk(), file.get(), server.settings());
        } catch (IOException error) {
            server.log().warning("CONFIG REWRITE failed: " + error.getMessage());
            throw new CommandError("ERR Rewriting config file: " + error.getMessage());
        }
        server.log().notice("CONFIG REWRITE executed with success.");
        call.reply().ok();
    }

    private static void rewrite(Disk disk, String file, Settings settings) throws IOException {
        var configFile = new AtomicFile(disk, file, true);
        var oldText = ConfigFileDecoder.of(configFile.readIfExists());
        configFile.replace(toLatin1Bytes(ConfigRewriter.of(oldText, settings)));
    }

    private static void help(Call call) {
        HelpReply.write(
                call,
                "CONFIG",
                "GET <pattern> [<pattern> ...]",
                "Return the parameters that match a pattern, with their values.",
                "SET <directive> <value> [<directive> <value> ...]",
                "Set parameters atomically.",
                "RESETSTAT",
                "Reset the statistics that INFO reports.",
                "REWRITE",
                "Save changed parameters to the configuration file.");
    }

    /// Returns all arguments after the subcommand.
    private static List<String> subcommandArgs(Call call) {
        var args = new ArrayList<String>();
        for (int i = 2; i < call.argCount(); i++) args.add(toByteString(call.bytes(i)));
        return args;
    }

    private static String toByteString(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static byte[] toLatin1Bytes(String byteString) {
        return byteString.getBytes(StandardCharsets.ISO_8859_1);
    }
}
