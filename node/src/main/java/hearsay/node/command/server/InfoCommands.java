package hearsay.node.command.server;

import static hearsay.node.dispatch.Command.command;

import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.Command;
import java.util.ArrayList;
import java.util.List;

/// The INFO command.
public final class InfoCommands {

    // spotless:off
    public static final List<Command> TABLE = List.of(
            command("INFO", -1, "LOADING STALE SENTINEL", "", InfoCommands::info).acl("DANGEROUS"));
    // spotless:on

    private InfoCommands() {}

    private static void info(Call call) {
        var sections = new ArrayList<String>();
        for (int i = 1; i < call.argCount(); i++) sections.add(call.text(i));
        call.reply().verbatim("txt", call.server().info().renderBytes(sections));
    }
}
